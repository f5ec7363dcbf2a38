/** Looks in random runs for violations that an inherited expectation does not excuse, behind one that it does. */
import type { Trace } from '../../traces/index.js'
import type { wireTarget } from '../loading/wire-target.js'
import { awaitJob, SHRINK_GRACE } from '../workers/deadline.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import { type DecidedTarget, inheritedExpectation, needsComparison } from './inherited.js'

interface ComparedRuns {
  readonly wire: ReturnType<typeof wireTarget>
  readonly seed: number
  readonly depth: number
}

/** Returns the counterexamples that should replace the excused ones, by property name. */
export async function findMaskedViolations(
  pool: WorkerPool,
  { target, properties, counterexamples }: DecidedTarget,
  { wire, seed, depth }: ComparedRuns,
  stop: Stop,
): Promise<ReadonlyMap<string, Trace>> {
  const excused = properties.filter(
    ({ name, verdict }) =>
      needsComparison(target, name) &&
      inheritedExpectation(target, name, verdict, counterexamples.get(name))?.status === 'applies',
  )
  if (stop.reason() !== undefined) return new Map()
  const found = await Promise.all(
    excused.map(async ({ name }): Promise<[string, Trace][]> => {
      const job = pool.run({ type: 'masked', target: wire, request: { property: name, seed, depth } })
      const result = await awaitJob(pool, job, stop, SHRINK_GRACE)
      return 'lost' in result || result.answer === null ? [] : [[name, result.answer]]
    }),
  )
  return new Map(found.flat())
}
