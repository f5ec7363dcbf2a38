/** Compares the message delays and the messages of a changed model with those of its base, in sampled runs without faults. */
import { type AnyProtocol, System, type SystemOptions } from '../../../kernel/index.js'
import { measureRun, type RunCost } from './timed-run.js'

/** The least and the greatest value in the sampled runs. Other runs may lie outside. */
export interface SampledRange {
  readonly min: number
  readonly max: number
}

export interface CostDifference {
  /** The `f` of the successful operations that were measured; null for whole runs. */
  readonly operation: string | null
  /** Message delays from invocation to response, or messages between nodes. */
  readonly measure: 'delays' | 'messages'
  readonly changed: SampledRange
  readonly base: SampledRange
  /** The number of runs of each model. */
  readonly sampledRuns: number
}

export interface MeasuredModel {
  readonly protocol: AnyProtocol
  readonly options: SystemOptions
}

/** Most changes leave most configurations as they were, so a few runs decide whether to make them all. */
const SCREENING_RUNS = 16
const RUNS = 100
/**
 * Two samples of one distribution often differ in their extremes. So one model must leave the other's range in this many runs,
 * which seldom happens by chance.
 */
const OUTLYING_RUNS_MIN = 10
/** Ends the runs of a model with periodic timers and no bound of its own. */
const TIMEOUTS_MAX = 10

/** Returns nothing after a stop. Throws `ModelError` if a model cannot run. */
export function compareCosts(changed: MeasuredModel, base: MeasuredModel, shouldStop: () => boolean): CostDifference[] {
  const [ownSystem, baseSystem] = [measuredSystem(changed), measuredSystem(base)]
  const [own, others]: [RunCost[], RunCost[]] = [[], []]
  for (let index = 0; index < RUNS; index++) {
    if (shouldStop() || (index === SCREENING_RUNS && differences(own, others, 1).length === 0)) return []
    own.push(measureRun(ownSystem, index))
    others.push(measureRun(baseSystem, index))
  }
  return differences(own, others, OUTLYING_RUNS_MIN)
}

function measuredSystem({ protocol, options }: MeasuredModel): System {
  const { definition } = protocol
  // Repeated delivery stands for faults, and observers cannot affect a run.
  const network = { ...definition.network, delivery: 'once' } as const
  const measured = { ...protocol, definition: { ...definition, network, observers: {} } }
  const system = new System(measured, { ...options, checkPurity: false })
  if (system.cluster.budgets.timeout !== Infinity) return system
  return new System(measured, {
    ...options,
    checkPurity: false,
    faults: { ...system.cluster.budgets, timeout: TIMEOUTS_MAX },
  })
}

type Quantity = Pick<CostDifference, 'operation' | 'measure'>

/** A run with a response that the other model never gave has done other work: an abort is no cheaper commit. */
function comparableWith(others: readonly RunCost[], runs: readonly RunCost[]): RunCost[] {
  const known = new Set(others.flatMap(({ responses }) => responses))
  return runs.filter(({ responses }) => responses.every((response) => known.has(response)))
}

function differences(ownRuns: readonly RunCost[], baseRuns: readonly RunCost[], outlyingMin: number): CostDifference[] {
  const [own, others] = [comparableWith(baseRuns, ownRuns), comparableWith(ownRuns, baseRuns)]
  return quantitiesOf([...own, ...others]).flatMap((quantity) => {
    const [ownValues, baseValues] = [valuesByRun(own, quantity), valuesByRun(others, quantity)]
    // The larger of two samples would leave the range of the smaller one by chance.
    const size = Math.min(ownValues.length, baseValues.length)
    const countOutside = (runs: readonly number[][], { min, max }: SampledRange): number =>
      runs.slice(0, size).filter((values) => values.some((value) => value < min || value > max)).length
    const [changed, base] = [rangeOf(ownValues.flat()), rangeOf(baseValues.flat())]
    const outlying = Math.max(countOutside(ownValues, base), countOutside(baseValues, changed))
    return outlying < outlyingMin ? [] : { ...quantity, changed, base, sampledRuns: ownRuns.length }
  })
}

function quantitiesOf(runs: readonly RunCost[]): Quantity[] {
  const names = [...new Set(runs.flatMap(({ operations }) => operations.map(({ f }) => f)))].sort()
  const delays = names.map((operation): Quantity => ({ operation, measure: 'delays' }))
  // A timer may send for an operation what the other model sends at once, so only whole runs are comparable then.
  const counted = runs.some(({ hasBackgroundMessages }) => hasBackgroundMessages) ? [null] : names
  return [...delays, ...counted.map((operation): Quantity => ({ operation, measure: 'messages' }))]
}

/** Leaves out the runs that were cut short, which would look cheap, and those in which no such operation succeeded. */
const valuesByRun = (runs: readonly RunCost[], { operation, measure }: Quantity): number[][] =>
  runs
    .filter(({ isFinished, hasPending }) => isFinished || (measure === 'delays' && !hasPending))
    .map(({ messages, operations }) =>
      operation === null ? [messages] : operations.filter(({ f }) => f === operation).map((each) => each[measure]),
    )
    .filter((values) => values.length > 0)

const rangeOf = (values: readonly number[]): SampledRange => ({ min: Math.min(...values), max: Math.max(...values) })
