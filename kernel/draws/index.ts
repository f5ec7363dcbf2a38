/**
 * Draws and shrinks the values of fast-check's arbitraries. Its own runners return promises, and a search cannot wait for one.
 * Value number `n` of a seed is the one that `fc.assert` generates for its run `n`.
 */

import * as fc from 'fast-check'
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus'

/** The values of a seed from number `start`, which is 0 by default. */
export interface DrawRange {
  readonly seed: number
  readonly start?: number
  readonly count: number
}

export interface Drawn<T> {
  readonly index: number
  readonly value: T
  /** Takes the first smaller value that `fails`, until there is none. `shrinks` counts those that it took. */
  shrink(fails: (value: T) => boolean): { readonly value: T; readonly shrinks: number }
}

type Generator = ReturnType<typeof xorshift128plus>

/**
 * Reaching value `n` of a seed takes `n` jumps, so a search in batches would be quadratic in its runs. The generator at the farthest start
 * is therefore kept for the next batch. An earlier start, such as that of a run to be shrunk, leaves it there.
 */
let farthest: { readonly seed: number; readonly position: number; readonly generator: Generator } | undefined

function generatorAt(seed: number, position: number): Generator {
  const kept = farthest?.seed === seed ? farthest : undefined
  const from = kept !== undefined && kept.position <= position ? kept : undefined
  const generator = from?.generator.clone() ?? xorshift128plus(seed)
  for (let at = from?.position ?? 0; at < position; at++) generator.jump()
  if (position > (kept?.position ?? 0)) farthest = { seed, position, generator: generator.clone() }
  return generator
}

/** Returns the first value that `isWanted`, and generates none after it. */
export function findDraw<T>(
  arbitrary: fc.Arbitrary<T>,
  { seed, start = 0, count }: DrawRange,
  isWanted: (value: T) => boolean,
): Drawn<T> | undefined {
  // A property is never run here. It biases each value by its number, and keeps what shrinking needs.
  const property = fc.property<[T]>(arbitrary, () => true)
  const generator = generatorAt(seed | 0, start)
  return withDefaultSettings(() => {
    for (let index = start; index < start + count; index++) {
      generator.jump()
      const drawn = property.generate(new fc.Random(generator), index)
      const [value] = drawn.value
      if (isWanted(value)) return { index, value, shrink: (fails) => shrink(property, drawn, fails) }
    }
    return undefined
  })
}

export function drawValues<T>(arbitrary: fc.Arbitrary<T>, range: DrawRange): T[] {
  const values: T[] = []
  findDraw(arbitrary, range, (value) => {
    values.push(value)
    return false
  })
  return values
}

function shrink<T>(
  property: fc.Property<[T]>,
  failing: fc.Value<[T]>,
  fails: (value: T) => boolean,
): ReturnType<Drawn<T>['shrink']> {
  return withDefaultSettings(() => {
    let smallest = failing
    for (let shrinks = 0; ; shrinks++) {
      const smaller = property.shrink(smallest).find(({ value }) => fails(value[0]))
      if (smaller === undefined) return { value: smallest.value[0], shrinks }
      smallest = smaller
    }
  })
}

/** An arbitrary that is built during a draw reads the sizes of `fc.configureGlobal`, but a result must depend only on its seed. */
function withDefaultSettings<T>(action: () => T): T {
  const settings = fc.readConfigureGlobal()
  fc.resetConfigureGlobal()
  try {
    return action()
  } finally {
    fc.configureGlobal(settings)
  }
}
