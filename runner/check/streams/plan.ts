/**
 * Decides how many further streams of random values a target gets, and how much work on each.
 *
 * A bug that needs an unlikely draw asks for many streams, and one that needs a rare order of events asks for much work
 * on each. So the work falls with the number of the stream: the first ones go deep, and the later ones are only samples.
 * All limits grow with those of the check, so more effort never tries less.
 */
import type { Target } from '../../loading/targets.js'
import type { SamplingPlan } from '../sampling-plan.js'

/** So many streams show a choice with a chance of 0.3 almost always, and one with a chance of 0.1 in four programs of five. */
const STREAMS_MAX = 16
/** Even the shortest check gets these. */
const STREAMS_MIN = 2
/**
 * The runs of a check that pay for one stream. A real server must execute every step again on a new stream, which
 * costs far more than a further run on a known one.
 */
const RUNS_PER_STREAM = { program: 2, server: 13 }
/** Stream k gets the limits of the check, divided by k times these. */
const DIVISORS = { runs: 8, states: 4 }

/** The limits of the streams from 1 on. */
export function streamPlans({ protocol }: Target, plan: SamplingPlan): SamplingPlan[] {
  const runs = Math.min(plan.runs, plan.quick?.runs ?? Infinity)
  const states = Math.min(plan.searchStates, plan.quick?.states ?? Infinity)
  const price = RUNS_PER_STREAM[protocol.definition.runtime?.servers === undefined ? 'program' : 'server']
  const length = Math.min(STREAMS_MAX, Math.max(STREAMS_MIN, Math.ceil(runs / price)))
  return Array.from({ length }, (_, i) => {
    const searchStates = Math.ceil(states / (DIVISORS.states * (i + 1)))
    return {
      ...plan,
      runs: Math.ceil(runs / (DIVISORS.runs * (i + 1))),
      searchStates,
      livenessStates: { initial: searchStates, max: searchStates },
      restrictionStates: 0,
      skipsSymbolic: true,
      extendsSearch: false,
      guided: undefined,
      // Only a trace says on which stream its run was found, so every finding gets one.
      goal: { ...plan.goal, isSurvey: false, drawsExpected: true },
      // The worker that has begun a stream has its steps cached.
      window: 1,
    }
  })
}
