/** Calls an adapter's fault hooks on a seeded schedule, and records them as `start-NAME` and `stop-NAME`. */
import seedrandom from 'seedrandom'
import type { Value } from '../../kernel/base/index.js'
import { type Redactor, UsageError } from '../../runner/platform/index.js'
import type { FaultContext } from './adapter.js'
import { callWithTimeout, describeThrown, HOOK_TIMEOUT_MS, type Latch } from './calls.js'
import type { RecordingSession } from './client.js'

export interface FaultSchedule {
  /** Names of the adapter's faults. */
  readonly faults: readonly string[]
  /** The mean length of a fault, and of the healthy period before it. */
  readonly faultIntervalMs: number
  readonly seed: number
}

/**
 * Alternates healthy periods and single faults until `end` is set. Each round injects every fault once, in random
 * order. No fault is active when the promise settles, unless its `stop` hook failed.
 *
 * @returns how often each fault was injected
 * @throws UsageError if a hook throws or times out
 */
export async function injectFaults(
  session: RecordingSession,
  { faults, faultIntervalMs, seed }: FaultSchedule,
  end: Latch,
): Promise<Record<string, number>> {
  const random = seedrandom.alea(`schedule ${seed}`)
  // Hooks have their own generator, so that they cannot shift the schedule.
  const context: FaultContext = { ...session.context, random: seedrandom.alea(`faults ${seed}`) }
  const period = () => end.sleep(faultIntervalMs * (0.75 + random() / 2))
  const counts = Object.fromEntries(faults.map((name) => [name, 0]))
  const round: string[] = []
  while (faults.length > 0) {
    await period()
    if (end.isSet) break
    if (round.length === 0) round.push(...faults)
    const name = round.splice(Math.floor(random() * round.length), 1)[0]!
    try {
      await callHook(session, name, 'start', context)
    } catch (error) {
      await callHook(session, name, 'stop', context).catch(() => {})
      throw error
    }
    // A fault that took effect only after the workload ended has tested nothing.
    if (!end.isSet) counts[name]! += 1
    await period()
    await callHook(session, name, 'stop', context)
  }
  return counts
}

async function callHook(
  { adapter, writer, redact }: RecordingSession,
  name: string,
  hook: 'start' | 'stop',
  context: FaultContext,
): Promise<void> {
  let result: unknown
  try {
    const timeoutMs = Math.max(HOOK_TIMEOUT_MS, context.timeoutMs)
    result = await callWithTimeout(timeoutMs, () => adapter.faults![name]![hook](context))
  } catch (error) {
    throw new UsageError(`cannot ${hook} the fault ${name}: ${redact(describeThrown(error))}`)
  }
  writer.fault(`${hook}-${name}`, asRecorded(result, redact))
}

/** Hooks may return anything by accident, such as a child process. Only plain data is recorded. */
function asRecorded(result: unknown, redact: Redactor, depth = 3): Value | undefined {
  if (typeof result === 'string') return redact(result)
  if (typeof result === 'boolean' || Number.isSafeInteger(result)) return result as Value
  if (typeof result !== 'object' || result === null || depth === 0) return undefined
  const inner = (each: unknown) => asRecorded(each, redact, depth - 1) ?? null
  if (Array.isArray(result)) return result.map(inner)
  if (Object.getPrototypeOf(result) !== Object.prototype) return undefined
  return Object.fromEntries(Object.entries(result).map(([field, each]) => [field, inner(each)]))
}
