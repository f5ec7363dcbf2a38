import { expect, test } from 'vitest'
import type { Style } from './style.js'
import { fitToWidth } from './wrap.js'

const fitted = (text: string, isTerminal = false): string[] =>
  fitToWidth(text, { isTerminal, render: { width: 30 } } as Style).split('\n')

test('a wide line continues below its last column, and one that fits is unchanged', () => {
  expect(
    fitted('  ✓ calm   passed\n    violated: the reason is a long sentence\nChange  a read takes two more messages'),
  ).toEqual([
    '  ✓ calm   passed',
    '    violated: the reason is a',
    '      long sentence',
    'Change  a read takes two more',
    '          messages',
  ])
})

test('a column beyond the middle would leave too little room, so the line continues near the margin', () => {
  expect(fitted('  a very long first column  and its result')).toEqual([
    '  a very long first column',
    '    and its result',
  ])
})

test('a note on configurations is wrapped in a pipe too', () => {
  expect(fitted('note: raft (duel): two properties are not checked')).toEqual([
    'note: raft (duel): two',
    '  properties are not checked',
  ])
})

test.each([
  `    to see it: pnpm exec faultline check model.ts --config '{"a":"b c"}'`,
  'Also violated: agreement   (faultline replay trace.json)',
])('a line with a command stays whole: %s', (line) => {
  expect(fitted(line, true)).toEqual([line])
})

test.each(['warning: model.ts:3: this field never changed', '  ? calm  unknown: no state was judged in time'])(
  'a diagnostic is wrapped only on a terminal: %s',
  (line) => {
    expect(fitted(line)).toEqual([line])
    expect(fitted(line, true)).toHaveLength(2)
  },
)
