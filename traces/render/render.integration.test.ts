import * as fc from 'fast-check'
import stringWidth from 'string-width'
import { describe, expect, it } from 'vitest'
import { tries } from '../../test/harness/thorough.js'
import { arbitraryTrace } from '../../test/traces/arbitrary.js'
import {
  fixtures,
  impatientParticipant,
  lockWithoutFencing,
  newThenOldRead,
  replayedEffect,
} from '../../test/traces/fixtures.js'
import { formatProtocolTrace, parseTrace } from '../file/index.js'
import type { Trace } from '../trace.js'
import { type RenderOptions, renderProtocolTrace } from './index.js'

const plain = (width: number): RenderOptions => ({ width, ascii: false, color: false })
const summary = { hint: 'see --verbose' }
const lines = (text: string): string[] => text.split('\n')
const tooWide = (text: string, width: number): string[] => lines(text).filter((line) => stringWidth(line) > width)
const without = (text: string): string => text.replaceAll(new RegExp(`${String.fromCharCode(27)}\\[\\d+m`, 'g'), '')

describe('golden transcripts', () => {
  for (const [name, trace] of Object.entries(fixtures)) {
    for (const width of [80, 100, 160]) {
      it(`${name} in ${width} columns`, async () => {
        await expect(renderProtocolTrace(trace, plain(width))).toMatchFileSnapshot(`golden/${name}.${width}.txt`)
      })
    }
    it(`${name} in 7-bit characters`, async () => {
      const text = renderProtocolTrace(trace, { width: 100, ascii: true, color: false })
      await expect(text).toMatchFileSnapshot(`golden/${name}.ascii.txt`)
    })
    it(`${name} as a summary`, async () => {
      await expect(renderProtocolTrace(trace, { ...plain(80), summary })).toMatchFileSnapshot(
        `golden/${name}.summary.txt`,
      )
    })
    it(`${name} is a trace that can be written and read`, () => {
      expect(parseTrace(formatProtocolTrace(trace), name)).toEqual(trace)
    })
  }
})

describe('renderTrace', () => {
  it('does not report the copy that a redelivering network keeps as a send', () => {
    const arrives = newThenOldRead.steps.findIndex(({ event }) => event.type === 'deliver')
    const arrived = newThenOldRead.steps
      .flatMap(({ sent }) => sent)
      .find(({ id }) => id === newThenOldRead.steps[arrives]!.message)!
    const withCopy = (copyOf: { readonly copyOf?: string }): Trace => ({
      ...newThenOldRead,
      steps: newThenOldRead.steps.map((step, i) =>
        i === arrives
          ? { ...step, sent: [{ ...arrived, id: 'm99', body: { type: 'echo' }, ...copyOf }, ...step.sent] }
          : step,
      ),
    })
    expect(renderProtocolTrace(withCopy({}), plain(100))).toMatch(/sends echo/)
    expect(renderProtocolTrace(withCopy({ copyOf: arrived.id }), plain(100))).not.toMatch(/sends echo/)
  })

  const options = fc.record({ width: fc.integer({ min: 40, max: 200 }), ascii: fc.boolean(), color: fc.boolean() })

  it('never exceeds the width, whatever the names and values are', async () => {
    await fc.assert(
      fc.property(arbitraryTrace, options, (trace, chosen) => {
        expect(tooWide(renderProtocolTrace(trace, chosen), chosen.width)).toEqual([])
        expect(tooWide(renderProtocolTrace(trace, { ...chosen, summary }), chosen.width)).toEqual([])
      }),
      { numRuns: tries(50, 300) },
    )
  })

  it('prints only 7-bit characters in ascii mode, and no control characters in any', async () => {
    await fc.assert(
      fc.property(arbitraryTrace, options, (trace, chosen) => {
        const text = without(renderProtocolTrace(trace, chosen)).replaceAll('\n', '')
        expect(text).toMatch(chosen.ascii ? /^[ -~]*$/ : /^[^\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]*$/u)
      }),
      { numRuns: tries(50, 200) },
    )
  })

  it('prints the same text with and without colour', () => {
    for (const trace of Object.values(fixtures)) {
      const colored = renderProtocolTrace(trace, { width: 120, ascii: false, color: true })
      expect(colored).not.toBe(without(colored))
      expect(
        without(colored)
          .split('\n')
          .map((line) => line.trimEnd()),
      ).toEqual(lines(renderProtocolTrace(trace, plain(120))))
    }
  })

  it('leaves out the lanes when they do not fit', () => {
    const text = renderProtocolTrace(newThenOldRead, plain(40))
    expect(text).toContain('   1 proxy1 ← client1')
    expect(text).not.toContain('│')
  })

  it('escapes terminal control sequences from the model', () => {
    const trace: Trace = { ...replayedEffect, why: ['\u001b[2J\u009b31mboo\u202e\r\n'] }
    expect(renderProtocolTrace(trace, plain(80))).toContain('\\x1b[2J\\x9b31mboo\\u202e\\r\\n')
  })

  it('shows a trace without steps: the initial state violates the property', () => {
    expect(renderProtocolTrace({ ...replayedEffect, steps: [], why: [] }, plain(120))).toContain('in the initial state')
  })

  it('renders ten thousand steps', () => {
    const long: Trace = {
      ...impatientParticipant,
      steps: Array.from({ length: 10_000 }, (_, i) => impatientParticipant.steps[i % 7]!),
    }
    expect(lines(renderProtocolTrace(long, plain(100))).length).toBeGreaterThan(10_000)
  })
})

describe('NEEDS', () => {
  const needs = (trace: Trace): string => /Needs: .*/.exec(renderProtocolTrace(trace, plain(600)))?.[0] ?? ''

  it('claims that every fault is necessary only when the shrinker proved it', () => {
    expect(needs(replayedEffect)).toContain('without any one of these faults and timeouts this run would pass')
    expect(needs({ ...replayedEffect, minimality: 'unshrunk' })).toContain('not shrunk')
    expect(needs({ ...replayedEffect, minimality: 'unshrunk' })).not.toContain('makes the property hold')
  })

  it('uses the singular for a single fault', () => {
    expect(needs(lockWithoutFencing)).toContain('without this fault or timeout this run would pass')
  })

  it('says when no fault was needed at all', () => {
    expect(needs(newThenOldRead)).toContain('no fault and no timeout')
  })
})
