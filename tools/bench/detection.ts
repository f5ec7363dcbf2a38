/** Measures how quickly each scheduler finds each planted bug. The default scheduler is chosen from this table. */

import { DEPTH_DEFAULT, Sampler, type Scheduler, schedulers } from '../../explore/index.js'
import { catalogue } from '../../properties/index.js'
import type { AnyProperty, PlantedBug } from '../../properties/kinds/index.js'
import { cpuSeconds, median } from './measure.js'

export interface Detection {
  /** Number of seeds that found the bug. */
  readonly found: number
  /** Medians over all seeds, counting a miss as `Infinity`. `seconds` is CPU time, including set-up. */
  readonly runs: number
  readonly seconds: number
}

interface DetectionRow {
  readonly bug: string
  readonly detections: readonly Detection[]
}

const BATCH_RUNS = 100

export interface NamedBug {
  /** `protocol/variant` */
  readonly name: string
  readonly bug: PlantedBug
  readonly property: AnyProperty
}

export const plantedBugsNamed = (only = ''): NamedBug[] =>
  catalogue
    .flatMap(({ protocol, variants, properties }) =>
      variants.map((bug) => ({
        name: `${protocol.name}/${bug.protocol.variant}`,
        bug,
        property: properties.find(({ name }) => name === bug.caughtBy)!,
      })),
    )
    .filter(({ name }) => name.includes(only))

/** Finds the first failing run of a seed. Caches start empty, as in a first check. A miss counts as `Infinity`. */
export function findBug({ bug, property }: NamedBug, seed: number, runsMax: number, scheduler?: Scheduler) {
  const begin = cpuSeconds()
  const sampler = new Sampler(bug.protocol, [property], { config: bug.config }, scheduler)
  for (let start = 0; start < runsMax; start += BATCH_RUNS) {
    const request = { seed, start, count: BATCH_RUNS, depth: DEPTH_DEFAULT, open: [property.name] }
    const run = sampler.batch(request).findings[0]?.run
    if (run !== undefined) return { sampler, seed, runs: run + 1, seconds: cpuSeconds() - begin }
  }
  return { sampler, seed, runs: Infinity, seconds: Infinity }
}

export const summariseDetection = (attempts: readonly Omit<Detection, 'found'>[]): Detection => ({
  found: attempts.filter(({ runs }) => runs < Infinity).length,
  runs: median(attempts.map(({ runs }) => runs)),
  seconds: median(attempts.map(({ seconds }) => seconds)),
})

/** Uses seeds 1 to `seeds`, with at most `runsMax` runs each. Yields row by row, because some take minutes. */
export function* benchDetection(seeds: number, runsMax: number, only: string | undefined): Generator<DetectionRow> {
  for (const planted of plantedBugsNamed(only)) {
    const detect = (scheduler: Scheduler) =>
      summariseDetection(Array.from({ length: seeds }, (_, i) => findBug(planted, i + 1, runsMax, scheduler)))
    yield { bug: planted.name, detections: schedulers.map(detect) }
  }
}
