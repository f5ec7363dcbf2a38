/** Runs npm for the tests of the packed package. */
import { expect } from 'vitest'
import { type Ended, LONG, run } from '../cli/run.js'

export const PACK = ['pack', '--ignore-scripts', '--silent', '--pack-destination']
/** By default, npm waits five minutes for a stalled request, and then over a minute to repeat one that cannot succeed. */
const FETCH = ['--fetch-timeout=45000', '--fetch-retry-mintimeout=500', '--fetch-retry-maxtimeout=2000']
export const INSTALL = ['install', '--prefer-offline', '--ignore-scripts', '--no-audit', '--no-fund', ...FETCH]

export async function succeeds(ended: Promise<Ended>): Promise<Ended> {
  const { code, stdout, stderr } = await ended
  expect(code, code === null ? 'it was killed, or did not end in time' : `${stdout}\n${stderr}`).toBe(0)
  return ended
}

export const npm = (cwd: string, args: readonly string[]) => succeeds(run('npm', args, { cwd, ...LONG }))
