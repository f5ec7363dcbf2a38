/** Computes the cells of the system matrix, with the checks that also decide claims. */
import { latenciesOf } from '../../../../explore/index.js'
import { System } from '../../../../kernel/index.js'
import { namedTarget } from '../../../../runner/loading/index.js'
import type { Stop } from '../../../../runner/workers/index.js'
import type { AvailabilityCheck, ModelCheck } from '../../statements/index.js'
import {
  type CapLabel,
  COLUMN_FAULTS,
  type MatrixQuestion,
  type MatrixRow,
  type MatrixSystem,
  QUESTIONS,
  type SafetyCell,
} from '../../statements/matrix/index.js'
import { type EvidenceContext, runChecks } from '../check-claims.js'
import { outcomeBounds } from '../sentences.js'
import type { EvidenceOutcome } from '../verdict.js'
import { planCell } from './cell-checks.js'
import type { CellOutput, LabelOutput, LatencyOutput, SystemOutput, SystemRowOutput, SystemsOutput } from './result.js'

/** The checks of one cell. Availability has no `cell`, because it has no options. */
type PlannedCell = string | { readonly cell?: SafetyCell; readonly checks: readonly CellCheck[] }
type CellCheck = ModelCheck | AvailabilityCheck
type ByQuestion<T> = Readonly<Record<MatrixQuestion, T>>

async function planRow(system: MatrixSystem, row: MatrixRow): Promise<ByQuestion<PlannedCell>> {
  return {
    consistent: await planCell(system, row, 'consistent'),
    available: typeof row.available === 'string' ? row.available : { checks: [row.available] },
    durable: await planCell(system, row, 'durable'),
    powerFailure: await planCell(system, row, 'powerFailure'),
  }
}

export async function computeMatrix(
  chosen: readonly MatrixSystem[],
  context: EvidenceContext,
  onProgress: (done: number, all: number) => void,
): Promise<SystemsOutput> {
  const plans = new Map<MatrixRow, ByQuestion<PlannedCell>>()
  for (const system of chosen) for (const row of system.rows) plans.set(row, await planRow(system, row))
  const cells = [...plans.values()].flatMap((plan) => QUESTIONS.map((question) => plan[question]))
  const outcome = await runChecks(
    cells.flatMap((cell) => (typeof cell === 'string' ? [] : cell.checks)),
    context,
    onProgress,
  )
  const rowOf = async (system: MatrixSystem, row: MatrixRow): Promise<SystemRowOutput> => {
    const answers = Object.fromEntries(
      QUESTIONS.map((question) => [question, cellOf(plans.get(row)![question], outcome, system)]),
    ) as ByQuestion<CellOutput>
    const latency = await measureLatency(system, row, context.stop)
    return { setting: row.setting, ...answers, latency, label: row.label && judgeCapLabel(row.label, answers, system) }
  }
  const systems = await Promise.all(
    chosen.map(
      async (system): Promise<SystemOutput> => ({
        name: system.name,
        title: system.title,
        contract: system.isContract ?? false,
        note: system.note,
        rows: await Promise.all(system.rows.map((row) => rowOf(system, row))),
      }),
    ),
  )
  const asExpected = isAsExpected(systems.flatMap(({ rows }) => rows))
  return { seed: context.seed, asExpected, faults: COLUMN_FAULTS, systems }
}

const CONTRACT_ASSUMPTION = 'the service behaves as documented'

/** One violation decides a cell, and a yes needs every check. Every `no` has a trace; without one it is `unknown`. */
export function cellOf(
  planned: PlannedCell,
  outcomeOf: (check: CellCheck) => EvidenceOutcome,
  { isContract }: Pick<MatrixSystem, 'isContract'> = {},
): CellOutput {
  if (typeof planned === 'string') return { answer: 'not computed', reason: planned }
  const { checks, cell } = planned
  const { target, expected } = checks[0]!
  const outcomes = checks.map(outcomeOf)
  const failed = outcomes.find(({ trace }) => trace !== undefined) ?? outcomes.find(({ result }) => result !== 'holds')
  const { result, property, title, basis, command, trace } = failed ?? outcomes[0]!
  const computed = { model: target, property, title, asExpected: result === expected, command }
  if (result === 'violated')
    return trace === undefined
      ? { answer: 'unknown', reason: 'a violation was found, but its trace was not recorded' }
      : { answer: 'no', ...computed, trace }
  if (result !== 'holds') return { answer: 'unknown', reason: basis }
  const assumes = cell?.assumes ?? (isContract ? CONTRACT_ASSUMPTION : undefined)
  const searched = outcomes.every(({ isExhaustive }) => isExhaustive) ? 'proved' : 'sampled'
  return {
    answer: 'yes',
    ...computed,
    bounds: outcomes.map(outcomeBounds).join('; in another workload, '),
    evidence: assumes === undefined ? searched : 'assumed',
    assumes,
    commands: outcomes.flatMap((each) => each.command ?? []),
  }
}

/** A consistent system cannot lose an acknowledged write, so C promises durability too. CAP is silent on power failures. */
const GUARANTEES_BY_LABEL: Readonly<Record<CapLabel, readonly MatrixQuestion[]>> = {
  CP: ['consistent', 'durable'],
  AP: ['available'],
  CA: ['consistent', 'available', 'durable'],
}

export const judgeCapLabel = (
  usual: CapLabel,
  cells: ByQuestion<Pick<CellOutput, 'answer'>>,
  { labelIsForWrites }: Pick<MatrixSystem, 'labelIsForWrites'> = {},
): LabelOutput => ({
  usual,
  ...(labelIsForWrites && { scope: 'writes' }),
  contradictedBy: GUARANTEES_BY_LABEL[usual].filter(
    (question) => cells[question].answer === 'no' && !(labelIsForWrites && question === 'consistent'),
  ),
})

async function measureLatency(system: MatrixSystem, row: MatrixRow, stop: Stop): Promise<LatencyOutput> {
  const { available, latency = available, latencyDiffers = system.latencyDiffers } = row
  if (typeof latency === 'string') return { answer: 'not computed', reason: latency }
  const { target, config } = latency
  const { protocol } = await namedTarget(target, 'check', {})
  const stopped = stop.reason()
  if (stopped !== undefined) return { answer: 'unknown', reason: stopped }
  const delays = latenciesOf(new System(protocol, config === undefined ? {} : { config }))
  return Object.keys(delays).length === 0
    ? { answer: 'unknown', reason: 'no operation succeeds' }
    : {
        answer: 'measured',
        model: target,
        delays,
        ...(latencyDiffers !== undefined && { incomparable: latencyDiffers }),
      }
}

function isAsExpected(rows: readonly SystemRowOutput[]): boolean | null {
  const cells = rows.flatMap((row) => [...QUESTIONS.map((question) => row[question]), row.latency])
  if (cells.some((cell) => 'asExpected' in cell && !cell.asExpected)) return false
  return cells.some(({ answer }) => answer === 'unknown') ? null : true
}
