import { afterEach, expect, test, vi } from 'vitest'
import { Diagnostics, GuardScope, guardState } from '../../kernel/guards/index.js'
import { currentHost } from '../host/index.js'
import { runWithinCpuTime } from './watchdog.js'

afterEach(() => vi.restoreAllMocks())

/** Makes the thread get this share of a core, on which the action needs `neededMs` of CPU time. */
function simulateLoad(share: number, neededMs: number): void {
  const { threads } = currentHost()
  let cpuMs = 0
  vi.spyOn(threads, 'cpuMs').mockImplementation(() => cpuMs)
  vi.spyOn(threads, 'runWithTimeout').mockImplementation((action, timeoutMs) => {
    cpuMs += Math.min(neededMs, share * timeoutMs)
    if (neededMs <= share * timeoutMs) return action()
    throw Object.assign(new Error('timed out'), { code: 'ERR_SCRIPT_EXECUTION_TIMEOUT' })
  })
}

test.each([1, 0.5, 0.1, 0.02])('the result depends on the CPU time alone, with %d of a core', (share) => {
  simulateLoad(share, 900)
  expect(runWithinCpuTime(() => 'done', 1_000)).toEqual({ result: 'done' })
  simulateLoad(share, 1_100)
  expect(runWithinCpuTime(() => 'done', 1_000)).toHaveProperty('slowCode')
})

test('names the function that never returns, and leaves its scope', () => {
  const scope = new GuardScope('leader.receive.ack', new Diagnostics())
  const spin = (): void => {
    guardState.scope = scope
    for (;;);
  }
  expect(runWithinCpuTime(spin, 20)).toEqual({ slowCode: 'leader.receive.ack' })
  expect(guardState.scope).toBeUndefined()
})
