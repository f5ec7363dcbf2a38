/** A shortened value keeps what tells it from another, and a partial change does not look like a whole value. */
import { expect, test } from 'vitest'
import { differenceWords } from './difference.js'
import { contrastedValueWords, valueWords } from './value.js'
import { WidthLimit } from './width-limit.js'

test('the field in which two values disagree is dropped last', () => {
  const entry = { command: 'transfer', proposer: 'replica1', status: 'committed', order: { after: 'none', ballot: 0 } }
  const other = { ...entry, order: { after: 'none', ballot: 2 } }
  expect(valueWords(entry, new WidthLimit(40))).not.toContain('ballot')
  expect(contrastedValueWords(entry, [other], new WidthLimit(40))).toContain('ballot 0')
  expect(contrastedValueWords(other, [entry], new WidthLimit(40))).toContain('ballot 2')
})

test.each([
  [{ ballot: 0, votedIn: 0 }, 'slot = {ballot 12, votedIn 12}'],
  [{ ballot: 0, votedIn: 0, value: 7 }, 'slot: ballot 0→12, votedIn 0→12'],
])('a change to two fields of %j reads %s', (slot, text) => {
  const changes = ['ballot', 'votedIn'].map((field) => ({ node: 'a', path: ['slot', field], before: 0, after: 12 }))
  const context = { initial: { slot }, mentioned: new Set<string>(), isLoss: false }
  expect(differenceWords(changes, context, new WidthLimit(80))).toEqual([text])
})

test('a list marks each place where elements are left out', () => {
  const list = Array.from({ length: 50 }, (_, i) => i)
  expect(contrastedValueWords(list.with(30, 777), [list], new WidthLimit(24))).toBe('[0, 1, 2, 3, …, 777, …]')
})
