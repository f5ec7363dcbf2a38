/** Checks one level: decides it and builds minimised evidence. */

import { explainViolation } from '../explain-violation.js'
import type { CheckResult, Limits, ReportingLimits } from '../verdict.js'
import { decide, refutableRule } from './decide.js'
import { refuteEveryValue } from './every-value.js'
import {
  anomalyName,
  type CoreTransaction,
  certainEvidence,
  coreOfPart,
  findNearbyRefutation,
  type IsolationEvidence,
  liftContradiction,
  minimise,
  prove,
  referencedTransactions,
  type Subhistory,
  subhistoryOf,
} from './explanation/index.js'
import {
  type Contradiction,
  type Decision,
  type Definition,
  type IsolationLevel,
  impliesForItems,
  type LevelRule,
  ruleOf,
} from './levels/index.js'
import { notesOnFlaw, ONE_CASE, ONLY_COMMITTED } from './notes.js'
import {
  type Flaw,
  finalWriteAfter,
  type Observations,
  observeItems,
  type TransactionHistory,
  withCommittedElementsOnly,
} from './observations/index.js'
import { vacuityOfReads } from './vacuity.js'

export type IsolationResult = CheckResult<IsolationEvidence>

/** An algorithm's decision, or a flaw that refutes the level directly. */
export type LevelResult = (Decision | { readonly verdict: 'flawed'; readonly flaw: Flaw }) & {
  /**
   * The history to which the nodes or the flaw refer, if it is not the checked one: one case of some unknown writes, all of which
   * fail, or for read uncommitted the lists with only their committed elements.
   */
  readonly supposed?: Observations
}

/**
 * Returns the verdict without evidence.
 * @param decided an earlier decision to reuse, unless a flaw refutes the level
 */
export function decideLevel(seen: Observations, rule: LevelRule, limits: Limits, decided?: Decision): LevelResult {
  if (rule.order === 'real-time' && !seen.history.realTime)
    return { verdict: 'unknown', reason: `${rule.level} needs real-time order, which this history does not record` }
  const flaw = refutingFlaw(seen, rule)
  if (flaw !== undefined) return { verdict: 'flawed', flaw }
  const view = rule.base === 'read-uncommitted' ? withCommittedElementsOnly(seen) : seen
  const decision = view === seen ? (decided ?? decide(seen, rule, limits)) : decideLevel(view, rule, limits)
  if (view !== seen && isRefutation(decision)) return { ...decision, supposed: view }
  if (decision.verdict !== 'valid' || seen.incomplete === undefined) return decision
  const { reason, complete, uncertain } = seen.incomplete
  const whole = complete && decideLevel(complete(), rule, limits)
  if (whole?.verdict === 'valid' || whole?.verdict === 'unknown') return whole
  // Read uncommitted also allows reads of intermediate writes, which the cases leave out.
  const refuted =
    rule.base === 'read-uncommitted'
      ? undefined
      : refuteEveryValue(seen, (supposed) => decideLevel(supposed, rule, limits), limits)
  if (refuted !== undefined) return { ...refuted.result, supposed: refuted.supposed }
  return { verdict: 'unknown', reason, isUndecidable: true, ...(uncertain && { awaitsAnswer: true }) }
}

/** No flaw is a phantom, so repeatable read forbids them all. */
export const refutingFlaw = ({ flaws }: Observations, { level }: LevelRule): Flaw | undefined =>
  flaws.find(({ refutes }) => impliesForItems(level, refutes))

export const isRefutation = ({ verdict }: LevelResult): boolean => verdict === 'invalid' || verdict === 'flawed'

export const isRefuted = (history: TransactionHistory, rule: LevelRule, limits: Limits): boolean =>
  isRefutation(decideLevel(observeItems(history), rule, limits))

export function judgeLevel(
  seen: Observations,
  level: IsolationLevel,
  definition: Definition,
  limits: Limits,
): IsolationResult {
  const rule = ruleOf(level, definition)
  return explainDecision(seen, rule, decideLevel(seen, rule, limits), limits)
}

export function explainDecision(
  seen: Observations,
  rule: LevelRule,
  decision: LevelResult,
  limits: ReportingLimits,
): IsolationResult {
  if (decision.verdict === 'unknown') return decision
  if (decision.verdict === 'valid') {
    const vacuous = vacuityOfReads(seen)
    return { verdict: 'valid', algorithm: decision.algorithm, ...(vacuous !== undefined && { vacuous }) }
  }
  limits.onViolation?.(rule.level)
  return explainViolation(`not ${rule.level}`, () => explainRefutation(seen, rule, decision, limits))
}

function explainRefutation(
  seen: Observations,
  rule: LevelRule,
  decision: LevelResult & { readonly verdict: 'invalid' | 'flawed' },
  limits: Limits,
): IsolationResult {
  const { supposed } = decision
  const found =
    decision.verdict === 'flawed'
      ? flawEvidence(supposed ?? seen, rule, decision.flaw)
      : evidenceOf(supposed ?? seen, rule, decision.nodes, limits)
  const notes =
    supposed !== undefined
      ? [rule.base === 'read-uncommitted' ? ONLY_COMMITTED : ONE_CASE]
      : decision.verdict === 'flawed'
        ? notesOnFlaw(seen, decision.flaw)
        : []
  const evidence = notes.length === 0 ? found : { ...found, notes }
  const algorithm = decision.verdict === 'flawed' ? 'reads one by one' : decision.algorithm
  return { verdict: 'invalid', reason: reasonOf(evidence), evidence, algorithm }
}

/** Shrinks the violation among `nodes` and builds its proof. */
function evidenceOf(seen: Observations, rule: LevelRule, nodes: readonly number[], limits: Limits): IsolationEvidence {
  const { shouldStop = () => false } = limits
  const { history } = seen
  const certain = certainEvidence(seen, refutableRule(seen, rule), shouldStop)
  if (certain !== undefined) return { ...certain, definition: rule.definition }
  const transactions = findNearbyRefutation(seen, rule, nodes, limits).map((node) => seen.transactionOf[node]!)
  const isInvalid = (smaller: TransactionHistory) => isRefuted(smaller, rule, { shouldStop })
  const part = minimise(history, transactions, isInvalid, shouldStop)
  const observed = observeItems(part.history)
  const base = { type: 'isolation', level: rule.level, definition: rule.definition } as const
  const core = { ...base, transactions: coreOfPart(history, part), keys: observed.keys }
  const flaw = refutingFlaw(observed, rule)
  if (flaw !== undefined) return { ...core, anomaly: flaw.name, flaw: liftFlaw(flaw, part) }
  const proof = prove(observed, refutableRule(observed, rule), shouldStop)
  if (proof === undefined) return core
  const contradiction = liftContradiction(proof, observed, part)
  const anomaly = anomalyName(contradiction, core.transactions)
  return {
    ...core,
    ...(anomaly === undefined ? {} : { anomaly }),
    contradiction,
    ...partitionCore(core.transactions, contradiction),
  }
}

/** Separates the transactions that the proof references from those that only supply list elements. */
function partitionCore(
  all: readonly CoreTransaction[],
  contradiction: Contradiction,
): Pick<IsolationEvidence, 'transactions' | 'others'> {
  const named = referencedTransactions(contradiction)
  const others = all.filter(({ transaction }) => !named.has(transaction))
  if (others.length === 0) return { transactions: all }
  return { transactions: all.filter(({ transaction }) => named.has(transaction)), others }
}

function liftFlaw(flaw: Flaw, part: Subhistory): Flaw {
  const [first, ...others] = flaw.accesses.map(({ transaction, access }) => ({
    transaction: part.transactions[transaction]!,
    access: part.accesses[transaction]![access]!,
  }))
  return { ...flaw, accesses: [first!, ...others] }
}

function flawEvidence({ history }: Observations, { level, definition }: LevelRule, flaw: Flaw): IsolationEvidence {
  // Without its writer's last write, the value that was read would not be intermediate.
  const overwrites = flaw.name === 'G1b' ? [finalWriteAfter(history, flaw.accesses[1]!)] : []
  return {
    type: 'isolation',
    level,
    definition,
    anomaly: flaw.name,
    transactions: subhistoryOf(history, [...flaw.accesses, ...overwrites]),
    flaw,
    keys: [flaw.key],
  }
}

function reasonOf({ level, anomaly, transactions }: IsolationEvidence): string {
  const names = transactions.map(({ transaction }) => `T${transaction + 1}`)
  const summary = names.length === 1 ? `${names[0]} contradicts itself` : `${names.join(', ')} contradict each other`
  return `not ${level}: ${summary}${anomaly === undefined ? '' : ` (${anomaly})`}`
}
