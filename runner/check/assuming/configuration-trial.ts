/** The trial of statements in one configuration: a short check of the properties that could show the same bug. */
import { isLiveness, isReachability } from '../../../kernel/base/property-kinds/index.js'
import type { AnyProperty } from '../../../properties/index.js'
import { expected, type Target } from '../../loading/targets.js'
import type { JobRunner } from '../../workers/deadline.js'
import type { CheckInputs } from '../check-state.js'
import { largestPlan } from '../group-plans.js'
import type { CheckFlags } from '../options.js'
import type { SharedLimits } from '../sampling-plan.js'
import { TargetCheck } from '../target-check.js'
import { keepProperties } from '../target-outcome.js'
import { targetAssuming } from './trial-targets.js'

/** The user is waiting for the counterexample, so a trial gets a few times the work of a quick check, and no more. */
const EFFORT = { runs: 200, states: 10_000 }

export const configurationTrial =
  ({ pool, stop }: JobRunner, target: Target, limits: SharedLimits): NonNullable<CheckInputs['checkAssuming']> =>
  (statements, violated) => {
    const isJudged = (each: AnyProperty): boolean =>
      each.name === violated ||
      (expected(target, each) === 'holds' && !(each.lemma || isLiveness(each) || isReachability(each)))
    const trial = targetAssuming(keepProperties({ ...target, scripts: [] }, isJudged), statements)
    const { seed, depth, faults } = limits
    const cost = target.protocol.definition.runtime?.stepCost ?? 1
    const [runs, states] = [Math.ceil(EFFORT.runs / cost), Math.ceil(EFFORT.states / cost)]
    const flags = { seed, depth, runs, states, workers: 1, quick: true, bail: true, database: false } as CheckFlags
    const plan = largestPlan(flags, [], false)
    const goal = { ...plan.goal, makesAllRuns: false }
    return new TargetCheck({ pool, stop, target: trial, plan: { ...plan, faults, goal } }).run()
  }
