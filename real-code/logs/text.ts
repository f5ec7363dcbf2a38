/** The report on a log, as text and as the trace of a page. */
import type { Verdict } from '../../checkers/index.js'
import { explainOrElse } from '../../kernel/base/index.js'
import type { Json } from '../../kernel/index.js'
import { sentencesOf } from '../../traces/explanation/index.js'
import { maskTrace, renderTrace, type Trace } from '../../traces/index.js'
import { machineTraceOf, stepRows } from '../../traces/machine/index.js'
import {
  count,
  penFor,
  type RenderOptions,
  shortValueWords,
  stepListLines,
  truncateToWidth,
  withCommas,
} from '../../traces/render/index.js'
import { locationOf } from './lines.js'
import type { ConformOutput, LogPropertyOutput, StuckOutput } from './result.js'
import type { ConformRun } from './run.js'
import type { LastSteps } from './traces.js'

const STEPS_IN_TEXT = 8
const STEPS_IN_PAGE = 200
const DIFFERENCES_MAX = 4
const ALTERNATIVES_MAX = 2
const REASONS_MAX = 10
const RECORD_WIDTH_MAX = 300
const VALUE_WIDTH_MAX = 70

const TITLES: Readonly<Record<Verdict, string>> = {
  valid: '✓ CONFORMS',
  invalid: '✗ DOES NOT CONFORM',
  unknown: '? UNKNOWN',
}

const SHORTENED = 'This is a shortened run of the model, and not the log, so its steps and values may differ.'

const row = (label: string, text: string): string => `  ${label.padEnd(9)} ${text}`

export function conformHeadline({ verdict, conformance, model, stuck, properties }: ConformOutput): string {
  const withVerdict = (wanted: Verdict) => properties.filter((each) => each.verdict === wanted)
  if (stuck !== undefined) return `${TITLES[conformance]}: stuck at ${stuck.file}:${stuck.line} · ${model}`
  if (verdict === 'invalid') {
    const [{ name, at }] = withVerdict('invalid') as [LogPropertyOutput]
    return `✗ UNSAFE: the log follows ${model}, but its run violates '${name}' at ${at}`
  }
  if (conformance === 'valid' && verdict === 'unknown')
    return `${TITLES.unknown}: the log is a run of ${model}, but ${count(withVerdict('unknown').length, 'safety property')} could not be judged`
  return `${TITLES[conformance]}: ${conformance === 'valid' ? 'the log is a run of' : 'no verdict on the log ·'} ${model}`
}

/** Ends with a newline. */
export function conformText({ output, counterexamples, lastSteps }: ConformRun, options: RenderOptions): string {
  const { verdict, reason, stuck, matched, lines, unloggedSteps, linesWithoutEvent, cutOff } = output
  const diagram = () =>
    explainOrElse(
      'the diagram',
      () => diagramLines(lastSteps!(STEPS_IN_TEXT), options),
      (warning) => [warning],
    )
  const skipped = Object.entries(output.skipped).sort(([, a], [, b]) => b - a)
  const report = [
    penFor(options).paint(
      conformHeadline(output),
      ({ valid: 'good', invalid: 'bad', unknown: 'strong' } as const)[verdict],
    ),
    ...(reason === undefined ? [] : [row('Reason', `${reason}.`)]),
    ...(stuck === undefined ? [] : [...stuckLines(stuck), '', ...diagram()]),
    row('Matched', `${withCommas(matched)} of ${count(lines, 'line')}, with ${count(unloggedSteps, 'unlogged step')}`),
    ...(linesWithoutEvent > 0
      ? [
          row(
            'Loose',
            `${count(linesWithoutEvent, 'line')} without an event, which any step with those effects matches`,
          ),
        ]
      : []),
    ...skipped.slice(0, REASONS_MAX).map(([why, number]) => row('Skipped', `${count(number, 'record')}: ${why}`)),
    ...(skipped.length > REASONS_MAX ? [row('', `and others, for ${skipped.length - REASONS_MAX} more reasons`)] : []),
    ...cutOff.map((location) => row('Cut off', `${location} was cut off, and is left out`)),
    ...safetyLines(output),
    ...counterexamples.flatMap(({ trace, beginsAt }) => [
      '',
      SHORTENED,
      ...(beginsAt === undefined ? [] : [`These steps begin in the state before ${locationOf(beginsAt)}.`]),
      renderTrace(trace, options).trimEnd(),
    ]),
  ]
  return `${report.join('\n')}\n`
}

const valueText = (value: Json | undefined): string =>
  value === undefined ? 'nothing' : shortValueWords(value, VALUE_WIDTH_MAX)

function stuckLines({
  record,
  nearest,
  differences,
  alternatives,
  obstacle,
  mayNeedStart,
  waiting,
}: StuckOutput): string[] {
  const differenceText = ({ field, log, model, note }: StuckOutput['differences'][number]): string => {
    // A string and a number may look the same.
    const show = valueText(log) === valueText(model) ? JSON.stringify : valueText
    return `${field}: the log has ${show(log)}, ${note ?? `the model ${show(model)}`}`
  }
  const more = alternatives.length - ALTERNATIVES_MAX
  return [
    row('Line', truncateToWidth(record, RECORD_WIDTH_MAX)),
    ...(obstacle === undefined ? [] : [row('Why', obstacle)]),
    ...(nearest === null ? [] : [row('Nearest', nearest)]),
    ...differences.slice(0, DIFFERENCES_MAX).map((each) => row('Differs', differenceText(each))),
    ...alternatives
      .slice(0, ALTERNATIVES_MAX)
      .map((step, i) => row(nearest === null && i === 0 ? 'Possible' : 'Or', step)),
    ...(more > 0 ? [row('', `and ${count(more, 'other step')}`)] : []),
    ...(waiting.length > 0
      ? [row('Waiting', `the nodes wait for each other, so ${waiting.join(' or ')} may be at fault instead`)]
      : []),
    ...(mayNeedStart
      ? [row('Start', "if the log begins in mid-run, give the state before it as the mapping's start")]
      : []),
  ]
}

function safetyLines({ safety, conformance, properties }: ConformOutput): string[] {
  if (!safety) return [row('Safety', 'not judged, because it is turned off')]
  if (properties.length === 0)
    return conformance === 'valid' ? [row('Safety', 'not judged, because no safety property applies')] : []
  const held = properties.filter(({ verdict }) => verdict === 'valid').length
  const findingOf = ({ name, verdict, at, reason, expected, trace }: LogPropertyOutput): string[] => {
    if (verdict === 'valid') return []
    if (verdict === 'unknown') return [row('', `? '${name}' is unknown: ${reason}`)]
    return [
      row('', `✗ '${name}' is violated at ${at}${expected ? ', as the suite expects' : ''}`),
      ...(trace ? [row('', `  trace: ${trace}`)] : []),
    ]
  }
  const summary = `${held} of ${count(properties.length, 'property')} ${held === 1 ? 'holds' : 'hold'} along the matched run`
  return [row('Safety', summary), ...properties.flatMap(findingOf)]
}

/** Puts the line of each step before its number, which counts from the first step that is drawn. */
function diagramLines({ trace: given, locations }: LastSteps, options: RenderOptions): string[] {
  const trace = maskTrace(given)
  if (trace.steps.length === 0) return []
  const width = Math.max(...locations.map(({ length }) => length))
  const rows = trace.machine
    ? stepRows(machineTraceOf(trace).steps)
    : stepListLines(trace, { ...options, color: false, width: options.width - width - 2 }, false)
  const lines = rows.map((text) => {
    const [, first, last = first] = /^\s{1,3}(\d)(?:[–-](\d))? {1,2}(?<=^.{5})/.exec(text) ?? []
    const own = first === undefined ? [] : locations.slice(Math.max(0, Number(first) - 1), Number(last))
    // The first step that is drawn is seldom the start of the log.
    const words = text.replace('sent at the start', 'sent earlier')
    return `  ${(own.findLast(Boolean) ?? '').padEnd(width)}${words}`.trimEnd()
  })
  return [...lines, '']
}

/** The first counterexample, or else the end of the longest run, in which each step has its line. */
export function pageTrace({ output, counterexamples, lastSteps }: ConformRun): Trace | undefined {
  const violation = counterexamples[0]?.trace
  if (violation !== undefined) return withSentences(violation, [conformHeadline(output), SHORTENED])
  if (lastSteps === undefined) return undefined
  const { trace, locations } = lastSteps(STEPS_IN_PAGE)
  const sentences = [
    conformHeadline(output),
    ...(output.reason === undefined ? [] : [output.reason]),
    ...(output.stuck ? stuckLines(output.stuck) : []),
  ]
  const why = sentences.map((text) => text.trim().replace(/^(\w+) {2,}/, '$1: '))
  const steps = trace.steps.map((step, i) => (locations[i] ? { ...step, details: [locations[i]] } : step))
  return withSentences({ ...trace, steps }, why)
}

const withSentences = (trace: Trace, added: readonly string[]): Trace => ({
  ...trace,
  why: [...trace.why, ...added],
  explanation: [...sentencesOf(trace), ...added.map((text) => ({ parts: [text] }))],
})
