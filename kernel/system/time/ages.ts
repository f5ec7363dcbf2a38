/**
 * The ages of the messages in flight, for a clock with `maxDelay`. A state holds them in one word, which this table interns.
 *
 * The word lists the ages by envelope rather than by position, so sorting the messages of a state leaves it valid. The copies of one
 * envelope are in flight from the oldest to the youngest. An envelope whose copies all have the age 0 is left out, so a send
 * seldom changes the word, and a state in which nothing has aged has the word 0.
 */
import type { Messages } from '../messages.js'

/** By envelope, the ages of its copies. */
type AgeTable = ReadonlyMap<number, readonly number[]>

export const NOTHING_AGED = 0

export class Ages {
  readonly #tables: AgeTable[] = [new Map()]
  readonly #words = new Map<string, number>([['', NOTHING_AGED]])

  constructor(
    readonly maxDelay: number,
    private readonly fifo: boolean,
    private readonly messages: Messages,
  ) {}

  get size(): number {
    return this.#tables.length
  }

  /** Returns the age of each of these envelopes, which are all that are in flight. Every expired one has `maxDelay + 1`. */
  of(word: number, inFlight: readonly number[]): number[] {
    const table = this.#tables[word]!
    const seen = new Map<number, number>()
    return inFlight.map((envelope) => {
      const ages = table.get(envelope)
      if (ages === undefined) return 0
      const copy = seen.get(envelope) ?? 0
      seen.set(envelope, copy + 1)
      return ages[copy]!
    })
  }

  /** The inverse of `of`. */
  wordOf(inFlight: readonly number[], ages: readonly number[]): number {
    const table = new Map<number, number[]>()
    for (const [i, envelope] of inFlight.entries())
      table.getOrInsertComputed(envelope, () => []).push(Math.min(ages[i]!, this.maxDelay + 1))
    return this.#intern(table)
  }

  hasExpired(word: number): boolean {
    return this.#tables[word]!.values().some((ages) => ages[0]! > this.maxDelay)
  }

  /** Whether the copy that a delivery would take has expired. */
  isExpired(word: number, envelope: number): boolean {
    return (this.#tables[word]!.get(envelope)?.[this.takenCopy(word, envelope)] ?? 0) > this.maxDelay
  }

  /**
   * Of equal messages on an unordered network, an event takes the oldest that can still arrive, which leaves the others the most
   * time. Returns its index among the copies.
   */
  takenCopy(word: number, envelope: number): number {
    const ages = this.fifo ? undefined : this.#tables[word]!.get(envelope)
    return Math.max(0, ages?.findIndex((age) => age <= this.maxDelay) ?? 0)
  }

  afterSend(word: number, envelope: number): number {
    return this.#updated(word, envelope, (ages) => [...ages, 0])
  }

  /** After a delivery or a loss. */
  afterRemoval(word: number, envelope: number): number {
    return this.#updated(word, envelope, (ages) => ages.toSpliced(this.takenCopy(word, envelope), 1))
  }

  /** A crash loses the newest messages of a FIFO link. */
  afterDrop(word: number, envelope: number): number {
    return this.fifo ? this.#updated(word, envelope, (ages) => ages.slice(0, -1)) : this.afterRemoval(word, envelope)
  }

  /** A duplicate is as old as its original: the first copy for an adjacent one, and otherwise the youngest. */
  afterDuplicate(word: number, envelope: number, isAdjacent: boolean): number {
    return this.#updated(word, envelope, (ages) => (isAdjacent ? [ages[0]!, ...ages] : [...ages, ages.at(-1)!]))
  }

  /** After a crash without a restart, which removes the messages to that node. */
  withoutReceiver(word: number, node: number): number {
    const kept = [...this.#tables[word]!].filter(([envelope]) => this.messages.receiverOf(envelope) !== node)
    return this.#intern(kept)
  }

  /** Returns the word in the table `into`, for the envelopes that `translate` gives. */
  translated(word: number, translate: (envelope: number) => number, into: Ages = this): number {
    return into.#intern([...this.#tables[word]!].map(([envelope, ages]) => [translate(envelope), ages]))
  }

  #updated(word: number, envelope: number, update: (ages: readonly number[]) => readonly number[]): number {
    const table = this.#tables[word]!
    const ages = table.get(envelope)
    return ages === undefined ? word : this.#intern(new Map(table).set(envelope, update(ages)))
  }

  #intern(entries: Iterable<readonly [number, readonly number[]]>): number {
    const aged = [...entries].filter(([, [oldest = 0]]) => oldest > 0).sort(([a], [b]) => a - b)
    return this.#words.getOrInsertComputed(aged.join(' '), () => this.#tables.push(new Map(aged)) - 1)
  }
}
