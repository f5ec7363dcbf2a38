/**
 * What a replica can do in one turn of the event loop: one of the user's updates, or two in a row. A library that batches or
 * debounces its changes treats those two differently from updates in separate turns.
 */
import { describeValue } from '../../../kernel/value/index.js'

/** Yields each value that may be a promise. */
export type AwaitingSteps<Result = void> = Generator<unknown, Result, unknown>

export interface ReplicaTurn {
  readonly updateCount: number
  /** Returns lines for the log of the step. */
  run(): AwaitingSteps<string[]>
}

/** Calls the user's `updates` for the first or the second update of the turn. */
type ListUpdates = (position: 0 | 1) => unknown
type Updates = ReadonlyMap<string, () => unknown>

/** Yielding any other value would also let the library's microtasks run, and so end the turn. */
function* awaitIfPromise(value: unknown): AwaitingSteps<unknown> {
  return typeof (value as Partial<PromiseLike<unknown>> | undefined)?.then === 'function' ? yield value : value
}

function* updatesOf(listed: unknown): AwaitingSteps<Updates> {
  const entries = Object.entries((yield* awaitIfPromise(listed)) as object).filter(([, update]) => update)
  for (const [label, update] of entries)
    if (typeof update !== 'function')
      throw new TypeError(`expected updates to give a function as '${label}', got ${describeValue(update)}`)
  return new Map(entries)
}

export function* singleTurns(list: ListUpdates): AwaitingSteps<[label: string, ReplicaTurn][]> {
  return Array.from(yield* updatesOf(list(0)), ([label, update]) => {
    function* run(): AwaitingSteps<string[]> {
      yield update()
      return []
    }
    return [label, { updateCount: 1, run }]
  })
}

/**
 * The updates that the first one makes possible, such as the removal of what it adds, have no label until it has run. They
 * share one turn, in which `rotation` selects among them.
 */
export function* doubleTurns(list: ListUpdates, rotation: number): AwaitingSteps<[label: string, ReplicaTurn][]> {
  const known = [...(yield* updatesOf(list(1))).keys()]
  return [...(yield* updatesOf(list(0)))].flatMap(([first, update]) =>
    [...known, undefined].map((second): [string, ReplicaTurn] => {
      function* run(): AwaitingSteps<string[]> {
        yield* awaitIfPromise(update())
        const possible = yield* updatesOf(list(1))
        const enabled = [...possible.keys()].filter((label) => !known.includes(label))
        const label = second ?? enabled[rotation % enabled.length]
        if (label === undefined || !possible.has(label)) return ['the second update is not possible, and is left out']
        yield possible.get(label)!()
        return second === undefined ? [`the second update is ${label}`] : []
      }
      return [`${first}, then at once ${second ?? 'an update that this enables'}`, { updateCount: 2, run }]
    }),
  )
}
