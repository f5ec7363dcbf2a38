/**
 * A walk that avoids the goal of a liveness property, until it closes a fair cycle or has no fair step left.
 *
 * A uniformly random walk of a large model seldom returns to a state. So each walk draws a policy of its own, as in swarm testing
 * (Groce et al., 2012): with a fixed order of steps, and most optional steps left out, it soon becomes periodic.
 */

import { isPersistence } from '../../../kernel/base/property-kinds/index.js'
import type { ChosenEvent, Run, State } from '../../../kernel/index.js'
import { allowanceOfSteps, WorkMeter } from '../../../kernel/run/extra-work/index.js'
import { wideAlternatives } from '../../../kernel/system/draws/index.js'
import { isTimeEvent } from '../../state-space/continuation.js'
import type { LassoRun } from '../graph/concretise.js'
import { isStuttering, STRENGTH } from '../graph/fairness.js'
import { lassoPathOf, type RunValidator } from '../graph/lasso-run.js'
import { LazyGraph } from '../graph/lazy-graph.js'
import { hasFairStep } from './stuck-runs.js'

/** A fair step is overdue after it has been passed over this often, plus twice for each enabled step. */
const PATIENCE = 24
/** The goal is often inevitable some steps before it is reached, so a walk that cannot avoid it goes back. */
const BACKTRACKS_MAX = 12
const BACKTRACK_STEPS_MAX = 16
/** Each test of fairness visits the whole cycle. */
const CYCLE_TESTS_MAX = 48
/** A walk ends once it has this many more messages in flight than it began with, since its states are then unlikely to recur. */
const BACKLOG_MAX = 32
/** For `eventuallyAlways`: a walk that satisfies it for this many steps has probably settled. */
const SETTLED_STEPS = 100

/** Steps are tried in this order. Within a rank, the policy adds a fraction. */
const RANK = { overdue: 0, normal: 1, time: 2, lastResort: 3 } as const

interface WalkPolicy {
  readonly order: 'random' | 'oldest' | 'fixed'
  /** The share of the steps outside the property's fairness that compete with the others. The rest are a last resort. */
  readonly optionalShare: number
  readonly takesFaults: boolean
  readonly delaysTime: boolean
}

interface RankedEvent {
  readonly event: number
  readonly label: number
  readonly rank: number
}

export class AvoidingWalk {
  steps = 0
  /** Whether a fair step would have reached the goal. */
  hasSeenGoal = false
  /** See `LivenessFinding`. */
  readonly forcedOutcomes = new Set<string>()
  /** The states whose enabled steps were needed. */
  readonly visited: State[] = []
  #run: Run
  readonly #stemLength: number
  readonly #graph: LazyGraph
  readonly #policy: WalkPolicy
  /** The vertex of each state since the end of the stem. */
  readonly #vertices: number[] = []
  /** By label, how often it has been passed over. */
  #waits = new Map<number, number>()
  /** The labels that the last cycle starved. */
  #starved = new Set<number>()
  readonly #draws = new Map<number, { readonly priority: number; readonly isOffered: boolean }>()
  readonly #meter: WorkMeter
  #cycleTests = 0
  /** After going back, the order is random up to this length, so that the walk does not repeat itself. */
  #randomUntil = 0

  /** `stem` ends with a pending obligation. */
  constructor(
    stem: Run,
    private readonly validator: RunValidator,
    private readonly random: () => number,
  ) {
    this.#run = stem
    this.#meter = new WorkMeter(stem.system)
    this.#stemLength = stem.length
    this.#graph = new LazyGraph(validator.steps)
    this.#policy = {
      order: (['random', 'oldest', 'fixed'] as const)[this.#below(3)]!,
      optionalShare: [0, 0.15, 0.4, 1][this.#below(4)]!,
      takesFaults: this.#below(3) === 0,
      delaysTime: this.#below(2) === 0,
    }
  }

  /** What the walk has cost a budget of steps. */
  get work(): number {
    return Math.max(this.steps, Math.floor(this.#meter.total))
  }

  find(stepsMax: number): LassoRun | undefined {
    const sizeMax = this.#run.last.length + BACKLOG_MAX
    for (let backtracks = 0, settled = 0; this.steps <= stepsMax && this.#cycleTests < CYCLE_TESTS_MAX; this.steps++) {
      const { system, last } = this.#run
      const vertex = this.#graph.vertexOf(last)
      const [events, faults]: [number[], number[]] = [[], []]
      system.enabled(last, events, faults)
      this.visited.push(last)
      events.push(...faults)
      const lasso = this.#lassoAt(vertex, events)
      if (lasso !== undefined || last.length > sizeMax) return lasso
      this.#vertices.push(vertex)
      settled = this.validator.isGoal(last) ? settled + 1 : 0
      if (settled > SETTLED_STEPS || this.#meter.total > allowanceOfSteps(stepsMax)) return undefined
      const choice = this.#choose(vertex, events)
      if (choice !== undefined) {
        this.#run.take(choice)
        this.#meter.addStep(last, system.lastReaction)
      } else if (backtracks++ === BACKTRACKS_MAX || !this.#goBack()) return undefined
    }
    return undefined
  }

  /** The latest cycle is the shortest, and the earliest has taken the most steps. */
  #lassoAt(vertex: number, events: readonly number[]): LassoRun | undefined {
    const { validator } = this
    const [run, graph] = [this.#run, this.#graph]
    const visits = new Set([this.#vertices.lastIndexOf(vertex), this.#vertices.indexOf(vertex)])
    const starts = [...visits].filter((visit) => visit >= 0).map((visit) => this.#stemLength + visit)
    if (!hasFairStep(validator, graph, run.last, events)) starts.unshift(run.length)
    for (const start of starts) {
      this.#cycleTests++
      const path = lassoPathOf({ run, start }, validator.steps)
      this.#starved = new Set(validator.starvedLabels(path, graph))
      if (this.#starved.size === 0 && validator.flawOf(path, graph) === undefined) return { run, start }
    }
    return undefined
  }

  #choose(vertex: number, events: readonly number[]): ChosenEvent | undefined {
    const { system, last } = this.#run
    const { property, isGoal, strengthAt, steps } = this.validator
    const patience = PATIENCE + 2 * events.length
    // A run may satisfy an `eventuallyAlways` any number of times, and still violate it.
    const mayPassGoal = isPersistence(property)
    for (const { event, label } of this.#ranked(events, patience)) {
      const sample = wideAlternatives(system, last, event, this.random)
      const count = sample?.length ?? system.alternativeCount(last, event)
      const first = Math.floor(count * (this.#isRandom ? this.random() : this.#drawFor(label).priority))
      let [avoiding, reaching, stutters]: [ChosenEvent | undefined, ChosenEvent | undefined, boolean] = [
        undefined,
        undefined,
        false,
      ]
      for (let i = 0; i < count && avoiding === undefined; i++) {
        const index = (first + i) % count
        const choice = { event, alternative: sample?.[index] ?? index }
        const after = system.successor(last, event, choice.alternative)
        const stays = isStuttering(vertex, this.#graph.vertexOf(after))
        // A hidden step is worth taking only in place of another outcome, or if it shifts a waiting message.
        const isUseful = (): boolean =>
          (count > 1 && this.#graph.isHiddenStep(last, after)) ||
          steps.equivalence!.shiftedDeliveries(last, after).length > 0
        if (stays && !isUseful()) stutters = true
        else if (isGoal(after)) reaching ??= choice
        else avoiding = choice
      }
      const isFair = strengthAt(label) !== STRENGTH.none
      if (isFair && stutters && (avoiding ?? reaching)) this.forcedOutcomes.add(steps.labels[label]!.name)
      const choice = avoiding ?? (mayPassGoal ? reaching : undefined)
      if (choice === undefined && reaching !== undefined) {
        this.hasSeenGoal ||= isFair
        if (isFair && this.#waits.get(label)! > patience) return undefined
        continue
      }
      this.#waits.delete(label)
      this.#starved.delete(label)
      if (choice !== undefined) return choice
    }
    return undefined
  }

  #ranked(events: readonly number[], patience: number): RankedEvent[] {
    const { strengthAt, steps } = this.validator
    const { order, takesFaults, delaysTime } = this.#policy
    const earlier = this.#waits
    // Disabling a step satisfies weak fairness, but not strong fairness.
    this.#waits = new Map()
    for (const [label, wait] of earlier) if (strengthAt(label) === STRENGTH.strong) this.#waits.set(label, wait)
    const ranked: RankedEvent[] = []
    for (const event of events) {
      const label = steps.equivalence!.label(this.#run.last, event)
      if (!takesFaults && steps.labels[label]!.isFault && strengthAt(label) === STRENGTH.none) continue
      const wait = (earlier.get(label) ?? 0) + 1
      this.#waits.set(label, wait)
      const { priority, isOffered } = this.#drawFor(label)
      let rank: number = delaysTime && isTimeEvent(event) ? RANK.time : RANK.normal
      if (strengthAt(label) === STRENGTH.none) rank = isOffered ? rank : RANK.lastResort
      else if (wait > patience || this.#starved.has(label)) rank = RANK.overdue
      const isByAge = order === 'oldest' && rank !== RANK.lastResort
      const fraction = this.#isRandom ? this.random() : isByAge ? 1 / (1 + wait + priority) : priority
      ranked.push({ event, label, rank: rank + fraction })
    }
    return ranked.sort((a, b) => a.rank - b.rank)
  }

  /** Returns false if the walk has not left its stem. */
  #goBack(): boolean {
    const walked = this.#run.length - this.#stemLength
    if (walked === 0) return false
    const kept = Math.max(0, walked - 1 - this.#below(BACKTRACK_STEPS_MAX))
    this.#randomUntil = this.#run.length
    this.#run = this.#run.prefix(this.#stemLength + kept)
    this.#vertices.length = kept
    this.#waits.clear()
    this.#starved.clear()
    return true
  }

  get #isRandom(): boolean {
    return this.#policy.order === 'random' || this.#run.length < this.#randomUntil
  }

  #drawFor(label: number): { readonly priority: number; readonly isOffered: boolean } {
    return this.#draws.getOrInsertComputed(label, () => ({
      priority: this.random(),
      isOffered: this.random() < this.#policy.optionalShare,
    }))
  }

  #below(count: number): number {
    return Math.floor(this.random() * count)
  }
}
