/**
 * Measures the calls of the model that random runs need. Most steps of an ordinary model repeat a memoised call, and cost little. If its
 * states seldom repeat, every step calls handlers or actions and then the properties, all of which may read much of the state.
 *
 * A call counts once, however often the meter sees it, so the count never depends on what a system has cached.
 */
import type { State } from '../../system/layout.js'
import type { System } from '../../system/system.js'
import type { FieldReads } from '../../user-code/scope.js'
import { elementsOf } from '../../value/size-work.js'
import type { Run } from '../run.js'
import { elementsRead } from './reading.js'

/**
 * The work of a new call: a fixed part, and a part for each element. For a handler, these are the elements that the properties then read.
 * For an action, they are those of the state. Powers of two keep sums exact in any order.
 */
const HANDLER = { fixed: 1, perElement: 1 / 64 }
const ACTION = { fixed: 1 / 8, perElement: 1 / 64 }
/** The action that a step takes costs this much more, for storing and judging its state. */
const TAKEN_ACTION = { fixed: 1 / 2, perElement: 1 / 8 }

/**
 * A state with at most this many elements is small. In a protocol, finding out what the properties read of a small state is not worth
 * the extra evaluation. In a machine, a call is charged for at most this many elements, because it may look up one member of a large
 * collection without scanning it.
 */
const FEW_ELEMENTS_MAX = 64

/** Returns the fields that the properties read in the last state of a run. */
export type ReadsAtEnd = () => FieldReads

const workOf = ({ fixed, perElement }: typeof HANDLER, elements: number): number => fixed + perElement * elements

/** Every budget allows for this much. A protocol gets more for a run, because its caches also keep the calls of earlier batches. */
const ORDINARY_WORK = { protocolRun: 96, machineRun: 24, guidedStep: 5 / 4 }
/** Runs are only longer than this if a workload or a flag needs them to be, and they are then fewer. */
const CHARGED_STEPS_MAX = 200

/** Telling a new call of an action from a repeated one costs as much as a cached call, so only one step in this many is watched. */
const WATCH_STRIDE = 3

/** Whether the step of a machine that follows this many others is watched. The first is not, because it is the same in all runs. */
export const isWatchedStep = (steps: number): boolean => steps % WATCH_STRIDE === 2 && steps < CHARGED_STEPS_MAX

export class CallMeter {
  /** The work beyond the ordinary amount. */
  work = 0
  /** An estimate of `work` for a guided search that takes as many steps as these runs. */
  guidedWork = 0
  /** Reactions of a protocol, or keys of a machine's calls. */
  readonly #seen = new Set<number>()
  #watchedSteps = 0
  #tries = 0
  #drawnTries = 0

  constructor(private readonly system: System) {}

  /** The calls that a guided step makes for each one of a random step. It calls all actions of a machine, and not just a few. */
  get guidedFactor(): number {
    const { system } = this
    return this.#tries === 0 ? 1 : (system.inFlight(system.initial).length * this.#watchedSteps) / this.#tries
  }

  addRun(run: Run, readsAtEnd?: ReadsAtEnd): void {
    const isProtocol = this.system.native === undefined
    const { taken, tried } = isProtocol
      ? { taken: this.#workOfHandlers(run, readsAtEnd), tried: 0 }
      : this.#workOfActions(run)
    this.work += Math.max(0, taken + tried - (isProtocol ? ORDINARY_WORK.protocolRun : ORDINARY_WORK.machineRun))
    const guided = (taken + this.guidedFactor * tried) / this.#chargedStepsPerGuidedStep
    this.guidedWork += Math.max(
      0,
      Math.floor(guided) - ORDINARY_WORK.guidedStep * Math.min(run.length, CHARGED_STEPS_MAX),
    )
  }

  /** A guided search already counts each action that chooses as a further step. */
  get #chargedStepsPerGuidedStep(): number {
    return 1 + (this.guidedFactor * this.#drawnTries) / Math.max(1, this.#watchedSteps)
  }

  #workOfHandlers({ states, reactions, last }: Run, readsAtEnd: ReadsAtEnd | undefined): number {
    const reads = this.#sumOverNodes(last, elementsOf) > FEW_ELEMENTS_MAX ? readsAtEnd?.() : undefined
    const elementsAt = (state: State): number =>
      reads ? this.#sumOverNodes(state, (node) => elementsRead(node, reads)) : 0
    let work = 0
    for (let i = 0; i < Math.min(reactions.length, CHARGED_STEPS_MAX); i++)
      if (reactions[i]! >= 0 && this.#isNew(reactions[i]!)) work += workOf(HANDLER, elementsAt(states[i]!))
    return work
  }

  #workOfActions({ watchedSteps = [] }: Run): { taken: number; tried: number } {
    let [taken, tried] = [0, 0]
    for (const { local, calls } of watchedSteps) {
      const areNew = calls.map(({ key }) => this.#isNew(key))
      const elements = areNew.includes(true) ? this.#elementsOfVariables(local) : 0
      tried += areNew.filter(Boolean).length * workOf(ACTION, elements)
      if (areNew.at(-1)) taken += workOf(TAKEN_ACTION, elements)
      this.#tries += calls.length
      this.#drawnTries += calls.filter(({ isDrawn }) => isDrawn).length
    }
    this.#watchedSteps += watchedSteps.length
    return { taken: WATCH_STRIDE * taken, tried: WATCH_STRIDE * tried }
  }

  #isNew(call: number): boolean {
    const { size } = this.#seen
    return this.#seen.add(call).size > size
  }

  #sumOverNodes(state: State, count: (nodeState: unknown) => number): number {
    const { cluster, locals } = this.system
    return cluster.nodes.reduce((sum, _, node) => sum + count(locals.stateOf(state[node]!)), 0)
  }

  #elementsOfVariables(local: number): number {
    const values = this.system.native!.changedValues(undefined, local)
    return Math.min(
      FEW_ELEMENTS_MAX,
      values.reduce((sum: number, value) => sum + elementsOf(value), 0),
    )
  }
}
