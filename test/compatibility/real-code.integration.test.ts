/** What release 0846deb stored for real servers and implementations, with its programs and its adapters unchanged. */
import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { faultline, folder } from '../cli/run.js'
import { readSnapshot, unpack } from './calls.js'
import { checkpointFiles, resumeCommand } from './checkpoints.js'

const { files } = readSnapshot('0846deb')
const traces = Object.keys(files).filter((path) => path.startsWith('real-code-traces/'))

function project(more = {}) {
  const cwd = unpack(folder(), { ...files, ...more })
  symlinkSync(fileURLToPath(new URL('../../node_modules', import.meta.url)), join(cwd, 'node_modules'))
  return cwd
}

test('the snapshot has traces of PostgreSQL, Redis, an adapter process and an adapter in process', () => {
  const models = traces.map((path) => /\/([^.]+)/.exec(path)![1])
  expect(new Set(models)).toEqual(new Set(['idempotency', 'stock', 'python-commit', 'delta-crdts-deltas']))
})

test.each(traces)('reproduces %s', async (path) => {
  const replayed = await faultline(['replay', path], { cwd: project() })
  expect(replayed).toMatchObject({ code: 1, stdout: expect.stringMatching(/✗ reproduced/) })
})

test('resumes the checkpoint of a simulation', async () => {
  const cwd = project(checkpointFiles('checkout'))
  const result = JSON.parse((await faultline(resumeCommand('checkout.check.ts --config fixed'), { cwd })).stdout)
  expect(result).toMatchObject({ verdict: 'valid', distinct: 19_760, generated: 45_055, resumed: { states: 3_850 } })
})
