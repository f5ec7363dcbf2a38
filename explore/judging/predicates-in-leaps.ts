/** Judges the predicate of a property on the states that a leap passes through, and ends a run at the tick that decides a property. */
import { classifyProperty, isReachability } from '../../kernel/base/property-kinds/index.js'
import type { Memoised, Run, State, System } from '../../kernel/index.js'
import { tickEvent } from '../../kernel/system/time/index.js'
import type { AnyStepProperty } from '../../properties/internal.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { isLeap, type LeapEffort, TickByTick } from './tick-by-tick.js'

/** The part of a `Judge` that is needed here. */
interface StateJudge {
  readonly system: System
  readonly leapEffort: LeapEffort
  answer(property: AnyProperty, state: State): boolean | string
  isQuiescent(state: State, property: AnyProperty): boolean
  memosOf(property: AnyProperty): readonly Memoised<boolean | string>[]
  stepsOf(property: AnyStepProperty): { violatingTime(before: State, leap: number): number | undefined }
}

export class PredicatesInLeaps {
  readonly #ticks = new Map<AnyProperty, TickByTick>()

  constructor(private readonly judge: StateJudge) {}

  /** `found` is the first of the run's own states that decides the property. Returns the end of an earlier leap that does, or else `found`. */
  firstIndex(run: Run, property: AnyProperty, found: number | undefined): number | undefined {
    if (this.judge.system.cluster.clock === null) return found
    const { states, choices } = run
    for (let i = 0; i < (found ?? choices.length); i++) {
      const { event } = choices[i]!
      if (isLeap(event) && this.#decidingTime(states[i]!, event, property) !== undefined) return i + 1
    }
    return found
  }

  /** If the last step is a leap in which a tick decides the property, returns the run with that leap ended there. */
  untilDecidingTick(run: Run, property: AnyProperty): Run {
    const { system, length, states, choices } = run
    if (length === 0 || !isLeap(choices[length - 1]!.event)) return run
    const before = states[length - 1]!
    const time = this.#decidingTime(before, choices[length - 1]!.event, property)
    if (time === undefined || time === system.timeAt(run.last)) return run
    const shorter = run.prefix(length - 1)
    shorter.take({ event: tickEvent(time - system.timeAt(before)), alternative: 0 })
    // A shorter leap may be judged at more of its ticks.
    return this.untilDecidingTick(shorter, property)
  }

  #decidingTime(before: State, leap: number, given: AnyProperty): number | undefined {
    const { judge } = this
    const { system } = judge
    const { judgedOn, property } = classifyProperty(given)
    if (judgedOn === 'steps') return judge.stepsOf(property).violatingTime(before, leap)
    // A tick changes no history, and no liveness search leaps.
    if (judgedOn === 'histories' || judgedOn === 'behaviours') return undefined
    if (!judge.memosOf(property).some((memo) => memo.reads(before, system.at.time))) return undefined
    const decides = (state: State): boolean =>
      (judge.answer(property, state) === true) === isReachability(property) &&
      (judgedOn === 'states' || judge.isQuiescent(state, property))
    const ticks = this.#ticks.getOrInsertComputed(property, () => new TickByTick(system, property, judge.leapEffort))
    return ticks.firstTime(before, leap, (time) => decides(system.withTime(before, time)))
  }
}
