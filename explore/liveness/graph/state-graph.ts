/** The quotient of the explored state graph under a state equivalence. */

import { Int32Vector as Ints, Sequences } from '../../../kernel/base/integers/index.js'
import { EVENT, kindOf } from '../../../kernel/index.js'
import { stateFrom } from '../../../kernel/system/index.js'
import type { States } from '../../state-space/states.js'
import { isStuttering, type Strengths } from './fairness.js'
import { BEYOND_BOUND, BLOCKED, GraphBuilder, type TransitionGraph } from './graph.js'
import type { HorizonLabels } from './horizon.js'
import type { LabelledSteps } from './steps.js'

const POLL_INTERVAL = 1024

interface ViewedStep {
  readonly label: number
  readonly event: number
  readonly target: number
  readonly after: readonly number[]
}

export class StateGraph {
  /** Maps equivalence keys to vertices. */
  readonly #vertices: Pick<States, 'size' | 'find'>
  readonly #keys = new Sequences()
  /** The vertex of each state. */
  readonly #vertexOf = new Ints()
  readonly #builder = new GraphBuilder()
  /** Under a view, per vertex: the first state expanded, and its target vertices by label. */
  readonly #firstExpanded = new Map<number, { readonly state: number; readonly steps: ReadonlyMap<number, string> }>()
  graph: TransitionGraph | undefined
  /** By label, the vertices at which one of its outcomes changes the state, and another does not. */
  readonly partlyStuttering = new Map<number, number[]>()

  /** Under a view, the vertices with a timeout that the bound forbids. Its outcome is assumed to behave like an explored state. */
  readonly extrapolated = new Set<number>()

  /** The expanded vertices at the clock's horizon. */
  readonly horizon = new Map<number, HorizonLabels>()

  /** The vertices with a step that leaves a machine's constraint, each with the label of the first such step. */
  readonly exits = new Map<number, number>()

  readonly #isEquality: boolean

  constructor(
    readonly set: States,
    readonly steps: LabelledSteps,
  ) {
    this.#isEquality = steps.equivalence?.isEquality ?? true
    this.#vertices = this.#isEquality ? set : this.#keys
  }

  /**
   * Builds `graph`. The first `initial` states must be the initial ones, and the first `expanded` must have their
   * successors in the set. Returns the reason if stopped. Throws `ModelError` if the view identifies states that behave
   * differently.
   */
  build(initial: number, expanded: number, shouldStop: () => string | undefined): string | undefined {
    const { set } = this
    const { equivalence } = this.steps
    const state: number[] = []
    for (let index = 0; !this.#isEquality && index < set.size; index++) {
      const reason = index % POLL_INTERVAL === 0 ? shouldStop() : undefined
      if (reason !== undefined) return reason
      set.load(index, state)
      equivalence!.computeKey(state)
      const vertex = this.#keys.number(equivalence!.words, equivalence!.length)
      this.#vertexOf.push(vertex)
    }
    for (let index = 0; index < expanded; index++) {
      const reason = index % POLL_INTERVAL === 0 ? shouldStop() : undefined
      if (reason !== undefined) return reason
      set.load(index, state)
      this.#expand(index, state, this.vertexAt(index))
    }
    this.graph = this.#builder.build(
      this.#vertices.size,
      [...Array(initial).keys()].map((index) => this.vertexAt(index)),
    )
    return undefined
  }

  /** `graph`, with the edges that depend on the fairness. */
  graphUnder(strengths: Strengths): TransitionGraph {
    const graph = this.graph!
    return this.#builder.hasShifts ? this.#builder.build(graph.size, graph.initial, strengths) : graph
  }

  vertexAt(index: number): number {
    return this.#isEquality ? index : this.#vertexOf.at(index)
  }

  /** Returns the vertex of the state in the first `length` words, or `BEYOND_BOUND` if the search did not reach it. */
  vertexOf(words: ArrayLike<number>, length: number): number {
    const { equivalence } = this.steps
    if (equivalence === null) return this.#vertices.find(words, length)
    equivalence.computeKey(words, length)
    return this.#vertices.find(equivalence.words, equivalence.length)
  }

  #expand(index: number, state: readonly number[], vertex: number): void {
    const builder = this.#builder
    const taken = this.steps.equivalence?.view === undefined ? undefined : new Map<number, string>()
    builder.markExpanded(vertex)
    const viewed: ViewedStep[] = []
    let [lastLabel, wasStuttering] = [-1, false]
    this.steps.of(state, {
      step: (label, words, length, event) => {
        const target = this.vertexOf(words, length)
        builder.add(vertex, label, target)
        const isHidden = target === vertex && this.steps.equivalence?.hidesDifference(state, words)
        if (isHidden) builder.addChange(vertex, label, vertex)
        if (taken !== undefined) viewed.push({ label, event, target, after: stateFrom(words, length) })
        const stutters = isStuttering(vertex, target) && !isHidden
        if (taken !== undefined && !stutters && this.#exceedsBound(state, event)) this.extrapolated.add(vertex)
        // The outcomes of one step follow each other.
        if (label === lastLabel && wasStuttering !== stutters)
          this.partlyStuttering.getOrInsertComputed(label, () => []).push(vertex)
        lastLabel = label
        wasStuttering = stutters
        taken?.set(label, `${taken.get(label) ?? ''} ${target}`)
      },
      blocked: (label) => builder.add(vertex, label, BLOCKED),
      exit: (label) => {
        builder.add(vertex, label, BEYOND_BOUND)
        if (!this.exits.has(vertex)) this.exits.set(vertex, label)
      },
    })
    const atHorizon = this.steps.atHorizon?.(state)
    if (atHorizon !== undefined) {
      const timed = new Set([...atHorizon.timed, ...(this.horizon.get(vertex)?.timed ?? [])])
      this.horizon.set(vertex, { ...atHorizon, timed: [...timed] })
    }
    if (taken === undefined) return
    this.#expectBisimilar(vertex, index, taken)
    this.#addShifts(state, vertex, viewed)
  }

  #exceedsBound(state: readonly number[], event: number): boolean {
    return kindOf(event) === EVENT.timeout && !this.steps.equivalence!.system.mayTimeOut(state, event)
  }

  #addShifts(state: readonly number[], vertex: number, steps: readonly ViewedStep[]): void {
    for (const { target, after } of steps)
      for (const event of target === BEYOND_BOUND ? [] : this.steps.equivalence!.shiftedDeliveries(state, after)) {
        const delivery = steps.find((each) => each.event === event && each.target !== vertex)
        if (delivery !== undefined) this.#builder.addShift(vertex, delivery.label, target)
      }
  }

  /** Checks that equivalent states have equivalent successors. Labels with a target beyond the bound are skipped. */
  #expectBisimilar(vertex: number, state: number, steps: ReadonlyMap<number, string>): void {
    const known = this.#firstExpanded.get(vertex)
    if (known === undefined) {
      this.#firstExpanded.set(vertex, { state, steps })
      return
    }
    const isKnown = (targets: string | undefined) => targets === undefined || !targets.includes(String(BEYOND_BOUND))
    for (const label of new Set([...known.steps.keys(), ...steps.keys()])) {
      const [before, now] = [known.steps.get(label), steps.get(label)]
      if (isKnown(before) && isKnown(now) && sorted(before) !== sorted(now))
        throw this.steps.equivalence!.inconsistentView(this.set, known.state, state, label)
    }
  }
}

const sorted = (targets = ''): string => [...new Set(targets.split(' '))].sort().join()
