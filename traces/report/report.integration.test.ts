/** Checks that a report matches its trace and has no dangling references. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { arbitraryTrace } from '../../test/traces/arbitrary.js'
import { failoverLosesWrite, fixtures, newThenOldRead, replayedEffect } from '../../test/traces/fixtures.js'
import type { Trace, TraceStep } from '../trace.js'
import { type Report, reportOf } from './index.js'

/** Lists a report's dangling references. */
function dangling({ lanes, steps, messages, operations, barriers, nodeFaults, nodes }: Report): string[] {
  const lane = (what: string, laneIndex: number | undefined) =>
    laneIndex === undefined || lanes[laneIndex] !== undefined ? [] : [`${what}: lane ${laneIndex}`]
  const step = (what: string, number: number | undefined) =>
    number === undefined || (number >= 0 && number <= steps.length) ? [] : [`${what}: step ${number}`]
  return [
    ...nodes.flatMap(({ id, lane: laneIndex }) => lane(id, laneIndex)),
    ...steps.flatMap(({ words, lane: laneIndex }) => lane(words, laneIndex)),
    ...steps.flatMap(({ message, words }) => (message === undefined || messages[message] ? [] : [words])),
    ...messages.flatMap(({ id, from, to, sentAt, end }) => [
      ...lane(id, from),
      ...lane(id, to),
      ...step(id, sentAt),
      ...step(id, end?.step),
    ]),
    ...operations.flatMap(({ id, lane: laneIndex, asked, beganAt, end }) => [
      ...lane(id, laneIndex),
      ...lane(id, asked),
      ...lane(id, end?.by),
      ...step(id, beganAt),
      ...step(id, end?.step),
    ]),
    ...barriers.flatMap(({ after, from, to }) => [
      ...lane('barrier', after),
      ...lane('barrier', after + 1),
      ...step('barrier', from),
      ...step('barrier', to),
    ]),
    ...nodeFaults.flatMap(({ lane: laneIndex, from, to }) => [
      ...lane('ill', laneIndex),
      ...step('ill', from),
      ...step('ill', to),
    ]),
  ]
}

/**
 * A trace whose step descriptions depend on later steps: m1 is overtaken, which counts as late only while the trace is
 * short; a timer is mentioned only once it fires; and the field that WHY names is listed first among many changes.
 */
function overtaken(): Trace {
  const none = { sent: [], lost: [], changes: [], observed: [], timers: [], client: [] }
  const message = (id: string, n: number) => ({ id, from: 'a', to: 'b', body: { type: 'ping', n } })
  const deliver = (id: string, n: number) => ({
    ...none,
    event: { type: 'deliver', from: 'a', to: 'b', message: { type: 'ping', n } } as const,
    message: id,
  })
  const long = 'x'.repeat(60)
  const tick = (node: string): TraceStep => ({ ...none, event: { type: 'timeout', node, timer: `t${node}` } })
  const steps: TraceStep[] = [
    {
      ...tick('a'),
      sent: [message('m1', 1), message('m2', 2)],
      timers: [{ node: 'b', timer: 'tb', change: 'set' }],
      changes: ['p', 'q', 'r', 's', 'votes'].map((field) => ({ node: 'a', path: [field], before: '', after: long })),
    },
    { ...tick('a'), sent: [message('m3', 3)] },
    deliver('m3', 3),
    tick('a'),
    tick('a'),
    deliver('m1', 1),
    ...Array.from({ length: 18 }, () => tick('a')),
    tick('b'),
  ]
  const nodes = ['a', 'b'].map((id) => ({ id, role: id, initial: { votes: '' } }))
  return { ...Object.values(fixtures)[0]!, nodes, clients: [], steps, why: ['votes differ @1'] }
}

describe('a report', () => {
  it('does not depend on the cached descriptions of its prefix', () => {
    const check = (trace: Trace) => {
      const memory: Parameters<typeof reportOf>[1] = new WeakMap()
      const lengths = [...Array(trace.steps.length + 1).keys()]
      for (const why of [[], trace.why, ['votes, log and term'], trace.why])
        for (const length of [...lengths, ...lengths.toReversed()]) {
          const cut = { ...trace, steps: trace.steps.slice(0, length), why }
          expect(reportOf(cut, memory)).toEqual(reportOf(cut))
        }
    }
    for (const trace of Object.values(fixtures)) check(trace)
    check(overtaken())
  })

  it.each(Object.entries(fixtures))('of %s has no dangling references', (_, trace) => {
    expect(dangling(reportOf(trace))).toEqual([])
  })

  it('of any trace has no dangling references, survives JSON, and is deterministic', async () => {
    await fc.assert(
      fc.property(arbitraryTrace, (trace) => {
        const report = reportOf(trace)
        expect(dangling(report)).toEqual([])
        expect(JSON.parse(JSON.stringify(report))).toEqual(report)
        expect(JSON.stringify(reportOf(trace))).toBe(JSON.stringify(report))
      }),
      { numRuns: 60 },
    )
  })

  it('records the fate of each message', () => {
    const { messages, steps } = reportOf(failoverLosesWrite)
    const fates = messages.map(({ id, end }) => `${id} ${end?.how ?? 'flying'}`)
    expect(fates).toContain('m1 lost')
    expect(fates).toContain('m5 flying')
    const copy = messages.find(({ copyOf }) => copyOf !== undefined)
    expect(copy).toMatchObject({ id: 'm3', copyOf: 'm2', end: { how: 'delivered' } })
    for (const [i, { message, type }] of steps.entries()) {
      if (type !== 'deliver') continue
      expect(messages[message!]!.end).toEqual({ step: i + 1, how: 'delivered' })
    }
  })

  it('records the position and duration of barriers', () => {
    const { barriers, lanes } = reportOf(failoverLosesWrite)
    const [barrier] = barriers
    expect(barriers).toHaveLength(1)
    expect(barrier).toMatchObject({ from: 6, to: 10, holds: 'both' })
    expect([lanes[barrier!.after]?.name, lanes[barrier!.after + 1]?.name]).toContain('node1')
  })

  it('records crashes and restarts', () => {
    const { nodeFaults, lanes } = reportOf(replayedEffect)
    expect(nodeFaults.map(({ lane, kind, to }) => [lanes[lane]?.name, kind, to !== undefined])).toEqual([
      [expect.any(String), 'down', true],
    ])
  })

  it('records the call and response of each operation', () => {
    const { operations, steps } = reportOf(newThenOldRead)
    expect(operations.map(({ id }) => id)).toEqual([...new Set(operations.map(({ id }) => id))])
    for (const { beganAt, end } of operations) {
      expect(steps[beganAt - 1]?.type).toBe('invoke')
      if (end !== undefined) expect(end.step).toBeGreaterThanOrEqual(beganAt)
    }
  })
})
