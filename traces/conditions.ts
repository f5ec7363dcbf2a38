/** What lasts of a fault at a node: which events begin it, and which end it. */
import type { ScheduledEvent } from '../kernel/index.js'

export type Condition = 'down' | 'paused' | 'gray' | 'slow'

type ByEvent<T> = { readonly [type in ScheduledEvent['type']]?: T }

const BEGINS: ByEvent<Condition> = { crash: 'down', pause: 'paused', gray: 'gray', slow: 'slow' }
const ENDS: ByEvent<readonly Condition[]> = {
  restart: ['down'],
  resume: ['paused'],
  crash: ['paused', 'gray', 'slow'],
}

export const begunBy = ({ type }: ScheduledEvent): Condition | undefined => BEGINS[type]
export const endedBy = ({ type }: ScheduledEvent): readonly Condition[] => ENDS[type] ?? []

/** Which nodes are in which condition, from event to event. */
export class NodeConditions {
  readonly #nodes: Readonly<Record<Condition, Set<string>>>

  /** Goes on from where another one is, which stays there. */
  constructor(other?: NodeConditions) {
    const of = (condition: Condition) => new Set(other?.in(condition))
    this.#nodes = { down: of('down'), paused: of('paused'), gray: of('gray'), slow: of('slow') }
  }

  take(event: ScheduledEvent): void {
    if (!('node' in event)) return
    for (const condition of endedBy(event)) this.#nodes[condition].delete(event.node)
    const begun = begunBy(event)
    if (begun !== undefined) this.#nodes[begun].add(event.node)
  }

  in(condition: Condition): ReadonlySet<string> {
    return this.#nodes[condition]
  }
}
