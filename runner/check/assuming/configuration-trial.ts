/** The trial of statements in one configuration: a short check of the properties that could show the same bug. */
import { isLiveness, isReachability } from '../../../kernel/base/property-kinds/index.js'
import { type AnyProperty, propertiesFor } from '../../../properties/kinds/index.js'
import type { Statements } from '../../loading/statements.js'
import { expected, type Target } from '../../loading/targets.js'
import type { JobRunner } from '../../workers/deadline.js'
import type { CheckInputs } from '../check-state.js'
import { largestPlan } from '../group-plans.js'
import type { CheckFlags } from '../options.js'
import type { SharedLimits } from '../sampling-plan.js'
import { TargetCheck } from '../target-check.js'
import { keepProperties, separateLiveness } from '../target-outcome.js'
import { targetAssuming } from './trial-targets.js'

/** The user is waiting for the counterexample, so a trial gets a few times the work of a quick check, and no more. */
const EFFORT = { runs: 200, states: 10_000 }

function trialTarget(given: Target, statements: Statements, violated: string, config = given.config): Target {
  const target = targetAssuming({ ...given, config, scripts: [] }, statements)
  // The design may fail in any other way once a guarantee is given up, and weaker properties then take its place.
  if (statements.accepted !== undefined) {
    const contract = propertiesFor(target.suite, config).filter(({ name, lemma }) => name !== violated && !lemma)
    return separateLiveness({ ...target, properties: contract })
  }
  const mayShowSameBug = (each: AnyProperty): boolean =>
    config === given.config &&
    expected(target, each) === 'holds' &&
    !(each.lemma || isLiveness(each) || isReachability(each))
  return keepProperties(target, (each) => each.name === violated || mayShowSameBug(each))
}

export const configurationTrial =
  ({ pool, stop }: JobRunner, target: Target, limits: SharedLimits): NonNullable<CheckInputs['checkAssuming']> =>
  (statements, violated, config) => {
    const trial = trialTarget(target, statements, violated, config)
    const { seed, depth, faults } = limits
    const cost = target.protocol.definition.runtime?.stepCost ?? 1
    const [runs, states] = [Math.ceil(EFFORT.runs / cost), Math.ceil(EFFORT.states / cost)]
    const flags = { seed, depth, runs, states, workers: 1, quick: true, bail: true, database: false } as CheckFlags
    const plan = largestPlan(flags, [], false)
    const goal = { ...plan.goal, makesAllRuns: false }
    return new TargetCheck({ pool, stop, target: trial, plan: { ...plan, faults, goal } }).run()
  }
