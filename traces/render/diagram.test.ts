import { expect, test } from 'vitest'
import { failoverLosesWrite, newThenOldRead } from '../../test/traces/fixtures.js'
import { Story } from '../../test/traces/story.js'
import { explanationFields } from '../explanation/index.js'
import type { Note } from '../notes.js'
import { pictureOf } from '../picture/svg.js'
import { reportHeadline } from '../report/headline.js'
import { reportOf } from '../report/index.js'
import type { Trace } from '../trace.js'
import { codeNotes, renderProtocolTrace, valueWords } from './index.js'

const OPTIONS = { width: 100, ascii: false, color: false, summary: { hint: 'see --verbose' } }
const draw = (trace: Trace, width = 100, notes: readonly Note[] = []): string =>
  renderProtocolTrace(trace, { ...OPTIONS, width }, notes)
const headingOf = (text: string): string => text.split('\n\n')[1]!.split('\n')[0]!.trim()
const marksIn = (text: string): number[] => [...text.matchAll(/▸ +(\d+)/g)].map(([, step]) => Number(step))

const story = (): Story =>
  new Story({
    protocol: 'gossip',
    variant: null,
    config: { name: 'default', value: {} },
    budgets: {},
    property: { name: 'nobody hears it', kind: 'always' },
    minimality: 'shortest',
    origin: { seed: null, run: null, steps: 3 },
    roles: { server1: 'server', server2: 'server', server3: 'server' },
    clients: [],
    why: ['It was told @1.'],
  })
const NEWS = { type: 'news', item: { term: 1, value: 7, author: 'somebody', topic: 'weather', isConfirmed: false } }
const broadcast = story()
  .timeout('server1', 'tell', {
    send: [
      ['server2', NEWS],
      ['server3', NEWS],
    ],
  })
  .deliver('m1')
  .deliver('m2')
  .trace()

test('lanes are in declared order, with whole names where they fit', () => {
  const trace = story()
    .timeout('server1', 'tell', { send: [['server3', NEWS]] })
    .deliver('m1', { send: [['server2', NEWS]] })
    .deliver('m2')
    .trace()
  expect([100, 80].map((width) => headingOf(draw(trace, width)))).toEqual(['server1 server2 server3', 's1 s2 s3'])
})

test('clients have lanes only if their operations overlap', () => {
  expect(headingOf(draw(newThenOldRead))).toMatch(/^c1 c2 /)
  expect(headingOf(draw(failoverLosesWrite))).toBe('node1 node2 node3')
})

test('a repeated record keeps its value, and is whole in a marked step and in the last', () => {
  const trace = story()
    .timeout('server1', 'tell', {
      send: [
        ['server2', NEWS],
        ['server3', NEWS],
      ],
    })
    .deliver('m1', { send: [['server1', NEWS]] })
    .deliver('m2')
    .deliver('m3')
    .trace()
  expect(draw(trace).match(/weather|\{term 1, value 7, …\}/g)).toEqual(['weather', '{term 1, value 7, …}', 'weather'])
  expect(draw({ ...trace, why: ['See @3.'] })).not.toContain('…')
})

test('a remark stands at its step, which alone is marked in the text and in the picture', () => {
  const code = {
    steps: [],
    edit: { step: 2, sentence: 'gossip waits', ranges: [{ file: 'mine.ts', line: 7, lastLine: 7 }] },
  }
  const text = draw({ ...broadcast, code })
  const picture = pictureOf({ ...reportOf(broadcast), notes: codeNotes(code) }).text
  expect(text).toMatch(/\^ First difference: gossip waits\. See mine\.ts:7\.\n✗ {2}3 /)
  expect(picture).toContain('First difference (step 2): gossip waits. See mine.ts:7.')
  expect([marksIn(text), marksIn(picture)]).toEqual([[2], [2]])
})

test('without a remark, only a written explanation marks steps', () => {
  expect(marksIn(draw(broadcast))).toEqual([1])
  for (const kind of ['values', 'changes'] as const)
    expect(marksIn(draw({ ...broadcast, ...explanationFields([{ kind, parts: ['since ', { step: 1 }] }]) }))).toEqual(
      [],
    )
})

test("a configuration's reason is not presented as the cause of the run", () => {
  const notes = [{ label: 'EXPECTED', text: 'clocks are skewed' }]
  expect(draw(broadcast, 100, notes)).toMatch(
    /^✗ VIOLATED: .*\n {2}Expected of this configuration: Clocks are skewed\n$/s,
  )
  expect(reportHeadline({ ...reportOf(broadcast), notes })).toBe('It was told')
})

test('a fault is coloured unlike a timeout', () => {
  const trace = story()
    .timeout('server1', 'tell', { send: [['server2', NEWS]] })
    .lose('m1')
    .trace()
  const text = renderProtocolTrace(trace, { ...OPTIONS, color: true })
  expect(text).toContain('\u001b[33mFAULT')
  expect(text).toContain('\u001b[36mserver1: timeout')
})

test('the picture bends the arrow of a broadcast around the other receiver', () => {
  const curves = (trace: Trace) =>
    pictureOf(reportOf({ ...trace, why: [], origin: { ...trace.origin, by: 'hand' } })).text.match(/ Q\d/g) ?? []
  const ping = { type: 'ping' }
  const sent = () =>
    story().timeout('server1', 'tell', {
      send: [
        ['server2', ping],
        ['server3', ping],
      ],
    })
  expect(curves(sent().deliver('m1').deliver('m2').trace())).toHaveLength(1)
  expect(curves(sent().deliver('m2').deliver('m1').trace())).toHaveLength(0)
})

test('a value is quoted once', () => {
  expect(['""', '"a b"', 'a b', '"a", "b"'].map((text) => valueWords(text))).toEqual([
    '""',
    '"a b"',
    "'a b'",
    `'"a", "b"'`,
  ])
})

test('a copy is called a repetition, even if it arrives right after the original', () => {
  const sent = story().timeout('server1', 'tell', { send: [['server2', NEWS]] })
  expect(draw(sent.duplicate('m1').deliver('m1').deliver('m2').trace())).toContain('AGAIN, as in step 3')
})
