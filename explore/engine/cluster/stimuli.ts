/** The engine's ids of stimuli. The low bits distinguish an interned one from the delivery, loss or copy of an envelope. */
import { EVENT, eventOf, type System } from '../../../kernel/index.js'
import { STIMULUS, stimulusEventKey, stimulusOf } from '../../../kernel/system/index.js'
import { ListInterner } from './lists.js'

/** Must match `wasm/nodes.ts`. */
const KIND_BITS = 2
const MESSAGE_EVENTS = [undefined, EVENT.deliver, EVENT.lose, EVENT.duplicate]
const IN_CRASH = 1 << 30
const NO_NODE = -1

const messageEventOf = (id: number): number | undefined => MESSAGE_EVENTS[id & ((1 << KIND_BITS) - 1)]

export class StimulusIds {
  readonly #lists = new ListInterner()

  constructor(readonly system: System) {}

  /** `descriptor` is a node and a stimulus; or a node, -1 and the kind of an event that toggles a flag. */
  ofNode(descriptor: readonly number[]): number {
    return this.#lists.idOf(descriptor) << KIND_BITS
  }

  /** Identifies an event that happens at no node. */
  ofEvent(event: number): number {
    return this.ofNode([NO_NODE, event])
  }

  /** Expects a delivery, or an id from `ofNode`. */
  decode(id: number): readonly [stimulus: number, toggle?: number | undefined] {
    if (messageEventOf(id) !== undefined) return [stimulusOf(STIMULUS.receive, id >>> KIND_BITS)]
    const [, stimulus, toggle] = this.#lists.listOf(id >>> KIND_BITS)
    return [stimulus!, toggle]
  }

  /** Returns the key of the `StepEvent`. */
  eventKeyOf(id: number): number {
    if (id & IN_CRASH) return eventOf(EVENT.drop, (id ^ IN_CRASH) >>> KIND_BITS)
    const kind = messageEventOf(id)
    if (kind !== undefined) return eventOf(kind, id >>> KIND_BITS)
    const [node, stimulus, toggle] = this.#lists.listOf(id >>> KIND_BITS) as [number, number, number?]
    if (node === NO_NODE) return stimulus
    return toggle === undefined ? stimulusEventKey(this.system, node, stimulus) : eventOf(toggle, node)
  }
}
