/** What direct runs need of a protocol or a machine. */
import { stringifyThrown } from '../../kernel/base/index.js'
import type { SourceLocation } from '../../kernel/guards/index.js'
import type { AnyProtocol, Json } from '../../kernel/index.js'
import { ignoreRejection } from '../../kernel/value/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import type { RandomSource } from '../walks/schedulers/index.js'

/** Chooses the form in which code sees a value: as the model `returned` it, or as searches have `stored` it. */
export type ValueForm = (name: string, returned: unknown, stored: unknown) => unknown

export const AS_RETURNED: ValueForm = (_name, returned) => returned
export const AS_STORED: ValueForm = (_name, _returned, stored) => stored

/** Calls the user's code again, and returns whether it gives the result that searches use. */
export type Agreement = (form: ValueForm) => boolean

/** A handler, an observer or an action. */
export interface CalledCode {
  readonly name: string
  readonly location: SourceLocation | undefined
}

/** Code whose direct call has another result than in searches. */
export interface DivergentCall extends CalledCode {
  readonly agrees: Agreement
}

/** One evaluation of a property's predicate. An exception counts as `false`. */
export interface AnswerPair {
  readonly memoised: boolean
  /** Stays valid when the run goes on. */
  direct(form: ValueForm): boolean
  /** For liveness: whether time alone makes the predicate true, even beyond the horizon. */
  holdsLater?(): boolean
}

/** A state of a direct run, with the step that led to it. */
export interface DirectStep {
  /** The first divergence of this step. The run goes on from the direct result. */
  readonly divergence?: DivergentCall | undefined
  /** The outcomes that wide calls computed for this step. Default: 0. */
  readonly wideWork?: number
  /** Whether a fair run may stay in this state forever, while only time passes. */
  isFinal(): boolean
  /**
   * Empty if the property does not apply here. For liveness, each instance gives its goal and then its trigger, if it has
   * one, and the call stays valid when the run goes on.
   */
  evaluate(property: AnyProperty): AnswerPair[]
}

/** The distinct calls that the runs have made so far. A call is known by its index. */
export interface CallLog {
  /** The inputs of each call as numbers, of which the first say whose call it is. */
  readonly keys: readonly (readonly number[])[]
  describe(call: number): CalledCode
  /** Sets up another copy of the model's source. The function makes a call there, without guards, and returns its result. */
  callerOf(copy: AnyProtocol): (call: number) => Json
}

export interface DirectModel {
  readonly calls: CallLog
  /** The extra work of all runs so far, without that of wide calls, which counts as steps. */
  readonly extraWork: number
  /** Yields the initial state first. Throws `ModelError` as a search would, and `DirectFailure`. */
  run(random: RandomSource, depth: number): Iterable<DirectStep>
}

/** Code threw in a direct call, although it does not in searches. */
export class DirectFailure extends Error {
  constructor(
    readonly divergence: DivergentCall,
    cause: unknown,
  ) {
    super(cause instanceof Error ? cause.message : stringifyThrown(cause), { cause })
  }
}

export function returnsTrue(call: () => unknown): boolean {
  try {
    const answer = call()
    ignoreRejection(answer)
    return answer === true
  } catch {
    return false
  }
}
