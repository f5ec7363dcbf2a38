import { expect, test } from 'vitest'
import { penFor, phrase, wrapPhrases } from '../../traces/render/index.js'
import type { Style } from './style.js'
import { fitToWidth, wrapWords } from './wrap.js'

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

test.each([
  "acceptedAnomalies: { 'one, two } three': 'your reason' }",
  `acceptedAnomalies: { "a replica's value": 'your reason' }`,
  "{ fairness: { weak: ['Send', 'Receive'] } },",
  "expectation: () => ({ type: 'holds' })",
  'unsent: 0',
  '`faultline show --json <trace>`',
  `--faults '{"crash": 1}'`,
  '--config read-index.',
])('code stays on one line at any width: %s', (code) => {
  const text = `If that is what you intend, use ${code} in its place`
  const pen = penFor({ ascii: false, color: false })
  for (let width = 12; width < 80; width++) {
    const phrased = wrapPhrases([phrase(text)], width, pen, { isProse: true }).map(({ printed }) => printed)
    for (const lines of [wrapWords(text, width), phrased]) {
      expect(lines.join('\n')).toContain(code)
      expect(lines.join(' ')).toBe(text)
      expect(lines.filter((line) => line.length > width && line !== code)).toEqual([])
    }
  }
})

test('the values of a run, and an unclosed brace, are wrapped like any words', () => {
  expect(wrapWords('log = {epoch 0, value 1}', 12)).toEqual(['log = {epoch', '0, value 1}'])
  expect(wrapWords('got { a: b and more', 10)).toEqual(['got { a: b', 'and more'])
})
