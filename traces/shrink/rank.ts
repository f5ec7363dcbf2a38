/** Orders runs by simplicity. The order is a total preorder on content alone, so all seeds converge on the same run. */
import { KINDS } from '../../kernel/base/events/index.js'
import {
  canonicalText,
  describe,
  type Json,
  kindOf,
  type Run,
  type ScheduledEvent,
  type System,
} from '../../kernel/index.js'
import { participantsOf } from '../follow/index.js'

/** Compares lexicographically by steps, faults, timeouts and the number of nodes involved. */
export class Rank {
  readonly #numbers: readonly number[]
  readonly #run: Run
  #text: string | undefined

  constructor(run: Run) {
    this.#run = run
    const kinds = run.choices.map(({ event }) => kindOf(event))
    this.#numbers = [run.length, kinds.filter((kind) => KINDS[kind]!.isFault).length]
  }

  /** Negative if this run is simpler; 0 if the runs differ at most in the order of their events. */
  compare(other: Rank): number {
    for (const [i, number] of this.#numbers.entries())
      if (number !== other.#numbers[i]) return number - other.#numbers[i]!
    return this.#details < other.#details ? -1 : this.#details > other.#details ? 1 : 0
  }

  /** Whether this run has fewer steps, or as many steps and fewer faults. */
  isBetter(other: Rank): boolean {
    const [steps, faults] = this.#numbers
    const [otherSteps, otherFaults] = other.#numbers
    return steps! < otherSteps! || (steps === otherSteps && faults! < otherFaults!)
  }

  /** Tie-breaker: the number of timeouts, the number of nodes and clients, then the sorted events. */
  get #details(): string {
    this.#text ??= detailsOf(this.#run)
    return this.#text
  }
}

function detailsOf(run: Run): string {
  const steps = stepsOf(run)
  const waits = steps.filter(({ isWait }) => isWait).length
  const participants = new Set(steps.flatMap((step) => step.participants)).size
  const counts = [waits, participants].map((count) => String(count).padStart(6, '0'))
  return [...counts, ...steps.map(({ text }) => text).sort()].join('\n')
}

export const scheduleKey = (run: Run): string =>
  stepsOf(run)
    .map(({ text }) => text)
    .join('\n')

interface RankedStep {
  readonly text: string
  readonly participants: readonly string[]
  readonly isWait: boolean
}

/** Candidates repeat the same steps. A reaction identifies its step; a step without one is identified by its event. */
const knownSteps = new WeakMap<System, Map<number, RankedStep>>()

function stepsOf({ system, states, choices, reactions }: Run): RankedStep[] {
  const known = knownSteps.getOrInsertComputed(system, () => new Map())
  return choices.map((choice, i) => {
    const key = reactions[i]! >= 0 ? -1 - reactions[i]! : choice.event
    if (!known.has(key)) {
      const event = describe(system, states[i]!, choice)
      const isWait = event.type === 'timeout' || event.type === 'tick'
      known.set(key, { text: textOf(event), participants: participantsOf(event), isWait })
    }
    return known.get(key)!
  })
}

/** Sort key of an event. Spontaneous events come first, so that their nodes and clients get the lowest numbers. */
function textOf(event: ScheduledEvent): string {
  const text = canonicalText(event as unknown as Json)
  if (event.type === 'invoke') return `1 ${event.client} ${event.node} ${text}`
  // A shorter leap is simpler, as shrinking assumes.
  if (event.type === 'tick' && event.by !== undefined) return `4 ${String(event.by).padStart(16, '0')}`
  return 'node' in event ? `2 ${event.node} ${text}` : `3 ${text}`
}
