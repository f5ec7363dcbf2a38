/** The reads before and after a workload. */
import { sameValue } from '../../checkers/history/index.js'
import { UsageError } from '../../runner/platform/index.js'
import { describeThrown, type Latch } from './calls.js'
import { RECONNECT_PAUSE_MS, RecordingClient, type RecordingSession } from './client.js'
import type { RecordingPlan } from './plan.js'
import { initialResult, type WorkloadGenerator } from './workloads.js'

/** How long final reads are retried after faults, while the system recovers. */
const RECOVERY_MS = 30_000
const INITIAL_BALANCE_ATTEMPTS = 5

export interface ReadScope {
  readonly session: RecordingSession
  readonly source: WorkloadGenerator
  /** Ends the reads early. */
  readonly aborted: Latch
}

/**
 * Data of an earlier run would look like an anomaly. The bank checker also takes the accounts and the total from the
 * first read, so that one must succeed.
 */
export async function expectInitialState(
  { session, source, aborted }: ReadScope,
  client: RecordingClient,
): Promise<void> {
  const isBank = session.context.workload === 'bank'
  for (const { final: _, ...read } of source.finalReads()) {
    let outcome = await client.execute(read)
    for (let left = isBank ? INITIAL_BALANCE_ATTEMPTS : 1; outcome.type !== 'ok' && left > 1; left -= 1)
      if (!aborted.isSet) outcome = await client.execute(read)
    if (outcome.type !== 'ok' && (!isBank || aborted.isSet)) return
    const expected = initialResult(read)
    if (outcome.type === 'ok' && sameValue(outcome.value!, expected)) continue
    session.writer.discard()
    const got = outcome.type === 'ok' ? JSON.stringify(outcome.value) : describeThrown(outcome.error ?? outcome.type)
    const hint = isBank ? 'setup must create context.balances' : 'keep the keys of each run under context.namespace'
    throw new UsageError(
      `expected ${JSON.stringify(expected)} from ${JSON.stringify(read)} before the first write, got ${session.redact(got)}: ${hint}`,
    )
  }
}

/** Retries each read on new connections. If one never succeeds, the history shows that, and cannot pass. */
export async function readFinalState({ session, source, aborted }: ReadScope, plan: RecordingPlan): Promise<void> {
  const { faults, timeoutMs } = plan
  const patienceMs = faults.length > 0 ? Math.max(RECOVERY_MS, timeoutMs) : timeoutMs
  let index = 0
  let client = new RecordingClient(session, index)
  try {
    for (const read of source.finalReads()) {
      const deadline = performance.now() + patienceMs
      while (!aborted.isSet && (await client.execute(read)).type !== 'ok') {
        if (performance.now() >= deadline) return
        await client.disconnect()
        await aborted.sleep(RECONNECT_PAUSE_MS)
        client = new RecordingClient(session, ++index % plan.clients)
      }
    }
  } finally {
    await client.disconnect()
  }
}
