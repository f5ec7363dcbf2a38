/** What a value may lose in the terminal, and what it must keep. */
import { expect, test } from 'vitest'
import type { Json } from '../../kernel/index.js'
import { impatientParticipant } from '../../test/traces/fixtures.js'
import type { Trace, TraceStep } from '../trace.js'
import { renderProtocolTrace } from './render.js'

const uncited: Trace = { ...impatientParticipant, why: ['No step is cited.'], explanation: [] }
const at = uncited.steps.findIndex(({ event }) => event.type === 'deliver')
const delivery = uncited.steps[at]!
const { to: node } = delivery.event as { readonly to: string }
const current = uncited.steps[0]!.client[0]!.operation

/** Returns the text on one line, without the lanes. */
function draw(step: Partial<TraceStep>, more: Partial<Trace> = {}, { width = 80, isSummary = true } = {}): string {
  const trace = { ...uncited, ...more, steps: uncited.steps.with(at, { ...delivery, ...step }) }
  const summary = isSummary ? { hint: 'the hint' } : undefined
  return renderProtocolTrace(trace, { width, ascii: false, color: false, summary }).replaceAll(/[\s│]+/g, ' ')
}

const COPY = { counter: 7, writer: 'replica3', value: 1 }
const TASK = { op: current, key: 'x', attempts: 0, waiting: [], remark: '', newest: { counter: 0, value: null } }
const WHOLE_TASK = `{op ${current}, key x, attempts 0, waiting [], remark '', newest {counter 0, value ∅}}`
const change = (path: readonly string[], after: Json, before?: Json) => ({
  node,
  path,
  after,
  ...(before !== undefined && { before }),
})
const task = { changes: [change(['tasks', current], TASK)] }

test('a long record loses its empty fields and its own key, but no number', () => {
  expect(draw(task)).toContain('= {key x, attempts 0}')
  expect(draw(task)).toContain('the hint')
})

test('it stays whole if it fits, in the full text, in a marked step, and if the property reads it', () => {
  expect(draw(task, {}, { width: 200 })).toContain(WHOLE_TASK)
  expect(draw(task, {}, { isSummary: false })).toContain(WHOLE_TASK)
  expect(draw(task, { why: [`See @${at + 1}.`] })).toContain(WHOLE_TASK)
  expect(draw(task, { reads: [`${node}.tasks`] })).toContain(WHOLE_TASK)
})

test('a field that the explanation names is kept, also inside another', () => {
  expect(draw(task, { why: ['Nobody is waiting.'] })).toContain('= {key x, attempts 0, waiting []}')
  expect(draw(task, { why: ['The counter is wrong.'] })).toContain('newest {counter 0, value ∅}')
})

test('a nested record is left out only if it has been shown', () => {
  const holding = change(['tasks', current], { key: 'x', phase: 'a rather long name', newest: COPY })
  expect(draw({ changes: [holding] })).toContain('newest {counter 7, writer replica3, value 1}')
  expect(draw({ changes: [change(['copies', 'x'], COPY), holding] })).toContain(
    "{key x, phase 'a rather long name', …}",
  )
})

test('the changes that copy a record are left out only if it has been shown', () => {
  const copying = [
    change(['tasks', 't', 'phase'], 'storing', 'asking'),
    ...Object.entries(COPY).map(([name, value]) => change(['tasks', 't', 'newest', name], value, null)),
  ]
  expect(draw({ changes: copying })).toContain('counter ∅→7')
  expect(draw({ changes: [change(['copies', 'x'], COPY), ...copying] })).toContain('asking→storing, …')
})

test('a message keeps its own empty fields, and the id of any but the latest operation', () => {
  const message = (op: string) => ({ type: 'report', missing: [], copy: { counter: 0, writer: '', value: null }, op })
  const drawn = (op: string, more = {}) =>
    draw({ event: { ...delivery.event, message: message(op) } as never }, more, { width: 110 })
  expect(drawn(current)).toContain('report(missing [], copy {counter 0, value ∅})')
  expect(drawn('client9#1')).toContain('op client9#1)')
  expect(drawn(current, { why: [`It answered ${current} twice.`] })).toContain(`op ${current})`)
})
