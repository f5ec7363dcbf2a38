/** Writes the logs that a correct system would write: random runs of the kernel, with parts hidden in several ways. */
import seedrandom from 'seedrandom'
import { EVENT, KINDS } from '../../../kernel/base/events/index.js'
import { describe, type Json, jumpOf, kindOf, Run, type System, toJson } from '../../../kernel/index.js'
import type { LogFormat, LogLine } from '../../../properties/kinds/logs/index.js'
import { CONFORM_OPTIONS, type ConformFlags } from '../../logs/options.js'
import { type ConformRun, conformFiles } from '../../logs/run.js'

export type Random = () => number

export const randomFrom = (seed: string): Random => seedrandom(seed)

export const pick = <T>(random: Random, items: readonly T[]): T => items[Math.floor(random() * items.length)]!

/** Checks records in memory. Each key of `files` is the name of a file. */
export function checkRecords(
  format: LogFormat,
  files: Readonly<Record<string, readonly unknown[]>>,
  flags: Partial<ConformFlags> = {},
): Promise<ConformRun> {
  const read = Object.entries(files).map(([name, records]) => ({
    name,
    texts: records.map((record) => JSON.stringify(record)),
    numbers: records.map((_, i) => i + 1),
  }))
  const states = CONFORM_OPTIONS.states.default as number
  return conformFiles(format, read, { safety: true, states, ...flags }, { reason: () => undefined })
}

/** Each kind of event is equally likely, except that deliveries are favoured and faults are rare. */
export function randomRun(system: System, length: number, random: Random): Run {
  const run = new Run(system)
  while (run.length < length) {
    const [steps, faults]: [number[], number[]] = [[], []]
    system.enabled(run.last, steps, faults)
    if (steps.length === 0 && (faults.length === 0 || random() < 0.2)) break
    const kinds = Map.groupBy(faults.length > 0 && (steps.length === 0 || random() < 0.08) ? faults : steps, kindOf)
    const event = pick(random, (random() < 0.7 && kinds.get(EVENT.deliver)) || pick(random, [...kinds.values()]))
    run.take({ event, alternative: Math.floor(random() * system.alternativeCount(run.last, event)) })
  }
  return run
}

/** A program writes sets and maps as arrays. */
export const spelledOut = (json: Json): object =>
  JSON.parse(JSON.stringify(json), (_, value) => value?.$set ?? value?.$map ?? value)

/** The line of a step with all its fields, or `undefined` for a step that no program sees. */
export function lineOfStep(run: Run, i: number): LogLine | undefined {
  const { system, states, choices } = run
  const { messages, reactions, cluster, locals } = system
  const [before, { event }] = [states[i]!, choices[i]!]
  const scheduled = describe(system, before, choices[i]!)
  const time = cluster.clock === null ? {} : { time: system.timeAt(before) }
  if (scheduled.type === 'clock')
    return { type: 'clock', node: scheduled.node, by: cluster.clock!.jumps[jumpOf(event)]!, ...time }
  if (run.reactions[i]! < 0)
    return scheduled.type === 'gray' ? { type: 'gray', node: scheduled.node, ...time } : undefined
  const { after, sends, completions } = reactions.reaction(run.reactions[i]!)
  const observed = system.observers.observationOf(run.reactions[i]!) as {
    node: string
    event: { timer?: unknown; operation?: object }
  }
  const { client, ...operation } = toJson(observed.event.operation ?? {}) as { client?: string }
  return {
    type: KINDS[kindOf(event)]!.type as never,
    node: observed.node,
    ...time,
    ...(scheduled.type === 'deliver' && { from: scheduled.from, message: spelledOut(scheduled.message) }),
    ...(scheduled.type === 'timeout' && { timer: spelledOut(toJson(observed.event.timer)) }),
    ...(client !== undefined && { client, operation }),
    state: spelledOut(locals.jsonOf(after)),
    sent: sends.map((each) => ({
      to: cluster.nodes[messages.receiverOf(each)]!.id,
      message: spelledOut(messages.jsonOf(each)),
    })),
    completed: completions.map(({ type, value }) => ({
      type,
      ...(value !== undefined && { value: spelledOut(value as Json) }),
    })),
  }
}

export const linesOfRun = (run: Run): LogLine[] => run.choices.flatMap((_, i) => lineOfStep(run, i) ?? [])

const onlyEvent = ({ state: _state, sent: _sent, completed: _completed, ...event }: LogLine): LogLine => event

export const halfOf = (random: Random, fields: object): object =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => name === 'type' || random() < 0.5))

function withHalfOfFields(random: Random, line: LogLine): LogLine {
  const half = (fields: object) => halfOf(random, fields)
  const { message, state, sent, completed } = line
  return {
    ...onlyEvent(line),
    ...(message && { message: half(message) }),
    ...(state && { state: half(state), ...half({ sent, completed }) }),
  }
}

interface HiddenLog<Line> {
  readonly files: Readonly<Record<string, readonly Line[]>>
  readonly options?: object
}

/** The ways in which a log leaves things out, by what they hide. */
export type Hidings<Line> = Readonly<Record<string, (lines: readonly Line[], random: Random) => HiddenLog<Line>>>

const typeOf = ({ message }: LogLine): string | undefined => (message as { type: string } | undefined)?.type

const byNode = (lines: readonly LogLine[]) => Object.groupBy(lines, ({ node }) => node) as Record<string, LogLine[]>

export const HIDINGS: Hidings<LogLine> = {
  nothing: (log) => ({ files: { log } }),
  'half of the fields': (lines, random) => ({ files: { log: lines.map((line) => withHalfOfFields(random, line)) } }),
  'half of the fields, and the order of nodes': (lines, random) => ({
    files: byNode(lines.map((line) => withHalfOfFields(random, line))),
  }),
  'effects, and the order of nodes': (lines) => ({
    files: { log: lines.map(onlyEvent) },
    options: { ordered: 'node' },
  }),
  'one type of message': (lines, random) => {
    const type = pick(
      random,
      lines.flatMap((line) => typeOf(line) ?? []),
    )
    const log = lines
      .filter((line) => type === undefined || typeOf(line) !== type)
      .map((line) => withHalfOfFields(random, line))
    return { files: { log }, options: { unlogged: type === undefined ? [] : [{ type: 'deliver', message: { type } }] } }
  },
  'a tenth of the steps': (lines, random) => {
    const kept = lines.filter(({ type }) => (type !== 'deliver' && type !== 'timeout') || random() > 0.1)
    return {
      files: { log: kept.map((line) => withHalfOfFields(random, line)) },
      options: { unlogged: [{ type: 'deliver' }, { type: 'timeout' }] },
    }
  },
  'the end of one file': (lines, random) => {
    const files = byNode(lines)
    const node = pick(random, Object.keys(files))
    return { files: { ...files, [node]: files[node]!.slice(0, Math.max(1, files[node]!.length - 2)) } }
  },
}
