/** A source of random numbers for walks other than the numbered random runs. */
import seedrandom from 'seedrandom'
import type { RandomSource } from './schedulers/index.js'

export function seededSource(seed: string): RandomSource {
  const random = seedrandom(seed)
  return { nextInt: (min, max) => min + Math.floor(random() * (max - min + 1)) }
}
