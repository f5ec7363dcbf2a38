import * as fc from 'fast-check'
import stringWidth from 'string-width'
import { expect, test } from 'vitest'
import { arbitraryTrace } from '../../test/traces/arbitrary.js'
import { failoverLosesWrite, fixtures } from '../../test/traces/fixtures.js'
import { explanationFields } from '../explanation/index.js'
import { captionOf, indexOf } from '../picture/index.js'
import { reportOf } from '../report/index.js'
import type { Trace } from '../trace.js'
import { renderProtocolTrace } from './index.js'

const full = (trace: Trace, width: number) => renderProtocolTrace(trace, { width, ascii: false, color: false })
const summary = (trace: Trace, width: number) =>
  renderProtocolTrace(trace, { width, ascii: false, color: false, summary: { hint: 'see --verbose' } })
const occurrences = (text: string, word: string) => text.split(word).length - 1

/** Step 7 changes 30 fields of one node, far more than two lines hold. */
const crowded: Trace = {
  ...failoverLosesWrite,
  steps: failoverLosesWrite.steps.map((step, i) => {
    if (i !== 6) return step
    const { node } = step.changes[0]!
    return { ...step, changes: Array.from({ length: 30 }, (_, n) => ({ node, path: [`f${n}`], before: 0, after: 1 })) }
  }),
}
const crowdedNode = crowded.steps[6]!.changes[0]!.node

test.each([60, 80, 100, 160])(
  'a summary in %i columns has every change, first those that the property reads',
  (width) => {
    const text = summary({ ...crowded, reads: [`${crowdedNode}.f29`] }, width)
    expect(text.match(/f\d+(?= 0→1)/g)).toEqual(['f29', ...Array.from({ length: 29 }, (_, n) => `f${n}`)])
  },
)

test('a summary keeps an overwritten log entry, although the property does not read the log', () => {
  const overwrite = { node: crowdedNode, path: ['journal', '0', 'term'], before: 1, after: 2 }
  const trace: Trace = {
    ...crowded,
    nodes: crowded.nodes.map((node) => ({ ...node, initial: { journal: [] } })),
    steps: crowded.steps.with(6, { ...crowded.steps[6]!, changes: [...crowded.steps[6]!.changes, overwrite] }),
  }
  expect(summary(trace, 100)).toMatch(/journal\S*term 1→2/)
})

test('the page also starts its summary with the field that the property reads', () => {
  const report = reportOf({ ...crowded, reads: [`${crowdedNode}.f29`] })
  expect(captionOf(report, indexOf(report), 7, undefined).summary[0]).toEqual({ text: 'f29 0→1', kind: 'read' })
})

test('an observer that the property reads does not push the node changes out of a page caption', () => {
  const observed = [{ node: 'ledger', path: ['total'], before: 0, after: 1 }]
  const steps = crowded.steps.with(6, { ...crowded.steps[6]!, observed })
  const trace = { ...crowded, steps, reads: ['ledger.total'] }
  const report = reportOf(trace)
  expect(captionOf(report, indexOf(report), 7, undefined).summary[0]!.text).toMatch(/^f0 0→1/)
  const generated = explanationFields([{ kind: 'values', parts: ['ledger.total = 1.'] }])
  expect(summary({ ...trace, ...generated }, 160)).toContain('total 0→1')
  expect(full(trace, 160)).toContain('total 0→1')
})

test('a summary is shorter, keeps every fault, and says how to get the rest', () => {
  for (const trace of Object.values(fixtures)) {
    const [short, long] = [summary(trace, 100), full(trace, 100)]
    expect(occurrences(short, '\n')).toBeLessThan(occurrences(long, '\n'))
    expect(occurrences(short, 'FAULT')).toBe(occurrences(long, 'FAULT'))
  }
  const changes = [{ node: crowdedNode, path: ['blob'], after: 'x'.repeat(300) }]
  expect(summary({ ...crowded, steps: crowded.steps.with(6, { ...crowded.steps[6]!, changes }) }, 160)).toMatch(
    /; see --verbose\n$/,
  )
})

test('a summary fits the width, and calls a step idle only if it is', async () => {
  await fc.assert(
    fc.property(arbitraryTrace, fc.integer({ min: 40, max: 200 }), (trace, width) => {
      const text = summary(trace, width)
      expect(text.split('\n').filter((line) => stringWidth(line) > width)).toEqual([])
      expect(occurrences(text, 'nothing')).toBeLessThanOrEqual(occurrences(full(trace, width), 'nothing'))
    }),
    { numRuns: 30 },
  )
})
