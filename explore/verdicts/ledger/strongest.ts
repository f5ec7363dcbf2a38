/**
 * Decides which of two facts of one type the ledger keeps.
 *
 * The facts of a type are totally ordered: first by a rank that prefers the more informative one, and then by their
 * text. Keeping the best of a total order gives the same result for any order and any repetition of the facts. That is
 * why a verdict does not depend on which worker or shard answers first.
 */
import { type FailedAssertion, failedAssertionOf } from '../../../kernel/vocabulary/assertions/index.js'
import type { ComparisonFact, LedgerFact, RunSource, StopFact } from './facts.js'

export type StrongestFacts = { readonly [Fact in LedgerFact as Fact['type']]?: Fact }

/**
 * Decides which run the report shows when several sources have found one (see `RunSource`). In this list and the
 * following ones, an earlier entry is stronger.
 *
 * - `survivor` shows a bug, where the run that it replaces may only show a missing assumption.
 * - `comparison` found a new anomaly, which the report must show instead of a violation that the base has too.
 * - `saved` and `stored` are runs of an earlier check, so the user keeps seeing the same run until it no longer fails.
 * - `first` is the finding of the first search. It is printed before any random run is made, and so must stay the
 *   counterexample if a run finds another.
 * - `run`, `probe`, `search`, `guided` and `script` are the work of the rounds. Any of them would do, and a fixed order
 *   makes the choice repeatable. The random runs lead, as they do in a round.
 * - `shard` is last, so that a merge shows the same run as a check without shards whenever it has found one itself.
 */
const WITNESS_ORDER: readonly RunSource[] = [
  'survivor',
  'comparison',
  'saved',
  'stored',
  'first',
  'run',
  'probe',
  'search',
  'guided',
  'script',
  'shard',
]
/** A search comes first, because the stall that it finds is a shortest one. */
const STALL_ORDER: readonly RunSource[] = ['search', 'run', 'guided', 'shard']
/**
 * The error of a run comes first, because it shows the bug itself. The error of a search is often a mere consequence:
 * the bug makes a declaration of the model false, and the search ends when it notices that.
 */
const ERROR_ORDER: readonly (RunSource | undefined)[] = ['run', 'saved', 'guided', undefined]
const COMPARISON_ORDER: readonly ComparisonFact['status'][] = ['lapsed', 'unknown', 'applies']
/** A planted bug may be expected to fail an assertion, so that must not hide an exception. Both can be drawn, unlike other errors. */
const failureRank = (failed: FailedAssertion | undefined): number =>
  failed === undefined ? 2 : Number(failed.exception === undefined)

const STOP_ORDER: readonly StopFact['by'][] = ['assertion', 'bail', 'skipped', 'limit']

/**
 * Ranks are compared entry by entry, and the lower one is stronger. Between two results of equally much work, the one
 * with a gap is kept, so that a tie never produces a pass.
 */
function rankOf(fact: LedgerFact): number[] {
  switch (fact.type) {
    case 'witness':
    case 'stall': {
      const order = fact.type === 'witness' ? WITNESS_ORDER : STALL_ORDER
      return [
        order.indexOf(fact.source),
        fact.origin.run ?? fact.searchIndex ?? 0,
        fact.trace?.steps.length ?? Infinity,
      ]
    }
    case 'sampled':
      return [-fact.runs, Number(fact.gap === undefined)]
    case 'searched':
      return [Number(fact.end !== 'complete'), -fact.limit, Number(fact.gap === undefined)]
    case 'later':
      return [Number(!fact.isProved)]
    case 'comparison':
      return [COMPARISON_ORDER.indexOf(fact.status), -fact.runs]
    case 'script':
      return [Number(fact.verdict.verdict === 'unknown')]
    case 'stop':
      return [STOP_ORDER.indexOf(fact.by)]
    case 'error':
      return [failureRank(failedAssertionOf(fact.error)), ERROR_ORDER.indexOf(fact.source)]
    default:
      return []
  }
}

const textOf = (fact: LedgerFact): string =>
  JSON.stringify(fact.type === 'error' ? [fact.error.message, fact.origin] : fact)

function isStronger(fact: LedgerFact, other: LedgerFact): boolean {
  const [own, others] = [rankOf(fact), rankOf(other)]
  const at = own.findIndex((value, i) => value !== others[i])
  return at < 0 ? textOf(fact) < textOf(other) : own[at]! < others[at]!
}

export function withFact(known: StrongestFacts, fact: LedgerFact): StrongestFacts {
  const other = known[fact.type]
  return other === undefined || isStronger(fact, other) ? { ...known, [fact.type]: fact } : known
}
