/** The result type of `mutate`. */
import type { Verdict } from '../../checkers/index.js'
import type { FieldDifference, Neighbour } from '../../explore/analyses/mutation/index.js'
import type { Trace } from '../../traces/index.js'

/** The result of `mutate`, and the output of `faultline mutate --json`. */
export interface MutateOutput {
  readonly target: string
  /** In the result for a machine, a handler is an action or a step, and no outcomes are compared. */
  readonly kind: 'protocol' | 'machine'
  /**
   * `invalid` if the original fails; `unknown` if it is undecided or has no mutants. Otherwise `valid`, unless `strict` is
   * set: then a survivor, an unused acceptance or an uncalled handler makes it `invalid`, and an undecided or timed-out
   * mutant `unknown`. An uncalled handler also gives `unknown` if a longer check of the original might call it.
   */
  readonly verdict: Verdict
  /** Why no mutant was judged, or why the verdict is `unknown` whatever the mutants do. */
  readonly reason?: string
  readonly strict: boolean
  /** Whether `only` or `config` left mutants or configurations out. */
  readonly partial: boolean
  readonly seed: number
  readonly configs: readonly MutatedConfig[]
  readonly counts: Readonly<Record<MutantStatus, number>>
  /** Sorted by id. */
  readonly mutants: readonly MutantOutput[]
  /** The surviving and undecided mutants that are not accepted, by how their outcomes differ. */
  readonly groups: readonly SurvivorGroup[]
  /** Accepted ids that are not survivors. */
  readonly unusedAcceptances: readonly UnusedAcceptance[]
  /** Handlers that were never called and are not accepted. They have no mutants, so nothing checks them. */
  readonly uncalledHandlers: readonly string[]
  /** Handlers that were never called, and the suite's reason for accepting that. */
  readonly acceptedHandlers: readonly { readonly handler: string; readonly reason: string }[]
  /**
   * The properties that must hold in some configuration, and that no mutant was seen to violate there. A mutant that another
   * property caught gets at most a short check of them. Absent with `only`, without mutants, or if the command was stopped.
   */
  readonly unviolatedProperties?: readonly UnviolatedProperty[]
}

export interface UnviolatedProperty {
  readonly name: string
  readonly title?: string
  /** A planted bug that the suite declares this property to catch. `check` verifies that; `mutate` does not. */
  readonly plantedBug?: string
}

export interface MutatedConfig {
  readonly config: string
  /** Whether the original has a quiescent state, and few enough states to list all its outcomes. */
  readonly compared: boolean
  /** Whether the original passed a default check, or a complete search in its place. If not, it passed a shorter one. */
  readonly originalChecked: boolean
}

/**
 * - `violation`: a property that should hold is violated, or makes no progress.
 * - `witness-lost`: a check fails, but only because a `sometimes` or an expected violation disappears, or a pass becomes vacuous.
 * - `crash`: a check fails, but only with an error in the model.
 * - `survived`: it passes the default check in every configuration.
 * - `undecided`: it passed shorter checks and the rest needed more effort than was left, or a limit left a property undecided.
 * - `accepted`: it survived or is undecided, and the suite gives a reason.
 * - `timed-out`: a check exceeded its time or memory limit.
 */
export type MutantStatus = 'violation' | 'witness-lost' | 'crash' | 'survived' | 'undecided' | 'accepted' | 'timed-out'

export interface MutantOutput {
  /** Such as `payment.receive.refund: skip wallet`. A suite accepts a survivor by this id. */
  readonly id: string
  readonly status: MutantStatus
  /** For a machine: what the changed action or step does, such as `does not assign topic`. */
  readonly change?: string
  /** The configuration in which it was caught, timed out or left a property undecided. */
  readonly config?: string
  /** The name of the property that caught it or was left undecided. */
  readonly property?: string
  /** What happened to the property of a lost witness, the error, the limit that was hit, or the suite's reason for accepting it. */
  readonly reason?: string
  /** For a `violation`: `property` is a lemma, and the mutant passed its checks without the lemmas. */
  readonly onlyLemma?: true
  /** For a mutant that was not caught, or only by a lemma: the configurations in which it passed only a shorter check. */
  readonly sampledIn?: readonly string[]
  /** For a mutant that was not caught: how its outcomes compare with the original's, where these are known. */
  readonly outcomes?: 'new' | 'fewer' | 'same' | 'not-compared'
  /** The parts of the outcome that differ. An acceptance must list them all. */
  readonly differs?: readonly string[]
  /** The suite accepts the mutant, but not these differences. */
  readonly exceedsAcceptance?: readonly string[]
  /** A configuration outside the suite in which the mutant violates a property that the original satisfies. */
  readonly neighbour?: NeighbourOutput
}

export interface NeighbourOutput extends Neighbour {
  readonly property: string
}

export interface SurvivorGroup {
  /** A field such as `payment.wallet`, or `responses`, `termination`, `fewer outcomes`, `same outcomes` or `not compared`. */
  readonly name: string
  readonly mutants: readonly string[]
  readonly example?: SurvivorExample
}

/** The shortest run of a group. For `fewer outcomes` it is a run of the original. It cannot be replayed from a file. */
export interface SurvivorExample {
  readonly mutant: string
  readonly config: string
  readonly differences: readonly FieldDifference[]
  readonly trace: Trace
}

export interface UnusedAcceptance {
  readonly id: string
  /**
   * - `not-uncalled`: a handler that is accepted as never called is called, or does not exist.
   * - `other-protocol`: the suite was copied with its acceptances, and given another protocol.
   */
  readonly cause: 'no-such-mutant' | 'not-uncalled' | 'caught' | 'other-protocol'
}
