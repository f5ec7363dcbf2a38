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

  const { messages } = reportOf(trace)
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

  const text = renderTrace(trace, { width: 160, ascii: false, color: false })
  const [svg, mermaid, markdown] = [exported('svg'), exported('mermaid'), exported('markdown')]
  const lists = {
    text: /^IN FLIGHT.*(\n .*)*/m.exec(text)?.[0],
    svg: />IN FLIGHT<([\s\S]*?)>FOUND</.exec(svg)?.[1],
    mermaid: /: in flight#58; .*/.exec(mermaid)?.[0],
    markdown: /### Still in flight\n(\n-.*)*/.exec(markdown)?.[0],
  }
  for (const [name, list] of Object.entries(lists)) {
    expect(idsIn(list), `in flight in ${name}`).toEqual(expect.arrayContaining(inFlight.slice(0, LISTED_MIN)))
    expect(list !== undefined, `in flight in ${name}`).toBe(inFlight.length > 0)
  }
  for (const [name, rendering] of Object.entries({ text, mermaid, markdown, shiviz: exported('shiviz') }))
    expect(idsIn(rendering), `received in ${name}`).toEqual(expect.arrayContaining(received))
  // `paint-order` distinguishes arrow labels from captions and the legend.
  const arrowLabels = svg.match(/^<text[^>]*paint-order.*/gm)?.join('\n')
  expect(idsIn(arrowLabels), 'drawn in svg').toEqual(expect.arrayContaining(sent))
}
