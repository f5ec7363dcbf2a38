/** What a check says where a real server, or the control of its clock, is not available. */

import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { findProgram } from '../../../real-systems/servers/host.js'
import { faultline, LONG } from '../../../test/cli/run.js'
import { missingClock } from '../../simulation/servers/clock.js'

function pretendPlatform(name: NodeJS.Platform): void {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue(name)
  onTestFinished(() => platform.mockRestore())
}

test('on Windows, the advice is WSL, and not to install a server', () => {
  pretendPlatform('win32')
  expect(() => findProgram('postgres')).toThrow(/run Faultline in WSL$/)
})

test('on macOS, the advice is Linux, and not to install libfaketime', () => {
  pretendPlatform('darwin')
  expect(missingClock('now()').message).toMatch(/on Linux\. Run this check in a Linux container/)
})

test('a lock with a lease is unknown without the control of the clock', async () => {
  const file = join(import.meta.dirname, '../libraries/packages/correct-lease.check.ts')
  const args = ['check', file, '--config', 'takeover', '--workers', '1', '--json']
  const { code, stdout } = await faultline(args, { ...LONG, env: { FAULTLINE_LIBFAKETIME: 'missing' } })
  expect({ code, stdout }).toEqual({ code: 2, stdout: expect.stringContaining("depends on the server's clock") })
})
