/** The flags of `faultline record`, their defaults, and their validation against an adapter. */
import type { FormatDefaults } from '../../checkers/history/index.js'
import { checkNamed } from '../../runner/history/index.js'
import { SEED_DEFAULT } from '../../runner/options/index.js'
import { UsageError, unknownName } from '../../runner/platform/index.js'
import { TIMER_MAX_MS } from '../../runner/workers/index.js'
import type { Adapter, SystemGuarantee, WorkloadName } from './adapter.js'
import { describeThrown } from './calls.js'
import type { FaultSchedule } from './fault-schedule.js'
import type { RecordFlags } from './options.js'
import { checksIsolation, RECORDING_WORKLOADS, WORKLOAD_NAMES } from './workloads.js'

export interface DatabaseFlags {
  readonly isolation?: string | undefined
  /** `primary` or `replica`. */
  readonly readFrom?: string | undefined
}

export interface RecordingPlan extends FaultSchedule {
  readonly system: string
  readonly workload: WorkloadName
  readonly clients: number
  /** The workload ends at whichever of these limits comes first. At least one is set. */
  readonly durationMs: number | undefined
  readonly operations: number | undefined
  readonly rate: number | undefined
  readonly timeoutMs: number
  readonly file: string | undefined
  /** The default file name, without its extension. */
  readonly fileStem: string
  /** The first line of the history. */
  readonly settings: FormatDefaults
}

const DEFAULTS = { clients: 8, timeoutMs: 5000, durationMs: 5000, operations: 5000, faultIntervalMs: 3000 } as const
/** Runs with faults are limited by time, so the rate bounds the size of their histories. */
const RATE_WITH_FAULTS = 400
const WORKLOAD_ALIASES: Readonly<Record<string, WorkloadName>> = {
  cas: 'compare-and-set',
  'cas-register': 'compare-and-set',
  append: 'list-append',
}

/** Normalises `REPEATABLE READ`, `repeatable_read` and `RepeatableRead` to `repeatable-read`. */
export const toKebabCase = (name: string): string =>
  name
    .trim()
    .replace(/([a-z])([A-Z])/g, '$1-$2')
    .replace(/[\s_-]+/g, '-')
    .toLowerCase()

/** Throws `UsageError` for flags that do not fit each other or the adapter. Connects to nothing. */
export function planRecording(adapter: Adapter, flags: RecordFlags): RecordingPlan {
  const system = adapter.name ?? 'adapter'
  const workload = selectWorkload(adapter, system, flags.workload)
  const { check: promised, notes = [] } = guaranteeOf(adapter, workload)
  const { check: fallback, model } = RECORDING_WORKLOADS[workload]
  const check = selectCheck(workload, flags.check ?? promised ?? fallback)
  const faults = selectFaults(adapter, system, flags.nemesis ?? [])
  const { clients = DEFAULTS.clients, seed = SEED_DEFAULT, timeout: timeoutMs = DEFAULTS.timeoutMs } = flags
  const { duration, operations, nemesisInterval: faultIntervalMs = DEFAULTS.faultIntervalMs } = flags
  for (const [name, ms] of Object.entries({ duration, timeout: timeoutMs, 'nemesis interval': faultIntervalMs }))
    if (ms !== undefined && !(ms >= 1 && ms <= TIMER_MAX_MS / 2))
      throw new UsageError(`expected a ${name} from 1 ms to 12 days, got ${ms} ms`)
  const isLimited = duration !== undefined || operations !== undefined
  const hasFaults = faults.length > 0
  // Two rounds of faults, each with its healthy period.
  const defaultMs = hasFaults ? (4 * faults.length + 1) * faultIntervalMs : DEFAULTS.durationMs
  return {
    ...{ system, workload, clients, seed, timeoutMs, faults, faultIntervalMs },
    durationMs: isLimited ? duration : Math.min(defaultMs, TIMER_MAX_MS),
    operations: isLimited || hasFaults ? operations : DEFAULTS.operations,
    rate: flags.rate ?? (hasFaults ? RATE_WITH_FAULTS : undefined),
    file: flags.history,
    fileStem: `${system
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .slice(0, 40)}-${workload}`,
    settings: {
      check,
      ...(model === undefined ? {} : { model }),
      recording: { system, workload, seed, clients, notes },
    },
  }
}

function selectWorkload({ workloads }: Adapter, system: string, given: string | undefined): WorkloadName {
  if (given === undefined) return workloads[0]!
  const name = toKebabCase(given)
  const workload = WORKLOAD_NAMES.find((each) => each === name || each === WORKLOAD_ALIASES[name])
  if (workload === undefined) throw unknownName('workload', given, WORKLOAD_NAMES)
  if (workloads.includes(workload)) return workload
  throw new UsageError(`expected a workload that ${system} implements (${workloads.join(', ')}), got ${workload}`)
}

function guaranteeOf(adapter: Adapter, workload: WorkloadName): SystemGuarantee {
  let guarantee: SystemGuarantee
  try {
    guarantee = adapter.guarantee?.(workload) ?? {}
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(`guarantee failed: ${describeThrown(error)}`)
  }
  const { check = '', notes = [], ...rest } = guarantee
  const isValid = typeof check === 'string' && Array.isArray(notes) && notes.every((note) => typeof note === 'string')
  if (isValid && typeof guarantee === 'object' && !(guarantee instanceof Promise) && Object.keys(rest).length === 0)
    return guarantee
  throw new UsageError(`expected guarantee to return { check, notes }, such as { check: 'snapshot-isolation' }`)
}

function selectCheck(workload: WorkloadName, given: string): string {
  const spelled = toKebabCase(given)
  const fitting = (check: string) => WORKLOAD_NAMES.filter((name) => RECORDING_WORKLOADS[name].checks.includes(check))
  const check = fitting(spelled).length > 0 ? spelled : checkNamed(given)
  const workloads = fitting(check)
  if (workloads.includes(workload)) return check
  const checks = checksIsolation(workload) ? 'an isolation level' : RECORDING_WORKLOADS[workload].checks.join(', ')
  const hint = workloads.length === 0 ? '' : `, which needs --workload ${workloads.join(' or ')}`
  throw new UsageError(`expected a check that fits the workload ${workload} (${checks}), got ${check}${hint}`)
}

function selectFaults(adapter: Adapter, system: string, names: readonly string[]): readonly string[] {
  const known = Object.keys(adapter.faults ?? {})
  for (const name of names) {
    if (known.length === 0) throw new UsageError(`cannot inject ${name}: ${system} has no fault hooks`)
    if (!known.includes(name)) throw unknownName('fault', name, known, { where: `of ${system}` })
  }
  return [...new Set(names)]
}
