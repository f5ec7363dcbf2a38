/** A soak test of sampling: measures warm throughput, and whether memory stays bounded. */
import { performance } from 'node:perf_hooks'
import { DEPTH_DEFAULT, Sampler } from '../../explore/index.js'
import { isLiveness, propertiesFor } from '../../properties/kinds/index.js'
import { raftSuite } from '../../properties/suites/raft/suite.js'
import { cpuSeconds } from './measure.js'

interface LongRow {
  /** Wall time since the start. */
  readonly seconds: number
  readonly steps: number
  /** Throughput during this row's interval, by CPU time. */
  readonly stepsPerSecond: number
  readonly interned: number
  readonly rssBytes: number
}

const BATCH_RUNS = 1_000
const CONFIG = 'three-nodes'
const FAULTS = { crash: 1, restart: 1, loss: 1, partition: 1, heal: 1 }

/** Samples three-node Raft with faults and all safety properties on one thread. Yields a row every `every` seconds. */
export function* benchLong(seconds: number, every: number): IterableIterator<LongRow> {
  const properties = propertiesFor(raftSuite, CONFIG).filter((property) => !isLiveness(property))
  const open = properties.map(({ name }) => name)
  const sampler = new Sampler(raftSuite.protocol, properties, { config: CONFIG, faults: FAULTS })
  const begin = performance.now()
  const elapsed = () => (performance.now() - begin) / 1000
  let [start, steps] = [0, 0]
  for (let until = every; until <= seconds; until += every) {
    const [cpu, before] = [cpuSeconds(), steps]
    for (; elapsed() < until; start += BATCH_RUNS)
      steps += sampler.batch({ seed: 1, start, count: BATCH_RUNS, depth: DEPTH_DEFAULT, open }).steps
    yield {
      seconds: elapsed(),
      steps,
      stepsPerSecond: (steps - before) / (cpuSeconds() - cpu),
      interned: sampler.system.size,
      rssBytes: process.memoryUsage.rss(),
    }
  }
}
