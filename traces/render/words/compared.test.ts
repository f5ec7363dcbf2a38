/** Different values in an explanation do not look equal. */
import { expect, test } from 'vitest'
import { showValue, withDistinctValues } from '../../../kernel/base/index.js'
import { comparedValueWords } from './compared.js'

const path = (name: string, length = 50) => `${'a'.repeat(length)}/${name}/${'z'.repeat(length)}`
const list = Array.from({ length: 300 }, (_, i) => `e${i}`)

test.each([
  ['strings', path('one'), path('two'), path('one'), path('two')],
  ['fields', { at: path('one') }, { at: path('two') }, `with at = ${path('one')}`, `with at = ${path('two')}`],
  ['elements', list, list.with(200, 'x'), 'with [200] = e200', 'with [200] = x'],
  ['lengths', list, [...list, 'x'], 'without [300]', 'with [300] = x'],
  ['members', { $set: list }, { $set: [...list, 'x'] }, 'without x', 'with x'],
])('tells long values apart by their %s', (_, a, b, textOfA, textOfB) => {
  expect(comparedValueWords(a, [b], 80)).toContain(textOfA)
  expect(comparedValueWords(b, [a], 80)).toContain(textOfB)
  expect(comparedValueWords(a, [a, 'other'], 80).length).toBeLessThanOrEqual(80)
})

test('shortens text past the limit', () => {
  const [a, b] = [path('one', 200), path('two', 200)]
  for (const wrap of [(text: string) => text, (text: string) => ({ $set: [[text]] })])
    expect(comparedValueWords(wrap(a), [wrap(b)], 80)).toMatch(/^.{1,80} with a difference in the omitted part$/)
  expect(withDistinctValues(() => [showValue(a), showValue(b)])[0]).toBe(showValue(a))
})

test('showValue shows only ambiguous values whole, and only while it is asked to', () => {
  const [a, b, other] = [path('one'), path('two'), 'x'.repeat(100)]
  const shortened = showValue(a)
  const texts = withDistinctValues(() => [a, [b], other, other].map((each) => showValue(each)))
  expect(texts).toEqual([`"${a}"`, `["${b}"]`, showValue(other), showValue(other)])
  expect(showValue(a)).toBe(shortened)
  expect(shortened).toContain('…')
})
