/**
 * Random runs that hold back some messages, for bugs that need a long delay. `locateRun` chooses their scheduler.
 *
 * It reads how many ordinary runs were made and whether they had messages, and makes a fixed share of that number. It
 * adds witnesses and errors to the ledger, but no `sampled` fact, so a pass never rests on these runs. It adds the
 * faults that occurred to `evidence.furtherBudgets`, keeps the stuck runs for `lassos.ts`, and notes the number of
 * runs.
 *
 * It follows the bounded search, because these runs are needless if that search has settled every safety property.
 */
import { type BatchResult, FIRST_LATE_RUN, PropertyFindings } from '../../../explore/index.js'
import { errorFact, factsOfRuns } from '../../../explore/verdicts/ledger/index.js'
import { modelKind } from '../../../kernel/index.js'
import { consumeBatches } from '../../workers/deadline.js'
import { budgetPerRun } from '../budgets.js'
import type { CheckPhase, CheckState } from '../check-state.js'
import { isSafetySettled } from '../proof.js'
import { phaseMemory } from './memory.js'
import { BATCH_FINISH_MS, BATCH_RUNS, type BatchAttempt, batchLimitOf, runBatch, stuckRunsOf } from './runs.js'

/**
 * The number of these runs for each whole batch of ordinary runs. Counting by whole batches lets a shard compute its
 * range of these runs from its range of the ordinary ones.
 */
const LATE_RUNS_PER_BATCH = BATCH_RUNS * budgetPerRun('lateRuns')

/** `runs` counts the runs with late messages so far. The next round continues after `offered`, which is more if costly batches ended early. */
const memoryOf = phaseMemory(() => ({ runs: 0, offered: 0 }))

export const sampleLateRuns: CheckPhase = {
  async run(state) {
    const { round, runs, ledger, target, inputs } = state
    if (!round.hasLateRuns || runs.activity?.hasMessages !== true || !modelKind(target.protocol).hasNetwork) return
    const total = Math.floor(runs.runs / BATCH_RUNS) * LATE_RUNS_PER_BATCH
    const memory = memoryOf(state)
    const due = total - memory.offered
    if (due === 0 || state.isDecided || isSafetySettled(state.assessment())) return
    const { seed, depth, window } = round
    const open = target.properties.map(({ name }) => name).filter((name) => !ledger.hasWitness(name))
    const begin = (start: number) => {
      const count = LATE_RUNS_PER_BATCH
      state.announce('runs with late messages', { done: memory.runs, total })
      const request = { seed, start, count, depth, open, statesBelow: 0, ...batchLimitOf(round, count) }
      return { count, batch: runBatch(state, request) }
    }
    const take = ({ start, value, error }: BatchAttempt): boolean => {
      if (value !== undefined) record(state, value)
      if (error !== undefined)
        ledger.add(errorFact(error, { source: 'run', origin: { run: start + (value?.runs ?? 0) } }))
      return error !== undefined || state.isDecided
    }
    const start = FIRST_LATE_RUN + Math.ceil(round.start / BATCH_RUNS) * LATE_RUNS_PER_BATCH + memory.offered
    await consumeBatches({ start, runs: due, window, begin, take, finishMs: BATCH_FINISH_MS }, inputs.stop)
  },
}

function record(state: CheckState, batch: BatchResult): void {
  const { target, ledger, inputs } = state
  const memory = memoryOf(state)
  const findings = new PropertyFindings(target.properties)
  findings.add(batch)
  ledger.add(...factsOfRuns(findings).filter(({ type }) => type !== 'sampled'))
  stuckRunsOf(state).push(...(batch.stuckRuns ?? []))
  memory.runs += batch.runs
  memory.offered += LATE_RUNS_PER_BATCH
  state.note({ lateRuns: memory.runs })
  state.addFurtherBudgets(findings.activity?.budgets ?? [])
  inputs.onBatch?.(batch)
}
