/**
 * Judges a `finally` for `assertHolds` where the depth or the bounds keep every generated run from a quiescent state. `check` calls
 * that `unknown`, because it sees all runs. A test sees one at a time, so runs of a fixed seed stand in for the others.
 *
 * As long as some run judges the property, nothing beyond the bounds is looked at here, since the model may rely on them.
 */

import { findDraw } from '../../kernel/draws/index.js'
import { catchModelError, ModelError, type Run, replayEnabled, type System } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import type { Judge } from '../judging/judge.js'
import { continueStall, isProvedStall, ProgressProbe, quiescenceGoal, type Stall } from '../liveness/progress/index.js'
import { generatedDepthOf, Schedules } from '../walks/schedules.js'

export type UnreachedEnd =
  /** The continuation of the run proves a violation. */
  | { readonly type: 'violated'; readonly stall: Stall }
  /** Runs end only in violating states, too far away to be shown. */
  | { readonly type: 'too-distant' }

/** As many as fast-check makes by default. */
const SAMPLED_RUNS = 100
/** The runs that tell whether only the depth is too small. They are as long as the longest of `check`. */
const LONG_RUNS = { count: 20, depth: 6_400 }

/** Answers that hold for all runs of a system. They are kept by name, because a test may construct its property for each run. */
const answers = new WeakMap<Judge, Map<string, boolean>>()

/** Returns `undefined` if runs judge the property by themselves, or if nothing beyond them was found to violate it. */
export function unreachedEndOf(run: Run, property: AnyProperty, judge: Judge): UnreachedEnd | undefined {
  const known = answers.get(judge) ?? new Map<string, boolean>()
  answers.set(judge, known)
  const once = (question: string, answer: () => boolean): boolean =>
    known.getOrInsertComputed(JSON.stringify([question, property.name, judge.ignoredTimersOf(property)]), answer)
  const isJudged = ({ states }: Run): boolean =>
    states.findLastIndex((state) => judge.isQuiescent(state, property)) >= 0
  const generated = { count: SAMPLED_RUNS, depth: generatedDepthOf(run.system) }
  if (isJudged(run) || once('is judged', () => someRun(run.system, generated, isJudged))) return undefined

  const endsWell = (each: Run): boolean => isJudged(each) && judge.failsAt(each, property) === undefined
  const mayRelyOnBounds = (): boolean => once('ends well later', () => someRun(run.system, LONG_RUNS, endsWell))
  const stall = continueStall(run, property)
  if (isProvedStall(stall)) {
    const isWithinBounds = judge.failsAt(replayEnabled(run.system, stall.run.schedule()), property) !== undefined
    return isWithinBounds || !mayRelyOnBounds() ? { type: 'violated', stall } : undefined
  }
  const isSuspect = once('ends only violated', () => endsOnlyViolated(property, judge))
  return isSuspect && !mayRelyOnBounds() ? { type: 'too-distant' } : undefined
}

/** An error of the model ends the runs, and excuses nothing. It is for a generated run to report. */
function someRun(system: System, { count, depth }: typeof LONG_RUNS, test: (run: Run) => boolean): boolean {
  const runs = new Schedules(() => system, depth)
  const passesTest = (run: Run): boolean => catchModelError(() => test(run)) === true
  const found = catchModelError(() => findDraw(runs, { seed: 1, count }, passesTest))
  return found !== undefined && !(found instanceof ModelError)
}

/** A probe goes much further than the continuation of a stall, but keeps no run. */
function endsOnlyViolated(property: AnyProperty, judge: Judge): boolean {
  const canEnd = (holds: boolean): boolean =>
    new ProgressProbe(judge, quiescenceGoal(property, holds), 'full', 'some').probe(judge.system.initial) ===
    'reachable'
  return !canEnd(true) && canEnd(false)
}
