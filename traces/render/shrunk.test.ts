/** Rendering of shrunk scenarios and of steps proved necessary. */
import { expect, test } from 'vitest'
import { impatientParticipant, newThenOldRead } from '../../test/traces/fixtures.js'
import { formatProtocolTrace } from '../file/format.js'
import { parseTrace } from '../file/index.js'
import type { Trace } from '../trace.js'
import { renderProtocolTrace } from './index.js'

/** Renders on one line, so that wrapping cannot split a phrase. */
const drawn = (trace: Trace): string =>
  renderProtocolTrace(trace, { width: 100, ascii: false, color: false }).replaceAll(/\s+/g, ' ')
const all = impatientParticipant.steps.map((_, i) => i + 1)

test('a shrunk configuration keeps its name and shows its original values', () => {
  const config = { name: 'willing', value: { participants: 2, unwilling: [] }, instead: { participants: 3 } }
  expect(drawn({ ...impatientParticipant, config })).toContain('reduced to participants 2 (from 3);')
})

test('a shrunk workload shows the remaining clients and operations, or that they are simpler', () => {
  const operations = [[{ f: 'write' }], [{ f: 'read' }, { f: 'read' }]]
  const workload = (clients: number, count: number) => ({
    ...newThenOldRead,
    workload: { operations, of: { clients, operations: count } },
  })
  expect(drawn(workload(2, 5))).toContain('reduced to 3 of 5 operations;')
  expect(drawn(workload(4, 5))).toContain('reduced to 2 of 4 clients, 3 of 5 operations;')
  expect(drawn(workload(2, 3))).toContain('reduced to simpler operations;')
  expect(drawn(newThenOldRead)).not.toContain('reduced to ')
})

test('calls a step necessary only if that was proved', () => {
  const proved = drawn({ ...impatientParticipant, needs: all })
  expect(proved).toContain(
    '(step 4); without this fault or timeout this run would pass; each of the 5 messages that arrive is needed',
  )
  const partly = drawn({ ...impatientParticipant, needs: all.filter((step) => step !== 4) })
  expect(partly).toContain('(step 4) (not needed by itself); each of the 5 messages that arrive is needed')
  expect(partly).not.toContain('without this fault or timeout this run would pass')
  const unchecked = drawn({ ...impatientParticipant, minimality: 'unshrunk' })
  expect(unchecked).toContain('not shrunk: some of this may not be needed')
  expect(drawn({ ...impatientParticipant, needs: [] })).toContain('(step 4) (not needed by itself)')
})

test('necessary steps must be distinct steps of the trace', () => {
  const read = (needs: readonly number[]) => () =>
    parseTrace(formatProtocolTrace({ ...impatientParticipant, needs }), 'a.json')
  expect(read(all)).not.toThrow()
  expect(read([1, 8])).toThrow('expected the number of one of the 7 steps, once each, got 8')
  expect(read([2, 2])).toThrow('expected the number of one of the 7 steps, once each, got 2')
  expect(read([0])).toThrow('expected a number of at least 1')
})
