import { describe, expect, test } from 'vitest'
import { BLOCK_VARIABLE } from '../../kernel/machine/processes/index.js'
import { type Effects, Story, type TraceHead } from '../../test/traces/story.js'
import { citeStep, explanationFields } from '../explanation/index.js'
import { MACHINE_TRACE_FORMAT, MACHINE_TRACE_VERSION, type MachineTraceFile } from '../machine/index.js'
import { renderMachineTrace } from '../machine/render.js'
import { PLAIN_RENDERING, renderProtocolTrace } from './index.js'

const SUMMARY = { ...PLAIN_RENDERING, summary: { hint: 'see --verbose' } }
const HEAD: TraceHead = {
  protocol: 'store',
  variant: null,
  config: { name: null, value: {} },
  budgets: {},
  property: { name: 'nothing is lost', kind: 'always' },
  minimality: '1-minimal',
  origin: { seed: null, run: null, steps: 40 },
  roles: { front: 'front', store: 'store' },
  clients: ['client1'],
  why: [],
}

/** Twenty writes of two steps each. `tenth` replaces effects of step 20. */
function writes(tenth: Effects = {}) {
  const story = new Story(HEAD)
  for (let n = 1; n <= 20; n++) {
    const value = String.fromCharCode(64 + n)
    story.invoke('client1', 'front', { f: 'write', value }, { send: [['store', { type: 'put', value }]] })
    story.deliver(`m${n}`, { change: [['size', n, n + 1]], done: [['client1', 'ok']], ...(n === 10 && tenth) })
  }
  return story.trace()
}

const foldsIn = (text: string): string[] => text.match(/steps \d+–\d+: \d+ more rounds like steps? [\d–]+/g) ?? []

describe('a summary', () => {
  test('shows one round of those that differ only in their values, and the end', () => {
    const text = renderProtocolTrace(writes(), SUMMARY)
    expect(foldsIn(text)).toEqual(['steps 3–38: 18 more rounds like steps 1–2'])
    expect(text).toMatch(/✗ 40 .*put\(T\)/)
    expect(text).toContain('see --verbose')
  })

  test.each<[string, Effects]>([
    ['changes another field', { change: [['lost', 10, 11]] }],
    ['lowers the number that the others raise', { change: [['size', 10, 1]] }],
    ['writes a word where the others write a number', { change: [['size', 10, 'full']] }],
    ['fails its operation', { done: [['client1', 'fail']] }],
    ['sets a timer', { set: ['retry'] }],
  ])('shows the step that %s', (_, effects) => {
    const text = renderProtocolTrace(writes(effects), SUMMARY)
    expect(text).toContain('put(J)')
    expect(foldsIn(text)).toHaveLength(2)
  })

  test('shows a fault, however often it repeats', () => {
    const story = new Story(HEAD)
    for (let n = 1; n <= 12; n++) story.timeout('front', 'retry', { send: [['store', { type: 'put' }]] }).lose(`m${n}`)
    expect(renderProtocolTrace(story.trace(), SUMMARY).match(/FAULT/g)).toHaveLength(12)
  })

  test('shows a step that the explanation or a note cites', () => {
    const cited = { ...writes(), ...explanationFields([{ parts: ['The value came in ', citeStep(20), '.'] }]) }
    expect(renderProtocolTrace(cited, SUMMARY)).toContain('put(J)')
    for (const citation of [{ step: 20 }, { parts: ['see ', citeStep(20)] }])
      expect(renderProtocolTrace(writes(), SUMMARY, [{ label: 'BUG', text: 'see step 20', ...citation }])).toContain(
        'put(J)',
      )
    expect(renderProtocolTrace(writes(), SUMMARY)).not.toContain('put(J)')
  })
})

test('the full text has every step', () => {
  expect(renderProtocolTrace(writes(), PLAIN_RENDERING).match(/store ← front/g)).toHaveLength(20)
})

describe('the run of a machine', () => {
  const counting = (actionOf: (n: number) => string, more = {}): MachineTraceFile => ({
    format: MACHINE_TRACE_FORMAT,
    version: MACHINE_TRACE_VERSION,
    machine: 'counter',
    modelFile: null,
    config: { name: null, value: {} },
    property: { name: 'stays small', kind: 'always' },
    minimality: 'shortest',
    searched: { states: 31 },
    steps: Array.from({ length: 31 }, (_, n) => ({ action: n === 0 ? null : actionOf(n), state: { n, ...more } })),
    why: [],
  })

  test('is folded around an action that differs, and only in a summary', () => {
    const file = counting((n) => (n === 15 ? 'Skip' : 'Add'))
    expect(foldsIn(renderMachineTrace(file, SUMMARY))).toEqual([
      'steps 3–14: 12 more rounds like step 2',
      'steps 17–29: 13 more rounds like step 16',
    ])
    expect(renderMachineTrace(file, PLAIN_RENDERING).match(/Add/g)).toHaveLength(29)
  })

  test('keeps the faults of its processes', () => {
    const positions = { at: { $map: [] }, [BLOCK_VARIABLE]: { $map: [] } }
    const crashing = counting((n) => (n % 2 === 0 ? 'Crash(relay)' : 'relay.Send'), positions)
    expect(renderMachineTrace(crashing, SUMMARY).match(/Crash/g)).toHaveLength(15)
    expect(
      foldsIn(
        renderMachineTrace(
          counting(() => 'relay.Send', positions),
          SUMMARY,
        ),
      ),
    ).toHaveLength(1)
  })
})
