/**
 * Keeps the strongest fact of each type. The facts of a type are totally ordered, so the result depends on neither the order nor
 * the repetition of the facts.
 */
import { failedAssertionOf } from '../../../kernel/vocabulary/assertions/index.js'
import type { ComparisonFact, LedgerFact, RunSource, StopFact } from './facts.js'

export type StrongestFacts = { readonly [Fact in LedgerFact as Fact['type']]?: Fact }

const WITNESS_ORDER: readonly RunSource[] = [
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
/** The stall of a search is a shortest one. */
const STALL_ORDER: readonly RunSource[] = ['search', 'run', 'guided', 'shard']
/** A bug often makes a declaration false, which ends a search. The error of a run shows the bug itself. */
const ERROR_ORDER: readonly (RunSource | undefined)[] = ['run', 'saved', 'guided', undefined]
const COMPARISON_ORDER: readonly ComparisonFact['status'][] = ['lapsed', 'unknown', 'applies']
const STOP_ORDER: readonly StopFact['by'][] = ['assertion', 'bail', 'limit']

/** Lower is stronger. */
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
      return [Number(failedAssertionOf(fact.error) === undefined), ERROR_ORDER.indexOf(fact.source)]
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
