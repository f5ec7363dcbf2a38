/** Checks that runs can make progress from the states that a search found. */

import seedrandom from 'seedrandom'
import { RECOVERIES, recoveriesNeeded } from '../../../kernel/base/events/index.js'
import type { PropertyJudgedOn } from '../../../kernel/base/property-kinds/index.js'
import { type AnyView, catchModelError, Run, type State, type System } from '../../../kernel/index.js'
import { undecidedWaitIn } from '../../../kernel/internal.js'
import { allowanceOfRuns, WorkMeter } from '../../../kernel/run/extra-work/index.js'
import type { LivenessProperty } from '../../../properties/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Trace } from '../../../traces/index.js'
import { findChangedAnswers } from '../../judging/changed-answers.js'
import { describeChangedAnswer } from '../../judging/held-answers.js'
import type { Judge } from '../../judging/judge.js'
import type { ShortestOptions } from '../../judging/results.js'
import { undecidedWaitOf } from '../../judging/undecided-wait.js'
import type { NodeRenaming } from '../../state-space/node-renaming.js'
import { DEPTH_DEFAULT } from '../../walks/schedules.js'
import { walk } from '../../walks/walk.js'
import type { LassoRun } from '../graph/concretise.js'
import { lassoTrace } from '../graph/lasso-trace.js'
import { AnswerProbe } from './answers.js'
import { alwaysDrains, alwaysSettles } from './draining.js'
import { type FoundStall, findStalls, type StallCandidate } from './finder.js'
import { hasObligation } from './goal.js'
import { CycleTables, LassoFinder } from './lasso-finder.js'
import { stallTrace } from './trace.js'

/** Most probes end after a step or two, at a state that an earlier one has settled. */
const PROBES_PER_POLL = 64

/** The result of the progress check for one property. */
export interface ProgressFinding {
  /** Steps to a state that is proved to violate the property, because it can make no progress. */
  readonly length?: number
  /** Present if a state was found from which no progress was found, but without a proof. */
  readonly isStalled?: true
  /** The message of a model error that kept the probe of that state from going on. */
  readonly probeError?: string
  /** Why the property cannot pass, if there is no run to show. */
  readonly undecided?: string
  /** Present if progress was probed from only this many states of a complete search. */
  readonly probedStates?: number
}

/** Reachable states by position. */
export interface CandidateList {
  readonly size: number
  at(position: number): StallCandidate
}

/** The states of a finished search. A list is `undefined` if the search cannot enumerate it. */
export interface SearchedSpace {
  readonly isComplete: boolean
  /** The ids of the reactions that occurred. */
  taken(): Iterable<number>
  /** The symmetries by which states were merged. */
  readonly renamings: readonly NodeRenaming[]
  /** Includes every state in which only timers are left, and which is not quiescent. */
  resting(): CandidateList | undefined
  all(): CandidateList | undefined
}

/** Maximum number of states that are probed one by one. */
export const PROBED_STATES_MAX = 2_000_000
/** Number of evenly spaced states, and of random runs, that stand in for all states. */
const SAMPLE_SIZE = 200
/** A search of very few states gets fewer runs, which would otherwise take most of its time. */
const RUNS_PER_STATE = 0.4

/** The budget of the walks past the bounds of a complete search: for each of its states, for each state of its limit, and in all. */
const WALK_STEPS = { perState: 50, perAllowedState: 0.5, max: 5_000 }

interface SearchExtent {
  readonly limit: 'depth' | 'states' | undefined
  readonly states: number
  readonly statesMax: number
}

export class ProgressChecker {
  readonly #lassos = new Map<string, { readonly lasso: LassoRun; readonly property: LivenessProperty<AnyView> }>()
  readonly #stalls = new Map<string, FoundStall & { readonly property: AnyProperty }>()
  readonly #probedStates = new Map<string, number>()
  readonly #undecided = new Map<string, string>()
  /** The ends of random runs, which all liveness properties share. */
  #deeper: readonly StallCandidate[] | undefined
  #cycleTables: CycleTables | undefined

  constructor(readonly judge: Judge) {}

  /** `poll` is called for each state, and may throw to end the check. */
  checkFinally(properties: readonly AnyProperty[], space: SearchedSpace, poll: () => void): void {
    if (properties.length === 0) return
    const { system } = this.judge
    const recovers = space.isComplete && canAlwaysRecover(system)
    if (recovers && alwaysSettles(system, space.taken(), space.renamings)) return
    const drains = recovers && alwaysDrains(system, space.taken(), space.renamings)
    const list = drains ? space.resting() : space.all()
    if (!space.isComplete) this.#check(properties, () => sampleEvenly(list, SAMPLE_SIZE), poll)
    else if (list !== undefined && list.size <= PROBED_STATES_MAX)
      this.#check(properties, () => sampleEvenly(list, list.size), poll, true)
    else {
      const sample = [...sampleEvenly(list, 10 * SAMPLE_SIZE), ...this.#runEnds(10 * SAMPLE_SIZE)]
      for (const { name } of properties) this.#probedStates.set(name, sample.length)
      this.#check(properties, () => sample, poll, true)
    }
    this.#findUndecidedWait(properties, list)
  }

  /**
   * Attaches a run to each property whose diagnostics report an undecided wait but which has no stall yet. That happens if the
   * progress probe did not sample the waiting state, or found a continuation in which the wait ends.
   */
  #findUndecidedWait(properties: readonly AnyProperty[], list: CandidateList | undefined): void {
    const { system } = this.judge
    const report = system.cluster.guards.diagnostics.toReport()
    const open = properties.filter((each) => !this.#stalls.has(each.name) && undecidedWaitOf(each, report))
    if (list === undefined || open.length === 0) return
    for (const candidate of sampleEvenly(list, list.size)) {
      if (undecidedWaitIn(system, candidate.state) === undefined) continue
      const run = candidate.run()
      for (const property of open) this.#stalls.set(property.name, { candidate, run, isProved: false, property })
      return
    }
  }

  /**
   * Call it for a history property if some state awaited an answer.
   * @param someState tests at least all those states until one passes, or returns `undefined` if they are too many
   */
  checkAnswers(
    { name, checker }: PropertyJudgedOn<AnyProperty, 'histories'>,
    someState: (test: (state: State) => boolean) => boolean | undefined,
    poll: () => void,
  ): void {
    const probe = new AnswerProbe(this.judge, checker)
    let count = 0
    const isFound = someState((state) => {
      if (count++ % PROBES_PER_POLL === 0) poll()
      const reason = probe.undecidedReason(state)
      if (reason !== undefined) this.#undecided.set(name, reason)
      return reason !== undefined
    })
    if (isFound === undefined)
      this.#undecided.set(name, 'too many states await the answer to a transaction, to check that it always comes')
  }

  /** Call it after a complete search, with the properties that have held, and a sample of the states. */
  checkChangedAnswers(properties: readonly AnyProperty[], states: () => readonly State[]): void {
    for (const property of findChangedAnswers(this.judge, properties, states))
      this.#undecided.set(property.name, describeChangedAnswer(property))
  }

  /**
   * `frontier` has the states in which the property is pending and a bound hides successors. Any other pending state leads
   * to one of them, to the goal, or into a fair cycle. A search that hit its state limit is shallow, so random runs add
   * deeper states.
   */
  checkLiveness(
    property: LivenessProperty<AnyView>,
    frontier: CandidateList,
    { limit, states, statesMax }: SearchExtent,
    poll: () => void,
  ): void {
    const isViolated = (): boolean => this.finding(property.name).length !== undefined
    if (isViolated()) return
    this.#deeper ??= limit === 'states' ? this.#runEnds(Math.min(SAMPLE_SIZE, Math.ceil(states * RUNS_PER_STATE))) : []
    const pending = this.#deeper.filter(({ run }) => hasObligation(run(), property, this.judge))
    this.#check(
      [property],
      function* () {
        yield* sampleEvenly(frontier, limit === undefined ? frontier.size : SAMPLE_SIZE)
        yield* pending
      },
      poll,
      limit === undefined,
    )
    if (limit !== undefined || frontier.size === 0 || isViolated()) return
    const steps = Math.min(WALK_STEPS.max, WALK_STEPS.perState * states, WALK_STEPS.perAllowedState * statesMax)
    this.#walkPastBounds(property, frontier, steps, poll)
  }

  /** A fair cycle may need more timeouts than the search had, although the goal stays within reach. Random runs would find it. */
  #walkPastBounds(property: LivenessProperty<AnyView>, frontier: CandidateList, steps: number, poll: () => void): void {
    this.#cycleTables ??= new CycleTables(this.judge.system)
    const finder = new LassoFinder(this.judge.system, property, this.#cycleTables)
    const random = seedrandom.alea('progress')
    const { stepCost = 1 } = this.judge.system.cluster.protocol.definition.runtime ?? {}
    for (let attempt = 0; finder.steps * stepCost < steps; attempt++) {
      poll()
      const stem = frontier.at(Math.floor(random() * frontier.size)).run()
      const lasso = finder.avoidGoal(stem, attempt, steps / stepCost - finder.steps)
      if (lasso === undefined) continue
      this.#lassos.set(property.name, { lasso: finder.shrink(lasso, () => false), property })
      return
    }
  }

  finding(property: string): ProgressFinding {
    const found = this.#lassos.get(property)
    if (found !== undefined) return { length: found.lasso.run.length }
    const stall = this.#stalls.get(property)
    if (stall?.isProved) return { length: stall.run.length }
    if (stall !== undefined) return { isStalled: true, ...(stall.error !== undefined && { probeError: stall.error }) }
    const undecided = this.#undecided.get(property)
    if (undecided !== undefined) return { undecided }
    const probedStates = this.#probedStates.get(property)
    return probedStates === undefined ? {} : { probedStates }
  }

  /** The run into the property's stall, if it has one. */
  counterexample(property: string, options: ShortestOptions): Trace | undefined {
    const found = this.#lassos.get(property)
    if (found !== undefined) return lassoTrace(found.lasso, found.property, options.modelFile)
    const stall = this.#stalls.get(property)
    if (stall === undefined) return undefined
    return stallTrace(stall.run, stall.property, { ...options, seed: null, run: null })
  }

  #check(
    properties: readonly AnyProperty[],
    candidates: () => Iterable<StallCandidate>,
    poll: () => void,
    isComplete = false,
  ): void {
    const polled = function* (): Iterable<StallCandidate> {
      let count = 0
      for (const candidate of candidates()) {
        if (count++ % PROBES_PER_POLL === 0) poll()
        yield candidate
      }
    }
    const stalls = findStalls(this.judge, properties, polled, isComplete)
    for (const property of properties) {
      const stall = stalls.get(property.name)
      if (stall !== undefined) this.#stalls.set(property.name, { ...stall, property })
    }
  }

  /** A model error is left to the searches and runs whose bounds include it. */
  #runEnds(count: number): StallCandidate[] {
    const next = seedrandom.alea('progress')
    const random = { nextInt: (min: number, max: number): number => min + Math.floor(next() * (max - min + 1)) }
    const meter = new WorkMeter(this.judge.system)
    const ends: StallCandidate[] = []
    for (let i = 0; i < count && meter.total <= allowanceOfRuns(count); i++) {
      const run = catchModelError(() => walk(this.judge.system, random, DEPTH_DEFAULT))
      if (!(run instanceof Run)) continue
      meter.addRun(run)
      ends.push({ state: run.last, run: () => run })
    }
    return ends
  }
}

/** Yields at most `count` evenly spaced states, which include the last one. */
function* sampleEvenly(list: CandidateList | undefined, count: number): Iterable<StallCandidate> {
  if (list === undefined) return
  const length = Math.min(list.size, count)
  for (let i = 1; i <= length; i++) yield list.at(Math.ceil((i * list.size) / length) - 1)
}

/** Whether no budget can run out while its recovery is still needed. The search lacks the states after such a recovery. */
function canAlwaysRecover({ cluster: { budgets, clients } }: System): boolean {
  const suffices = (recoveries: number, needed: number): boolean => recoveries === 0 || recoveries >= needed
  return (
    RECOVERIES.every((name) => suffices(budgets[name], recoveriesNeeded(budgets, name))) &&
    suffices(budgets.giveUp, clients.flat().length)
  )
}
