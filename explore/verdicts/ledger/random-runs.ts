/**
 * A phase that makes random runs in batches, and adds their facts to the ledger. It is for callers that stay in one
 * thread, such as the check of a generated scenario or of a remedy. `check` itself spreads its runs over workers, in
 * `runner/check/phases/runs.ts`.
 */
import { allowanceOfRuns, totalOf } from '../../../kernel/run/extra-work/index.js'
import type { PropertyFindings } from '../../random/sample/conclude.js'
import type { BatchRequest, Sampler } from '../../random/sample/sampler.js'
import type { LedgerPhase, PhaseContext } from './driver.js'
import { factsOfRuns } from './engine-facts.js'

export interface SamplingContext extends PhaseContext {
  readonly sampler: Sampler
  /**
   * What the runs so far have found, and how many there were. The phase adds to it, and continues with the next run.
   */
  readonly findings: PropertyFindings
}

interface RunBudget extends Pick<BatchRequest, 'seed' | 'depth'> {
  /** The total at which the phase ends, including the runs that `findings` already has. */
  readonly runs: number
  /** The runs in one batch. The ledger is updated, and the properties are selected again, after each. */
  readonly batchRuns: number
  /** Whether the phase also ends once the runs have spent their allowance of extra work. */
  readonly paysExtraWork?: boolean
  /** Selects the properties for the next batch, among those without a witness. Selecting none ends the phase. */
  readonly select?: (open: readonly string[]) => readonly string[]
}

/**
 * Returns the phase. After each batch it adds the facts of all runs so far, which replace those of fewer runs in the
 * ledger. So an error in a later batch loses nothing that was found before.
 */
export const randomRuns = ({
  seed,
  depth,
  runs,
  batchRuns,
  paysExtraWork = false,
  select = (open) => open,
}: RunBudget): LedgerPhase<SamplingContext> => ({
  run({ sampler, findings, ledger }) {
    while (findings.runs < runs) {
      const [start, open] = [findings.runs, select(findings.open)]
      const extraWorkMax = paysExtraWork ? allowanceOfRuns(runs) - totalOf(findings.extraWork) : Infinity
      if (open.length === 0 || extraWorkMax < 0) return
      findings.add(sampler.batch({ seed, start, count: Math.min(batchRuns, runs - start), depth, open, extraWorkMax }))
      ledger.add(...factsOfRuns(findings))
    }
  },
})
