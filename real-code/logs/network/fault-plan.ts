/**
 * Turns the deliveries of a matched run into the kernel's faults. The whole run is known by now, so each duplicate and each loss can
 * be placed where a later delivery needs it. A wrong plan cannot cause a pass, since the kernel refuses its steps.
 */
import { EVENT, eventOf, type State, type System } from '../../../kernel/index.js'
import { resolveAlternative } from '../../../kernel/internal.js'
import type { Kernel } from '../space.js'
import type { PossibleDelivery } from './network.js'
import { partsOfWay } from './ordered.js'

/** What one step of the path does to the network. */
export interface Traffic {
  readonly delivery: PossibleDelivery | undefined
  readonly sends: readonly number[]
  /** The node that crashes, and the receivers of its ordered links that get a cut. */
  readonly crash?: { readonly node: number; readonly cuts: readonly number[] } | undefined
}

/** Its methods are called in the order of the path. Entry 0 has the messages that are in flight at the start. */
export interface FaultPlan {
  beforeDelivery(index: number, kernel: Kernel): void
  afterStep(index: number, kernel: Kernel): void
  /** Loses messages that will not be delivered, so that time need not wait for them. */
  loseUnused(kernel: Kernel): void
  /** Whether the rest of the path is the same without this message in flight. */
  isUnused(envelope: number): boolean
}

const fault = (kernel: Kernel, kind: number, envelope: number): boolean =>
  kernel.take({ event: eventOf(kind, envelope), alternative: 0 })

const copiesOf = (system: System, state: State, envelope: number): number =>
  system.inFlight(state).filter((each) => each === envelope).length

export class UnorderedPlan implements FaultPlan {
  /** By envelope, the copies in flight that later deliveries need. One is enough if it can be duplicated. */
  readonly #needed: Int32Array
  /** That number after each send and each delivery of the path, the latest first. */
  readonly #changes: number[] = []

  constructor(
    private readonly system: System,
    private readonly traffic: readonly Traffic[],
    private readonly duplicates: boolean,
  ) {
    this.#needed = new Int32Array(system.messages.size)
    const note = (envelope: number, change: number): void => {
      const after = this.#needed[envelope]!
      this.#changes.push(after)
      this.#needed[envelope] = Math.min(Math.max(0, after + change), duplicates ? 1 : Infinity)
    }
    for (const { delivery, sends } of traffic.toReversed()) {
      for (const envelope of sends.toReversed()) note(envelope, -1)
      if (delivery !== undefined) note(delivery.envelope, 1)
    }
  }

  beforeDelivery(index: number, kernel: Kernel): void {
    const { envelope } = this.traffic[index]!.delivery!
    this.#needed[envelope] = this.#changes.pop()!
    if (!this.duplicates || this.system.cluster.repeats || this.isUnused(envelope)) return
    if (copiesOf(this.system, kernel.state, envelope) === 1) fault(kernel, EVENT.duplicate, envelope)
  }

  afterStep(index: number, kernel: Kernel): void {
    const { sends, crash } = this.traffic[index]!
    for (const envelope of sends) this.#needed[envelope] = this.#changes.pop()!
    const { clock, budgets } = this.system.cluster
    const mayHoldTime = clock !== null && (clock.synchronous || clock.maxDelay < Infinity)
    if (crash !== undefined && mayHoldTime && budgets.loss === 0) this.#removeSurplus(kernel, EVENT.drop)
  }

  loseUnused(kernel: Kernel): void {
    this.#removeSurplus(kernel, EVENT.lose)
  }

  isUnused(envelope: number): boolean {
    return this.#needed[envelope] === 0
  }

  #removeSurplus(kernel: Kernel, kind: number): void {
    for (const envelope of this.system.inFlight(kernel.state))
      if (copiesOf(this.system, kernel.state, envelope) > this.#needed[envelope]!) fault(kernel, kind, envelope)
  }
}

/** A message or a copy in a link of the kernel. */
interface Token {
  readonly envelope: number
  /** The index of the step that delivers it. */
  deliveredAt?: number | undefined
  /** The adjacent copy that is delivered next. */
  repeat?: Token
  /** For a message that copies keep in flight: the index of the last entry whose gap needs it. */
  keptUntil?: number
}

/** An entry of the search's queue: a message, or a cut. */
interface Entry {
  readonly step: number
  readonly token: Token | undefined
  isBeforeGap: boolean
  /** The copies that are delivered in its gap. */
  copies: Token[] | undefined
}

class LinkPlan {
  readonly entries: Entry[] = []
  /** By envelope, its latest original that the receiver has passed, and the number of entries that it has passed. */
  readonly originals = new Map<number, Token>()
  passed = 0
  lastDelivered: Token | undefined
  /** During the replay: the number of entries that have been sent, the kernel's queue, and the messages that copies keep in flight. */
  sent = 0
  readonly queue: Token[] = []
  kept: Token[] = []
  isFinished = true
}

export class OrderedPlan implements FaultPlan {
  readonly #links = new Map<number, LinkPlan>()
  /** The link of each entry that the replay has yet to send, the latest first. */
  readonly #unsent: LinkPlan[] = []

  constructor(
    private readonly system: System,
    private readonly traffic: readonly Traffic[],
  ) {
    for (const [step, { delivery, sends, crash }] of traffic.entries()) {
      if (delivery !== undefined) this.#planDelivery(step, delivery)
      const added = [
        ...sends.map((envelope) => [this.#linkOf(envelope), { envelope, deliveredAt: undefined }] as const),
        ...(crash?.cuts ?? []).map((to) => [this.#linkAt(crash!.node * 64 + to), undefined] as const),
      ]
      for (const [link, token] of added) {
        link.entries.push({ step, token, isBeforeGap: false, copies: undefined })
        this.#unsent.push(link)
      }
      for (const [{ entries }] of added) entries.at(-1)!.isBeforeGap = true
    }
    this.#unsent.reverse()
  }

  #planDelivery(step: number, { envelope, way }: PossibleDelivery): void {
    const [link, { behind, isCopy }] = [this.#linkOf(envelope), partsOfWay(way)]
    const at = link.entries.length - 1 - behind
    const loses = this.system.cluster.budgets.loss > 0
    for (; loses && link.passed <= at; link.passed++) {
      const { token } = link.entries[link.passed]!
      if (token !== undefined) link.originals.set(token.envelope, token)
    }
    const entry = link.entries[at]!
    const token: Token = isCopy ? { envelope } : entry.token!
    token.deliveredAt = step
    if (isCopy && !entry.isBeforeGap) link.lastDelivered!.repeat = token
    else if (isCopy) entry.copies = [...(entry.copies ?? []), token]
    if (isCopy && entry.isBeforeGap && loses) link.originals.get(envelope)!.keptUntil = at
    link.lastDelivered = token
    link.isFinished = false
  }

  beforeDelivery(index: number, kernel: Kernel): void {
    const link = this.#linkOf(this.traffic[index]!.delivery!.envelope)
    while (link.queue.length > 0 && link.queue[0]!.deliveredAt !== index)
      fault(kernel, EVENT.lose, link.queue.shift()!.envelope)
    const token = link.queue.shift()
    if (token?.repeat !== undefined && this.#duplicate(kernel, token.envelope, 'adjacent'))
      link.queue.unshift(token.repeat)
    link.isFinished = token === link.lastDelivered
  }

  afterStep(index: number, kernel: Kernel): void {
    while (this.#unsent.length > 0) {
      const link = this.#unsent.at(-1)!
      if (link.entries[link.sent]!.step !== index) return
      this.#sendEntry(link, kernel)
      link.sent++
      this.#unsent.pop()
    }
  }

  #sendEntry(link: LinkPlan, kernel: Kernel): void {
    const { token, isBeforeGap, copies = [] } = link.entries[link.sent]!
    if (token === undefined) this.#cut(link, kernel)
    else link.queue.push(token)
    if (token?.keptUntil !== undefined) link.kept.push(token)
    if (!isBeforeGap) return
    link.kept = link.kept.filter(({ keptUntil }) => keptUntil! > link.sent)
    for (const copy of [...copies, ...link.kept.map(({ envelope }) => ({ envelope, keptUntil: link.sent + 1 }))])
      if (this.#duplicate(kernel, copy.envelope)) link.queue.push(copy)
  }

  /** A message that no line receives is left in flight, unless it could block a later one or hold up time. */
  #cut({ queue, isFinished }: LinkPlan, kernel: Kernel): void {
    if (isFinished && this.system.cluster.clock === null) return
    while (queue.length > 0 && queue.at(-1)!.deliveredAt === undefined) fault(kernel, EVENT.drop, queue.pop()!.envelope)
  }

  loseUnused(kernel: Kernel): void {
    for (const { queue, sent } of this.#links.values())
      while (queue.length > 0 && queue[0]!.deliveredAt === undefined && !isKept(queue, sent))
        if (fault(kernel, EVENT.lose, queue[0]!.envelope)) queue.shift()
        else break
  }

  isUnused(envelope: number): boolean {
    return this.#linkOf(envelope).isFinished
  }

  #duplicate(kernel: Kernel, envelope: number, choice?: 'adjacent'): boolean {
    const scheduled = { type: 'duplicate', choice } as never
    return kernel.take(resolveAlternative(this.system, kernel.state, eventOf(EVENT.duplicate, envelope), scheduled)!)
  }

  #linkOf(envelope: number): LinkPlan {
    return this.#linkAt(this.system.messages.linkOf(envelope))
  }

  #linkAt(link: number): LinkPlan {
    return this.#links.getOrInsertComputed(link, () => new LinkPlan())
  }
}

/** Whether the head of a queue is the only copy of a message that a gap, which has not opened yet, will need. */
const isKept = (queue: readonly Token[], sent: number): boolean =>
  (queue[0]!.keptUntil ?? -1) >= sent && queue.findLast(({ envelope }) => envelope === queue[0]!.envelope) === queue[0]
