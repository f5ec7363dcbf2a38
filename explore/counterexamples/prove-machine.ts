/** Searches a machine for a shorter counterexample with its own engine, and converts the result to a run of its adapter. */
import { ModelError, type System, systemKind } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { machineTraceOf, runOfMachineTrace } from '../../traces/machine/index.js'
import { coveredSteps } from '../exhaustive/explicit/conclude.js'
import { searchOf } from '../exhaustive/sound-search.js'
import {
  PROOF_CALL_WORK,
  PROOF_STATES,
  type ProofOptions,
  SETUP_WORK,
  type ShorterRunSearch,
  willExceedLimit,
} from './proof-budget.js'

/** This engine finds a state several times as fast as that of a protocol. */
const STATE_WORK = 0.25
/** The first states of any search need many calls, so their cost predicts nothing until this much work, or this part of it, is spent. */
const WARM_UP = { work: 50_000, part: 1 / 12 }
/** A search of costly states is given up more readily, since a wrong guess would waste seconds. */
const GROWTH_PART = 3 / 4
/** The most work of one search, for each state of its limit. A limit below the default counts as that. */
const WORK_PER_STATE = 4
/** An outcome of a wide action takes a call, and mostly stores a new value. */
const OUTCOME_WORK = 2 * PROOF_CALL_WORK

/** `length` counts the steps of the adapter, which may need one to choose the initial state. */
export function searchMachine(
  system: System,
  length: number,
  property: AnyProperty,
  { states, budget, shouldStop, searchWorkers }: ProofOptions,
): ShorterRunSearch {
  const { protocol, configName, config } = system.cluster
  const depth = length - systemKind(system).setupSteps(system)
  const workMax = Math.min(WORK_PER_STATE * Math.max(states, PROOF_STATES), budget?.workLeft('search') ?? Infinity)
  const warmUp = Math.min(WARM_UP.work, WARM_UP.part * workMax)
  const search = searchOf(protocol, [property], {
    system: { config: configName ?? config },
    limits: { depth, states },
    // One action may have more outcomes than the whole budget pays for, and no poll comes between them.
    wideWorkMax: Math.min(states, Math.floor(workMax / OUTCOME_WORK)),
    searchWorkers,
  })
  let work = 0
  const findObstacle = (): string | undefined => {
    if (shouldStop?.()) return 'stopped'
    const { levels, set, cut } = search.search
    // Workers may call actions past the state limit, and the result must not depend on them.
    if (cut !== undefined) return undefined
    work = STATE_WORK * set.size + PROOF_CALL_WORK * search.report().handlerCalls
    if (willExceedLimit(levels, depth, states)) return 'too many states'
    const isHopeless = work > warmUp && willExceedLimit(levels, depth, (set.size * workMax) / work, GROWTH_PART)
    if (work <= workMax && !isHopeless) return undefined
    work = workMax
    return 'too much work'
  }
  try {
    const report = search.run(findObstacle)
    if (report.isTooWide) work = workMax
    const isCovered = coveredSteps(report) >= depth - 1
    // A step from the last level is one too many.
    if ((report.findings[0]!.length ?? Infinity) > depth) return { isShortest: isCovered, states: report.distinct }
    const trace = machineTraceOf(search.counterexample(property.name, { modelFile: null }))
    const { run, stuckAt } = runOfMachineTrace(trace, system)
    // A step of the engine may have more outcomes than the adapter can list.
    if (stuckAt !== undefined) return { isShortest: false, states: report.distinct }
    return { isShortest: isCovered && run.length >= length, states: report.distinct, run, isRunShortest: true }
  } catch (error) {
    // A model error on another path does not invalidate this counterexample.
    if (!(error instanceof ModelError)) throw error
    return { isShortest: false, states: search.report().distinct }
  } finally {
    budget?.spend('search', SETUP_WORK + work)
    search.release()
  }
}
