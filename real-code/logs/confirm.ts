/**
 * Confirms a matched run on the kernel. A long run is taken in windows, each of which begins where the last one ended. The parts of
 * a state that only grow, and that no step depends on, are dropped between windows unless a property reads them.
 */
import { KINDS } from '../../kernel/base/events/index.js'
import { type ChosenEvent, EVENT, kindOf, Run, type State, type System } from '../../kernel/index.js'
import { isEnabled } from '../../kernel/system/index.js'
import type { Line } from './lines.js'
import type { Kernel, LogSpace, PathEntry, Replay } from './space.js'

export type GrowingPart = keyof System['viewed']

/** A stretch of the run. */
export interface RunWindow {
  readonly run: Run
  /** The number of steps before it. */
  readonly offset: number
}

/** A stretch of the run, with the line of each step: `undefined` for an unlogged one, and `null` for a tick or a fault that needs none. */
export interface RunExcerpt {
  readonly run: Run
  readonly lines: readonly (Line | null | undefined)[]
}

const WINDOW_STEPS = 64

export class Confirmation {
  /** The entry of the path that the kernel did not take. */
  refusedAt: number | undefined
  /** Whether the kernel has taken the whole path. */
  isComplete = false
  /** The first state of each window so far. */
  readonly starts: { readonly offset: number; readonly state: State }[] = []
  readonly replay: Replay
  readonly #choices: ChosenEvent[] = []
  /** For each choice, its entry of the path. */
  readonly #entries: number[] = []

  constructor(
    readonly space: LogSpace,
    readonly path: readonly PathEntry<unknown>[],
    readonly kept: ReadonlySet<GrowingPart> = new Set(),
  ) {
    this.replay = space.replay(path)
  }

  get length(): number {
    return this.#choices.length
  }

  /** May be called once. While a window is yielded, the system's runs begin in its first state. */
  *windows(): Generator<RunWindow, undefined> {
    const { system } = this.space
    let [run, index] = [this.#begin(this.space.start), 0]
    const kernel: Kernel = {
      get state() {
        return run.last
      },
      take: (choice) => {
        if (!isEnabled(system, run.last, choice.event)) return false
        run.take(choice)
        this.#choices.push(choice)
        this.#entries.push(index)
        return true
      },
    }
    for (; index < this.path.length && this.refusedAt === undefined; index++) {
      if (run.length >= WINDOW_STEPS) {
        yield { run, offset: this.length - run.length }
        run = this.#begin(this.#trimmed(run.last))
      }
      if (!this.replay.follow(index, kernel)) this.refusedAt = index
    }
    this.isComplete = this.refusedAt === undefined
    yield { run, offset: this.length - run.length }
  }

  #begin(state: State): Run {
    this.starts.push({ offset: this.length, state })
    this.space.system.resumeAt(state)
    this.space.system.recordsHistory = this.kept.has('history')
    return new Run(this.space.system)
  }

  #trimmed(last: State): State {
    const { at, origin } = this.space.system
    const state = [...(this.kept.has('inFlight') ? last : this.replay.withoutUnused(last))]
    if (!this.kept.has('observers') && at.observers >= 0) state[at.observers] = origin[at.observers]!
    return state
  }

  /** Takes the steps from `from` to `to` again. Afterwards the system's runs begin where the excerpt does. */
  excerpt(from: number, to: number): RunExcerpt {
    const { system } = this.space
    const start = this.starts.findLast(({ offset }) => offset <= from) ?? this.starts[0]!
    let state = start.state
    // A step that only sent a message again has no effect if that message was not dropped, and may then be no event at all.
    const isTaken = (before: State, i: number): boolean => isEnabled(system, before, this.#choices[i]!.event)
    for (let i = start.offset; i < from; i++)
      if (isTaken(state, i)) state = system.successor(state, this.#choices[i]!.event, this.#choices[i]!.alternative)
    system.resumeAt(state)
    system.recordsHistory = true
    const [run, lines] = [new Run(system), [] as RunExcerpt['lines'][number][]]
    for (let i = Math.max(0, from); i < to; i++) {
      if (!isTaken(run.last, i)) continue
      run.take(this.#choices[i]!)
      lines.push(isOfNode(this.#choices[i]!) ? this.path[this.#entries[i]!]!.line : null)
    }
    return { run, lines }
  }

  /** The line of the last of these many steps or, if it is unlogged, the next line. */
  lineAfter(steps: number): Line | undefined {
    const entry = this.#entries[steps - 1] ?? 0
    return this.path.find(({ line }, i) => i >= entry && line !== undefined)?.line
  }
}

const isOfNode = ({ event }: ChosenEvent): boolean =>
  kindOf(event) === EVENT.deliver || ['timer', 'request', 'node', 'jump'].includes(KINDS[kindOf(event)]!.of)
