/**
 * Searches past the deadlines that lie beyond a clock's horizon. The horizon ends a search, but not time, so a violation there is
 * one of the model. Each search may reveal further deadlines, as a renewed lease does, so their number is limited.
 */
import {
  type AnyProtocol,
  catchModelError,
  ModelError,
  type Run,
  System,
  type SystemOptions,
} from '../../../kernel/index.js'
import { findDeadlines } from '../../../kernel/internal.js'
import { buildCluster, ReductionError } from '../../../kernel/system/index.js'
import type { AnyProperty } from '../../../properties/index.js'
import type { Trace } from '../../../traces/index.js'
import { shrunkTrace } from '../../counterexamples/counterexample.js'
import { exhaustVerdictOf } from '../../exhaustive/explicit/conclude.js'
import type { Reductions } from '../../exhaustive/explicit/reduction/index.js'
import { searchOf } from '../../exhaustive/sound-search.js'
import { diagnose } from '../../judging/coverage/diagnose.js'
import { Judge } from '../../judging/judge.js'
import { DEPTH_DEFAULT } from '../../walks/schedules.js'
import { seededSource } from '../../walks/seeded-source.js'
import { walk } from '../../walks/walk.js'

/** What was checked with one later horizon. */
export interface LaterSearch {
  readonly horizon: number
  readonly states: number
  readonly isComplete: boolean
  /** The properties that hold, non-vacuously, in all states. Empty unless the search is complete. */
  readonly proved: readonly string[]
  /** The properties that hold, non-vacuously, in the states that it searched. Random runs add none. */
  readonly passed: readonly string[]
  /** Those beyond its own horizon. */
  readonly deadlines: readonly number[]
  readonly unfiredTimers: readonly string[]
  /** Absent unless the search is complete. */
  readonly handlersNever?: readonly string[]
  /** Of its diagnostics. They refute warnings, such as that a field never changed. */
  readonly facts: readonly string[]
}

export interface LateViolation {
  readonly trace: Trace
  /** The error that the property threw instead of returning `false`. */
  readonly threw?: string | undefined
}

/** Survives structured cloning. */
export interface PastDeadlines {
  /** In ascending order of their horizons. */
  readonly searches: readonly LaterSearch[]
  readonly violations: readonly LateViolation[]
}

export interface DeadlineRequest {
  /** Those of a complete search with the declared horizon. Default: those of the random runs. */
  readonly deadlines?: readonly number[] | undefined
  /** State limit of each search. */
  readonly states: number
  /** The steps of the random runs for each horizon whose states are too many. */
  readonly steps: number
  readonly seed: number
  /** The names of the properties whose violation does not end the search for the others. */
  readonly searchesPast: readonly string[]
}

interface DeadlineOptions extends DeadlineRequest {
  readonly modelFile: string | null
  readonly shouldStop: () => boolean
}

const RAISES_MAX = 3
/** A deadline further beyond the declared horizon is only named, because each tick is a step. */
const WAITED_TICKS_MAX = 512
/** The steps that a random run gets for each tick, in addition to its usual depth. */
const STEPS_PER_TICK = 4
/** A shorter run counts as this many steps. */
const RUN_STEPS_MIN = 20

interface Round extends LaterSearch {
  readonly violations: readonly LateViolation[]
}

const violatedNames = ({ violations }: Round): string[] => violations.map(({ trace }) => trace.property.name)

/** `properties` are safety properties. Throws `ModelError` if a handler fails before any of them is violated. */
export function searchPastDeadlines(
  protocol: AnyProtocol,
  properties: readonly AnyProperty[],
  given: SystemOptions,
  options: DeadlineOptions,
): PastDeadlines {
  const declared = buildCluster(protocol, given).clock!.horizon
  const searcher = new LaterSearcher(protocol, given, options)
  const searches: LaterSearch[] = []
  const violations: LateViolation[] = []
  let open = properties
  let deadlines = options.deadlines ?? searcher.sample(declared, []).deadlines
  while (searches.length < RAISES_MAX && !options.shouldStop()) {
    const deadline = deadlines.findLast((tick) => tick - declared <= WAITED_TICKS_MAX)
    if (deadline === undefined) break
    // One tick more lets a timer fire late, which a test such as `now === until` does not survive.
    const round = catchModelError(() => searcher.check(deadline + 1, open, searches.at(-1)?.isComplete !== false))
    if (round instanceof ModelError) {
      round.message += `, in the search past the deadline at tick ${deadline}`
      throw round
    }
    const { violations: found, ...search } = round
    searches.push(search)
    violations.push(...found)
    const violated = violatedNames(round)
    open = open.filter(({ name }) => !violated.includes(name))
    if (open.length === 0 || searcher.endsSearch(violated)) break
    deadlines = search.deadlines
  }
  return { searches, violations }
}

class LaterSearcher {
  constructor(
    readonly protocol: AnyProtocol,
    readonly given: SystemOptions,
    readonly options: DeadlineOptions,
  ) {}

  endsSearch(violated: readonly string[]): boolean {
    return violated.some((name) => !this.options.searchesPast.includes(name))
  }

  /** Without `mayComplete`, the states of an earlier horizon were too many already. */
  check(horizon: number, properties: readonly AnyProperty[], mayComplete: boolean): Round {
    if (!mayComplete) return this.sample(horizon, properties)
    const searched = this.#searchSoundly(horizon, properties)
    const violated = violatedNames(searched)
    const open = properties.filter(({ name }) => !violated.includes(name))
    if (searched.isComplete || open.length === 0 || this.endsSearch(violated)) return searched
    const sampled = this.sample(horizon, open)
    const { states, passed } = searched
    return { ...sampled, states, passed, violations: [...searched.violations, ...sampled.violations] }
  }

  /** A breadth-first search that hits its limit is shallow, and may not even get to the deadline. */
  sample(horizon: number, properties: readonly AnyProperty[]): Round {
    const { seed, steps, modelFile, shouldStop } = this.options
    const system = new System(this.protocol, { ...this.given, lastTick: horizon })
    const judge = new Judge(system)
    const random = seededSource(`deadlines ${seed}`)
    const found = new Map<AnyProperty, Run>()
    const isOver = (): boolean => this.endsSearch([...found.keys()].map(({ name }) => name)) || shouldStop()
    for (let taken = 0; taken < steps && !isOver(); ) {
      const run = walk(system, random, DEPTH_DEFAULT + STEPS_PER_TICK * horizon)
      taken += Math.max(run.length, RUN_STEPS_MIN)
      for (const property of properties.filter((each) => !found.has(each))) {
        const length = judge.failsAt(run, property)
        if (length !== undefined) found.set(property, run.prefix(length))
      }
    }
    const { facts } = diagnose(system, properties)
    const deadlines = findDeadlines(system, allReactions(system))
    const violations = [...found].map(([property, run]): LateViolation => {
      const origin = { seed: null, run: null, steps: run.length }
      const threw = judge.thrownAt(run, run.length, property)
      return { trace: shrunkTrace(run, property, judge, { origin, modelFile, shouldStop }), threw }
    })
    const unsearched = { states: 0, isComplete: false, proved: [], passed: [], unfiredTimers: [] }
    return { ...unsearched, horizon, deadlines, facts, violations }
  }

  /** A declaration that messages are obsolete need not hold beyond the horizon. */
  #searchSoundly(horizon: number, properties: readonly AnyProperty[]): Round {
    try {
      return this.#search(horizon, properties, { obsolete: true })
    } catch (error) {
      if (error instanceof ReductionError) return this.#search(horizon, properties, {})
      throw error
    }
  }

  #search(horizon: number, properties: readonly AnyProperty[], reductions: Reductions): Round {
    const { protocol, options } = this
    const search = searchOf(protocol, properties, {
      system: { ...this.given, lastTick: horizon },
      limits: { states: options.states },
      reductions,
      untilDecided: true,
      findsDeadlines: true,
    })
    try {
      const report = search.run(() => (options.shouldStop() ? 'stopped' : undefined))
      const verdicts = properties.map((property) => exhaustVerdictOf(property, report, null, undefined))
      const isComplete = report.end === 'complete'
      const isTrusted = isComplete && report.declarations.every(({ status }) => status !== 'assumed')
      return {
        horizon,
        states: report.distinct,
        isComplete,
        proved: verdicts.flatMap((each) =>
          isTrusted && each.verdict === 'valid' && !each.probedStates ? each.name : [],
        ),
        passed: verdicts.flatMap((each) => (each.verdict === 'valid' ? each.name : [])),
        deadlines: report.deadlines ?? [],
        unfiredTimers: report.activity?.unfiredTimers ?? [],
        ...(isComplete && { handlersNever: report.never.handlersNever }),
        facts: report.diagnostics?.facts ?? [],
        violations: verdicts
          .filter(({ verdict }) => verdict === 'invalid')
          .map(({ name, reason }) => ({ trace: search.counterexample(name, options), threw: reason })),
      }
    } finally {
      search.release()
    }
  }
}

const allReactions = ({ reactions }: System): number[] => Array.from({ length: reactions.size }, (_, id) => id)
