/**
 * A network of FIFO links. A link is a queue of the messages that were sent, and the receiver has a position in it.
 *
 * - With loss, the receiver may skip any messages.
 * - A crash may lose the end of the queue. It appends a *cut*, and the receiver may skip to any cut.
 * - An adjacent duplicate repeats the last delivery. A late one joins the end of the queue between two steps of the sender, so it
 *   arrives in a *gap*: after a cut, or after the last message of a step. Its original must still be in flight when that gap opens.
 *   Without loss, it is in flight exactly if a copy of it is delivered later. With loss, copies can keep it in flight for ever.
 */
import { PairTable } from '../../../kernel/base/integers/index.js'
import { shortValueWords } from '../../../traces/render/index.js'
import type { MatchState } from '../space.js'
import { EMPTY } from './integer-maps.js'
import { LazyNetwork, type LinkDelay, type PossibleDelivery } from './network.js'

interface Link {
  /** The entries behind the position, by index. The indices start again whenever it is empty, so that equal links are equal maps. */
  queue: number
  position: number
  /** By envelope, the age of a message that may have been duplicated, and the index of the last gap that a copy can reach. */
  copies: number
  /** The envelope that can only be repeated at once, plus 1; 0 in a gap. */
  repeatable: number
  lastCut: number
  health: number
}

const FIELDS = ['queue', 'position', 'copies', 'repeatable', 'lastCut', 'health'] as const

/** A message that has expired stays at the head, and blocks the link. A link is `doubtful` if a crash may have removed it. */
const HEALTH = { open: 0, doubtful: 1, blocked: 2 } as const

/** The envelope of a cut. Any other entry holds twice its envelope, plus 1 if a gap follows it. */
const CUT = 2 ** 30 + 1

/** A delivery's `way` is the number of entries that remain behind it, and whether it is a copy. */
export const wayOf = (behind: number, isCopy: boolean): number => 2 * behind + Number(isCopy)
export const partsOfWay = (way: number) => ({ behind: way >> 1, isCopy: way % 2 === 1 })

export class OrderedNetwork extends LazyNetwork {
  readonly mustDrain = !this.loses
  /** Entries and copies are pairs of a value and an age. */
  readonly #pairs = new PairTable()
  readonly #values: number[] = []
  readonly #ages: number[] = []

  send(state: number[], envelopes: readonly number[]): void {
    const { messages } = this.system
    for (const [i, envelope] of envelopes.entries()) {
      const [from, to] = [messages.senderOf(envelope), messages.receiverOf(envelope)]
      const isLast = envelopes.findLastIndex((other) => messages.linkOf(other) === messages.linkOf(envelope)) === i
      const link = this.#link(state, from, to)
      if (link.health === HEALTH.blocked) continue
      this.#push(link, 2 * envelope + Number(isLast))
      this.#store(state, from, to, link)
    }
  }

  *deliveries(state: MatchState, node: number, from?: number, message?: object): Generator<PossibleDelivery> {
    for (const [sender, fields] of this.maps.entries(state[this.nodeCount + node]!)) {
      if (from !== undefined && from !== sender) continue
      const link = this.#unpack(fields)
      const last = this.maps.lastKey(link.queue)
      let hasOfferedCopies = false
      for (let at = link.position; at <= last; at++) {
        const here = at === link.position ? undefined : this.#valueAt(link, at)
        if (at > link.position && here !== CUT && !this.loses) {
          if (at > link.lastCut) break
          continue
        }
        const next = at < last ? this.#valueAt(link, at + 1) : CUT
        if (next !== CUT) yield { envelope: next >> 1, way: wayOf(last - at - 1, false) }
        const isGap = here === undefined ? link.repeatable === 0 : here % 2 === 1
        if (here === undefined && !isGap && this.maps.get(link.copies, link.repeatable - 1) !== undefined)
          yield { envelope: link.repeatable - 1, way: wayOf(last - at, true) }
        // Skipping further than the first gap would only lose more messages.
        if (!isGap || (this.loses && hasOfferedCopies)) continue
        hasOfferedCopies = true
        for (const [envelope, copy] of this.entriesLike(link.copies, message))
          if (this.loses || this.#values[copy]! >= at) yield { envelope, way: wayOf(last - at, true) }
      }
    }
  }

  deliver(state: number[], { envelope, way }: PossibleDelivery): void {
    const [from, to] = [this.system.messages.senderOf(envelope), this.system.messages.receiverOf(envelope)]
    const [link, { behind, isCopy }] = [this.#link(state, from, to), partsOfWay(way)]
    const last = this.maps.lastKey(link.queue)
    const age = this.#ages[isCopy ? this.maps.get(link.copies, envelope)! : this.maps.get(link.queue, last - behind)!]!
    this.#advance(link, last - behind)
    if (this.duplicates) link.copies = this.maps.with(link.copies, envelope, this.#pair(this.loses ? 0 : last, age))
    this.#store(state, from, to, link)
  }

  crash(state: number[], node: number): void {
    for (let to = 0; to < this.nodeCount; to++) {
      if (!this.isCutByCrash(state, node, to)) continue
      const link = this.#link(state, node, to)
      link.lastCut = this.#push(link, CUT)
      this.#store(state, node, to, link)
    }
  }

  isCutByCrash(state: MatchState, from: number, to: number): boolean {
    const link = this.#link(state, from, to)
    const last = link.queue === EMPTY ? CUT : this.#valueAt(link, this.maps.lastKey(link.queue))
    return last !== CUT && this.mayBeUnsent(last >> 1)
  }

  hasRivals(envelope: number, isWhole: boolean): boolean {
    return this.loses ? !isWhole : this.duplicates || this.mayBeUnsent(envelope)
  }

  override obstacle(state: MatchState, node: number, fits: (envelope: number) => boolean): string | undefined {
    for (const [, fields] of this.maps.entries(state[this.nodeCount + node]!)) {
      const values = [...this.maps.entries(this.#unpack(fields).queue)].map(([, entry]) => this.#values[entry]!)
      const [first, ...others] = values.filter((value) => value !== CUT).map((value) => value >> 1)
      if (first !== undefined && !fits(first) && others.some(fits))
        return `That message is in flight, but the link is ordered, and no fault can remove ${shortValueWords(this.system.messages.jsonOf(first), 60)} ahead of it.`
    }
    return undefined
  }

  protected aged(inbox: number, delayOf: (envelope: number) => LinkDelay): number | undefined {
    let isHeld = false
    const after = this.maps.map(inbox, (fields) => {
      const link = this.#unpack(fields)
      const aged = (pair: number, envelope: number): number | undefined => {
        const age = delayOf(envelope).aged(this.#ages[pair]!)
        return age === undefined ? undefined : this.#pair(this.#values[pair]!, age)
      }
      const entries = [...this.maps.entries(link.queue)].map(([at, pair]) => ({ at, pair, value: this.#values[pair]! }))
      const late = entries.findLast(({ pair, value }) => value !== CUT && aged(pair, value >> 1) === undefined)
      if (late !== undefined) {
        const end = this.loses ? late : entries.find(({ at, value }) => at > late.at && value === CUT)
        const mayBlock = !this.loses && (delayOf(late.value >> 1).mayExpire || link.health === HEALTH.doubtful)
        isHeld ||= end === undefined && !mayBlock
        if (end === undefined) return this.#pack({ ...this.#unpack(EMPTY), health: HEALTH.blocked })
        if (mayBlock) link.health = HEALTH.doubtful
        this.#advance(link, end.at)
      }
      link.queue = this.maps.map(link.queue, (pair) =>
        this.#values[pair] === CUT ? pair : aged(pair, this.#values[pair]! >> 1),
      )
      link.copies = this.maps.map(link.copies, aged)
      return this.#pack(link) || undefined
    })
    return isHeld ? undefined : after
  }

  #advance(link: Link, to: number): void {
    while (link.position < to) {
      const entry = this.maps.get(link.queue, ++link.position)!
      const value = this.#values[entry]!
      link.queue = this.maps.with(link.queue, link.position, undefined)
      link.repeatable = this.duplicates && value % 2 === 0 ? (value >> 1) + 1 : 0
      if (this.duplicates && this.loses)
        link.copies = this.maps.with(link.copies, value >> 1, this.#pair(0, this.#ages[entry]!))
    }
    if (link.lastCut <= to) link.lastCut = 0
  }

  /** Returns the index of the new entry. */
  #push(link: Link, value: number): number {
    const index = this.maps.lastKey(link.queue) + 1
    link.queue = this.maps.with(link.queue, index, this.#pair(value, 0))
    return index
  }

  #valueAt({ queue }: Link, index: number): number {
    return this.#values[this.maps.get(queue, index)!]!
  }

  #pair(value: number, age: number): number {
    const pair = this.#pairs.numberOf(value, age)
    this.#values[pair] = value
    this.#ages[pair] = age
    return pair
  }

  #link(state: MatchState, from: number, to: number): Link {
    return this.#unpack(this.maps.get(state[this.nodeCount + to]!, from) ?? EMPTY)
  }

  #store(state: number[], from: number, to: number, link: Link): void {
    state[this.nodeCount + to] = this.maps.with(state[this.nodeCount + to]!, from, this.#pack(link) || undefined)
  }

  #unpack(fields: number): Link {
    const link = { queue: EMPTY, position: 0, copies: EMPTY, repeatable: 0, lastCut: 0, health: HEALTH.open }
    for (const [i, value] of this.maps.entries(fields)) link[FIELDS[i]!] = value as never
    return link
  }

  #pack(link: Link): number {
    if (link.queue === EMPTY && link.position > 0) {
      const restarted = (copy: number) =>
        this.#values[copy]! < link.position ? undefined : this.#pair(0, this.#ages[copy]!)
      if (!this.loses) link.copies = this.maps.map(link.copies, restarted)
      link.position = 0
    }
    return FIELDS.reduce(
      (fields, name, i) => (link[name] === 0 ? fields : this.maps.with(fields, i, link[name])),
      EMPTY,
    )
  }
}
