/** Finds the state component that grows fastest, which is the one to bound when a search does not end. */
import type { RowModel } from '../../engine/rows.js'
import { mostValuesFirst, type StoredStates, type ValueCount } from '../../engine/value-counts.js'

export interface ComponentGrowth {
  readonly part: string
  /** Distinct values when there were `states[0]` states. */
  readonly from: number
  /** Distinct values when there were `states[1]` states. */
  readonly to: number
  readonly states: readonly [number, number]
  /** Set if no component grows any more, so new states only combine known values. `part` is then the largest. */
  readonly settled?: true
}

interface GrowthSample {
  readonly states: number
  readonly sizes: Readonly<Record<string, number>>
}

/** A component that grows by less than this factor while the state count doubles counts as saturated. */
const GROWTH_MIN = 1.1

/** Whether a search is still running, or a limit has ended it. */
export const isUnfinished = (end: string): boolean => ['running', 'stop', 'states', 'depth'].includes(end)

export const isGrowing = (from: number, to: number): boolean => to >= GROWTH_MIN * Math.max(1, from)

/** Returns the component with the largest relative growth, or the largest component if none grew. */
function fastestAmong(components: readonly ComponentGrowth[]): ComponentGrowth {
  const factorOf = ({ from, to }: ComponentGrowth): number => to / Math.max(1, from)
  const fastest = components.reduce((most, next) => (factorOf(next) > factorOf(most) ? next : most))
  if (isGrowing(fastest.from, fastest.to)) return fastest
  return { ...components.reduce((most, next) => (next.to > most.to ? next : most)), settled: true }
}

export class GrowthLog {
  /** One sample per doubling of the state count. */
  marks: readonly GrowthSample[] = []

  /** With `countsValues`, each sample also has the values of each field. */
  constructor(
    readonly model: Pick<RowModel, 'sizes' | 'fieldValues' | 'variableValues'>,
    readonly countsValues = false,
  ) {}

  /** Reports the current state count. Takes constant time unless the count has doubled. */
  record(states: number): void {
    if (states < 2 * (this.marks.at(-1)?.states ?? 0)) return
    const fields = (this.countsValues && this.model.fieldValues?.()) || []
    const sizes = Object.fromEntries([...this.model.sizes(), ...fields.map(({ part, values }) => [part, values])])
    this.marks = [...this.marks, { states, sizes }]
  }

  /** Compares with the time when the state count was at most half. Returns `undefined` if there are too few states. */
  fastest(states: number): ComponentGrowth | undefined {
    const mark = this.#markBefore(states)
    if (!mark) return undefined
    const sizes = [...this.model.sizes()]
    return fastestAmong(
      sizes.map(([part, to]) => ({ part, from: mark.sizes[part] ?? 0, to, states: [mark.states, states] })),
    )
  }

  /** Says why a search that has not finished is large. `stored` are its states, if they may be read now. */
  explain(states: number, stored?: StoredStates): { fastest?: ComponentGrowth; distinctValues?: ValueCount[] } {
    if (!this.countsValues) return {}
    const { sizes = {} } = this.#markBefore(states) ?? {}
    const fields = this.model.fieldValues?.().map((each) => ({
      ...each,
      ...(Object.hasOwn(sizes, each.part) && { earlier: sizes[each.part]! }),
    }))
    if (fields !== undefined) return { distinctValues: mostValuesFirst(fields) }
    const variables = (stored && this.model.variableValues?.(stored)) ?? []
    // The sizes of a machine are those of its declared domains, which never grow.
    const grown = variables.flatMap(({ part, values: to, earlier: from }): ComponentGrowth[] =>
      from === undefined ? [] : [{ part, from, to, states: [Math.ceil(states / 2), states] }],
    )
    return grown.length === 0 ? {} : { fastest: fastestAmong(grown), distinctValues: mostValuesFirst(variables) }
  }

  #markBefore(states: number): GrowthSample | undefined {
    return this.marks.findLast((earlier) => earlier.states * 2 <= states)
  }
}
