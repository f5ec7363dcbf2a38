/**
 * A leap of n ticks is n ticks, so a property that reads the time is judged on the ticks within a leap.
 *
 * A short leap is judged at every tick. A long one may have billions, so it is judged at its first and its last tick, and around its
 * *landmarks*. Those are the times with which the property is likely to compare the time: zero or a number in the state, plus or minus a
 * constant of the configuration or of the property's code, or the total of those in one of its comparisons. Each judged tick is a real one,
 * so a leap is never blamed wrongly. A tick may be missed, which is why no proof rests on a leap.
 */
import { isStepProperty } from '../../kernel/base/property-kinds/index.js'
import { declarationOf } from '../../kernel/guards/index.js'
import { EVENT, type Json, kindOf, type State, type System, toJson } from '../../kernel/index.js'
import { ticksOf } from '../../kernel/system/time/index.js'
import { constantsIn, usedByModel, usedByProperty } from '../../kernel/user-code/source/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'

/** Defined in pages, which have no source files. */
declare const FAULTLINE_PAGE: true | undefined

export interface LeapEffort {
  /** A leap of at most this many ticks is judged at each. */
  readonly everyTickMax: number
  /** The ticks between the ends of leaps that are judged for one property, in all leaps together. */
  readonly innerTicksMax: number
}

/** With this effort, the answer for a leap does not depend on what was judged before. It covers an hour in seconds. */
export const FULL_EFFORT: LeapEffort = { everyTickMax: 4_096, innerTicksMax: Infinity }

/** The most ticks around the landmarks of one leap that are judged. */
const LANDMARK_TICKS_MAX = 4_096

export const isLeap = (event: number): boolean => kindOf(event) === EVENT.tick && ticksOf(event) > 1

/** Finds the tick within a leap that decides one property. */
export class TickByTick {
  /** By state and length of the leap. Shrinking asks about the same leap in many candidates. */
  readonly #answers = new Map<string, number | null>()
  #offsets: readonly number[] | undefined
  #innerTicksLeft: number

  constructor(
    private readonly system: System,
    private readonly property: AnyProperty,
    private readonly effort: LeapEffort,
  ) {
    this.#innerTicksLeft = effort.innerTicksMax
  }

  /** Returns the time of the first judged tick of the leap that `decides`, which must be the same test in each call. */
  firstTime(start: State, leap: number, decides: (time: number) => boolean): number | undefined {
    const from = this.system.timeAt(start)
    const to = from + ticksOf(leap)
    const find = () => [from + 1, ...this.#innerTimes(start, from + 2, to - 1), to].find(decides) ?? null
    return this.#answers.getOrInsertComputed(`${start.join()} ${to}`, find) ?? undefined
  }

  #innerTimes(state: State, first: number, last: number): number[] {
    if (this.#innerTicksLeft <= 0) return []
    const times =
      last - first + 3 <= this.effort.everyTickMax
        ? Array.from({ length: last - first + 1 }, (_, i) => first + i)
        : this.#timesAroundLandmarks(state, first, last)
    const affordable = times.slice(0, this.#innerTicksLeft)
    this.#innerTicksLeft -= affordable.length
    return affordable.sort((a, b) => a - b)
  }

  #timesAroundLandmarks(state: State, first: number, last: number): number[] {
    this.#offsets ??= offsetsOf(this.system, this.property)
    const stored = numbersIn(contentOf(this.system, state))
    // A model may count from an epoch, which is then a constant far beyond the clock, and a part of each stored time.
    const epochs = this.#offsets.filter((offset) => offset > last)
    const sinceEpoch = stored.flatMap((time) => epochs.flatMap((epoch) => (time > epoch ? time - epoch : [])))
    const anchors = new Set([0, ...stored, ...sinceEpoch])
    const times = new Set<number>()
    for (const offset of this.#offsets)
      for (const anchor of anchors) {
        const landmark = Math.round(anchor + offset)
        for (const time of [landmark - 1, landmark, landmark + 1]) if (time >= first && time <= last) times.add(time)
        if (times.size >= LANDMARK_TICKS_MAX) return [...times]
      }
    return [...times]
  }
}

function offsetsOf({ cluster }: System, property: AnyProperty): number[] {
  const inCode = typeof FAULTLINE_PAGE === 'undefined' ? constantsOf(property) : []
  return [...new Set([0, ...inCode, ...numbersIn(toJson(cluster.config))].flatMap((each) => [each, -each]))]
}

const knownConstants = new WeakMap<AnyProperty, readonly number[]>()

/** Those of a refinement include the constants of the refined machine. */
function constantsOf(property: AnyProperty): readonly number[] {
  return knownConstants.getOrInsertComputed(property, () => {
    const own = constantsIn(usedByProperty(property.name, declarationOf(property)))
    if (!isStepProperty(property) || property.step.form !== 'refinement') return own
    const { machine: refined } = property.step
    return [...own, ...constantsIn(usedByModel(declarationOf(refined)))]
  })
}

const contentOf = ({ at, cluster, locals, messages, observers }: System, state: State): Json => [
  cluster.nodes.map((_, node) => locals.jsonOf(state[node]!)),
  observers.names.map((_, index) => observers.jsonOf(state[at.observers]!, index)),
  state.slice(at.network).map((envelope) => toJson(messages.bodyOf(envelope))),
]

function numbersIn(json: Json): number[] {
  if (typeof json === 'number') return [json]
  return typeof json === 'object' && json !== null ? Object.values(json).flatMap((part) => numbersIn(part as Json)) : []
}
