/** Finds a counterexample for tests of advice, by sampling or else by exhaustive search. */
import { searchOf } from '../../explore/exhaustive/index.js'
import { buildCounterexample, DEPTH_DEFAULT, Sampler } from '../../explore/index.js'
import { type AnyProperty, isLiveness, type Suite } from '../../properties/kinds/index.js'
import type { Trace } from '../../traces/index.js'
import { releaseAfterTest } from '../searches/release.js'

/** The trace is not shrunk, since a recheck does not depend on that. */
export function findCounterexample({ protocol }: Suite, config: string | object, property: AnyProperty): Trace {
  const options = { modelFile: null, shouldStop: () => true }
  const sampler = new Sampler(protocol, [property], { config })
  for (let start = 0; start < 5_000 && !isLiveness(property); start += 10) {
    const { run } = sampler.batch({ seed: 1, start, count: 10, depth: DEPTH_DEFAULT, open: [property.name] })
      .findings[0]!
    if (run !== undefined)
      return buildCounterexample(sampler.runAt(1, run, DEPTH_DEFAULT), property, sampler.judge, {
        ...options,
        seed: 1,
        run,
      })
  }
  const search = releaseAfterTest(searchOf(protocol, [property], { system: { config }, limits: { states: 1_000_000 } }))
  if (search.run().findings[0]!.length === undefined) throw new Error(`no violation of '${property.name}' was found`)
  return search.counterexample(property.name, options)
}
