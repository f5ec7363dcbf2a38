/** Extends a path to a goal by random runs, and shortens the continuation. */
import { noSuchName } from '../../../kernel/base/index.js'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { canonicalText, type Json, localJson, type Run, type ScheduledEvent } from '../../../kernel/index.js'
import { entriesOf } from '../../../traces/index.js'
import type { StepperGoal } from '../../../traces/report/index.js'
import { firstIndex } from '../../judging/judge.js'
import { schedulerDefault } from '../../walks/schedulers/index.js'
import { seededSource } from '../../walks/seeded-source.js'
import { continueRandomly } from './alternatives.js'
import type { ReplayedPath, Session } from './session.js'
import { StepperRequestError } from './validation.js'

/** Maximum steps that a run may add to the path. */
export const DEPTH = 120
const RUNS_MAX = 250
/** Budget for shortening a continuation, in model steps. */
const SHORTEN_STEPS_MAX = 20_000
const COUNT_MAX = 10_000

/** Returns the number of steps after which a run first reaches the goal, or `undefined` if it does not. */
type GoalTest = (run: Run) => number | undefined

interface Goal {
  readonly reaches: GoalTest
  /** Throws `StepperRequestError` if the runs so far suggest that the goal itself is a mistake. */
  readonly expectMeaningful?: () => void
}

export interface GoalResult {
  /** The enabled events of the path, followed by the continuation. */
  readonly found?: readonly ScheduledEvent[]
  readonly tried: number
  /** Maximum steps added per run. */
  readonly depth: number
}

/** Deterministic for a given seed. Throws `StepperRequestError` if the goal names an unknown property, node or field. */
export function seekGoal(session: Session, { run }: ReplayedPath, goal: StepperGoal, seed: number): GoalResult {
  if (goal.type === 'steps') return randomWalk(run, goal.count, seed)
  const { reaches, expectMeaningful } = goalOf(session, goal)
  if (reaches(run) !== undefined) return { found: run.schedule(), tried: 0, depth: DEPTH }
  for (let i = 0; i < RUNS_MAX; i++) {
    const other = run.prefix(run.length)
    continueRandomly(other, seededSource(`explore ${seed} ${i}`), run.length + DEPTH, schedulerDefault)
    const end = reaches(other)
    if (end === undefined) continue
    const found = shorten(other.prefix(end), run.length, reaches)
    return { found: found.schedule(), tried: i + 1, depth: DEPTH }
  }
  expectMeaningful?.()
  return { tried: RUNS_MAX, depth: DEPTH }
}

/** Takes up to `count` random steps, stopping early if no event is enabled. */
function randomWalk(run: Run, count: number, seed: number): GoalResult {
  if (count > COUNT_MAX) throw new StepperRequestError(`expected at most ${COUNT_MAX} steps, got ${count}`)
  const other = run.prefix(run.length)
  continueRandomly(other, seededSource(`explore ${seed} 0`), run.length + count, schedulerDefault)
  return { ...(other.length === run.length ? {} : { found: other.schedule() }), tried: 1, depth: count }
}

function goalOf(session: Session, goal: Exclude<StepperGoal, { type: 'steps' }>): Goal {
  const { judge } = session
  switch (goal.type) {
    case 'property': {
      const property = session.propertyNamed(goal.name)
      return {
        reaches: (run) => (isReachability(property) ? judge.reachedAt(run, property) : judge.failsAt(run, property)),
      }
    }
    case 'quiet':
      return { reaches: (run) => firstIndex(run, (state) => judge.isQuiescent(state)) }
    case 'field':
      return fieldGoalOf(session, goal)
  }
}

function fieldGoalOf({ system }: Session, { node, path, value }: Extract<StepperGoal, { type: 'field' }>): Goal {
  const at = system.cluster.nodes.findIndex(({ id }) => id === node)
  const observer = system.observers.names.indexOf(node)
  if (at < 0 && observer < 0)
    throw new StepperRequestError(
      `expected a node (${system.cluster.nodes.map(({ id }) => id).join(', ')}) in the goal, got ${node}`,
    )
  const wanted = canonicalText(value)
  // Cache by local state, since most steps leave a given node unchanged.
  const known = new Map<number, boolean>()
  const names = new PathNames(path)
  const reaches: GoalTest = (run) =>
    firstIndex(run, (state) => {
      const id = at < 0 ? state[system.at.observers]! : state[at]!
      let is = known.get(id)
      if (is === undefined) {
        const json = at < 0 ? system.observers.jsonOf(id, observer) : localJson(system, id)
        names.add(json)
        const held = statePartAt(json, path)
        is = held !== undefined && canonicalText(held) === wanted
        known.set(id, is)
      }
      return is
    })
  return { reaches, expectMeaningful: () => names.expectFields(node) }
}

/** The fields that states have along a path. A state may gain a field, so only one that none of them has is taken for misspelt. */
class PathNames {
  /** By the position in the path. It stays empty for a map, set or list, which another run may give more entries. */
  readonly #fields: readonly Set<string>[]

  constructor(readonly path: readonly string[]) {
    this.#fields = path.map(() => new Set())
  }

  add(state: Json): void {
    for (const [i, fields] of this.#fields.entries()) {
      const part = entriesOf(statePartAt(state, this.path.slice(0, i)) ?? null)
      if (part?.kind === 'record') for (const name of part.entries.keys()) fields.add(name)
    }
  }

  expectFields(node: string): void {
    for (const [i, fields] of this.#fields.entries()) {
      if (fields.size === 0 || fields.has(this.path[i]!)) continue
      const where = `of ${[node, ...this.path.slice(0, i)].join('.')}`
      throw new StepperRequestError(noSuchName('field', this.path[i]!, [...fields], { where }))
    }
  }
}

/** Returns the part of a state at a path, in the notation of state changes. */
export function statePartAt(json: Json, path: readonly string[]): Json | undefined {
  const [name, ...rest] = path
  if (name === undefined) return json
  const inner = entriesOf(json)?.entries.get(name)
  return inner === undefined ? undefined : statePartAt(inner, rest)
}

/** Removes ever smaller chunks after the first `kept` steps, as long as the run still reaches the goal. */
function shorten(found: Run, kept: number, reaches: GoalTest): Run {
  let best = found
  let left = SHORTEN_STEPS_MAX
  for (let size = Math.max(1, (found.length - kept) >> 1); size >= 1; size = size === 1 ? 0 : size >> 1) {
    let from = best.length - size
    while (from >= kept && left > 0) {
      left -= best.length - from
      const candidate = without(best, from, size)
      const end = reaches(candidate)
      if (end !== undefined && end >= kept && end < best.length) {
        best = candidate.prefix(end)
        from = Math.min(from, best.length) - size
      } else from -= size
    }
  }
  return best
}

function without(run: Run, from: number, size: number): Run {
  const rest = run.schedule().slice(from + size)
  const other = run.prefix(from)
  for (const event of rest) {
    const choice = other.resolveResumed(event)
    if (choice !== undefined) other.take(choice)
  }
  return other
}
