import { Map as ImmutableMap, Set as ImmutableSet, List } from 'immutable'
import { expect, test } from 'vitest'
import { findMisfit, matchesPattern } from './patterns.js'

const message = { votes: ImmutableMap({ a: 1, b: 2 }), who: ImmutableSet(['a', 'b']), entries: List([{ term: 1 }]) }

test.each<[object, boolean]>([
  [{ votes: new Map(Object.entries({ b: 2, a: 1 })) }, true],
  [{ votes: new Map([['b', 9]]) }, false],
  [{ votes: ImmutableMap({ b: 2, a: 1 }) }, true],
  [{ votes: ImmutableMap({ a: 1 }) }, false],
  [{ votes: { a: 1 } }, true],
  [{ who: new Set(['b', 'a']) }, true],
  [{ who: new Set(['a']) }, false],
  [{ who: List(['b', 'a']) }, true],
])('a collection in a pattern is matched by its contents: %o', (pattern, matches) => {
  expect(matchesPattern(pattern, message)).toBe(matches)
  expect(findMisfit(pattern, [message])).toBeUndefined()
})

test.each<[object, object]>([
  [{ votes: { a: '1' } }, { field: 'a', valueType: 'string' }],
  [{ who: new Set([1]) }, { field: 'who', valueType: 'number' }],
  [{ entries: [{ trem: 1 }] }, { field: 'trem', meant: 'term' }],
])('%o fits no such message', (pattern, misfit) => {
  expect(findMisfit(pattern, [message])).toEqual(misfit)
})
