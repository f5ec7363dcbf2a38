/** Experiments on generated data, by name: placement, joins, spilling, and plain arithmetic. */
import { arithmeticExperiments } from './arithmetic.js'
import { costExperiments } from './joins/cost.js'
import { equivalenceExperiments } from './joins/equivalence.js'
import { balanceExperiments } from './placement/balance.js'
import { growthExperiments } from './placement/growth.js'
import { scanExperiments } from './placement/scans.js'
import { spillingExperiments } from './spilling.js'

export type { Exhibit, ExperimentFinding, Table } from './experiment.js'

export const experiments = {
  ...balanceExperiments,
  ...growthExperiments,
  ...scanExperiments,
  ...equivalenceExperiments,
  ...costExperiments,
  ...spillingExperiments,
  ...arithmeticExperiments,
}

export type ExperimentName = keyof typeof experiments
