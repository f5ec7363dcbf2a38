/** The call of user code in progress. Every hook consults it, and is transparent while there is none. */

import type { SourceLocation } from '../base/errors.js'
import { ModelError } from '../base/errors.js'
import type { Diagnostics } from './diagnostics.js'
import { type Callee, locationSuffix } from './location.js'
import type { DeclaredNames, SlipListener } from './slip-listener.js'

/** Fields that a property has read, by the field list of their Record class (for a machine: by its layout). */
export type FieldReads = Map<object, Set<string>>

/** The fields that a state had in the base of a changed design, and has no longer. The key joins the fields that it has now. */
export type RemovedFields = ReadonlyMap<string, readonly string[]>

/** Receives the results that a handler creates. `hook` is the function that user code called. */
export interface ResultListener {
  onEffect(effect: object, hook: Callee): void
  onTransition(transition: { readonly effects: readonly object[] }): void
  onUpdate(record: object, field: string, value: unknown, hook: Callee): void
  /** @internal An original handler, whose own updates are not reported, has turned `input` into `result`. */
  onOriginalCall(input: unknown, result: unknown): void
}

/** Describes one user function. It is reused for all calls of that function. */
export class GuardScope {
  /** A refusal in the current call. It is thrown again on exit, so user code cannot swallow it. */
  failure: ModelError | undefined = undefined
  /** @internal Reads of missing members that have been examined, and were not refused. */
  readonly acceptedReads = new Set<string>()
  /** @internal Set for the user's properties and observers, where a slip would hide a violation. */
  slips: SlipListener | undefined = undefined
  /** @internal Returns the field names that the model's files declare, together with `file` if one is given. */
  declare indexSource: (file?: string) => DeclaredNames
  /** @internal Set for properties and observers. */
  removedFields: (() => RemovedFields) | undefined = undefined
  /** @internal The name of the property that runs in this scope, if one does. */
  property: string | undefined = undefined
  /** @internal Whether that property is a lemma. */
  isLemma = false

  constructor(
    readonly place: string,
    readonly diagnostics: Diagnostics,
    public reads: FieldReads | undefined = undefined,
    public listener: ResultListener | undefined = undefined,
  ) {}

  get isProperty(): boolean {
    return this.reads !== undefined
  }

  refuse(problem: string, location: SourceLocation | undefined): never {
    this.failure ??= new ModelError(this.place, problem + locationSuffix(location))
    throw this.failure
  }

  /** @internal Adds the fields that a property reads during `call` to `reads`, and not to those of this scope. */
  divertReads(reads: FieldReads, call: () => unknown): void {
    const own = this.reads
    this.reads = reads
    try {
      call()
    } finally {
      this.reads = own
    }
  }

  noteRead(owner: object, field: string): void {
    if (this.reads?.get(owner)?.add(field) === undefined) this.reads?.set(owner, new Set([field]))
  }
}

interface GuardState {
  scope: GuardScope | undefined
  /** While real code runs in this thread, answers its calls for randomness, clocks and timers, such as `Date.now`. */
  substitute?: ((name: string, args: readonly unknown[]) => unknown) | undefined
  /** Functions and prototypes that already carry hooks. */
  readonly hooked: WeakSet<object>
  /** Prototypes of Record classes that were defined during a call, and so differ from call to call. */
  readonly localClasses: WeakSet<object>
}

// The state is global because a model may be loaded with its own copy of this module.
const shared = globalThis as { [key: symbol]: GuardState | undefined }
const KEY = Symbol.for('faultline.guards.1')
shared[KEY] ??= { scope: undefined, hooked: new WeakSet(), localClasses: new WeakSet() }
export const guardState: GuardState = shared[KEY]

/** Runs Faultline's own inspection with the hooks off: formatting a stack trace may read clocks and the environment. */
export function callUnguarded<T>(call: () => T): T {
  const { scope } = guardState
  guardState.scope = undefined
  try {
    return call()
  } catch (error) {
    // User code must not swallow a refusal that did not come from `scope.refuse`, such as that of a hidden source.
    if (scope !== undefined && error instanceof ModelError) scope.failure ??= error
    throw error
  } finally {
    guardState.scope = scope
  }
}

/** Like `callUnguarded`, but does nothing unless user code is running. */
export function inspectUnguarded(inspect: (scope: GuardScope) => void): void {
  const { scope } = guardState
  if (scope !== undefined) callUnguarded(() => inspect(scope))
}

/** Runs `call` without tracking its results, because the caller may discard them on purpose. */
export function callUntracked<T>(call: () => T): T {
  const { scope } = guardState
  if (scope === undefined) return call()
  const { listener } = scope
  scope.listener = undefined
  try {
    return call()
  } finally {
    scope.listener = listener
  }
}

/** The parts of a protocol or a machine that the guards read. */
export interface GuardedModel {
  readonly name: string
  readonly definition: {
    readonly configs: Readonly<Record<string, object>>
    readonly fields?: object
    readonly roles?: Readonly<Record<string, object>>
    readonly runtime?: object
  }
}
