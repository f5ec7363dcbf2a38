/** Sequential consistency against its definition, on every small history of every built-in specification. */
import { describe, expect, test } from 'vitest'
import { allOutcomesOf, relevantOutcomesOf, SmallComparison } from '../linearizability/testing/compare-small.js'
import { type CallOutcome, successesOf } from '../linearizability/testing/small-histories.js'
import { type SmallScope, smallScopes, twoObjectScope } from '../linearizability/testing/small-scopes.js'
import { sequential } from './sequential.js'

function compare(
  scope: SmallScope,
  ...parts: readonly (readonly [outcomes: readonly CallOutcome[], size: number])[]
): void {
  const comparison = new SmallComparison(scope, 'sequential', sequential(scope.specification))
  for (const [outcomes, size] of parts) comparison.checkAll(outcomes, size)
  expect([...comparison.decisions].sort()).toEqual(['checker: invalid', 'checker: valid'])
}

describe.each(smallScopes)('$title', (scope) => {
  const [all, relevant] = [allOutcomesOf(scope, 2), relevantOutcomesOf(scope, 2)]

  test('agrees with the definition on all histories of 2 operations, and of 3 relevant ones', () => {
    compare(scope, [all, 1], [all, 2], [relevant, 3])
  })

  test('agrees with the definition on all histories of 3 operations, and of 4 relevant ones', {
    tags: ['long'],
  }, () => {
    compare(scope, [all, 3], [relevant, 4])
  })
})

test('agrees with the definition on all histories of 4 completed operations on two objects', () => {
  compare(twoObjectScope, [successesOf(twoObjectScope.reference, twoObjectScope.calls, 1), 4])
})
