/**
 * A sequential specification defines an object's behaviour without concurrency. A history is linearizable with respect
 * to it if every operation appears to take effect at one instant between its invocation and its completion.
 * Source: Herlihy & Wing, "Linearizability: a correctness condition for concurrent objects" (1990), section 2.
 */
import { ArgumentError, describeArgument, type Value } from '../../kernel/base/index.js'
import type { Operation, OperationStatus } from './operation.js'

/** An operation as passed to the specification, without timing information. */
export interface Call {
  readonly f: string
  readonly key?: Value
  readonly input: Value
  /**
   * The result. `undefined` if it was not observed (`info`, `pending`, `fail`), in which case any output is allowed.
   */
  readonly output: Value | undefined
  readonly status: OperationStatus
  /** The recorded error of a call that ended in `fail`, or of a read that found no key. */
  readonly error?: string
  /** Present only if the specification sets `usesProcess`. */
  readonly process?: number
}

/** A registered symbol rather than a class, because a user's file may load its own copy of Faultline. */
const rejection: unique symbol = Symbol.for('faultline.rejection')

/** The reason why an operation cannot take effect in a state. Created by `reject`. */
export interface Rejection {
  readonly [rejection]: true
  readonly why: string
}

/** Global for the same reason as `rejection`. Set only during `watchRejections`. */
const onReject: unique symbol = Symbol.for('faultline.on-reject')
const hooks = globalThis as { [onReject]?: ((callee: typeof reject) => void) | undefined }

/** Runs a step, and reports each of its calls of `reject`. */
export function watchRejections(step: () => unknown, listener: (callee: typeof reject) => void): unknown {
  hooks[onReject] = listener
  try {
    return step()
  } finally {
    hooks[onReject] = undefined
  }
}

/** @param why a clause about the object, such as "the register holds 1", or a function that builds an expensive one */
export function reject(why: string | (() => string)): Rejection {
  hooks[onReject]?.(reject)
  return typeof why === 'string' ? { [rejection]: true, why } : new LazyRejection(why)
}

/** Builds the reason on demand: a search gets thousands of rejections and displays only a few. */
class LazyRejection implements Rejection {
  readonly [rejection] = true
  readonly #describe: () => string

  constructor(describe: () => string) {
    this.#describe = describe
  }

  get why(): string {
    return this.#describe()
  }
}

export function isRejection(next: unknown): next is Rejection {
  return typeof next === 'object' && next !== null && rejection in next
}

/**
 * The behaviour of one operation.
 *
 * - `read` observes the state without changing it;
 * - `write` succeeds in every state, and its result reveals nothing about the state;
 * - `update` is anything else: it may change the state, and its result or success depends on the state.
 */
export interface OperationSpecification<State> {
  readonly kind: 'read' | 'write' | 'update'
  /**
   * Returns the state after the call, or `reject(why)` if the output is impossible in this state. Must be deterministic
   * and must not mutate `state`.
   */
  step(state: State, call: Call): State | Rejection
  /**
   * The meaning of `fail`. `ignored` (the default): the operation had no effect. `constrains`: the object refused it,
   * so `step` is called with status `fail` and must return the same state or a rejection.
   */
  readonly failed?: 'ignored' | 'constrains'
  /**
   * Whether a completed call carries no information, such as a nil read that means "unknown". Such calls are dropped.
   */
  saysNothing?(call: Call): boolean
  /**
   * Whether a completed call could have contradicted the specification. Default: true for all but `write`s. A valid
   * history without such a call is reported as vacuous.
   */
  observes?(call: Call): boolean
  /**
   * Whether the call never changes a state that accepts it, so that removing it keeps a valid history valid. Intended
   * for `update`s that were refused or had nothing to do.
   */
  isPassive?(call: Call): boolean
  /**
   * The values that a call involves, used to shrink invalid histories. Contract: removing all calls on a value keeps a
   * valid history valid, while calls on other values remain. Values linked by a non-passive call are removed together.
   * `undefined` gives no guarantee, so no value is removed while that call is present.
   */
  concerns?(call: Call): readonly Value[] | undefined
  /** Validates a call. Returns the text that follows "expected …", or `undefined` if the call is well-formed. */
  expected?(call: Call): string | undefined
  /** Formats the call for explanations. Default: `f(key, input)→output`. */
  describe?(call: Call): string
  /**
   * For single-value objects: the value that the call read, if known, and the value that it wrote, if any. For an
   * indeterminate call, assume that it took effect. If all operations but `read`s define this, explanations can show
   * which operations conflict. It does not affect verdicts.
   */
  values?(call: Call): { readonly found?: Value; readonly left?: Value }
  /**
   * For collections: the values that the call inserted, observed and removed. For an indeterminate call, return those
   * that it would insert. If all operations but `read`s define this, explanations can show that a value was never
   * inserted or already removed. It does not affect verdicts.
   */
  traffic?(call: Call): ValueEffects
  /** Search optimisation: set on a `write` whose resulting state is independent of the previous one. */
  readonly replaces?: true
  /** Search optimisation, used with `withinReach`: set if the operation only adds to the state, as `append` does. */
  readonly grows?: true
  /**
   * For a `read` that `step` rejects: whether growing operations alone could reach a state that accepts it. If not, and
   * only growing operations can precede the read, the search backtracks immediately.
   */
  withinReach?(state: State, call: Call): boolean
}

export interface ValueEffects {
  readonly puts?: readonly Value[]
  readonly finds?: readonly Value[]
  readonly takes?: readonly Value[]
  /** Set when `finds` is the whole content of the object, so that every other value was absent. */
  readonly findsAll?: true
}

/**
 * A sequential specification. For example, a counter:
 *
 *     const counter: SequentialSpecification<number> = {
 *       name: 'counter',
 *       initial: 0,
 *       operations: {
 *         add: { kind: 'write', step: (total, { input }) => total + Number(input) },
 *         read: { kind: 'read', step: (total, { output }) => (output === total ? total : reject(`the total is ${total}`)) },
 *       },
 *     }
 *
 * A `read` is never called without an output. A `write` or `update` is, if its outcome is unknown.
 */
export interface SequentialSpecification<State = Value> {
  readonly name: string
  readonly initial: State
  readonly operations: { readonly [f: string]: OperationSpecification<State> }
  /**
   * Set it to get every input and result exactly as a file has them, with Porcupine's `Input` and `Output` whole and any
   * error inside them. With `false`, an object such as `{ Value }` is unwrapped. By default that happens only if no step
   * reads its fields.
   */
  readonly asRecorded?: boolean
  /** Names the operation of a timed JSON record that has only an `Input`, for example from a numeric code in it. */
  operationName?(input: Value): string | undefined
  /** For collections whose operations define `traffic`: the initial values. Optional if `initial` is plainly empty, as `[]` is. */
  readonly holds?: readonly Value[]
  /**
   * Partitions a history into independent objects, each starting at `initial`; `step` sees only one part's state. This
   * is sound because linearizability is local (Herlihy & Wing, theorem 1). Operations with equal return values of this
   * function share an object.
   * @param used all operation names in the history; some objects can be partitioned only if nothing reads the whole
   */
  partition?(operation: Operation, used: ReadonlySet<string>): Value | undefined
  /**
   * Speeds up the search. Given all operations of an object, returns a function that replaces a call with an unknown outcome by
   * one that `step` accepts in fewer states, or drops it. The replacement must not change the verdict for these operations.
   * It may rely on real time, so the search for sequential consistency does not use it.
   */
  narrowUnfinished?(operations: readonly Operation[]): (call: Call) => Call | undefined
  /**
   * A string that is equal for two states if and only if they are equal. Required if states are not plain JSON data.
   */
  stateKey?(state: State): string
  /** Describes a state, following "after these operations …". Default: `the <name> holds <state>`. */
  describeState?(state: State): string
  /** Set if `step` reads `call.process`, as for a lock that only its owner may release. */
  readonly usesProcess?: true
}

/** Throws `UsageError` for what may be passed in place of a specification: its name, its factory, or a failed look-up. */
export function expectSpecification<State>(caller: string, given: SequentialSpecification<State>): void {
  if (typeof given?.operations !== 'object')
    throw new ArgumentError(
      `${caller}: expected a specification, such as register() or specificationNamed('cas-register'), got ${describeArgument(given)}`,
    )
}
