import { describe, expect, it } from 'vitest'
import { Story, type TraceHead } from '../../test/traces/story.js'
import type { Trace } from '../trace.js'
import { renderProtocolTrace } from './index.js'
import { rowNumber, rowsOf } from './rows.js'

const setting: TraceHead = {
  protocol: 'lease',
  variant: null,
  config: { name: null, value: {} },
  budgets: {},
  property: { name: 'nobody is late', kind: 'always' },
  minimality: '1-minimal',
  origin: { seed: null, run: null, steps: 5 },
  roles: { node1: 'node', node2: 'node' },
  clients: [],
  why: [],
  clock: true,
}
const draw = (trace: Trace, width = 100): string => renderProtocolTrace(trace, { width, ascii: false, color: false })
const row = (number: string, text: string): string =>
  text.split('\n').find((line) => line.slice(1).trimStart().startsWith(`${number} `)) ?? ''

describe('rows', () => {
  const ticking = new Story(setting).tick().tick().tick().timeout('node1', 'look').tick().trace()

  it('merge consecutive idle ticks', () => {
    expect(rowsOf(ticking.steps).map(({ first, last }) => [first, last])).toEqual([
      [1, 3],
      [4, 4],
      [5, 5],
    ])
    expect(row('1–3', draw(ticking))).toContain('time 0→3 (steps 1 to 3)')
    expect(row('5', draw(ticking))).toMatch(/time 3→4$/)
  })

  it('carry the marker of any of their steps', () => {
    expect(draw({ ...ticking, why: ['It is too late since @2.'] })).toContain('▸1–3')
    expect(draw(new Story(setting).timeout('node1', 'look').tick().tick().trace())).toContain('✗2–3')
  })

  it('show the last number if the range does not fit', () => {
    expect(rowNumber({ first: 9, last: 11 }, 3)).toBe('11')
    expect(rowNumber({ first: 9, last: 11 }, 4)).toBe('9–11')
  })

  it('keep a tick with effects separate', () => {
    const [first, second] = ticking.steps
    const timer = { node: 'node1', timer: 'look', change: 'set' as const }
    expect(rowsOf([first!, { ...second!, timers: [timer] }])).toHaveLength(2)
  })
})

describe('NEEDS', () => {
  const needs = (trace: Trace): string => draw(trace, 160).split('Needs: ')[1] ?? ''

  it('claims that each tick is needed, not only all of them together', () => {
    expect(needs(new Story(setting).tick().tick().trace())).toContain(
      'each tick of time 0→2 (steps 1 to 2); without any one of these faults and timeouts this run would pass',
    )
    expect(needs(new Story(setting).tick().trace())).toContain(
      'time 0→1 (step 1); without this fault or timeout this run would pass',
    )
  })
})

describe('a node condition', () => {
  const begun = () => new Story(setting).timeout('node1', 'look')

  it('is drawn until the node crashes, resumes or restarts', () => {
    const text = draw(
      begun()
        .injectNodeFault('node2', 'gray')
        .timeout('node1', 'look')
        .crash('node2', {}, { unsynced: true })
        .restart('node2')
        .timeout('node1', 'look')
        .injectNodeFault('node2', 'pause')
        .timeout('node1', 'look')
        .injectNodeFault('node2', 'resume')
        .timeout('node1', 'look')
        .trace(),
    )
    const column = text
      .split('\n')
      .find((line) => line.endsWith('node1 node2'))!
      .indexOf('node2')
    expect(['1', '3', '4', '6', '8', '10'].map((number) => row(number, text)[column]).join('')).toBe('│▒╳│:│')
  })

  it.each([
    ['node1', 'node2', '►░'],
    ['node2', 'node1', '░◄'],
  ])('a one-way barrier from %s to %s has its arrow on the sending side', (from, to, barrier) => {
    const text = draw(begun().oneWay([from], [to]).timeout('node2', 'look').tick().trace())
    expect(row('4', text)).toContain(barrier)
    expect(row('2', text)).toContain(`one-way partition ${from} ►░ ${to}: only this`)
  })
})

describe('time', () => {
  it('is shown with the readings of skewed clocks', () => {
    const text = draw(
      new Story(setting).clock('node1', -2).tick().timeout('node1', 'look').clock('node1', 2).tick().trace(),
    )
    expect(text).toContain("node1's clock jumps -2: it reads -2, true time 0")
    expect(text).toContain("time 0→1; node1's clock reads -1")
    expect(text).toContain("node1's clock reads -1, true time 1; changes nothing")
    expect(text).toContain("node1's clock jumps +2: it reads 1, the true time")
    expect(row('5', text)).toMatch(/time 1→2$/)
  })
})

describe('forged messages', () => {
  it('are marked wherever they go, and so are their copies', () => {
    const vote = { type: 'vote', yes: true }
    const lying = new Story(setting).forge('node1', 'node2', vote).duplicate('m1').deliver('m2')
    const text = draw(lying.trace())
    expect(text).toContain('FAULT node1 lies to node2: vote(yes true)')
    expect(text).toContain('FAULT vote FORGED from node1 to node2 is DUPLICATED')
    expect(row('3', text)).toContain('node2 ← node1: vote(yes true) FORGED')
    expect(row('3', text)).toContain('sent in step 1')
    expect(text).toContain('Not delivered: vote FORGED to node2 (step 1)')
  })
})
