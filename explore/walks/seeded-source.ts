/** A source of random numbers for the walks that are no numbered run. */
import seedrandom from 'seedrandom'
import type { RandomSource } from './schedulers/index.js'

export function seededSource(seed: string): RandomSource {
  const random = seedrandom(seed)
  return { nextInt: (min, max) => min + Math.floor(random() * (max - min + 1)) }
}
