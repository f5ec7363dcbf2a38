/**
 * The part of the first search that works in one configuration. Like a guided search, it saves the states that reach new values of
 * a field, and continues from them with short rollouts. Unlike one, it can be advanced in very small turns, and it tells which
 * situations it has reached, so that the configurations can be compared.
 *
 * It has a system of its own. Its count of work, which includes the calls of handlers, therefore depends on no earlier job.
 */
import { stepsOfWideWork } from '../../../kernel/base/index.js'
import { isQuiescenceProperty } from '../../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, type State, System, type SystemOptions } from '../../../kernel/index.js'
import { WorkMeter, workOfBacklog } from '../../../kernel/run/extra-work/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { Judge } from '../../judging/judge.js'
import { provedStalls } from '../../liveness/progress/index.js'
import { type RandomSource, rolloutScheduler } from '../../walks/schedulers/index.js'
import type { Policy } from '../../walks/schedulers/scheduler.js'
import { Corpus, type SavedState } from '../guided/corpus.js'
import { Features } from '../guided/features.js'
import { Monitor } from '../guided/monitor.js'
import { type Path, type PathStep, pathToArray, positionOf, replayPath } from '../guided/path.js'
import { effectOf, PhasePolicy } from '../guided/phases.js'
import { sumOfBudgets } from '../guided/strategy.js'
import { Situations } from './situations.js'

export interface SearchedConfiguration {
  readonly protocol: AnyProtocol
  readonly options: SystemOptions
  /** The safety properties that should hold in it. */
  readonly properties: readonly AnyProperty[]
  readonly isGeneral: boolean
  /** Runs of the model that this one was derived from. */
  readonly coveringRuns?: readonly (readonly PathStep[])[] | undefined
}

/** A run that violates the property, or after which the protocol provably cannot finish. */
export interface ViolatingPath {
  readonly property: AnyProperty
  readonly path: readonly PathStep[]
}

/** Lets the program that makes the covering runs watch and steer a search. */
export interface SearchGuide {
  /** Called after each step of a node. Returns true if the rollout should be extended. */
  onStep(search: ConfigurationSearch, saved: SavedState, reaction: number): boolean
  /** Default: a state that the search has saved. */
  startOf?(search: ConfigurationSearch, random: RandomSource): SavedState | undefined
}

export interface RolloutOptions {
  readonly random: RandomSource
  /** The maximum length of a run. */
  readonly depth: number
  readonly guide?: SearchGuide | undefined
}

/** A step is one unit of work, and a call of a handler whose result was not yet cached is this many more. */
export const CALL_WORK = 3

/** The work of a step from this state, without the call of its handler. It grows in a storm of messages, as the real cost does. */
export const workOfStep = (system: System, state: State): number => 1 + workOfBacklog(system, state)

/** The length of a short rollout. It goes on for at least half as many steps after it last reached something new. */
const ROLLOUT_STEPS = 16
/** The share of the work in rollouts that go on to the end. `finally` needs quiescence, and a history needs its last operations. */
const LONG_ROLLOUT_SHARE = 0.25
/** See `Corpus.select`. Phases spend the budgets of faults quickly, so a state with much of them left is strongly preferred. */
const BUDGET_EXPONENT = 4
/** A probe costs several rollouts, and a stall usually shows in many runs, so only this many rollouts are probed. */
const PROBES_MAX = 8
/** Each state of a probe has a successor for every message in flight, so the probe counts once more for this many of them. */
const MESSAGES_PER_PROBE = 24

export class ConfigurationSearch {
  readonly system: System
  readonly judge: Judge
  /** The situations of its steps so far. */
  readonly situations = new Set<number>()
  /** The violations that `takeViolations` has not yet returned. */
  #violations: ViolatingPath[] = []
  #open: readonly AnyProperty[]
  readonly #monitor: Monitor
  readonly #features: Features
  readonly #corpus: Corpus
  readonly #classifier: Situations
  readonly #situationByReaction = new Map<number, number>()
  readonly #meter: WorkMeter
  readonly #initial: SavedState
  /** The path of the current rollout, including the step that is being computed. */
  #path: Path
  #steps = 0
  /** The work of the steps beyond their one unit each. */
  #backlogWork = 0
  #longWork = 0
  #probes = 0

  constructor(
    readonly configuration: SearchedConfiguration,
    private readonly options: RolloutOptions,
  ) {
    this.system = new System(configuration.protocol, { ...configuration.options, checkPurity: false })
    this.judge = new Judge(this.system)
    this.#meter = new WorkMeter(this.system)
    this.#open = configuration.properties
    this.#monitor = new Monitor(this.#open)
    this.#classifier = new Situations(this.system)
    this.#features = new Features(this.system)
    this.#corpus = new Corpus(this.#features.names.length)
    this.#initial = this.#save(this.system.initial, 0)
    for (const feature of this.#features.names.keys()) this.#corpus.offer(this.#features, feature, this.#initial)
  }

  get work(): number {
    const { handlerCalls, wideWork } = this.system.reactions
    const work = this.#steps + this.#backlogWork + CALL_WORK * handlerCalls + stepsOfWideWork(wideWork)
    return Math.max(work, Math.floor(this.#meter.total))
  }

  get steps(): number {
    return this.#steps
  }

  /** Grows whenever the search meets a new step of a node or a new value of a field. */
  get coverage(): number {
    return this.#situationByReaction.size + this.#corpus.cellCount
  }

  /** The properties that it still judges. */
  get open(): readonly AnyProperty[] {
    return this.#open
  }

  /** After an error of the model, these steps lead to it. */
  get latestPath(): PathStep[] {
    return pathToArray(this.#path)
  }

  get hasViolations(): boolean {
    return this.#violations.length > 0 || this.#monitor.findings.length > 0
  }

  situationOf(reaction: number): number | undefined {
    return this.#situationByReaction.get(reaction)
  }

  /** Returns the violations since the last call, and stops judging their properties. */
  takeViolations(): ViolatingPath[] {
    const found = this.#monitor.findings.map(({ property, path }) => ({
      property: this.#open.find(({ name }) => name === property)!,
      path,
    }))
    const violations = [...found, ...this.#violations]
    this.#violations = []
    this.restrictTo((property) => violations.every((each) => each.property !== property))
    return violations
  }

  restrictTo(isKept: (property: AnyProperty) => boolean): void {
    this.#open = this.#open.filter(isKept)
    this.#monitor.restrictTo(this.#open)
  }

  /** Takes the steps of a covering run. It was recorded on another model, so it ends where this one has no such step. */
  follow(path: readonly PathStep[]): void {
    let saved = this.#begin(this.#initial)
    for (const { position, alternative } of path) {
      const [steps, faults] = this.#enabledIn(saved.state!)
      const event = steps[position] ?? faults[position - steps.length]
      if (event === undefined || this.hasViolations) break
      saved = this.#take(saved, event, position, (count) => alternative % count).saved
    }
    this.#monitor.checkHistory(this.judge, saved.state!, saved.path, this.#steps)
  }

  /** Throws `ModelError` if a handler fails. */
  rollOut(): void {
    const { random, depth: depthMax } = this.options
    const workBefore = this.work
    const isLong = this.#longWork < LONG_ROLLOUT_SHARE * workBefore
    let saved = this.#begin(this.#startOf(isLong))
    let end = isLong ? depthMax : Math.min(depthMax, saved.depth + ROLLOUT_STEPS)
    const policy: Policy = isLong
      ? rolloutScheduler.begin(this.system, random, Math.max(1, end - saved.depth))
      : new PhasePolicy(this.system, random, (state, event) => this.#lookAhead(state, event))
    const draw = (count: number): number => (count > 1 ? random.nextInt(0, count - 1) : 0)
    while (saved.depth < end && !this.hasViolations) {
      const [steps, faults] = this.#enabledIn(saved.state!)
      const event = steps.length + faults.length === 0 ? undefined : policy.choose(saved.state!, steps, faults)
      if (event === undefined) break
      const taken = this.#take(saved, event, positionOf(event, steps, faults), draw)
      saved = taken.saved
      if (taken.hasGained) end = Math.min(depthMax, Math.max(end, saved.depth + ROLLOUT_STEPS / 2))
    }
    this.#monitor.checkHistory(this.judge, saved.state!, saved.path, this.#steps)
    if (!isLong) return
    this.#probeForStall(saved)
    this.#longWork += this.work - workBefore
  }

  #startOf(isLong: boolean): SavedState {
    const { random, guide } = this.options
    if (isLong && random.nextInt(0, 1) === 0) return this.#initial
    return guide?.startOf?.(this, random) ?? this.#corpus.select(random, BUDGET_EXPONENT)
  }

  /** Beginning counts as a step, so that the work grows even if every saved state is terminal. */
  #begin(start: SavedState): SavedState {
    this.#path = start.path
    this.#features.moveTo(start.state!)
    if (this.#steps++ === 0) this.#monitor.checkState(this.judge, this.system.initial, undefined, 0)
    return start
  }

  #enabledIn(state: State): [steps: number[], faults: number[]] {
    const events: [number[], number[]] = [[], []]
    this.system.enabled(state, ...events)
    return events
  }

  /** `select` gives the alternative to take, of so many. */
  #take(
    { state: before, depth }: SavedState,
    event: number,
    position: number,
    select: (count: number) => number,
  ): { readonly saved: SavedState; readonly hasGained: boolean } {
    const { system } = this
    // The path is extended first, since counting the alternatives calls the handler, which may throw.
    const step = { previous: this.#path, position, alternative: 0 }
    this.#path = step
    step.alternative = select(system.alternativeCount(before!, event))
    const saved = this.#save(system.successor(before!, event, step.alternative), depth + 1)
    const reaction = system.lastReaction
    this.#backlogWork += workOfBacklog(system, before!)
    this.#meter.addStep(before!, reaction)
    this.#monitor.checkState(this.judge, saved.state!, step, ++this.#steps, { before: before!, event })
    const changed: number[] = []
    this.#features.moveTo(saved.state!, changed)
    let hasGained = false
    for (const feature of changed) if (this.#corpus.offer(this.#features, feature, saved)) hasGained = true
    if (reaction < 0) return { saved, hasGained }
    this.#classify(reaction)
    return { saved, hasGained: this.options.guide?.onStep(this, saved, reaction) || hasGained }
  }

  #classify(reaction: number): void {
    if (this.#situationByReaction.has(reaction)) return
    const situation = this.#classifier.of(this.system.reactions.reaction(reaction))
    this.#situationByReaction.set(reaction, situation)
    this.situations.add(situation)
  }

  /** Calls the handler of an enabled event without taking it. If it fails, the path ends with the event. */
  #lookAhead(state: State, event: number): ReturnType<typeof effectOf> {
    try {
      return effectOf(this.system, state, event)
    } catch (error) {
      this.#path = { previous: this.#path, position: positionOf(event, ...this.#enabledIn(state)), alternative: 0 }
      throw error
    }
  }

  /** A protocol that never becomes quiescent never has its `finally` properties judged, so only a probe shows such a bug. */
  #probeForStall({ state, path }: SavedState): void {
    if (this.#probes >= PROBES_MAX || this.hasViolations) return
    const waiting = this.#open.filter((each) => isQuiescenceProperty(each) && !this.judge.isQuiescent(state!, each))
    if (waiting.length === 0) return
    this.#probes += 1 + Math.floor((state!.length - this.system.at.network) / MESSAGES_PER_PROBE)
    const steps = pathToArray(path)
    const stalled = provedStalls(replayPath(this.system, steps), waiting, this.judge)
    this.#violations.push(...stalled.map((property) => ({ property, path: steps })))
  }

  #save(state: State, depth: number): SavedState {
    return { state, path: this.#path, depth, budget: sumOfBudgets(this.system, state) }
  }
}
