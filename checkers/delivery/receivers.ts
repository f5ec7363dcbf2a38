/** The receivers of each key, and the deliveries to them that a history may not show. */
import { Numbering } from '../../kernel/base/integers/index.js'
import { type Operation, showValue, type Value } from '../history/index.js'
import type { ReceiverNaming } from './receiver-names.js'

/** The id of all receivers together. */
const ANY_RECEIVER = -1

/** A message of the key with the id `group` that a receiver should have got. */
export interface Owed {
  readonly group: number
  readonly receiver: number
}

export class Receivers {
  readonly #names = new Numbering()
  /** By key id and receiver: the operations that asked for messages, with any outcome. */
  readonly #requests = new Map<number, Map<number, Operation[]>>()
  /** By key id: the receivers with a successful request. One that asked and got nothing is a receiver too. */
  readonly #answered = new Map<number, Set<number>>()
  /** By receiver: its requests without a key, in a history whose other requests name one. */
  readonly #keyless = new Map<number, Operation[]>()
  /** For receivers that are processes: where each first asked, and those that ended with an unknown outcome. */
  readonly #firstAskedAt = new Map<number, number>()
  readonly #retired = new Set<number>()
  #firstRetiredAt = Number.POSITIVE_INFINITY
  #lastJoinedAt = -1

  /** @param naming absent if the receivers share the messages */
  constructor(private readonly naming: ReceiverNaming | undefined) {}

  /** Registers a request for messages, and returns its receiver. Call it in the order in which the requests ended. */
  add(request: Operation, group: number, lacksKey: boolean): number {
    const name = this.naming?.(request)
    const receiver = name === undefined ? ANY_RECEIVER : this.#names.of(name)
    const requests = this.#requests.getOrInsertComputed(group, () => new Map<number, Operation[]>())
    requests.getOrInsertComputed(receiver, () => []).push(request)
    if (lacksKey) this.#keyless.getOrInsertComputed(receiver, () => []).push(request)
    if (request.status === 'ok') this.#answered.getOrInsertComputed(group, () => new Set()).add(receiver)
    if (typeof name !== 'number') return receiver
    if (!this.#firstAskedAt.has(receiver)) {
      this.#firstAskedAt.set(receiver, request.invoked)
      this.#lastJoinedAt = Math.max(this.#lastJoinedAt, request.invoked)
    }
    if (request.status === 'info') {
      this.#retired.add(receiver)
      this.#firstRetiredAt = Math.min(this.#firstRetiredAt, request.completed!)
    }
    return receiver
  }

  /** Returns the receivers that must get the messages of a key. */
  of(group: number): readonly number[] {
    return [...(this.#answered.get(group) ?? [ANY_RECEIVER])]
  }

  /** Returns a receiver's node or process, or `undefined` for all receivers together. */
  nameOf(receiver: number): Value | undefined {
    return receiver === ANY_RECEIVER ? undefined : this.#names.values[receiver]
  }

  /** Returns the requests that could have got a message, in the order of their invocations. */
  requestsFor({ group, receiver }: Owed): readonly Operation[] {
    const requests = this.#requests.get(group)
    const own = receiver === ANY_RECEIVER ? [...(requests?.values() ?? [])].flat() : (requests?.get(receiver) ?? [])
    return [...new Set([...own, ...(this.#keyless.get(receiver) ?? [])])].sort((a, b) => a.invoked - b.invoked)
  }

  /** Describes a receiver that asked for the messages of these keys, but cannot be held to them. */
  findUnanswered(groups: ReadonlySet<number>): string | undefined {
    if (this.naming === undefined) return undefined
    const isAnswered = (receiver: number, group: number): boolean => this.#answered.get(group)?.has(receiver) === true
    const unanswered = [
      ...[...groups].flatMap((group) =>
        [...(this.#requests.get(group)?.keys() ?? [])].filter((receiver) => !isAnswered(receiver, group)),
      ),
      ...[...this.#keyless.keys()].filter((receiver) => ![...groups].some((group) => isAnswered(receiver, group))),
    ]
    if (unanswered.length === 0) return undefined
    const name = this.nameOf(unanswered[0]!)!
    return `${typeof name === 'number' ? 'client' : 'the receiver'} ${showValue(name)} got no message, and its requests failed or name no key`
  }

  /** Returns the messages that are certainly missing: those of each receiver and key that lacks more than it may have got unseen. */
  certainlyMissing<Missing extends Owed>(missing: readonly Missing[]): readonly Missing[] {
    const lanes = new Map<string, Missing[]>()
    for (const each of missing) lanes.getOrInsertComputed(`${each.group} ${each.receiver}`, () => []).push(each)
    const certain = new Set([...lanes.values()].filter((lane) => lane.length > this.#unseenMax(lane[0]!)).flat())
    return missing.filter((each) => certain.has(each))
  }

  /** Returns the requests that may have got messages which the history does not show, in the order of their invocations. */
  unseenRequestsFor(owed: Owed): readonly Operation[] {
    return this.requestsFor(owed).filter(({ status }) => status === 'info' || status === 'pending')
  }

  /** Whether a receiver is a process that may continue a retired one, and so may have got any message before. */
  mayContinueAnother(receiver: number): boolean {
    return (this.#firstAskedAt.get(receiver) ?? -1) > this.#firstRetiredAt
  }

  #unseenMax(owed: Owed): number {
    if (this.#mayBePartOfClient(owed.receiver)) return Number.POSITIVE_INFINITY
    const unseen = this.unseenRequestsFor(owed)
    return unseen.some(({ f }) => f === 'drain') ? Number.POSITIVE_INFINITY : unseen.length
  }

  /** After an unknown outcome a client continues as another process, and the history does not say as which. */
  #mayBePartOfClient(receiver: number): boolean {
    if (this.#retired.has(receiver)) return this.#lastJoinedAt > this.#firstRetiredAt
    return this.mayContinueAnother(receiver)
  }
}
