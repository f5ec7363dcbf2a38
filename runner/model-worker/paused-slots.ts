/**
 * Keeps breadth-first searches between their turns. It is only a cache. A turn interns values, whose ids order the states of the
 * next one, so a worker that lacks a search repeats its earlier turns one by one. The answer is then the same.
 */
import { hasSpareAddressSpace, SearchSlot } from '../../explore/exhaustive/index.js'
import type { SearchJob } from '../workers/resumption.js'

/** The fixed tables of a paused search count as `overhead` more handler calls. */
const RETAINED_CALLS = { max: 200_000, overhead: 5_000 }

export class PausedSlots {
  /** The oldest comes first. */
  readonly #slots = new Map<string, SearchSlot>()

  async run<J extends SearchJob, Answer>(
    job: J,
    takeTurn: (turn: J, slot: SearchSlot) => Promise<Answer>,
  ): Promise<Answer> {
    const { earlier = [], hasNext = false } = job.turns ?? {}
    const kept = this.#take(keyOf(earlier))
    const slot = kept ?? new SearchSlot()
    slot.keepsSearch = true
    if (kept === undefined) for (const turn of earlier) await takeTurn(turn as J, slot)
    slot.keepsSearch = hasNext
    const answer = await takeTurn(job, slot)
    if (hasNext && hasSpareAddressSpace()) this.#retain(keyOf([...earlier, job]), slot)
    else slot.clear()
    return answer
  }

  #take(key: string): SearchSlot | undefined {
    const slot = this.#slots.get(key)
    this.#slots.delete(key)
    return slot
  }

  #retain(key: string, slot: SearchSlot): void {
    this.#take(key)?.clear()
    this.#slots.set(key, slot)
    let retained = 0
    for (const [each, { isEmpty, handlerCalls }] of [...this.#slots].reverse()) {
      if (!isEmpty) retained += handlerCalls + RETAINED_CALLS.overhead
      if (retained > RETAINED_CALLS.max && each !== key) this.#take(each)!.clear()
    }
  }
}

const keyOf = (turns: readonly object[]): string =>
  JSON.stringify(turns.map((turn) => ({ ...turn, turns: undefined, watchesLines: undefined })))
