/** What a definition says about its kind of model. `ModelKind` adds the operations on runs. */

import type { Json } from '../base/json.js'
import type { GuardedModel } from '../user-code/scope.js'

export type AnyFunction = (...args: never[]) => unknown

/** The wording of reports and errors. */
export interface ModelTerms {
  readonly kind: string
  /** As in "the model has changed". */
  readonly model: string
  /** As in "every step behaved as recorded". */
  readonly step: string
  readonly handlers: string
  /** As in "all 4 ran". */
  readonly ran: string
  /** As in "3 of 4 ran". Random runs skip the actions of a machine that change nothing. */
  readonly hadEffect: string
  /** Describes each way in which a random run can end. */
  readonly runEnds: Readonly<Record<string, string>>
  /** The reason for a verdict on runs of length 0. */
  readonly noStep: string
  /** The reason for a vacuous pass of a property that reads only the given parts of the state. */
  unchanged(parts: readonly string[]): string
}

export interface ModelTraits<Protocol, System> {
  readonly terms: ModelTerms
  /** Whether fault budgets apply. A machine has no faults other than its own actions. */
  readonly hasFaults: boolean
  /** Whether messages in flight are part of the state. Those of a machine only stand for its actions. */
  readonly hasNetwork: boolean
  /** @internal Whether a state whose steps are cached costs less than a tenth of one step of a random run. */
  readonly hasCheapStates: boolean
  /** Whether a suite can declare planted bugs and remedies. */
  readonly hasVariants: boolean
  /** Whether the alternatives of a step have labels. Otherwise they are identified by the state that they lead to. */
  readonly labelsAlternatives: boolean
  /** Whether a trace stores each state whole, which preserves the order of its sets, or only the changes. */
  readonly recordsWholeStates: boolean
  /** @internal Whether the user's properties get the protocol's view. Those of a machine get its variables. */
  readonly exposesView: boolean
  /** The fields that identify the kind in a trace. */
  readonly traceTag: { readonly machine?: true }
  /** @internal The protocol or the machine, as its author declared it. */
  declaredModel(protocol: Protocol): GuardedModel
  /** Number of steps at the start of a run that only choose an initial state. Traces omit them. */
  setupSteps(system: System): number
  /** A node's local state as JSON; for a machine, its variables by name. */
  localJson(system: System, local: number): Json
  /** The names of the global variables. A protocol has none. */
  variables(system: System): string[]
  /** The user's functions by their coverage names: `server.receive.vote`, `server.init`, `rules.majority`. */
  functions(protocol: Protocol, config: object): Map<string, AnyFunction>
}
