/** Turns a violating run into a shrunk, explained trace. */

import { isLiveness, isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import { catchModelError, type Json, ModelError, type Run, System, toJson } from '../../kernel/index.js'
import { listedRun } from '../../kernel/internal.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import {
  type FailingSystem,
  type OperationFreedom,
  type ScenarioChanges,
  type Trace,
  type TraceOrigin,
  type UnshrunkScenario,
  unshrunkScenarioOf,
} from '../../traces/index.js'
import { neededStepsOf, type ShrinkBudget, withEarlierOptions } from '../../traces/shrink/index.js'
import type { SearchWorkers } from '../engine/engine.js'
import { confirmViolation } from '../following/confirm.js'
import { Judge } from '../judging/judge.js'
import { checkedTrace } from '../judging/recorded.js'
import { extendedLassoTrace, stallTrace } from '../liveness/progress/index.js'
import { backgroundCostOf } from '../walks/background.js'
import { type MinimisedRun, minimiseCounterexample } from './minimise.js'
import { shrinkBudgetFor } from './proof-budget.js'
import { isSimplerVerified, simplerDeclarationFor } from './simplification.js'

/**
 * With background work, shrinking may try this many candidates divided by the cube of its cost. Light polling is then
 * shrunk in full, while a job queue, whose candidates take up to a second each and rarely fail, gets about ten.
 */
const BACKGROUND_CANDIDATES = 8_000
/** The same for a process, by the square of the cost of its start, which most candidates repeat. */
const PROCESS_CANDIDATES = 40_000

interface CounterexampleOptions extends ShrinkLimits {
  readonly seed: number
  /** Index of the random run; null if guided search found it. */
  readonly run: number | null
  readonly modelFile: string | null
}

interface ShrinkLimits {
  /**
   * State budget of the search for a shorter run, which starts once the run is 1-minimal. If that search completes, the
   * result is proved shortest for its scenario. Default: 0, no search.
   */
  readonly proofStates?: number
  /**
   * Receives the 1-minimal trace before the search starts, since the model may hang during the search. For a simulation,
   * it first receives the unshrunk one.
   */
  readonly onUnproved?: (trace: Trace) => void
  readonly shouldStop?: () => boolean
  /** Pays for all passes and searches. Default: a new one, which grows with `proofStates`. */
  readonly budget?: ShrinkBudget
  /** Worker threads for the search. Default: none. */
  readonly searchWorkers?: SearchWorkers | undefined
}

/**
 * Shrinks and explains a run that violates the property, ends in a stall, or continues into a lasso. The trace is validated by two
 * step-by-step replays before it is returned.
 */
export function buildCounterexample(
  found: Run,
  property: AnyProperty,
  judge: Judge,
  options: CounterexampleOptions,
): Trace {
  const { seed, run, modelFile, ...limits } = options
  if (isLiveness(property)) return extendedLassoTrace(found, property, options)
  if (isQuiescenceProperty(property) && judge.failsAt(found, property) === undefined)
    return stallTrace(found, property, options)
  return shrunkTrace(found, property, judge, { ...limits, modelFile, origin: { seed, run, steps: found.length } })
}

interface ShrunkTraceOptions extends ShrinkLimits {
  readonly origin: TraceOrigin
  readonly modelFile: string | null
  /** The scenario that the shrunk one is reported against. Default: the one in which the run was found. */
  readonly unshrunk?: UnshrunkScenario
  /** Only removes steps and operations. Any other simplification may turn a new anomaly into a known one. */
  readonly keepsCause?: boolean
}

/** Like `buildCounterexample`, for a run of any origin, such as one loaded from a trace. */
export function shrunkTrace(found: Run, property: AnyProperty, judge: Judge, options: ShrunkTraceOptions): Trace {
  const { origin, modelFile, unshrunk, proofStates = 0, onUnproved, keepsCause, ...limits } = options
  const { system } = judge
  const budget = limits.budget ?? shrinkBudgetFor(proofStates)
  // The costly passes run in one listed workload, so "shortest" refers to that.
  if (system.cluster.isOpen) {
    const failsAt = (run: Run) => judge.failsAt(run, property)
    const listed = listedRun(keepsCause ? found : withEarlierOptions(found, failsAt, limits.shouldStop, budget))
    const scenario = unshrunk ?? unshrunkScenarioOf(system)
    return shrunkTrace(listed, property, new Judge(listed.system), { ...options, budget, unshrunk: scenario })
  }
  const cost = backgroundCostOf(system)
  const { startCost = 1, hasProcesses } = system.cluster.protocol.definition.runtime ?? {}
  let candidatesLeft = Math.min(
    cost === 1 ? Infinity : BACKGROUND_CANDIDATES / cost ** 3,
    startCost === 1 ? Infinity : PROCESS_CANDIDATES / startCost ** 2,
  )
  const shouldStop = () => candidatesLeft-- <= 0 || limits.shouldStop?.() === true
  const judges = new Map([[system, judge]])
  const failsAt = (run: Run) => judges.get(run.system)!.failsAt(run, property)
  const failingSystemOf = (smaller: System): FailingSystem => {
    judges.set(smaller, new Judge(smaller))
    return { system: smaller, failsAt }
  }
  const declared = scenarioChangesOf(system, property, failingSystemOf)
  const changes = keepsCause ? onlyRemovingOperations(declared) : declared
  const toTrace = ({ run, isMinimal, proof }: MinimisedRun) =>
    checkedTrace(run, property, judges.get(run.system)!, {
      modelFile,
      minimality: !isMinimal ? 'unshrunk' : proof?.isShortest ? 'shortest' : '1-minimal',
      origin,
      unshrunk: unshrunk ?? unshrunkScenarioOf(system),
      ...(proof === undefined ? {} : { searched: { states: proof.states, among: proof.among } }),
      // 1-minimal means that the removal of each step was tried.
      ...(isMinimal ? { needs: neededStepsOf(run, failsAt) } : {}),
    })
  const minimise = (allowed: ScenarioChanges): MinimisedRun =>
    minimiseCounterexample(found, { system, failsAt }, allowed, property, {
      ...limits,
      budget,
      ...(cost > 1 && { shouldStop }),
      // Most new candidates start the process again, and the quadratic passes would have most of them.
      ...(hasProcesses && startCost > 1 && { isQuick: true }),
      proofStates,
      showsSameBug: (run) => showsBugOf(system, run, property),
      ...(keepsCause && { isQuick: true, proofStates: 0 }),
      ...(onUnproved === undefined ? {} : { onUnproved: (simplified) => onUnproved(toTrace(simplified)) }),
    })
  // One candidate of a simulated program may outlast the grace period that follows a time limit.
  if (onUnproved !== undefined && system.cluster.protocol.definition.runtime !== undefined) {
    const stopped = { proofStates: 0, budget, shouldStop: () => true }
    onUnproved(toTrace(minimiseCounterexample(found, { system, failsAt }, changes, property, stopped)))
  }
  const smallest = minimise(changes)
  const isSameBug = showsBugOf(system, smallest.run, property)
  return toTrace(isSameBug ? smallest : minimise({ ...changes, simplerConfigs: () => [] }))
}

/** A smaller configuration may violate the property for a reason of its own, which would mislead the reader. */
function showsBugOf({ cluster }: System, shrunk: Run, property: AnyProperty): boolean {
  const { protocol, config, budgets, lastTick, stream } = cluster
  const { config: smaller, workload, isWorkloadReplaced } = shrunk.system.cluster
  if (sameJson(smaller, config) || isSimplerVerified(protocol, property)) return true
  const operations = isWorkloadReplaced && workload !== null ? { workload } : {}
  const original = catchModelError(
    () => new System(protocol, { config, faults: budgets, lastTick, stream, ...operations }),
  )
  return original instanceof System && confirmViolation(shrunk, property, new Judge(original)) !== undefined
}

/** The allowed scenario reductions (see `simpler` in protocols), and a factory for the reduced systems. */
function scenarioChangesOf(
  { cluster }: System,
  property: AnyProperty,
  failingSystemOf: (system: System) => FailingSystem,
): ScenarioChanges {
  const simpler = simplerDeclarationFor(cluster.protocol, property)
  return {
    systemFor: ({ config, workload }) => {
      try {
        // Keep the original fault budgets, even if the smaller configuration declares others.
        const options = {
          config,
          faults: cluster.budgets,
          lastTick: cluster.lastTick,
          stream: cluster.stream,
          ...(workload === null ? {} : { workload }),
        }
        const system = new System(cluster.protocol, options)
        return sameJson(system.cluster.config, config) ? failingSystemOf(system) : undefined
      } catch (error) {
        if (error instanceof ModelError) return undefined
        throw error
      }
    },
    simplerConfigs: (config) => (simpler?.configs?.(config as never) ?? []) as readonly object[],
    operations: operationFreedomOf(property, simpler?.operations),
  }
}

export const onlyRemovingOperations = ({
  systemFor,
  operations,
}: Omit<ScenarioChanges, 'simplerConfigs'>): ScenarioChanges => ({
  systemFor,
  simplerConfigs: () => [],
  operations: operations === 'independent' ? 'optional' : operations,
})

/** A `finally` property may depend on the whole workload, so by default its operations are kept. */
export function operationFreedomOf(
  { kind }: AnyProperty,
  declared: 'optional' | 'independent' | undefined,
): OperationFreedom {
  return declared ?? (isQuiescenceProperty({ kind }) ? 'as they are' : 'begun')
}

const sameJson = (a: object, b: object): boolean => JSON.stringify(toJson(a)) === JSON.stringify(toJson(b) as Json)
