/** One-line formatting of values: truncation and escaping. */
import { expect, test } from 'vitest'
import { type StateJson, treeOf } from './tree.js'
import { escapeControls, treePathWords, treeText } from './words.js'

test.each<[StateJson, string]>([
  [null, '∅'],
  ['leader', 'leader'],
  ['two words', "'two words'"],
  ['null', "'null'"],
  [{ a: 1, b: null }, '{a 1, b ∅}'],
  [{ type: 'vote', granted: true }, 'vote(granted true)'],
  [{ type: 'ping' }, 'ping'],
  [{ $map: [['x', 1]] }, '{x→1}'],
  [{ $map: [] }, '{→}'],
  [{ $set: [] }, '{}'],
  [{ $set: ['a', 'b'] }, '{a, b}'],
  [[1, [2]], '[1, [2]]'],
  [{ f: 'write', key: 'x', value: 1 }, 'write x 1'],
])('%j reads %s', (json, text) => {
  expect(treeText(treeOf(json), 200)).toEqual({ text, isCut: false })
})

test('truncates long values with a flag, never inside a character', () => {
  const long = treeText(treeOf(Array.from({ length: 100_000 }, (_, i) => i)), 50)
  expect(long.isCut).toBe(true)
  expect(long.text.length).toBeLessThanOrEqual(51)
  expect(treeText(treeOf('x'.repeat(10_000_000)), 140).text.length).toBeLessThan(200)
  expect(treeText(treeOf('😀'.repeat(100)), 51).text).not.toMatch(/[\uD800-\uDBFF](?![\uDC00-\uDFFF])/)
})

test('escapes bidirectional controls and invisible characters', () => {
  expect(escapeControls('a\u202Eb')).toBe('a\\u{202e}b')
  expect(escapeControls('a\nb')).toBe('a\\nb')
  expect(escapeControls('שלום')).toBe('שלום')
})

test('formats a path like a property access', () => {
  expect(treePathWords(['log', '0', 'term'])).toBe('log[0].term')
})
