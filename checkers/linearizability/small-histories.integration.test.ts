/** Linearizability against its definition, on every small history of every built-in specification. */
import { describe, expect, test } from 'vitest'
import { specificationNames, specifications } from './specifications/named.js'
import { allOutcomesOf, relevantOutcomesOf, SmallComparison } from './testing/compare-small.js'
import { type Admission, type CallOutcome, overlapsOf, successesOf } from './testing/small-histories.js'
import { distinctScopes, type SmallScope, smallScopes } from './testing/small-scopes.js'

test('every built-in specification has a scope and a reference object', () => {
  const covered = new Set(smallScopes.map(({ specification }) => specification.name))
  const exported = Object.values(specifications).map((create) => create().name)
  expect([...covered].sort()).toEqual([...new Set([...specificationNames, ...exported])].sort())
})

test('operations overlap in as many ways as there are interval orders', () => {
  // These are the Fishburn numbers.
  expect([1, 2, 3, 4, 5, 6].map((size) => overlapsOf(size).length)).toEqual([1, 2, 5, 15, 53, 217])
})

function expectBothVerdicts({ decisions }: SmallComparison, algorithms: readonly string[]): void {
  const expected = algorithms.flatMap((algorithm) => [`${algorithm}: valid`, `${algorithm}: invalid`])
  expect([...decisions]).toEqual(expect.arrayContaining(expected))
}

describe.each(smallScopes)('$title', (scope) => {
  const compare = (...parts: readonly (readonly [outcomes: readonly CallOutcome[], size: number])[]): void => {
    const comparison = new SmallComparison(scope)
    for (const [outcomes, size] of parts) {
      const byEachProcess = [0, 1].flatMap((process) => outcomes.map((outcome) => ({ ...outcome, process })))
      comparison.checkAll(scope.specification.usesProcess ? byEachProcess : outcomes, size)
    }
    expectBothVerdicts(comparison, ['checker', 'search', ...(scope.algorithm ? [scope.algorithm] : [])])
  }
  const [all, relevant] = [allOutcomesOf(scope, 2), relevantOutcomesOf(scope, 2)]

  test('agrees with the definition on all histories of 2 operations, and of 3 relevant ones', () => {
    compare([all, 1], [all, 2], [relevant, 3])
  })

  test('agrees with the definition on all histories of 3 operations, and of 4 relevant ones', {
    tags: ['long'],
  }, () => {
    compare([all, 3], [relevant, 4])
  })
})

/**
 * Admits the histories that no single value refutes: 1 and 2 are inserted in that order of invocation, and no result
 * shows a value before its insertion began or after its removal ended. No outcome occurs twice.
 */
function plausibleHistories({ calls }: SmallScope, size: number): Admission {
  const insert = calls[0]!.f
  const shown = ({ f, type, output }: CallOutcome) => (f === insert || type !== 'ok' ? [] : [output ?? []].flat())
  return (earlier, { outcome, first }) => {
    const inserted = earlier.filter((each) => each.outcome.f === insert).length
    if (outcome.f === insert ? outcome.input !== inserted + 1 : size - earlier.length <= 2 - inserted) return false
    if (earlier.length === size - 1 && inserted === 0) return false
    return earlier.every(({ outcome: other, last }) => {
      if (other === outcome) return false
      if (last >= first) return true
      if (shown(other).some((value) => Number(value) > inserted || (outcome.f === insert && value === outcome.input)))
        return false
      return /^(read|peek)$/.test(other.f) || !shown(other).some((value) => shown(outcome).includes(value))
    })
  }
}

describe.each(distinctScopes)('$title with distinct values', (scope) => {
  const { reference, calls, algorithm } = scope
  const successes = successesOf(reference, calls, 2)
  const compare = (outcomes: readonly CallOutcome[], size: number): void => {
    const comparison = new SmallComparison(scope)
    comparison.checkAll(outcomes, size, plausibleHistories(scope, size))
    expectBothVerdicts(comparison, ['checker', algorithm!])
  }

  test('agrees with the definition on the plausible histories of 4 operations', () => {
    compare(relevantOutcomesOf(scope, 2), 4)
  })

  test('agrees with the definition on the plausible histories of 5 operations', { tags: ['long'] }, () => {
    compare(relevantOutcomesOf(scope, 2), 5)
  })

  if (!calls.some(({ f }) => f === 'peek')) return

  // It takes these six operations to show that a queue needs more than a comparison of two spans.
  const tags = reference.name === 'queue' ? [] : ['long']
  test('agrees with the definition whenever each of two values is inserted, seen and removed', { tags }, () => {
    compare(
      successes.filter(({ output }) => output !== null),
      6,
    )
  })

  test('agrees with the definition on the plausible histories of 6 completed operations', { tags: ['long'] }, () => {
    compare(successes, 6)
  })
})
