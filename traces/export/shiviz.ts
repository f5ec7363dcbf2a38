/**
 * The space-time diagram as a log for ShiViz: the events of each node and client with their vector clocks.
 * Source: github.com/DistributedClocks/shiviz (the parser, and what it demands of clocks), and GoVector for the header:
 * the expression that takes the log apart, then a line for the delimiter of executions, of which there is none.
 * One event for each step at the node that acts; it is behind the event that sent what it receives. What happens to the
 * network is told by a host of its own, which learns from others and tells nobody: faults cause nothing that way.
 */

import { inAscii, neutralised } from '../render/text.js'
import type { Report, ReportMessage } from '../report/index.js'
import type { Exported } from './formats.js'
import { hasChanges, hasTime, lossPhrases, SETTING, titleOf } from './losses.js'
import { choiceLabel, messageLabel, type SequenceRow, sequenceOf } from './sequence.js'

/** What ShiViz is to take the log apart with. */
export const SHIVIZ_PARSER = '(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)'

export function toShiViz(report: Report): Exported {
  const lines = new Log(report).lines()
  const { lasso, steps, folded } = report
  const losses = lossPhrases([
    [true, 'the order of events that no message connects'],
    [hasChanges(report), 'the states of nodes: only what each step changes is described'],
    [hasTime(report), 'how much time passes between the events of a node'],
    [lines.some((line) => line.includes('…')), 'parts of long values and lists of changes'],
    [lasso !== undefined && lasso.start < steps.length, `that the steps after @${lasso?.start} repeat forever`],
    [folded.length > 0, `who is not involved: ${folded.join(', ')}`],
    [true, SETTING],
  ])
  const comments = [titleOf(report), ...report.why, ...losses.map((loss) => `lost: ${loss}`)]
  return { text: [SHIVIZ_PARSER, '', ...comments.map(comment), ...lines, ''].join('\n'), losses }
}

/** Whatever ShiViz takes for no event it passes over; what ends with a brace could be one. */
const comment = (text: string): string => `# ${neutralised(text).replaceAll('{', '(').replaceAll('}', ')')}`

type Clock = ReadonlyMap<string, number>

/** Hosts with their clocks, and what each message knew when it was sent. */
class Log {
  private readonly clocks = new Map<string, Clock>()
  private readonly knowledge = new Map<string, Clock>()
  /** Messages by the step that sends them. */
  private readonly sent = new Map<number, ReportMessage[]>()
  private readonly out: string[] = []
  /** Of the lanes, then of the network. */
  private readonly hosts: readonly string[]

  constructor(private readonly report: Report) {
    this.hosts = hostNames([...report.lanes.map(({ name }) => name), 'network'])
    for (const message of report.messages) this.sent.set(message.sentAt, [...this.sentIn(message.sentAt), message])
  }

  lines(): readonly string[] {
    const { lanes } = this.report
    for (const lane of lanes.keys()) {
      const sent = this.sentIn(0).filter(({ from }) => from === lane)
      if (sent.length > 0)
        this.event(this.hostOf(lane), ['start', ...sent.map(({ id, to }) => `sends ${id} → ${lanes[to]!.name}`)])
    }
    this.send(0)
    for (const row of sequenceOf(this.report)) this.row(row)
    return this.out
  }

  private row(row: SequenceRow): void {
    const { number, step, message, ended } = row
    const call = this.call(row)
    const isOfNetwork = step.type === 'lose' || step.type === 'duplicate' || step.isSwallowed
    const host = this.hostOf(isOfNetwork ? undefined : step.lane)
    if (step.type !== 'giveUp') this.event(host, this.words(row), [message && this.knowledge.get(message.id), call])
    this.send(number)
    for (const { operation, words } of ended) {
      const response = operation.end?.by === undefined ? undefined : this.clocks.get(host)
      this.event(this.hostOf(operation.lane), [`@${number} ${words}`], [response])
    }
  }

  /** The client calls: an event of its own, which happens before that of the node. */
  private call({ number, invoked }: SequenceRow): Clock | undefined {
    if (invoked?.asked === undefined) return undefined
    const node = this.report.lanes[invoked.asked]!.name
    return this.event(this.hostOf(invoked.lane), [`@${number} calls ${node}: ${invoked.call}`])
  }

  private words({ number, step, message }: SequenceRow): readonly string[] {
    const { lanes } = this.report
    const { type, lane, notes = [], effects = [] } = step
    const event =
      type === 'deliver' && message !== undefined
        ? `receives ${messageLabel(message)} from ${lanes[message.from]!.name}${choiceLabel(step)}`
        : step.words
    const own = lane === undefined ? '' : `${lanes[lane]!.name}: `
    return [
      `@${number} ${event}`,
      ...notes,
      ...effects.map((text) => (text.startsWith(own) ? text.slice(own.length) : text)),
    ]
  }

  /** A copy knows what its original knew: no node makes it. */
  private send(step: number): void {
    for (const { id, from, copyOf } of this.sentIn(step)) {
      const clock = copyOf === undefined ? this.clocks.get(this.hostOf(from)) : this.knowledge.get(copyOf)
      if (clock !== undefined) this.knowledge.set(id, clock)
    }
  }

  /** One line with host and clock, one with what happened. */
  private event(host: string, words: readonly string[], learnt: readonly (Clock | undefined)[] = []): Clock {
    const clock = new Map(this.clocks.get(host))
    for (const other of learnt) {
      for (const [name, time] of other ?? []) clock.set(name, Math.max(time, clock.get(name) ?? 0))
    }
    clock.set(host, (clock.get(host) ?? 0) + 1)
    this.clocks.set(host, clock)
    this.out.push(`${host} ${JSON.stringify(Object.fromEntries(clock))}`, neutralised(words.join('; ')))
    return clock
  }

  private sentIn = (step: number): readonly ReportMessage[] => this.sent.get(step) ?? []
  private hostOf = (lane: number | undefined): string => this.hosts.at(lane ?? -1)!
}

/** Names without blanks, in seven bits so that they are the same inside a clock and beside it; different ones stay different. */
function hostNames(names: readonly string[]): readonly string[] {
  const taken = new Set<string>()
  return names.map((name) => {
    let host = inAscii(neutralised(name)).replaceAll(/\s/g, '_') || '_'
    while (taken.has(host)) host += "'"
    taken.add(host)
    return host
  })
}
