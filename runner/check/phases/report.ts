/**
 * Reports violations while their target is still being checked.
 *
 * It reads the outcome so far, and passes it to the listener. Before that, it has the assumptions tried
 * (`assumptions.ts`). `earlyReporter`, which
 * `runs.ts` uses between batches, also shrinks the violations, and so adds their traces to the ledger. Searches for
 * a shorter run that were put off for the report follow it.
 *
 * It stands wherever new traces may have been added, and before the next expensive search. The reports follow the order
 * of the batches and phases, not of time, so they are the same for any number of workers.
 */
import { announceFinding } from '../../platform/activity/index.js'
import type { CheckPhase, CheckState } from '../check-state.js'
import { urgentViolations } from '../early-violations.js'
import type { CheckedProperty } from '../result.js'
import { tryAssumptions, tryAssumptionsOf } from './assumptions.js'
import { phaseMemory } from './memory.js'
import { announcementOf, shortenReported, shrinkFinding } from './shrink.js'

export const reportViolations: CheckPhase = {
  isMandatory: true,
  async run(state) {
    await showingMeanwhile(state, state.verdicts(), () => tryAssumptions.run(state))
    await state.inputs.onViolations?.(state.outcome())
    await shortenReported(state)
  },
}

const announcedOf = phaseMemory(() => new Set<string>())

/**
 * A trial may replace a counterexample by one that no assumption excuses, so the report waits for it. The first one is a violation
 * all the same, so the progress display shows it if the trial takes long.
 */
async function showingMeanwhile(state: CheckState, properties: readonly CheckedProperty[], trial: () => unknown) {
  const announced = announcedOf(state)
  const withdrawals = urgentViolations(state.target, state.plan.goal, properties).flatMap((property) => {
    const trace = state.ledger.finding(property)?.trace
    if (trace === undefined || announced.has(property.name)) return []
    announced.add(property.name)
    return announceFinding(`${announcementOf(trace)}\nTrying whether an assumption rules it out`)
  })
  try {
    await trial()
  } finally {
    for (const withdraw of withdrawals) withdraw()
  }
}

/** Shrinks and reports the violations of random runs, while the runs continue. Call `observe` after each batch. */
export function earlyReporter(state: CheckState): { observe(): void; finish(): Promise<void> } | undefined {
  const { ledger, plan, inputs } = state
  const { target, onViolations } = inputs
  if (onViolations === undefined) return undefined
  let reported = Promise.resolve()
  let count = 0
  const report = (properties: readonly CheckedProperty[], isPartial: boolean): void => {
    reported = reported.then(async () => {
      await Promise.all(properties.map((property) => shrinkFinding(state, property, 1)))
      await showingMeanwhile(state, properties, () => tryAssumptionsOf(state, properties))
      const traces = properties.flatMap((each) => ledger.finding(each)?.trace ?? [])
      const counterexamples = new Map(traces.map((trace) => [trace.property.name, trace]))
      const { saved, assumptionAdvice } = state.outcome()
      await onViolations({ target, properties, counterexamples, isPartial, assumptionAdvice, ...(saved && { saved }) })
    })
    reported.catch(() => {}) // it is awaited after the last batch
  }
  const observe = (): void => {
    // A witness that comes from continuing a run (a probe) is not reported yet, because that of a later run may still
    // replace it.
    const found = state.verdicts(state.target.properties).filter((each) => ledger.finding(each)?.source !== 'probe')
    const urgent = urgentViolations(target, plan.goal, found)
    if (urgent.length === count) return
    const catching = count === 0 ? urgent.filter(({ name }) => name === target.caughtBy) : []
    count = urgent.length
    if (catching.length > 0 && urgent.length > 1) report(catching, true)
    report(urgent, false)
  }
  return { observe, finish: () => reported }
}
