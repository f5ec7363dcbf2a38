/**
 * Tests the declared hierarchy on all small histories. Its levels have separate checkers, so an assumption that one
 * checker shares with its oracle still shows as a contradiction with another.
 */
import { describe, expect, test } from 'vitest'
import { consistencyLevels, impliesConsistency } from '../consistency-levels.js'
import { specifications } from '../linearizability/index.js'
import { historyText, operationEvents, type Scope, scopeTitle, smallHistories } from '../testing/small-transactions.js'
import { consistency } from './checker.js'

const operations = (data: Scope['data'], count: number, rest: Partial<Scope> = {}): Scope => ({
  data,
  transactions: count,
  steps: count,
  timing: 'sessions',
  results: 'versions',
  ...rest,
})

const EVERY_LANDING: readonly Scope[] = [
  operations('registers', 3, { keys: 1, hasFaults: true }),
  operations('lists', 3, { keys: 1, hasFaults: true }),
  operations('registers', 4),
  operations('lists', 4),
]

const LARGER: readonly Scope[] = [
  operations('repeated values', 4, { keys: 1 }),
  ...(['registers', 'lists'] as const).flatMap((data) => [
    operations(data, 4, { keys: 1, results: 'written', hasFaults: true }),
    operations(data, 5),
  ]),
]

const IMPLICATIONS = consistencyLevels.flatMap((stronger) =>
  consistencyLevels.flatMap((weaker) =>
    stronger !== weaker && impliesConsistency(stronger, weaker) ? [{ stronger, weaker }] : [],
  ),
)

function testScope(scope: Scope): void {
  const specification = scope.data === 'lists' ? specifications.log() : specifications.register()
  const checkers = consistencyLevels.map((level) => [level, consistency(level, specification)] as const)
  const verdicts = new Set<string>()
  for (const history of smallHistories(scope)) {
    const events = operationEvents(history)
    const verdictOf = Object.fromEntries(checkers.map(([level, checker]) => [level, checker.check(events).verdict]))
    const broken = IMPLICATIONS.filter(
      ({ stronger, weaker }) => verdictOf[stronger] === 'valid' && verdictOf[weaker] !== 'valid',
    )
    if (broken.length > 0) expect(broken, `${historyText(history)}\n`).toEqual([])
    for (const level of consistencyLevels) verdicts.add(`${level} ${verdictOf[level]}`)
  }
  expect(verdicts.size, 'each level holds in some histories and fails in others').toBe(2 * consistencyLevels.length)
}

describe('a level that holds implies all weaker ones, in all histories of', () => {
  for (const scope of EVERY_LANDING) test(scopeTitle(scope), () => testScope(scope))
  for (const scope of LARGER) test(scopeTitle(scope), { tags: ['long'] }, () => testScope(scope))
})
