/** Compares the messages of each rendering of a trace with those that its steps send. */
import { expect } from 'vitest'
import { type ExportName, exportTrace } from '../../traces/export/index.js'
import { renderTrace, type Trace } from '../../traces/index.js'
import { reportOf } from '../../traces/report/index.js'

/** Every list of the messages in flight names at least this many before it abbreviates. */
const LISTED_MIN = 8

const idsIn = (text = ''): string[] => [...new Set(text.match(/\bm\d+\b/g))]

export function expectSameMessages(trace: Trace): void {
  const sent = [...(trace.initially?.sent ?? []), ...trace.steps.flatMap((step) => step.sent)].map(({ id }) => id)
  const received = trace.steps.flatMap(({ event, message }) =>
    event.type === 'deliver' || event.type === 'lose' ? message! : [],
  )
  const ended = [...received, ...trace.steps.flatMap(({ lost }) => lost)]
  const inFlight = sent.filter((id) => !ended.includes(id))
  const exported = (format: ExportName): string => exportTrace(trace, format).text

  const { messages, lanes } = reportOf(trace)
  expect(
    messages.map(({ id }) => id),
    'page',
  ).toEqual(sent)
  expect(
    messages.filter(({ end }) => end === undefined).map(({ id }) => id),
    'page',
  ).toEqual(inFlight)
  const lastState: { id: string }[] = JSON.parse(exported('itf')).states.at(-1).messages['#set']
  expect(
    lastState.map(({ id }) => id),
    'ITF',
  ).toEqual(inFlight)

  // The terminal identifies a message by its receiver and the step that sent it.
  const text = renderTrace(trace, { width: 2_000, ascii: false, color: false })
  const undelivered = /^ {2}(?:Not delivered|Delivery changes nothing): (.*)/m.exec(text)?.[1]?.split('; ') ?? []
  expect(undelivered.length > 0, 'in flight in text').toBe(inFlight.length > 0)
  for (const { to, sentAt } of messages.filter(({ end }) => end === undefined).slice(0, LISTED_MIN)) {
    const when = sentAt === 0 ? '(from the start)' : `(step ${sentAt})`
    expect(undelivered.filter((each) => each.endsWith(when)).join(), 'in flight in text').toContain(lanes[to]!.name)
  }
  for (const [i, { event }] of trace.steps.entries()) {
    const line = new RegExp(`^[ ▸✗] *${i + 1} .*`, 'm').exec(text.slice(text.indexOf('\n\n')))?.[0]
    if (event.type === 'deliver') expect(line).toContain(`${event.to} ← ${event.from}: `)
    if (event.type === 'lose') expect(line).toContain(`from ${event.from} to ${event.to} is LOST`)
  }

  const [svg, mermaid, markdown] = [exported('svg'), exported('mermaid'), exported('markdown')]
  const lists = {
    svg: />IN FLIGHT<([\s\S]*?)>FOUND</.exec(svg)?.[1],
    mermaid: /: in flight#58; .*/.exec(mermaid)?.[0],
    markdown: /### Still in flight\n(\n-.*)*/.exec(markdown)?.[0],
  }
  for (const [name, list] of Object.entries(lists)) {
    expect(idsIn(list), `in flight in ${name}`).toEqual(expect.arrayContaining(inFlight.slice(0, LISTED_MIN)))
    expect(list !== undefined, `in flight in ${name}`).toBe(inFlight.length > 0)
  }
  for (const [name, rendering] of Object.entries({ mermaid, markdown, shiviz: exported('shiviz') }))
    expect(idsIn(rendering), `received in ${name}`).toEqual(expect.arrayContaining(received))
  // `paint-order` distinguishes arrow labels from captions and the legend.
  const arrowLabels = svg.match(/^<text[^>]*paint-order.*/gm)?.join('\n')
  expect(idsIn(arrowLabels), 'drawn in svg').toEqual(expect.arrayContaining(sent))
}
