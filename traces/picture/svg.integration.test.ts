/** Checks the SVG image with an XML parser. */
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { SaxesParser } from 'saxes'
import { describe, expect, it } from 'vitest'
import { tries } from '../../test/harness/thorough.js'
import { arbitraryTrace } from '../../test/traces/arbitrary.js'
import { lostCallLasso } from '../../test/traces/beacon.js'
import { fixtures, impatientParticipant, newThenOldRead } from '../../test/traces/fixtures.js'
import { HOSTILE, hostile } from '../../test/traces/hostile.js'
import { escapeInvisible } from '../render/text.js'
import { reportOf } from '../report/index.js'
import type { Trace } from '../trace.js'
import { computeFolding } from './rows.js'
import { COLORS } from './sheet.js'
import { pictureOf } from './svg.js'

const toSvg = (trace: Trace) => pictureOf(reportOf(trace))

interface Element {
  readonly name: string
  readonly attributes: Readonly<Record<string, string>>
  text: string
}

/** Returns all elements in document order, with their own text and position. Throws on malformed XML. */
function parsed(svg: string): Element[] {
  const found: Element[] = []
  const open: (Element & { readonly moved: readonly [number, number] })[] = []
  const parser = new SaxesParser({ xmlns: true })
  parser.on('error', (error) => {
    throw error
  })
  parser.on('opentag', ({ name, attributes }) => {
    const { moved = [0, 0] } = open.at(-1) ?? {}
    const placed = Object.entries(attributes).map(([key, { value }]) => {
      const by = /^c?x[12]?$/.test(key) ? moved[0]! : /^c?y[12]?$/.test(key) ? moved[1]! : undefined
      return [key, by === undefined ? value : String(Math.round((Number(value) + by) * 100) / 100)]
    })
    const element = { name, attributes: Object.fromEntries(placed) as Record<string, string>, text: '' }
    const [, x = 0, y = 0] = /^translate\(([\d.]+),([\d.]+)\)$/.exec(element.attributes.transform ?? '') ?? []
    found.push(element)
    open.push(Object.assign(element, { moved: [moved[0]! + Number(x), moved[1]! + Number(y)] as const }))
  })
  parser.on('text', (text) => {
    const inner = open.at(-1)
    if (inner !== undefined) inner.text += text
  })
  parser.on('closetag', () => void open.pop())
  parser.write(svg).close()
  return found
}

const ELEMENTS = ['svg', 'title', 'desc', 'defs', 'pattern', 'rect', 'line', 'text', 'path', 'circle', 'g']

/** Checks the invariants of every image: known elements, valid numbers, and everything inside the frame. */
function expectProper(elements: readonly Element[]): void {
  const [root] = elements
  const [width, height] = [Number(root!.attributes.width), Number(root!.attributes.height)]
  const wrong = elements.flatMap(({ name, attributes }) => [
    ...(ELEMENTS.includes(name) ? [] : [name]),
    ...Object.entries(attributes)
      .filter(([key, value]) => {
        if (/NaN|undefined|Infinity/.test(value)) return true
        if (!/^c?[xy][12]?$/.test(key)) return false
        return !(Number(value) >= 0 && Number(value) <= (key.includes('x') ? width : height))
      })
      .map(([key, value]) => `${name} ${key}=${value}`),
  ])
  expect(wrong).toEqual([])
}

const texts = (elements: readonly Element[]) => elements.filter(({ name }) => name === 'text').map(({ text }) => text)
const lines = (elements: readonly Element[]) =>
  elements.filter(({ name }) => name === 'line').map(({ attributes }) => attributes)
const heads = (elements: readonly Element[]) =>
  elements.filter(({ name, attributes }) => name === 'path' && attributes.d!.endsWith('Z'))
const crosses = (elements: readonly Element[]) =>
  elements.filter(({ name, attributes }) => name === 'path' && attributes['stroke-width'] === '2.2')
const without = (trace: Trace, steps: number): Trace => ({ ...trace, steps: trace.steps.slice(0, steps) })
/** Returns the vertical position of a step's number, which is slightly below its event. */
const heightOf = (elements: readonly Element[], step: number): number =>
  Number(
    elements.find(
      ({ name, text, attributes }) =>
        name === 'text' && attributes['text-anchor'] === 'end' && new RegExp(`^(?:. )?${step}$`).test(text),
    )?.attributes.y,
  ) - 4

describe('the picture of a counterexample', () => {
  it('begins with what is wrong and why, then what to change, then the lanes', () => {
    const notes = [
      { label: 'CHANGE', text: 'wait for all votes' },
      { label: 'BUG', text: 'a participant commits too early' },
    ]
    const elements = parsed(pictureOf({ ...reportOf(impatientParticipant), notes }).text)
    expectProper(elements)
    const described = texts(elements)
    expect(described[0]).toBe('✗ A participant commits too early')
    expect(described[1]).toMatch(/ is violated · /)
    const order = ['WHY', 'FIX', 'Wait for all votes', 'coordinator', 'NEEDS']
    expect(order.map((text) => described.indexOf(text))).toEqual(
      order.map((text) => described.indexOf(text)).sort((a, b) => a - b),
    )
    expect(described).toEqual(expect.arrayContaining(order))
  })

  it('has a lane for each participant, and an arrowhead for each delivery, call and response', () => {
    const elements = parsed(toSvg(impatientParticipant).text)
    expectProper(elements)
    for (const name of ['client1', 'coordinator', 'participant1', 'participant2'])
      expect(texts(elements)).toContain(name)
    // Five deliveries, a call and an answer.
    expect(heads(elements)).toHaveLength(5 + 1 + 1)
  })

  it('draws a message from the row of its send to the row of its delivery', () => {
    const elements = parsed(toSvg(newThenOldRead).text)
    const slants = lines(elements).filter(
      ({ y1, y2 }) => Number(y1) === heightOf(elements, 3) && Number(y2) === heightOf(elements, 5),
    )
    expect(slants).toHaveLength(1)
  })

  it('marks losses with a cross, and hatches crashed nodes and partitions', () => {
    const elements = parsed(toSvg(fixtures['failover-loses-write']!).text)
    // One loss, and one in the legend.
    expect(crosses(elements)).toHaveLength(2)
    const filled = (all: readonly Element[], fill: string) =>
      all.filter(({ attributes }) => attributes.fill === `url(#${fill})`).map(({ attributes }) => attributes)
    expect(filled(elements, 'hatch-down')).toEqual([])
    const [barrier, ...others] = filled(elements, 'hatch-barrier')
    expect(others).toHaveLength(1)
    const [from, until] = [heightOf(elements, 6), heightOf(elements, 10)]
    expect([Number(barrier!.y), Number(barrier!.height)]).toEqual([from, until - from])
    const crashed = parsed(toSvg(fixtures['replayed-effect']!).text)
    const [gap] = filled(crashed, 'hatch-down')
    expect(Number(gap!.height)).toBe(heightOf(crashed, 6) - heightOf(crashed, 5))
  })

  it('draws a double line while a node leads, and marks the steps that WHY cites, without fading the others', () => {
    const elements = parsed(toSvg(fixtures['failover-loses-write']!).text)
    const lanes = lines(elements).filter(({ x1, x2, stroke }) => x1 === x2 && stroke === COLORS.lane)
    const [begin, end] = [heightOf(elements, 9), heightOf(elements, 12)]
    const since = lanes.filter(({ y1, y2 }) => Number(y1) === begin && Number(y2) > end)
    expect(since).toHaveLength(2)
    expect(lines(elements).filter((attributes) => 'stroke-opacity' in attributes)).toEqual([])
    expect(texts(elements).filter((text) => text.startsWith('▸ '))).toEqual(['▸ 2', '▸ 5', '▸ 9', '▸ see WHY'])
  })

  it('draws a rail beside the cycle of a lasso', () => {
    const rails = (start: number) => {
      const elements = parsed(toSvg(lostCallLasso(start)).text)
      return { signs: texts(elements).filter((text) => text === '↺').length, told: texts(elements) }
    }
    expect(rails(1).signs).toBe(1)
    expect(rails(2).signs).toBe(0)
    expect(rails(2).told).toContain('✗ it stays in this state forever')
  })

  it('follows the page: marks the fork of a branch, and omits folded lanes and steps', () => {
    const report = { ...reportOf(impatientParticipant), verdict: 'holds' } as const
    const folding = computeFolding(
      report,
      (step) => step === 2 || step === 3,
      report.lanes.map(({ name }) => name !== 'participant2'),
    )
    const remarks = [{ step: 5, text: 'from here: branch A' }]
    const { text, losses } = pictureOf(report, { folding, remarks, branchedAt: 4, origin: 'branch A' })
    const elements = parsed(text)
    expectProper(elements)
    const described = texts(elements)
    expect(described[0]).toMatch(/^✓ .* is not violated in these steps$/)
    expect(described).toEqual(expect.arrayContaining(['⋮ 2 steps folded', 'from here: branch A']))
    expect(described).not.toContain('participant2')
    expect(losses.join()).toContain('idle nodes and clients: participant2')
  })

  it('shows hostile names and values as text', () => {
    const { text } = toSvg(hostile)
    const elements = parsed(text)
    expectProper(elements)
    for (const sentence of HOSTILE)
      expect(texts(elements).join('').replaceAll(' ', '')).toContain(escapeInvisible(sentence).replaceAll(' ', ''))
    expect(/<script|javascript|href/.exec(text)).toBeNull()
    expect(/(?!\n)[\p{Cc}\p{Cf}\p{Cs}]/u.exec(text)).toBeNull()
  })

  it('is well-formed and inside its frame for every trace, and steps go down', async () => {
    await fc.assert(
      fc.property(arbitraryTrace, (trace) => {
        const elements = parsed(toSvg(trace).text)
        expectProper(elements)
        const heights = trace.steps.map((_, i) => heightOf(elements, i + 1))
        expect(heights).toEqual([...heights].sort((a, b) => a - b))
      }),
      { numRuns: tries(30, 500) },
    )
  })

  it('renders a trace without steps', () => {
    const elements = parsed(toSvg(without(impatientParticipant, 0)).text)
    expectProper(elements)
    expect(texts(elements)).toContain('WHY')
  })

  it('lists its losses in comments and in the accessible description', () => {
    const { text, losses } = toSvg(fixtures['failover-loses-write']!)
    const description = parsed(text).find(({ name }) => name === 'desc')!.text
    for (const loss of losses) {
      expect(text).toContain(`<!-- lost: ${loss} -->`)
      expect(description).toContain(loss)
    }
    expect(losses).toContain('lanes of idle nodes and clients: client3')
  })

  it('grows linearly with the trace', () => {
    const long = (steps: number): Trace => ({
      ...impatientParticipant,
      steps: Array.from({ length: steps }, (_, i) => impatientParticipant.steps[i % 7]!),
    })
    const [short, longer] = [toSvg(long(100)).text.length, toSvg(long(1000)).text.length]
    expect(longer / short).toBeLessThan(11)
  })

  it('uses the light palette of pages', () => {
    const css = readFileSync(new URL('../viewer/style/colors.css', import.meta.url), 'utf8')
    const light = [...css.matchAll(/--([\w-]+): light-dark\((#\w+),/g)].map(([, name, color]) => [name, color])
    expect(Object.fromEntries(light)).toMatchObject(COLORS)
  })
})
