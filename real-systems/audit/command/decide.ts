/**
 * Decides one audit question, in a worker. A larger fault budget makes a truncated search shallower, so it could miss a
 * violation that a smaller budget shows. To keep verdicts monotonic, the smaller budgets are searched as well.
 */
import { latenciesOf } from '../../../explore/index.js'
import { type Budgets, ModelError, System } from '../../../kernel/index.js'
import type { Suite } from '../../../properties/kinds/index.js'
import type { FaultBudgets } from '../../../runner/loading/index.js'
import type { Question } from '../index.js'
import { type AuditAnswer, undecided } from './answer.js'
import {
  intersectBudgets,
  isWithinBudgets,
  listBudgetsBeside,
  listBudgetsBetween,
  normalizeBudgets,
} from './budgets.js'
import { BudgetProbe } from './probe.js'

export interface DecideOptions {
  /** Replaces the question's default budgets. */
  readonly faults?: FaultBudgets
  /** State limit of each search. Default: 2,000,000, a few seconds. */
  readonly states?: number
  readonly shouldStop?: () => boolean
}

export function decideQuestion(suite: Suite, question: Question, options: DecideOptions = {}): AuditAnswer {
  const { faults = {}, states = 2_000_000, shouldStop = () => false } = options
  const { config } = question
  let system: System
  let budgets: Budgets
  let unsupported: string[]
  try {
    system = new System(suite.protocol, { config })
    unsupported = Object.keys(faults).filter((name) => faults[name]! > 0 && !supportsFault(system, question, name))
    const supported = Object.fromEntries(Object.entries(faults).filter(([name]) => !unsupported.includes(name)))
    budgets = new System(suite.protocol, { config, faults: supported }).cluster.budgets
  } catch (error) {
    if (error instanceof ModelError) return undecided(`the model cannot express this: ${error.message}`)
    throw error
  }
  const refuse = (fault: string) => undecided(`the model ${question.protocol} has no fault '${fault}'`)
  // The audited systems promise nothing about nodes that lie.
  if (unsupported.includes('byzantine')) return refuse('byzantine')

  const probe = (within: Budgets) => new BudgetProbe(suite, question, within, shouldStop)
  const high = normalizeBudgets(budgets)
  const low = normalizeBudgets(intersectBudgets(high, system.cluster.budgets))
  const baseline = probe(low).search(Math.min(states, question.states ?? states))
  const isDecided = baseline.verdict === 'invalid' || isWithinBudgets(high, low)
  const answer = isDecided ? baseline : searchLargerBudgets({ baseline, low, high, probe, states, shouldStop })
  // A violation without the unsupported fault is also one with it; a pass is not.
  if (answer.verdict !== 'invalid' && unsupported.length > 0) return refuse(unsupported[0]!)
  return { ...answer, question, budgets, latencies: latenciesOf(system) }
}

/** A fault that a model was not written for would raise false alarms. */
function supportsFault({ cluster }: System, { optionalFaults = [] }: Question, fault: string): boolean {
  const declared = Object.values(cluster.protocol.definition.fields ?? {}).flatMap((field) =>
    'budgets' in field ? Object.keys(field.budgets) : [],
  )
  return (
    cluster.budgets[fault as keyof Budgets] !== 0 ||
    ['timeout', 'giveUp', 'heal', ...declared, ...optionalFaults].includes(fault)
  )
}

interface BudgetRange {
  /** Answer within `low`, which is not a violation. */
  readonly baseline: AuditAnswer
  readonly low: Budgets
  readonly high: Budgets
  readonly probe: (budgets: Budgets) => BudgetProbe
  readonly states: number
  readonly shouldStop: () => boolean
}

function searchLargerBudgets({ baseline, low, high, probe, states, shouldStop }: BudgetRange): AuditAnswer {
  // A complete search subsumes all smaller budgets, but is only likely if the baseline was complete.
  const early = baseline.isComplete ? probe(high).search(states) : undefined
  if (early?.isComplete || early?.verdict === 'invalid') return early
  const between = listBudgetsBetween(low, high)
  const attempts = [
    ...[high, ...between.budgets].map((budgets) => () => probe(budgets).sample()),
    ...between.budgets.map((budgets) => () => probe(budgets).search(states)),
    // Unrelated faults dilute random runs, so also sample budgets with fewer of them.
    ...listBudgetsBeside(low, high).map((budgets) => () => probe(budgets).sample()),
  ]
  // A state within smaller budgets is also one within the larger.
  let doubtful = baseline.hasUndecidedState ? baseline : undefined
  for (const attempt of attempts) {
    if (shouldStop()) return undecided('stopped')
    const found = attempt()
    if (found.verdict === 'invalid') return found
    if (found.hasUndecidedState) doubtful ??= found
  }
  if (shouldStop()) return undecided('stopped')
  const answer = early ?? probe(high).search(states)
  if (answer.verdict !== 'valid' || answer.isComplete) return answer
  if (doubtful !== undefined) return { ...answer, verdict: 'unknown', reason: doubtful.reason! }
  if (answer.steps >= baseline.steps && between.isComplete) return answer
  const gap =
    answer.steps < baseline.steps
      ? `the search covered ${answer.steps} steps, against ${baseline.steps} with the default faults`
      : 'the search was truncated, and there are too many smaller budgets to try them all'
  return {
    ...answer,
    verdict: 'unknown',
    reason: `no violation was found, even in random runs, but ${gap}: lower --faults`,
  }
}
