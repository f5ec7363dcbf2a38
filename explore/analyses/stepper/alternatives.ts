/** Counterfactuals of a run: the outcome of each alternative event, and of random continuations of each prefix. */

import { classifyProperty, isReachability } from '../../../kernel/base/property-kinds/index.js'
import {
  type ChosenEvent,
  canonicalText,
  describe,
  type Json,
  ModelError,
  type Run,
  type ScheduledEvent,
  type State,
  type System,
} from '../../../kernel/index.js'
import { drawAlternative, isDrawnAlternative, listAlternatives } from '../../../kernel/system/draws/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { ReportChoice } from '../../../traces/report/index.js'
import type { Judge } from '../../judging/judge.js'
import type { RandomSource } from '../../walks/schedulers/index.js'
import { uniform } from '../../walks/schedulers/uniform.js'
import { seededSource } from '../../walks/seeded-source.js'
import { withRestOfLeap, withSingleTick } from './leaps.js'

interface Alternative {
  readonly event: ScheduledEvent
  readonly isTaken: boolean
  /** The property's outcome if this event is followed by those remaining events that are still enabled. */
  readonly outcome: ReportChoice['outcome']
  /** Number of remaining events that were no longer enabled. */
  readonly skipped: number
}

/** Whether a run that does not violate the property has put it to the test. */
export function isJudgedOn(run: Run, given: AnyProperty, judge: Judge): boolean {
  const { judgedOn, property } = classifyProperty(given)
  switch (judgedOn) {
    case 'states':
      return !isReachability(given) || judge.reaches(run, given)
    case 'steps':
      return true
    case 'quiescent-states':
      return judge.isQuiescent(run.last, property)
    case 'histories':
      return judge.verdict(property.checker, run.last).verdict !== 'unknown'
    case 'behaviours':
      return false
  }
}

export function outcomeOfRun(run: Run, property: AnyProperty, judge: Judge): ReportChoice['outcome'] {
  if (judge.failsAt(run, property) !== undefined) return 'violated'
  return isJudgedOn(run, property, judge) ? 'holds' : 'unknown'
}

/**
 * Returns the enabled events and their outcomes, in a fixed order, for each state but the last. The work is limited to
 * `stepsMax` model steps; early states beyond that limit get `undefined`. For safety properties only.
 */
export function alternativesOf(
  run: Run,
  property: AnyProperty,
  judge: Judge,
  { stepsMax }: { readonly stepsMax: number },
): (readonly Alternative[] | undefined)[] {
  const schedule = run.schedule()
  const outcomeOf = (other: Run) => outcomeOfRun(other, property, judge)
  const own = outcomeOf(run)
  const found: (readonly Alternative[] | undefined)[] = schedule.map(() => undefined)
  let left = stepsMax
  // Work backwards, because the deciding steps are near the end.
  for (let at = run.length - 1; at >= 0; at -= 1) {
    const options = optionsAt(run.system, run.states[at]!)
    left -= options.length * (run.length - at)
    if (left < 0) break
    // Some of an action's outcomes cannot show that no other step avoids the violation.
    if (options.some(({ isSampled }) => isSampled)) continue
    const taken = takenOption(run, at, options)?.text
    found[at] = options.map(({ choice, event, text }): Alternative => {
      if (text === taken) return { event, isTaken: true, outcome: own, skipped: 0 }
      const { other, skipped } = resumeWith(run.prefix(at), choice, schedule.slice(at))
      return { event, isTaken: false, outcome: outcomeOf(other), skipped }
    })
  }
  return found
}

/** Finds a step of a run among the options of its state. A drawn step is listed under another label, with the same outcome. */
export function takenOption(
  { system, states, choices }: Run,
  at: number,
  options: readonly Option[],
): Option | undefined {
  const [state, taken] = [states[at]!, choices[at]!]
  const text = canonicalText(describe(system, state, taken) as Json)
  const hasSameOutcome = ({ choice: { event, alternative } }: Option): boolean =>
    event === taken.event && system.successor(state, event, alternative)[0] === states[at + 1]![0]
  return (
    options.find((each) => each.text === text) ??
    (isDrawnAlternative(taken.alternative) ? options.find(hasSameOutcome) : undefined)
  )
}

/**
 * Lists the distinct enabled events: protocol steps, faults, and then a leap, which thus changes no position that a link holds.
 * An action with too many outcomes gives a sample.
 */
export function optionsAt(system: System, state: State): Option[] {
  const [steps, faults]: [number[], number[]] = [[], []]
  system.enabled(state, steps, faults)
  const seen = new Set<string>()
  const leaps = steps.map((code) => withRestOfLeap(system, state, code)).filter((code) => code !== withSingleTick(code))
  return [...steps.map(withSingleTick), ...faults, ...leaps].flatMap((code) =>
    choicesOf(system, state, code).flatMap(({ choice, event, isSampled }): Option[] => {
      const text = canonicalText(event as Json)
      if (seen.has(text)) return []
      seen.add(text)
      return [{ choice, event, text, isSampled, isFault: faults.includes(code) }]
    }),
  )
}

/** Lists an event's alternatives. If its handler fails, the labels are unknown and the bare event is returned. */
function choicesOf(system: System, state: State, event: number): Omit<Option, 'text' | 'isFault'>[] {
  try {
    const { alternatives, isComplete } = listAlternatives(system, state, event)
    return alternatives.map((alternative) => {
      const choice = { event, alternative }
      return { choice, event: describe(system, state, choice), isSampled: !isComplete }
    })
  } catch (error) {
    if (!(error instanceof ModelError)) throw error
    const choice = { event, alternative: 0 }
    return [{ choice, event: describe(system, state, choice, false), isSampled: false }]
  }
}

export interface Option {
  readonly choice: ChosenEvent
  readonly event: ScheduledEvent
  readonly text: string
  readonly isFault: boolean
  /** Whether its action has further outcomes, which are not listed. */
  readonly isSampled: boolean
}

/** Extends `run` by a choice, and then by those events of `schedule` that are enabled. */
export function resumeWith(
  run: Run,
  choice: ChosenEvent,
  schedule: readonly ScheduledEvent[],
): { other: Run; skipped: number } {
  run.take(choice)
  let skipped = 0
  for (const event of schedule) {
    const next = run.resolveResumed(event)
    if (next === undefined) skipped += 1
    else run.take(next)
  }
  return { other: run, skipped }
}

interface ViolationOdds {
  /** Number of violating continuations per state, starting with the initial state. */
  readonly bad: readonly number[]
  /** Number of continuations per state. */
  readonly of: number
  /** Maximum steps beyond the length of the original run. */
  readonly beyond: number
}

const SAMPLES_MAX = 40
const SAMPLES_MIN = 10
const EXTRA_STEPS = 20

/**
 * Samples continuations of each prefix of a violating run. The result is deterministic, and is an estimate only.
 * Returns `undefined` if `stepsMax` model steps are too few.
 */
export function sampleViolationOdds(
  run: Run,
  property: AnyProperty,
  judge: Judge,
  { stepsMax }: { readonly stepsMax: number },
): ViolationOdds | undefined {
  const each = ((run.length + 2 * EXTRA_STEPS) * run.length) / 2
  const of = Math.min(SAMPLES_MAX, Math.floor(stepsMax / Math.max(1, each)))
  if (of < SAMPLES_MIN) return undefined
  const depthMax = run.length + EXTRA_STEPS
  const bad = run.states.map((_, at) => {
    if (at === run.length) return of
    const random = seededSource(`doom ${at}`)
    return Array.from({ length: of }).filter(
      () => judge.failsAt(continueRandomly(run.prefix(at), random, depthMax), property) !== undefined,
    ).length
  })
  return { bad, of, beyond: EXTRA_STEPS }
}

/** Extends `run` in place, until it has `depthMax` steps or nothing is chosen. */
export function continueRandomly(run: Run, random: RandomSource, depthMax: number, scheduler = uniform): Run {
  const policy = scheduler.begin(run.system, random, depthMax)
  let misses = 0
  while (run.length < depthMax) {
    const [steps, faults]: [number[], number[]] = [[], []]
    run.system.enabled(run.last, steps, faults)
    const chosen = steps.length + faults.length === 0 ? undefined : policy.choose(run.last, steps, faults)
    if (chosen === undefined) return run
    const event = withRestOfLeap(run.system, run.last, chosen)
    const alternative = drawAlternative(run.system, run.last, event, random)
    if (alternative !== undefined) run.take({ event, alternative })
    else if (++misses > depthMax) break
  }
  return run
}
