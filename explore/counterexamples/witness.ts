/** Turns a run that satisfies a `sometimes` property into a witness trace. */
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import type { Run } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import type { Trace } from '../../traces/index.js'
import { shrinkRun } from '../../traces/shrink/index.js'
import type { Judge } from '../judging/judge.js'
import { reachedTrace } from '../judging/recorded.js'

interface WitnessOptions {
  /** Both are null unless the run is one of the numbered random runs. */
  readonly seed: number | null
  readonly run: number | null
  readonly modelFile: string | null
  readonly shouldStop?: () => boolean
}

/**
 * The run must reach the property. Deterministic. Uses quick shrinking only; `check --show` finds a shortest witness.
 */
export function buildWitness(
  found: Run,
  property: AnyProperty,
  judge: Judge,
  { seed, run, modelFile, shouldStop = () => false }: WitnessOptions,
): Trace {
  if (!isReachability(property)) throw new Error(`expected a sometimes, got ${property.kind}`)
  const shrunk = shrinkRun(found, (candidate) => judge.reachedAt(candidate, property), { isQuick: true, shouldStop })
  return reachedTrace(judge.leaps.untilDecidingTick(shrunk.run, property), property, {
    modelFile,
    minimality: shrunk.isMinimal ? '1-minimal' : 'unshrunk',
    origin: { seed, run, steps: found.length },
  })
}
