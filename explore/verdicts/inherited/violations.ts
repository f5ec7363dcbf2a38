/**
 * Finds a run's violation of a property, and gives it one form, whether it is a finite violation, a lasso or a stall.
 * The comparison with the base uses this for both models, and so can treat safety and liveness alike.
 */
import { isLiveness, requiresProgress } from '../../../kernel/base/property-kinds/index.js'
import type { Run } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Judge } from '../../judging/judge.js'
import { runValidatorsOf } from '../../liveness/graph/index.js'
import {
  continueStall,
  isProvedStall,
  LassoFinder,
  nonTerminationTest,
  PendingRun,
  StuckRunDetector,
} from '../../liveness/progress/index.js'
import { type RunConditionOptions, RunConditions } from './conditions.js'

export interface ViolatingRun {
  readonly type: 'finite' | 'lasso' | 'stall'
  /** It ends with the violating step, after one pass of the cycle, or in the stalled state. */
  readonly run: Run
  /** The run from which the violation was found. A lasso may continue it, in a system without a bound on timeouts. */
  readonly stem: Run
  /** For a lasso, the number of steps before its cycle. */
  readonly cycleStart?: number
  /** For a property with `forEach`, the violated instance. */
  readonly property: AnyProperty
}

export const conditionsOfViolation = (
  { run, cycleStart }: ViolatingRun,
  options?: RunConditionOptions,
): RunConditions => new RunConditions(run, cycleStart, options)

export type ViolationFinder = (run: Run) => ViolatingRun | undefined

/** The steps of the one walk that tries to avoid the goal after a run. */
const WALK_STEPS = 100

/**
 * Returns a function that finds the violation in a run of the judge's system, or in a continuation of that run. It
 * finds stalls with a quick probe, which may mistake slow progress for none, so check those with `isConfirmed`.
 */
export function violationFinder(judge: Judge, property: AnyProperty): ViolationFinder {
  const stallFinder = (instance: AnyProperty): ViolationFinder => {
    if (!requiresProgress(instance)) return () => undefined
    const seemsStalled = nonTerminationTest(instance, judge, 'quick')
    return (run) => (seemsStalled(run) ? { type: 'stall', run, stem: run, property: instance } : undefined)
  }
  if (!isLiveness(property)) {
    const findStall = stallFinder(property)
    return (found) => {
      const length = judge.failsAt(found, property)
      if (length === undefined) return findStall(found)
      const run = found.prefix(length)
      return { type: 'finite', run, stem: run, property }
    }
  }
  const validators = runValidatorsOf(property, judge)
  const finders = LassoFinder.allOf(judge.system, property).map((finder, i): ViolationFinder => {
    const [stuck, findStall] = [new StuckRunDetector([validators[i]!]), stallFinder(finder.property)]
    return (run) => {
      const pending = new PendingRun(run, validators[i]!)
      const [continued, walked] = [pending.continuationStem, pending.walkStem(run.length)]
      const lasso =
        stuck.find(run) ??
        (continued && finder.extendFairly(continued)) ??
        (walked && finder.avoidGoal(walked, run.length, WALK_STEPS))
      if (lasso === undefined) return continued && findStall(continued)
      return { type: 'lasso', run: lasso.run, stem: run, cycleStart: lasso.start, property: finder.property }
    }
  })
  return (run) => finders.reduce<ViolatingRun | undefined>((found, find) => found ?? find(run), undefined)
}

/** Whether a stall withstands a probe of full length. Other violations need no confirmation. */
export const isConfirmed = ({ type, run, property }: ViolatingRun, judge: Judge): boolean =>
  type !== 'stall' || nonTerminationTest(property, judge, 'full')(run)

/**
 * Whether the base's finding is enough to excuse the changed model's. A stall that is not proved may be no violation at
 * all, so it excuses only another stall.
 */
export const accountsFor = (ofBase: ViolatingRun, { type }: ViolatingRun): boolean =>
  ofBase.type !== 'stall' || type === 'stall' || isProvedStall(continueStall(ofBase.run, ofBase.property))
