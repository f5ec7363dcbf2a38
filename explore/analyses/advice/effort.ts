/** How much work the recheck of one remedy may take. */

export interface RecheckEffort {
  /** Random runs, a multiple of `TRIAL_BATCH_RUNS`. They are skipped after a complete search. */
  readonly runs: number
  readonly states: number
}

export interface RecheckBudget {
  /** The least effort for a remedy that passes. */
  readonly usual: RecheckEffort
  /** Applies where the property's own `refuted` option says that it fails without the patch and holds with it. */
  readonly confirming: RecheckEffort
  /** Where runs are long, there are only as many as take about this many steps. */
  readonly steps: number
  /** State limit of any search. It bounds the time and memory that advice can take. */
  readonly statesMax: number
  /** Set if the runs are too few to rely on. A remedy that the suite expects to work then outranks one that only they support. */
  readonly prefersPredicted?: true
  /** What to tell the user if a recheck is inconclusive. */
  readonly hint?: string
}

/** Matches a default `check`, because a violation that survives a patch is often much rarer than the original. */
export const DEFAULT_RECHECK: RecheckBudget = {
  usual: { runs: 10_000, states: 200_000 },
  confirming: { runs: 2_000, states: 20_000 },
  steps: 300_000,
  statesMax: 2_000_000,
}

/** For `--bail` and `--quick`, whose user is waiting to make the next edit. */
export const QUICK_RECHECK: RecheckBudget = {
  usual: { runs: 500, states: 2_000 },
  confirming: { runs: 500, states: 2_000 },
  steps: 5_000,
  statesMax: 20_000,
  prefersPredicted: true,
  hint: 'Without --bail and --quick, the recheck goes further.',
}
