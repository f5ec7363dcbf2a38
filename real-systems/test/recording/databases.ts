/** Checks that every built-in database must pass. */
import { expect, onTestFinished } from 'vitest'
import { databaseAdapter } from '../../recording/databases/index.js'
import { TcpProxy } from '../../servers/proxy.js'
import { recordTrial, type TrialOptions } from './run.js'

/** Generous, so that a loaded machine makes no operation indeterminate. */
export const PATIENT = { timeout: 60_000, operations: 100 } as const

export async function expectWorkloadsPass(url: string, flags: TrialOptions = {}): Promise<void> {
  for (const workload of databaseAdapter(url, {}).workloads) {
    const { verdict, reason, recording, warnings } = await recordTrial(url, { ...PATIENT, ...flags, workload })
    expect({ workload, verdict, reason, warnings }).toEqual({ workload, verdict: 'valid', warnings: [] })
    expect(recording.indeterminate).toBe(0)
  }
}

/**
 * Drops the replies to five requests that commit a transaction. Each must be indeterminate, and be sent
 * once: a retry would write twice, and `fail` would be an aborted read.
 */
export async function expectLostRepliesIndeterminate(
  port: number,
  urlAt: (port: number) => string,
  commit: RegExp,
  flags: TrialOptions = {},
) {
  const proxy = await TcpProxy.start(port)
  onTestFinished(() => proxy.close())
  let commits = 0
  const isCommit = (request: Buffer) => commit.test(request.toString('latin1'))
  // The first commits belong to the setup and the initial read.
  const dropped = (async () => {
    for (let i = 0; i < 5; i += 1) await proxy.dropReplyTo((request) => isCommit(request) && ++commits % 6 === 0)
  })()
  const result = await recordTrial(urlAt(proxy.port), { ...PATIENT, clients: 2, ...flags })
  expect([result.verdict, result.reason, result.recording.indeterminate]).toEqual(['valid', undefined, 5])
  await dropped
  return result
}

/** Records with new seeds until the check fails, and returns the reason. Real interleavings are not reproducible. */
export async function findViolation(url: string, flags: TrialOptions, name: RegExp): Promise<string | undefined> {
  for (let seed = 1; seed <= 10; seed += 1) {
    const { verdict, reason, anomalies = [] } = await recordTrial(url, { ...PATIENT, operations: 600, ...flags, seed })
    const found = [reason, ...anomalies.map((each) => each.name)].join(' ')
    if (verdict === 'invalid' && name.test(found)) return found
  }
  return undefined
}
