/** Experiments on data: a property of many generated inputs, or of one measured workload. Both are functions of a seed. */

import type * as fc from 'fast-check'
import seedrandom from 'seedrandom'
import { findDraw } from '../../../../kernel/draws/index.js'
import { withThousands } from './figures.js'

export interface Table {
  readonly title: string
  readonly columns: readonly string[]
  readonly rows: readonly (readonly string[])[]
}

/** The evidence for a result: a sentence, and the tables behind it. */
export interface Exhibit {
  readonly summary: string
  readonly tables: readonly Table[]
}

export interface ExperimentFinding {
  readonly property: string
  readonly holds: boolean
  /** The basis of the result: `300 generated cases`. */
  readonly basis: string
  /** The shrunk counterexample, or the measurement. */
  readonly exhibit?: Exhibit
}

export type Experiment = (seed: number) => ExperimentFinding

const CASES = 500
/** Shrinking can stop at a local minimum, such as two rows whose keys would have to change together. */
const SHRINK_ATTEMPTS = 8

/** `violation` describes what is wrong for an input, or returns `undefined`. */
export function forAll<T>(
  property: string,
  inputs: fc.Arbitrary<T>,
  violation: (input: T) => Exhibit | undefined,
  cases = CASES,
): Experiment {
  const fails = (input: T): boolean => violation(input) !== undefined
  const shrunk = (seed: number): T[] => {
    const found = findDraw(inputs, { seed, count: cases }, fails)
    return found === undefined ? [] : [found.shrink(fails).value]
  }
  return (seed) => {
    const first = shrunk(seed)
    if (first.length === 0) return { property, holds: true, basis: `${withThousands(cases)} generated cases` }
    const others = Array.from({ length: SHRINK_ATTEMPTS - 1 }, (_, i) => shrunk(seed + i + 1))
    const exhibits = [first, ...others].flat().map((input) => violation(input)!)
    const exhibit = exhibits.reduce((best, each) => (sizeOf(each) < sizeOf(best) ? each : best))
    return { property, holds: false, basis: 'a generated case, shrunk', exhibit }
  }
}

const sizeOf = ({ tables }: Exhibit): number => JSON.stringify(tables).length

type Measurement = Exhibit & Pick<ExperimentFinding, 'holds' | 'basis'>

/** Draws a whole number from 0 to `below - 1`. */
export type Draw = (below: number) => number

export const measured =
  (property: string, measure: (draw: Draw) => Measurement): Experiment =>
  (seed) => {
    const { holds, basis, ...exhibit } = measure(drawFrom(seed))
    return { property, holds, basis, exhibit }
  }

/** Uniform: fast-check's bias towards small and extreme values would distort a measurement. */
function drawFrom(seed: number): Draw {
  const random = seedrandom.alea(String(seed))
  return (below) => Math.floor(random() * below)
}
