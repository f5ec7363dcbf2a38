import { describe, expect, test } from 'vitest'
import type { Json } from '../../kernel/index.js'
import { impatientParticipant } from '../../test/traces/fixtures.js'
import type { Trace, TraceStep } from '../trace.js'
import { renderProtocolTrace } from './render.js'
import { pathWords } from './words/change.js'

const WIDE = { width: 600, ascii: false, color: false }
const drawings = (trace: Trace): string[] =>
  [undefined, { hint: '' }].map((summary) => renderProtocolTrace(trace, { ...WIDE, summary }))

const uncited: Trace = { ...impatientParticipant, why: ['No step is cited.'], explanation: [] }
const at = uncited.steps.findIndex(({ event }) => event.type === 'deliver')
const delivery = uncited.steps[at]!
const { to: node, message } = delivery.event as unknown as {
  readonly to: string
  readonly message: { readonly type: string }
}
const withStep = (changes: Partial<TraceStep>, more: Partial<Trace> = {}): Trace => ({
  ...uncited,
  ...more,
  steps: uncited.steps.with(at, { ...delivery, ...changes }),
})

const RECORD: Json = { value: 2, by: 'leader2', number: 1, clock: 0, after: [], note: 'a rather long remark' }
const RECORD_TEXT = "value 2, by leader2, number 1, clock 0, after [], note 'a rather long remark'"
const changes = ['a', 'b', 'c'].map((key) => ({ node, path: ['rows', key], after: RECORD }))
const occurrences = (text: string): number => text.split(RECORD_TEXT).length - 1

describe('with and without --verbose', () => {
  test('changes are shown in full, whether or not the property reads them', () => {
    expect(drawings(withStep({ changes }, { reads: [`${node}.rows`] })).map(occurrences)).toEqual([3, 3])
    expect(drawings(withStep({ changes }, { reads: [`${node}.other`] })).map(occurrences)).toEqual([3, 3])
  })

  test('a cited step shows all changes of its node', () => {
    expect(drawings(withStep({ changes }, { why: [`See @${at + 1}.`] })).map(occurrences)).toEqual([3, 3])
  })

  test('a payload is shown where it arrives, with its zeros', () => {
    const event = { ...delivery.event, message: { ...message, ...(RECORD as object) } }
    expect(drawings(withStep({ event })).map(occurrences)).toEqual([1, 1])
  })
})

test('NEEDS names a choice, which does not look like a timer', () => {
  const [text] = drawings(withStep({ event: { ...delivery.event, choice: 'declined' } as TraceStep['event'] }))
  expect(text).toMatch(new RegExp(`^  Needs: .*${node} choosing declined \\(step ${at + 1}\\)`, 'm'))
  expect(text).toContain('(choice: declined)')
})

test('a composite key in a path is formatted as a value', () => {
  expect(pathWords(['rows', '{"after":{"$map":[]},"value":1}'])).toBe('rows.{after {→}, value 1}')
  expect(pathWords(['rows', '{x'])).toBe('rows.{x')
})
