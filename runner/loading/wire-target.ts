/** Converts a target to a serialisable form for workers, and back. */
import { recordFailures } from '../../explore/analyses/assertions/index.js'
import { schedulerDefault } from '../../explore/index.js'
import { type AnyProtocol, System, type SystemOptions } from '../../kernel/index.js'
import type { StepFailureKind } from '../../kernel/vocabulary/assertions/index.js'
import { assertionsPlaceholder } from '../../properties/internal.js'
import { ASSERTIONS_HOLD } from '../../properties/kinds/failures/index.js'
import type { AnyProperty, Suite } from '../../properties/kinds/index.js'
import { registerCopies } from './copies.js'
import { applicableFaults, type FaultBudgets } from './fault-budgets.js'
import { type ProtocolReference, protocolIn } from './find-protocol.js'
import { freshCopyOf } from './fresh-copy.js'
import { suiteAssuming } from './statements.js'
import { suitesOf, type Target } from './targets.js'

export interface WireTarget {
  readonly reference: ProtocolReference
  readonly config: string | object
  readonly faults: FaultBudgets
  readonly workload?: Target['workload']
  /** Set for a generated world, for raised bounds, and for the trial of advice. Such a job is no part of the work on a configuration of the check. */
  readonly isWorld?: true
  /**
   * Loads a copy of the model's files, and leaves the model itself untouched: the one copy that a worker keeps, or a new one. Code
   * that collects values in a closure is impure, but the direct runs notice that only while it still meets new values. So all work
   * that comes before them must use a copy.
   */
  readonly copy?: 'kept' | 'new' | undefined
  /** Raises the clock's horizon to this tick. */
  readonly lastTick?: number | undefined
  /** The stream of random values. Default: 0. */
  readonly stream?: number | undefined
  /** Name of the scheduler. */
  readonly scheduler: string
  readonly properties: readonly string[]
  /** Loads the model in which this kind of failure is a step, with the property that it violates as the only one. */
  readonly records?: StepFailureKind
}

/** `scheduler` may be omitted for jobs that do not sample. */
export function wireTarget(
  target: Target & Pick<WireTarget, 'stream' | 'copy'>,
  faults: FaultBudgets,
  scheduler = schedulerDefault.name,
): WireTarget {
  const { reference, config, workload, lastTick, stream, copy, properties, isWorld } = target
  return {
    reference,
    config,
    faults: applicableFaults(target, faults),
    ...(workload && { workload }),
    ...((isWorld || reference.assuming) && { isWorld: true }),
    ...(lastTick && { lastTick }),
    ...(stream && { stream }),
    ...(copy && { copy }),
    scheduler,
    properties: properties.map(({ name }) => name),
  }
}

interface WorkerModel {
  readonly suite: Suite
  readonly protocol: AnyProtocol
  readonly properties: readonly AnyProperty[]
  readonly options: SystemOptions & Pick<WireTarget, 'config'>
}

/** By the suite of which each is a copy. */
const keptCopies = new WeakMap<Suite, Promise<Map<string, Suite>>>()

/** Throws if a copy is wanted, and the files cannot be evaluated twice. */
async function suitesFor({ reference, copy }: WireTarget): Promise<Map<string, Suite>> {
  const suites = await suitesOf(reference.file, reference.suite)
  if (copy === undefined) return suites
  const load = async (): Promise<Map<string, Suite>> => {
    const suite = await freshCopyOf(reference)
    if (suite === undefined) throw new Error(`expected the suite ${reference.suite} in a copy of its file, got none`)
    return registerCopies(new Map([[reference.suite, suite]]))
  }
  return copy === 'new' ? load() : keptCopies.getOrInsertComputed(suites.get(reference.suite)!, load)
}

export async function loadWireTarget(target: WireTarget): Promise<WorkerModel> {
  const { reference, config, faults, workload, lastTick, stream, properties } = target
  const suites = await suitesFor(target)
  const suite = suiteAssuming(suites.get(reference.suite)!, reference.assuming)
  const protocol = reference.assuming === undefined ? protocolIn(suites, reference) : suite.protocol
  const options = {
    config,
    ...(faults === undefined ? {} : { faults }),
    ...(workload && { workload }),
    ...(lastTick && { lastTick }),
    ...(stream && { stream }),
  }
  if (target.records !== undefined) {
    const recording = recordFailures(target.records, protocol, () => new System(protocol, options))
    return { suite, protocol: recording.protocol, properties: [recording.property], options }
  }
  const isListed = suite.properties.some(({ name }) => name === ASSERTIONS_HOLD)
  const known = isListed ? suite.properties : [...suite.properties, assertionsPlaceholder]
  return { suite, protocol, properties: known.filter(({ name }) => properties.includes(name)), options }
}
