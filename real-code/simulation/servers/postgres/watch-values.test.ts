import { expect, test } from 'vitest'
import { parseWatchedRows } from './watch-values.js'

test.each([
  '0.1',
  '-1.10',
  '0.00',
  '100.000000000000000000',
  '0.000000000000000001',
  '1e+21',
  '1.5e-07',
  '"0.10000000000000000001"',
])('%s is not rounded', (value) => {
  expect(parseWatchedRows(`[{"n":${value}}]`)).toEqual({ rows: [{ n: JSON.parse(value) }], isRounded: false })
})

test.each(['99.999999999999999999', '-12345678901234567.89', '9007199254740993.00', `0.${'0'.repeat(400)}1`])(
  'decimal %# is rounded, also inside JSON',
  (value) => {
    expect(parseWatchedRows(`[{"n":{"a":[${value},0.5]}}]`)).toEqual({
      rows: [{ n: { a: [Number(value), 0.5] } }],
      isRounded: true,
    })
  },
)

test('a large integer is text', () => {
  expect(parseWatchedRows('[9007199254740993,-7]')).toEqual({ rows: ['9007199254740993', -7], isRounded: false })
})
