/** Evaluates the undecided properties along the rollouts of a guided search. */

import {
  type ClassifiedProperty,
  classifyProperty,
  isLiveness,
  isReachability,
} from '../../../kernel/base/property-kinds/index.js'
import { mayBeQuiescent, type State } from '../../../kernel/index.js'
import { undecidedWaitIn } from '../../../kernel/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { violatingExit } from '../../judging/constraint-exits.js'
import { type Judge, needsEveryPrefix, type PropertyAnswer } from '../../judging/judge.js'
import { AnswerProbe, CycleTables, isSameState, LassoFinder } from '../../liveness/progress/index.js'
import { InvariantCache } from './invariant-cache.js'
import { type Path, type PathStep, pathToArray, replayPath } from './path.js'

/** A run that violates a property, reaches a `sometimes`, or continues into a lasso (see `LassoFinder`). */
export interface GuidedFinding {
  readonly property: string
  readonly path: readonly PathStep[]
  /** Steps that the search had taken. A search with the same seed and this budget finds the same run. */
  readonly steps: number
  /** The error message, if the property threw instead of returning `false`. */
  readonly threw?: string
}

/** The first run to a state in which an operation of a program may or may not wait for ever. */
export interface GuidedWait extends Pick<GuidedFinding, 'path' | 'steps'> {
  readonly reason: string
}

/** Budget for continuing rollouts into lassos: steps per liveness property, for each step of the search. */
const CONTINUATION_SHARE = 0.5
/** The same for the repair of unfair cycles, whose steps are mostly cached. */
const REPAIR_SHARE = 2

type OpenProperty = ClassifiedProperty<AnyProperty> & { readonly isGoal: boolean }

const classified = (property: AnyProperty): OpenProperty => ({
  isGoal: isReachability(property),
  ...classifyProperty(property),
})

export class Monitor {
  findings: GuidedFinding[] = []
  /** By property: the reason why its checker returned `unknown` on some history. */
  readonly undecided = new Map<string, string>()
  wait: GuidedWait | undefined
  readonly #lassos = new Map<string, { readonly finder: LassoFinder; repairSteps: number }[]>()
  /** All liveness properties continue the same rollouts, so they share the results of handlers. */
  #cycleTables: CycleTables | undefined
  #open: readonly AnyProperty[]
  /** The open properties again, so that no step looks up their kinds. */
  #classified: readonly OpenProperty[]
  #invariants: InvariantCache | undefined

  constructor(properties: readonly AnyProperty[]) {
    this.#open = properties
    this.#classified = properties.map(classified)
  }

  get hasOpenProperties(): boolean {
    return this.#open.length > 0
  }

  /** Continues as if it had only ever evaluated these properties. Returns false if one of them is not open. */
  restrictTo(properties: readonly AnyProperty[]): boolean {
    if (!properties.every((each) => this.#open.some(({ name }) => name === each.name))) return false
    this.findings = []
    for (const name of this.undecided.keys())
      if (!properties.some((each) => each.name === name)) this.undecided.delete(name)
    this.#open = properties
    this.#classified = properties.map(classified)
    return true
  }

  releaseSystem(): void {
    this.#invariants = undefined
    this.#cycleTables?.release()
  }

  /** Call for every state. `step` leads to it, unless it is the initial state. */
  checkState(judge: Judge, state: State, path: Path, steps: number, step?: { before: State; event: number }): void {
    this.checkHistory(judge, state, path, steps, false)
    const mayRest = mayBeQuiescent(judge.system, state)
    if (this.#invariants?.judge !== judge || this.#invariants.properties !== this.#open)
      this.#invariants = new InvariantCache(judge, this.#open)
    const invariantsHold = this.#invariants.allHold(state)
    for (const { judgedOn, property, isGoal } of this.#classified) {
      switch (judgedOn) {
        case 'states':
          if (isGoal) {
            if (judge.answer(property, state) === true) this.#decide(property, { path: pathToArray(path), steps })
          } else if (!invariantsHold) this.#expectTrue(property, judge.answer(property, state), path, steps)
          break
        case 'quiescent-states': {
          if (!mayRest) break
          const wait = this.wait ? undefined : undecidedWaitIn(judge.system, state)
          if (wait !== undefined) this.wait = { path: pathToArray(path), steps, reason: wait.message }
          const isSettled = judge.holdsUnprobed(state, property) && judge.undecidedReasonOf(property) === undefined
          if (isSettled || !judge.isQuiescent(state, property)) break
          this.#expectTrue(property, judge.answer(property, state), path, steps)
          const reason = judge.undecidedReasonOf(property)
          if (reason !== undefined && !this.undecided.has(property.name)) this.undecided.set(property.name, reason)
          break
        }
        case 'steps': {
          const own = judge.stepsOf(property)
          const answer = step ? own.answer(step.before, state, step.event) : own.initialAnswer(state)
          this.#expectTrue(property, answer, path, steps)
          break
        }
        // See `checkHistory` and `checkLiveness`.
        case 'histories':
        case 'behaviours':
          break
        default:
          judgedOn satisfies never
      }
    }
    if (judge.system.native?.hasConstraint)
      for (const property of this.#open)
        this.#expectTrue(property, violatingExit(judge, property, state)?.answer ?? true, path, steps)
  }

  #expectTrue(property: AnyProperty, answer: PropertyAnswer, path: Path, steps: number): void {
    if (answer === true) return
    this.#decide(property, { path: pathToArray(path), steps, ...(typeof answer === 'string' && { threw: answer }) })
  }

  /** Call for the last state of a rollout. As with random runs, that covers the prefixes for most checkers. */
  checkHistory(judge: Judge, state: State, path: Path, steps: number, isLast = true): void {
    for (const { judgedOn, property } of this.#classified) {
      if (judgedOn !== 'histories' || !(isLast || needsEveryPrefix(property.checker))) continue
      const result = judge.verdict(property.checker, state)
      if (result.verdict === 'invalid') this.#decide(property, { path: pathToArray(path), steps })
      if (result.verdict !== 'unknown' || this.undecided.has(property.name)) continue
      const reason = new AnswerProbe(judge, property.checker).undecidedReason(state)
      if (reason !== undefined) this.undecided.set(property.name, reason)
    }
  }

  /**
   * Call for the last state of a rollout. `visited` holds its earlier states. Each property has its own
   * budgets, so that its result depends on no other property.
   */
  checkLiveness(judge: Judge, state: State, path: Path, steps: number, visited: readonly State[]): void {
    for (const property of this.#open) {
      if (!isLiveness(property)) continue
      this.#cycleTables ??= new CycleTables(judge.system)
      const searches = this.#lassos.getOrInsertComputed(property.name, () =>
        LassoFinder.allOf(judge.system, property, this.#cycleTables).map((finder) => ({ finder, repairSteps: 0 })),
      )
      // The instances of a property take turns.
      const search = searches.shift()!
      searches.push(search)
      const { finder, repairSteps } = search
      const mayExtend = finder.steps - repairSteps <= (CONTINUATION_SHARE * steps) / searches.length
      const mayRepair =
        repairSteps <= (REPAIR_SHARE * steps) / searches.length && visited.some((each) => isSameState(each, state))
      if (!(mayExtend || mayRepair) || (!mayRepair && judge.answer(finder.property, state) === true)) continue
      const stem = replayPath(judge.system, pathToArray(path))
      let lasso = mayExtend ? finder.extend(stem) : undefined
      const stepsBefore = finder.steps
      if (mayRepair) lasso ??= finder.repair(stem)
      search.repairSteps += finder.steps - stepsBefore
      if (lasso !== undefined) this.#decide(property, { path: pathToArray(path), steps })
    }
  }

  #decide(property: AnyProperty, finding: Omit<GuidedFinding, 'property'>): void {
    this.findings.push({ property: property.name, ...finding })
    this.#open = this.#open.filter((each) => each !== property)
    this.#classified = this.#classified.filter((each) => each.property !== property)
  }
}
