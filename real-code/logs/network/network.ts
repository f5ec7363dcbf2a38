/**
 * The messages in flight, as the search for a run sees them. The kernel makes each fault an event, so a search would have to guess it
 * in advance, among infinitely many. Here a fault is decided only when a later delivery needs it: a lost message is one that is never
 * delivered, and a delivered one stays if it may have been duplicated. `fault-plan.ts` turns those decisions into the kernel's events.
 *
 * These rules must allow every sequence of deliveries that the kernel allows, or a correct log would be refused. Allowing more only
 * costs a verdict, since the kernel confirms each run. `real-code/test/logs/` compares the two in both directions.
 */
import { EVENT, type System } from '../../../kernel/index.js'
import { isExempt } from '../../../kernel/internal.js'
import { FLAG } from '../../../kernel/system/index.js'
import { isAging } from '../../../kernel/system/time/index.js'
import type { MatchState } from '../space.js'
import { fieldOf, isObject } from '../values.js'
import { IntegerMaps } from './integer-maps.js'

/** A message that a node can receive. `way` tells its network how. */
export interface PossibleDelivery {
  readonly envelope: number
  readonly way: number
}

/** What the ticks of one leap do to the messages of one link. */
export interface LinkDelay {
  /** Returns the age after the ticks, or `undefined` if the message can no longer arrive. */
  aged(age: number): number | undefined
  /** Whether a crash or a partition may hold a message up until it is too late. Otherwise time waits for it. */
  readonly mayExpire: boolean
}

/** An inbox with more messages is searched through an index. */
const SCANNED_MAX = 8

/** A state holds the local state of each node, and then its inbox. */
export abstract class LazyNetwork {
  readonly loses: boolean
  readonly duplicates: boolean
  /** Whether time must wait for messages. */
  readonly boundsDelays: boolean
  protected readonly maps = new IntegerMaps()
  protected readonly nodeCount: number
  /** By the names of some fields, the envelopes with each combination of values. `size` envelopes have been added. */
  readonly #indices = new Map<string, { size: number; readonly envelopes: Map<string, number[]> }>()

  constructor(protected readonly system: System) {
    const { budgets, repeats, clock, nodes } = system.cluster
    this.nodeCount = nodes.length
    this.loses = budgets.loss > 0
    this.duplicates = repeats || budgets.duplication > 0
    // A partition frees a synchronous clock, and the messages arrive after it has healed.
    this.boundsDelays = clock !== null && (clock.maxDelay < Infinity || (clock.synchronous && budgets.partition === 0))
  }

  /** Puts the messages of one step in flight. */
  abstract send(state: number[], envelopes: readonly number[]): void
  /** The deliveries that are possible at a running node. It may leave out those that differ from `from` or `message`. */
  abstract deliveries(state: MatchState, node: number, from?: number, message?: object): Iterable<PossibleDelivery>
  abstract deliver(state: number[], delivery: PossibleDelivery): void
  /** After a crash, the node's messages may not have left it. */
  abstract crash(state: number[], node: number): void
  /** Whether a later message from the same sender, or its crash, may give a line other outcomes than this delivery, which fits it. */
  abstract hasRivals(envelope: number, isWhole: boolean): boolean
  /** Whether a delivery that has no effect on its node may make room for others. */
  abstract readonly mustDrain: boolean
  /** Returns the inbox after some ticks, or `undefined` if time must wait for one of its messages. */
  protected abstract aged(inbox: number, delayOf: (envelope: number) => LinkDelay): number | undefined

  protected mayBeUnsent(envelope: number): boolean {
    const { cluster, messages } = this.system
    const { reliable } = cluster.nodes[messages.senderOf(envelope)]!.definition
    return !this.loses && cluster.budgets.unsent > 0 && !reliable && !isExempt(this.system, EVENT.drop, envelope)
  }

  /** Returns `false` if that many ticks cannot pass. */
  tick(state: number[], ticks: number): boolean {
    if (!this.boundsDelays) return true
    const delayOf = (envelope: number): LinkDelay => this.#delayOf(state, envelope, ticks)
    for (let slot = this.nodeCount; slot < 2 * this.nodeCount; slot++) {
      const inbox = this.aged(state[slot]!, delayOf)
      if (inbox === undefined) return false
      state[slot] = inbox
    }
    return true
  }

  #delayOf(state: MatchState, envelope: number, ticks: number): LinkDelay {
    const { cluster, locals, messages } = this.system
    const { synchronous, maxDelay } = cluster.clock!
    const isHeldUp = cluster.budgets.partition > 0 || !locals.has(state[messages.receiverOf(envelope)]!, FLAG.up)
    const mayExpire = this.loses || isHeldUp
    if (!isAging(this.system, state, envelope)) return { aged: (age) => age, mayExpire }
    if (synchronous && !isHeldUp) return { aged: () => undefined, mayExpire }
    if (maxDelay === Infinity) return { aged: (age) => age, mayExpire }
    return { aged: (age) => (age + ticks > maxDelay ? undefined : age + ticks), mayExpire }
  }

  /** The entries of a map whose keys are envelopes, newest first. It may leave out those that differ from `message`. */
  protected *entriesLike(map: number, message: object | undefined): Generator<readonly [number, number]> {
    let count = 0
    for (const entry of this.maps.entries(map, 'descending')) {
      yield entry
      if (++count < SCANNED_MAX || message === undefined) continue
      const older = this.envelopesLike(message)
      for (let i = older.length - 1; i >= 0; i--) {
        const value = older[i]! < entry[0] ? this.maps.get(map, older[i]!) : undefined
        if (value !== undefined) yield [older[i]!, value]
      }
      return
    }
  }

  /** All envelopes that any step has sent and that agree with the scalar fields of a message, oldest first. */
  envelopesLike(message: object): readonly number[] {
    const { messages } = this.system
    const paths = scalarPaths(message)
    const keyOf = (body: unknown): string => paths.map((path) => scalarAt(body, path)).join()
    const index = this.#indices.getOrInsertComputed(paths.join(' '), () => ({ size: 0, envelopes: new Map() }))
    for (; index.size < messages.size; index.size++)
      index.envelopes.getOrInsertComputed(keyOf(messages.bodyOf(index.size)), () => []).push(index.size)
    return index.envelopes.get(keyOf(message)) ?? []
  }

  /** A sentence on why a message that the line describes cannot arrive now, if the network has one. */
  obstacle(_state: MatchState, _node: number, _fits: (envelope: number) => boolean): string | undefined {
    return undefined
  }
}

const scalarPaths = (value: object): string[][] =>
  Object.entries(value).flatMap(([key, part]) => {
    if (key === '$has' || (isObject(part) && Object.getPrototypeOf(part) !== Object.prototype)) return []
    return isObject(part) ? scalarPaths(part).map((path) => [key, ...path]) : [[key]]
  })

function scalarAt(value: unknown, path: readonly string[]): string {
  const found = path.reduce((part, key) => {
    if (!isObject(part)) return undefined
    return Object.hasOwn(part, key) && key === '$size' ? part[key] : fieldOf(part, key)
  }, value)
  return isObject(found) ? '' : String(found)
}
