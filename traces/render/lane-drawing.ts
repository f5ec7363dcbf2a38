/** Draws the lanes beside each line of text: arrows, pending operations, node faults and partitions. */
import { isMessageLoss, isNodeStop } from '../../kernel/base/events/index.js'
import { NodeConditions } from '../conditions.js'
import type { ClientEvent, Trace, TraceStep } from '../trace.js'
import { barriersOf } from './barriers.js'
import { CanvasLine } from './canvas.js'
import { LANE_WIDTH, type PlacedLane } from './lane-layout.js'
import { clientKey, nodeKey, type PartitionEvent } from './lanes.js'
import type { Pen, Tone } from './pen.js'
import { actorOf } from './scene.js'
import { padToWidth } from './text.js'

/** Lines must be drawn in order, because faults and operations last. */
export class LaneDrawing {
  readonly width: number
  private readonly conditions = new NodeConditions()
  private readonly waiting = new Set<string>()
  private partition: PartitionEvent | undefined

  constructor(
    private readonly trace: Trace,
    private readonly lanes: readonly PlacedLane[],
    private readonly pen: Pen,
  ) {
    this.width = lanes.length === 0 ? 0 : lanes.at(-1)!.column + LANE_WIDTH
  }

  heading(): string {
    const text = this.lanes.reduce((line, { column, heading }) => padToWidth(line, column) + heading, '')
    return this.pen.paint(text, 'strong')
  }

  /** The first line of a step. `response` ends an operation on the same line. */
  event({ event, swallowed }: TraceStep, response?: ClientEvent): string {
    const { glyphs } = this.pen
    this.conditions.take(event)
    if (event.type === 'partition') this.partition = event
    if (event.type === 'heal') this.partition = undefined
    const line = this.background()
    const actor = actorOf(event)
    if (event.type === 'invoke') {
      const client = clientKey(this.trace.clients.indexOf(event.client))
      this.drawArrow(line, client, nodeKey(event.node), 'client')
      this.put(line, client, response === undefined ? glyphs.opens : glyphs.acts, 'client')
      if (response === undefined) this.waiting.add(client)
    } else if ('to' in event) {
      const head = event.type === 'deliver' ? undefined : isMessageLoss(event) ? glyphs.lost : glyphs.dash
      this.drawArrow(line, nodeKey(event.from), nodeKey(event.to), head === undefined ? 'message' : 'fault', head)
    }
    const node = actor ?? ('node' in event ? event.node : undefined)
    if (node !== undefined) {
      const glyph = isNodeStop(event) ? glyphs.crash : swallowed ? glyphs.lost : glyphs.acts
      this.put(line, nodeKey(node), glyph, actor === undefined || swallowed ? 'fault' : 'plain')
    }
    return line.print(this.pen)
  }

  response({ event }: TraceStep, { client, type }: ClientEvent): string {
    const { unknown, closes } = this.pen.glyphs
    const [line, actor, key] = [this.background(), actorOf(event), clientKey(client)]
    if (actor !== undefined && type !== 'info') this.drawArrow(line, nodeKey(actor), key, 'client')
    this.put(line, key, type === 'info' ? unknown : closes, type === 'info' ? 'fault' : 'client')
    this.waiting.delete(key)
    return line.print(this.pen)
  }

  /** Takes note of a step that is not drawn. It must not be a fault. */
  skip({ client: events }: TraceStep): void {
    for (const { client, type } of events)
      if (type === 'invoke') this.waiting.add(clientKey(client))
      else this.waiting.delete(clientKey(client))
  }

  idle(): string {
    return this.background().print(this.pen)
  }

  private background(): CanvasLine {
    const { glyphs } = this.pen
    const line = new CanvasLine(this.width)
    for (const { key, kind, name, column } of this.lanes) {
      if (kind === 'client') line.put(column, this.waiting.has(key) ? glyphs.open : ' ', 'client')
      else if (this.conditions.in('paused').has(name)) line.put(column, glyphs.paused, 'fault')
      else if (this.conditions.in('gray').has(name)) line.put(column, glyphs.gray, 'fault')
      else if (!this.conditions.in('down').has(name)) line.put(column, glyphs.bar, 'dim')
    }
    if (this.partition !== undefined) this.drawPartition(line, this.partition)
    return line
  }

  /** An arrow into a barrier marks a one-way partition, and a bridge has a barrier on each side. */
  private drawPartition(line: CanvasLine, partition: PartitionEvent): void {
    const { barrier, right, left } = this.pen.glyphs
    for (const { after, holds } of barriersOf(partition, this.lanes, new Map())) {
      const middle = Math.floor((this.lanes[after]!.column + this.lanes[after + 1]!.column) / 2)
      line.put(middle, { both: barrier, rightwards: right + barrier, leftwards: barrier + left }[holds], 'fault')
    }
    const bridge = partition.bridge === undefined ? undefined : this.columnOf(nodeKey(partition.bridge))
    if (bridge !== undefined) for (const column of [bridge - 1, bridge + 1]) line.put(column, barrier, 'fault')
  }

  /** With `end` in place of a head, the arrow is dashed: its message does not arrive in this step. */
  private drawArrow(line: CanvasLine, sender: string, receiver: string, tone: Tone, end?: string): void {
    const { glyphs } = this.pen
    const [from, to] = [this.columnOf(sender), this.columnOf(receiver)]
    if (from === undefined || to === undefined || from === to) return
    line.fill(Math.min(from, to) + 1, Math.max(from, to) - 1, end === undefined ? glyphs.line : glyphs.dash, tone)
    line.put(to + Math.sign(from - to), end ?? (from < to ? glyphs.right : glyphs.left), tone)
    if (line.charAt(from) === glyphs.bar) line.put(from, from < to ? glyphs.sendsRight : glyphs.sendsLeft, tone)
  }

  private put(line: CanvasLine, key: string, glyph: string, tone: Tone): void {
    const column = this.columnOf(key)
    if (column !== undefined) line.put(column, glyph, tone)
  }

  private columnOf(key: string): number | undefined {
    return this.lanes.find((lane) => lane.key === key)?.column
  }
}
