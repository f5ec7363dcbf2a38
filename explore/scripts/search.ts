/**
 * Searches for a run that follows a script. A position is a state together with the line that is in progress. Each is expanded once
 * and under every alternative, with no reduction and no limit on depth, so an empty frontier proves that there is no such run,
 * unless an action had too many outcomes to list.
 *
 * The order only decides how soon a run is found. The latest line goes first and breadth-first, which gives short runs that leave
 * most messages to later lines. Where that makes no headway, dives take turns with it: they reach the end of a long line, and try
 * other ways through the earlier ones.
 */

import { type ChosenEvent, Run, type State, systemKind } from '../../kernel/index.js'
import { seededSource } from '../walks/seeded-source.js'
import {
  allowedSteps,
  type BoundScript,
  enabledIn,
  type PlacedStep,
  type ScriptStep,
  takeScriptStep,
  withoutNeedlessSteps,
} from './steps.js'

interface Position {
  /** The number of lines that have been followed. */
  readonly line: number
  /** Dropped when the position is expanded. */
  state: State | undefined
  readonly previous: Position | undefined
  /** The step that leads to it. Absent in the initial state. */
  readonly step: ScriptStep | undefined
}

export interface SearchOutcome {
  /** `complete`: every way to follow the script was tried, and none does. */
  readonly end: 'followed' | 'complete' | 'states' | 'stop'
  /** An action of which only some outcomes were tried. A complete search then proves nothing. */
  readonly sampled: string | undefined
  /** A run that follows the most lines. It ends with the last of them. */
  readonly run: Run
  /** For each of those lines, the length of the run when it ended. */
  readonly lineEnds: readonly number[]
  /** The states in which the next line began, and all in which it was tried. */
  readonly startsOfLine: number
  readonly statesOfLine: number
}

/** The number of expansions without a further line after which the dives begin. */
const PATIENCE = 2_000
/** The most expansions of one dive. Breadth-first search then gets as many as the dive took. */
const DIVE_STEPS = 200

export class ScriptSearch {
  readonly #seen: Set<string>[]
  /** By line: the number of states in which it has begun. */
  readonly #starts: number[]
  /** By line: its positions in the order of discovery, and how many of the first are known to be expanded. */
  readonly #queues: { readonly positions: Position[]; head: number }[]
  /** The seed is fixed, so that a script's verdict does not depend on `--seed`. */
  readonly #random = seededSource('script')
  #furthest: Position | undefined
  #size = 0
  #sampled: string | undefined
  #expansionsInVain = 0

  constructor(
    private readonly script: BoundScript,
    private readonly patience = PATIENCE,
  ) {
    this.#seen = script.lines.map(() => new Set())
    this.#starts = script.lines.map(() => 0)
    this.#queues = script.lines.map(() => ({ positions: [], head: 0 }))
  }

  /** Throws `ModelError`, with its schedule, if a handler fails. */
  run(statesMax: number, shouldStop: () => boolean): SearchOutcome {
    this.#start()
    const order = this.#order()
    while (this.#furthest!.line < this.script.lines.length) {
      const { value: position } = order.next()
      if (position === undefined) return this.#outcome('complete')
      if (this.#size > statesMax) return this.#outcome('states')
      if (shouldStop()) return this.#outcome('stop')
      this.#expand(position)
    }
    return this.#outcome('followed')
  }

  /** A machine with several initial states chooses one in a step that no line describes. */
  #start(): void {
    const { system } = this.script
    if (systemKind(system).setupSteps(system) === 0) this.#add(0, system.initial, undefined, undefined)
    else {
      const [event] = enabledIn(system, system.initial) as [number]
      for (let alternative = 0; alternative < system.alternativeCount(system.initial, event); alternative++)
        this.#add(0, system.successor(system.initial, event, alternative), undefined, { event, alternative })
    }
  }

  /** Yields unexpanded positions until there is none. The caller expands each before it asks for the next. */
  *#order(): Generator<Position, undefined> {
    for (let credit = 0; ; credit--) {
      if (credit <= 0 && this.#expansionsInVain >= this.patience) credit = yield* this.#dive()
      const latest = this.#queues.findLast((_, line) => this.#hasOpen(line))
      if (latest === undefined) return undefined
      yield latest.positions[latest.head]!
    }
  }

  #hasOpen(line: number): boolean {
    const queue = this.#queues[line]!
    while (queue.head < queue.positions.length && queue.positions[queue.head]!.state === undefined) queue.head++
    return queue.head < queue.positions.length
  }

  /** Walks from the oldest open position of a random line to new ones, and returns the number of steps. */
  *#dive(): Generator<Position, number> {
    const open = this.#queues.filter((_, line) => this.#hasOpen(line))
    if (open.length === 0) return 0
    const { positions, head } = this.#pick(open)
    let [position, steps] = [positions[head]!, 0]
    while (steps++ < DIVE_STEPS && this.#expansionsInVain >= this.patience) {
      const sizes = this.#queues.map((queue) => queue.positions.length)
      yield position
      const latest = this.#queues.findLastIndex((queue, line) => queue.positions.length > sizes[line]!)
      if (latest < 0) break
      position = this.#pick(this.#queues[latest]!.positions.slice(sizes[latest]))
    }
    return steps
  }

  #pick<T>(values: readonly T[]): T {
    return values[this.#random.nextInt(0, values.length - 1)]!
  }

  #expand(position: Position): void {
    const { script } = this
    const [state, line] = [position.state!, script.lines[position.line]!]
    const next = line.isOver === undefined ? position.line + 1 : position.line
    position.state = undefined
    this.#expansionsInVain++
    let tried: ChosenEvent | undefined
    try {
      const onEvent = (event: number): void => {
        tried = { event, alternative: 0 }
      }
      const onSampled = (event: number): void => {
        this.#sampled ??= script.dialect.stepText(state, event)
      }
      for (const step of allowedSteps(script, line, state, onEvent, onSampled)) {
        tried = step
        this.#add(next, takeScriptStep(script.system, state, step), position, step)
      }
    } catch (error) {
      throw this.#runOf(pathTo(position)).blame(error, tried)
    }
  }

  /** A state that satisfies the condition of its line ends it, and may end the next ones too. */
  #add(first: number, state: State, previous: Position | undefined, step: ScriptStep | undefined): void {
    const { dialect, lines } = this.script
    const key = dialect.keyOf(state)
    let line = first
    for (; line < lines.length; line++) {
      if (this.#seen[line]!.has(key)) return
      this.#seen[line]!.add(key)
      if (line !== previous?.line) this.#starts[line]!++
      if (lines[line]!.isOver?.(state) !== true) break
    }
    const position = { line, state, previous, step }
    this.#queues[line]?.positions.push(position)
    this.#size++
    if (line <= (this.#furthest?.line ?? -1)) return
    this.#furthest = position
    this.#expansionsInVain = 0
  }

  #runOf(path: readonly { readonly step: ScriptStep | undefined }[]): Run {
    const run = new Run(this.script.system)
    for (const { step } of path)
      if (step !== undefined && !step.isIdle) run.take({ event: step.event, alternative: step.alternative })
    return run
  }

  #outcome(end: SearchOutcome['end']): SearchOutcome {
    const furthest = this.#furthest!
    const [first, ...rest] = pathTo(furthest) as [Position, ...Position[]]
    const found = rest.map(({ step, line }): PlacedStep => ({ ...step!, line }))
    const run = this.#runOf([first])
    const lineEnds = new Array<number>(first.line).fill(run.length)
    for (const { event, alternative, isIdle, line } of withoutNeedlessSteps(
      this.script,
      { state: run.last, line: first.line },
      found,
    )) {
      if (!isIdle) run.take({ event, alternative })
      while (lineEnds.length < line) lineEnds.push(run.length)
    }
    return {
      end,
      sampled: this.#sampled,
      run,
      lineEnds,
      startsOfLine: this.#starts[furthest.line] ?? 0,
      statesOfLine: this.#seen[furthest.line]?.size ?? 0,
    }
  }
}

function pathTo(last: Position): Position[] {
  const positions: Position[] = []
  for (let each: Position | undefined = last; each !== undefined; each = each.previous) positions.push(each)
  return positions.reverse()
}
