/**
 * Finds the deadlines beyond a clock's horizon. A deadline is the first later tick at which a step that was taken has another
 * result. A timestamp, which changes with every tick, is none. If the clock leaps, the times that it skips are examined too.
 *
 * Left out: deadlines of properties and of programs, and those of steps that are possible only after the horizon.
 */
import { catchModelError } from '../base/catch-model-error.js'
import { type Json, toJson } from '../base/json.js'
import { CatchUpError, CatchUpLimit } from '../guards/catch-up.js'
import { findLaterTick, growthFor, LOOK_AHEAD } from './deadlines.js'
import type { State } from './layout.js'
import { lookAheadAt, withCatchUpLimit } from './look-ahead.js'
import type { Reaction } from './reactions.js'
import { entryOf } from './stimuli.js'
import type { System } from './system.js'

/** Of a handler with more distinct inputs, this many evenly spaced ones are examined. */
const INPUTS_PER_HANDLER = 200
/** The calls that all inputs share for trying one tick after another, and the least and the most that one gets. */
const CONSECUTIVE_CALLS = { all: 3_000, min: 4, max: 512 }
/** The calls that all inputs share for later ticks. The more an input gets, the shorter the windows, such as a nightly one, that it finds. */
const LATER_CALLS = { all: 4_000, max: 1_000 }

/** Returns the deadlines in ascending order. `taken` holds the ids of reactions. The system's tables stay as they are. */
export function findDeadlines(system: System, taken: Iterable<number>): number[] {
  const { clock, protocol, leaps = [] } = system.cluster
  if (clock === null || protocol.definition.runtime !== undefined) return []
  const byHandler = timedInputsOf(system, [...taken])
  const { all, min, max } = CONSECUTIVE_CALLS
  const consecutive = Math.min(max, Math.max(min, Math.floor(all / byHandler.flat().length)))
  const growth = growthFor(Math.min(LATER_CALLS.max, LATER_CALLS.all / byHandler.flat().length))
  const deadlines = new Set<number>()
  for (const inputs of byHandler) {
    const limit = new CatchUpLimit(clock.horizon + consecutive, LOOK_AHEAD.slowCallsMs)
    // Once a handler has proved too costly, its other inputs are examined only at the consecutive ticks.
    let reach = LOOK_AHEAD.ticks
    for (const input of inputs) {
      const resultAt = resultsOf(system, input, limit)
      const differs = (from: number) => (ticks: number) => differApartFromTimestamps(resultAt, from, from + ticks)
      const add = (from: number, ticks: number | undefined) => ticks !== undefined && deadlines.add(from + ticks)
      try {
        for (const [from, ticks] of leaps)
          if (differs(from)(ticks - 1)) add(from, findLaterTick(differs(from), ticks - 1, 1))
        add(clock.horizon, findLaterTick(differs(clock.horizon), reach, consecutive, growth))
      } catch (error) {
        if (!(error instanceof CatchUpError)) throw error
        reach = consecutive
      }
    }
  }
  return [...deadlines].sort((a, b) => a - b)
}

/** Finds the next deadline of single steps, for a search whose clock depends on the state. */
export class NextDeadlines {
  /** For each input, the spans of clock readings in which its result stays the same. */
  readonly #spans = new Map<string, (readonly [from: number, deadline: number])[]>()
  /** The number of spans that were worked out. Each takes some dozens of calls of a handler. */
  probes = 0

  constructor(
    private readonly system: System,
    private readonly limit: CatchUpLimit,
  ) {}

  /** The ticks after which the event has another result than in this state, or `Infinity`. Throws `CatchUpError`. */
  ticksUntil(state: State, event: number): number {
    const { system } = this
    const first = system.alternatives(state, event)
    const input = first < 0 ? undefined : system.reactions.reaction(first)
    if (input === undefined || !system.reactions.isTimed(input)) return Infinity
    const now = system.nowAt(state, system.locals.nodeOf(input.before))
    const spans = this.#spans.getOrInsertComputed(`${input.before} ${input.stimulus}`, () => [])
    const known = spans.find(([from, deadline]) => from <= now && now < deadline)
    if (known !== undefined) return known[1] - now
    this.probes++
    const resultAt = resultsOf(system, input, this.limit)
    const differs = (ticks: number): boolean => differApartFromTimestamps(resultAt, now, now + ticks)
    const ticks = findLaterTick(differs, system.cluster.clock!.horizon - system.timeAt(state), 1) ?? Infinity
    spans.push([now, now + ticks])
    return ticks
  }
}

/** For each handler, one reaction for each input with which it read its clock. */
function timedInputsOf(system: System, taken: readonly number[]): Reaction[][] {
  const { reactions, locals, cluster } = system
  const steps = taken.map((id) => reactions.reaction(id))
  const byHandler = new Map<string, Map<string, Reaction>>()
  for (const step of [...steps, ...withheldSteps(system, steps)].filter((each) => reactions.isTimed(each))) {
    const handler = `${cluster.nodes[locals.nodeOf(step.before)]!.role} ${entryOf(reactions, step.stimulus)}`
    byHandler.getOrInsertComputed(handler, () => new Map()).set(`${step.before} ${step.stimulus}`, step)
  }
  return [...byHandler.values()].map((inputs) => {
    const spacing = Math.ceil(inputs.size / INPUTS_PER_HANDLER)
    return [...inputs.values()].filter((_, i) => i % spacing === 0)
  })
}

/** On a network that keeps ignored messages, a step is not taken while it has no effect, as before its deadline. */
function withheldSteps({ cluster, reactions }: System, taken: readonly Reaction[]): Reaction[] {
  if (!cluster.keepsIgnored) return []
  const reached = new Set(
    [...taken, ...cluster.nodes.map((_, node) => reactions.start(node))].map(({ after }) => after),
  )
  const all = Array.from({ length: reactions.size }, (_, id) => reactions.reaction(id))
  return all.filter(({ before, after }) => before === after && reached.has(before))
}

/** Returns what a step does at each reading of its node's clock. A failure is a result like any other. */
function resultsOf(original: System, input: Reaction, limit: CatchUpLimit): (now: number) => Json {
  const { system, before, stimulus } = lookAheadAt(original, input)
  const { reactions } = system
  const results = new Map<number, Json>()
  const compute = (now: number): Json => {
    const ids = catchModelError(() => reactions.idsFrom(reactions.alternatives(before, stimulus, now)))
    return ids instanceof Error ? 'failed' : ids.map((id) => reactionJson(system, reactions.reaction(id)))
  }
  return (now) => results.getOrInsertComputed(now, () => withCatchUpLimit(system, limit, () => compute(now)))
}

function reactionJson(
  { locals, messages, cluster: { timers } }: System,
  { after, sends, completions }: Reaction,
): Json {
  // The tables have the JSON of states and messages already, and equal ones then compare by identity.
  return [
    locals.wholeJsonOf(after),
    toJson(locals.diskOf(after) ?? null),
    timers.in(locals.timersOf(after)).map((timer) => toJson(timers.of(timer))),
    sends.map((envelope) => [messages.receiverOf(envelope), messages.jsonOf(envelope)]),
    completions.map(({ entry, type, value }) => [entry, type, toJson(value ?? null)]),
  ]
}

/** The same part of a result at one tick, and at the next. */
type Moving = readonly [now: Json | undefined, next: Json | undefined]

function differApartFromTimestamps(resultAt: (now: number) => Json, early: number, late: number): boolean {
  if (isSameJson(resultAt(early), resultAt(late))) return false
  return differ([resultAt(early), resultAt(early + 1)], [resultAt(late), resultAt(late + 1)], late - early)
}

function differ(early: Moving, late: Moving, ticks: number): boolean {
  const [a, b] = [early[0], late[0]]
  if (isSameJson(a, b)) return false
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null)
    return !isTimestamp(early, late, ticks) && !hasCaughtUp(early, late, ticks)
  const [keys, others] = [Object.keys(a), Object.keys(b)]
  return keys.length !== others.length || keys.some((key) => differ(partOf(early, key), partOf(late, key), ticks))
}

const ROUNDING_ERROR = 1e-6

/** A timestamp changes at both ticks. If it is a number, it also keeps its rate, and does not run out like a countdown. */
function isTimestamp(early: Moving, late: Moving, ticks: number): boolean {
  const [[first, second], [last]] = [early, late]
  if (typeof first !== typeof last || isSameJson(...early) || isSameJson(...late)) return false
  if (typeof first !== 'number' || typeof second !== 'number' || typeof last !== 'number') return true
  const keepsRate = Math.abs(first + ticks * (second - first) - last) <= ROUNDING_ERROR * ticks
  return keepsRate && !(first >= 0 && last < 0)
}

/** `max(now, floor)`, as in a hybrid clock: a number that stands still while it is ahead of a timestamp, and then follows it. */
function hasCaughtUp([first, second]: Moving, [last, next]: Moving, ticks: number): boolean {
  if (typeof first !== 'number' || typeof last !== 'number' || typeof next !== 'number' || first !== second)
    return false
  return last - ticks * (next - last) < first && first <= last
}

const partOf = ([now, next]: Moving, key: string): Moving => [Object(now)[key], Object(next)[key]]

/** It compares by structure, because `differ` asks again at every depth, where texts would cost quadratic time. */
function isSameJson(a: Json | undefined, b: Json | undefined): boolean {
  if (a === b) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  const keys = Object.keys(a)
  if (Array.isArray(a) !== Array.isArray(b) || keys.length !== Object.keys(b).length) return false
  return keys.every((key) => isSameJson(Object(a)[key], Object(b)[key]))
}
