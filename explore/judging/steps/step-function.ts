/** A pure function of a step, memoised as a decision tree on the parts that it reads before and after the step. */

import { suggestName } from '../../../kernel/base/index.js'
import { PairTable } from '../../../kernel/base/integers/index.js'
import {
  type Callee,
  type GuardScope,
  inspectUnguarded,
  runGuarded,
  STEP_EVENT,
  watchValue,
} from '../../../kernel/guards/index.js'
import { ModelError, type State } from '../../../kernel/index.js'
import { isRoutineName } from '../../../kernel/internal.js'
import type { MovableView, StepSource } from './step-source.js'

/** A read is a slot, shifted left by two bits, plus one of these. */
export const [BEFORE, AFTER, EVENT_READ] = [0, 1, 2]
export const sideOf = (read: number): number => read & 3
export const slotOfRead = (read: number): number => read >> 2

export interface Traced {
  readonly result: number
  /** The distinct reads, in order. */
  readonly reads: readonly number[]
}

const UNKNOWN = -1

/** Each read of a pure function depends only on its earlier reads. Forks are even, and leaves are odd. */
export class DecisionTree {
  readonly #reads: number[] = []
  readonly #branches = new PairTable(16)
  #root = UNKNOWN

  constructor(
    readonly source: StepSource,
    readonly location: string,
  ) {}

  /** Returns the stored result, or -1. */
  find(before: State, after: State, event: number): number {
    let at = this.#root
    while (at >= 0 && (at & 1) === 0)
      at = this.#branches.get(at, this.#keyOf(this.#reads[at >> 1]!, before, after, event))
    return at >> 1
  }

  /** Whether the stored result for this step depends on the slot, before or after it. */
  reads(before: State, after: State, event: number, slot: number): boolean {
    for (let at = this.#root; at >= 0 && (at & 1) === 0;) {
      const read = this.#reads[at >> 1]!
      if (read !== EVENT_READ && slotOfRead(read) === slot) return true
      at = this.#branches.get(at, this.#keyOf(read, before, after, event))
    }
    return false
  }

  add(before: State, after: State, event: number, { result, reads }: Traced): number {
    let [fork, key, at] = [UNKNOWN, 0, this.#root]
    const attach = (child: number): void => {
      if (fork === UNKNOWN) this.#root = child
      else this.#branches.set(fork, key, child)
    }
    for (const read of reads) {
      if (at === UNKNOWN) {
        at = 2 * (this.#reads.push(read) - 1)
        attach(at)
      } else if ((at & 1) === 1 || this.#reads[at >> 1] !== read) throw impurityOf(this.location)
      ;[fork, key] = [at, this.#keyOf(read, before, after, event)]
      at = this.#branches.get(fork, key)
    }
    if (at !== UNKNOWN) throw impurityOf(this.location)
    attach(2 * result + 1)
    return result
  }

  #keyOf(read: number, before: State, after: State, event: number): number {
    const side = sideOf(read)
    return side === EVENT_READ ? event : this.source.keyOf(side === BEFORE ? before : after, slotOfRead(read))
  }
}

export const impurityOf = (location: string): ModelError =>
  new ModelError(location, 'it is impure: it read different parts of equal states')

/** Returns a copy of the event that reports each read of a member. */
export function spyOn(event: object, onRead: () => void): never {
  const watched = watchValue(event, STEP_EVENT)
  const get = (_: object, name: string | symbol): unknown => {
    onRead()
    if (typeof name === 'string' && !(name in event) && !STEP_EVENT.optional!.includes(name)) refuseMember(name, get)
    return Reflect.get(watched, name)
  }
  const has = (_: object, name: string | symbol): boolean => {
    onRead()
    return name in event
  }
  const ownKeys = (): (string | symbol)[] => {
    onRead()
    return Reflect.ownKeys(event)
  }
  return new Proxy({ ...event }, { get, has, ownKeys }) as never
}

/** Libraries probe their arguments for members, so only a read in the user's code is refused. */
function refuseMember(name: string, hook: Callee): void {
  if (isRoutineName(name)) return
  inspectUnguarded((scope) => {
    const location = scope.slips?.sites.findReader(hook)
    const hint = suggestName(name, ['type', ...STEP_EVENT.optional!])
    if (location !== undefined) scope.refuse(`it reads .${name} of the event, which is undefined; ${hint}`, location)
  })
}

/** Calls user code on the views of a step, under the guards, and records what it reads. */
export class StepReader {
  readonly #views: readonly [MovableView, MovableView]
  readonly #events = new Map<number, object>()
  #reads = new Set<number>()

  constructor(
    readonly source: StepSource,
    readonly scope: GuardScope,
  ) {
    const viewFor = (side: number) => source.createView((slot) => this.#reads.add((slot << 2) | side))
    this.#views = [viewFor(BEFORE), viewFor(AFTER)]
  }

  /** `event` is -1 for a function of one state. */
  read<T>(
    before: State,
    after: State,
    event: number,
    compute: (before: never, after: never, event: never) => T,
  ): { readonly value: T; readonly reads: readonly number[] } {
    const [first, second] = this.#views
    first.show(before)
    if (event >= 0) second.show(after)
    const given = event < 0 ? undefined : this.eventOf(event)
    const reads = new Set<number>()
    this.#reads = reads
    const call = (): T =>
      compute(first.view as never, second.view as never, (given && spyOn(given, () => reads.add(EVENT_READ))) as never)
    return { value: runGuarded(this.scope, call, []) as T, reads: [...reads] }
  }

  eventOf(key: number): object {
    if (!this.#events.has(key)) this.#events.set(key, this.source.eventOf(key))
    return this.#events.get(key)!
  }
}
