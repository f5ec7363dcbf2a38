/** What the releases stored for real servers, services and implementations, with their programs and adapters unchanged. */
import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { faultline, folder } from '../cli/run.js'
import { readSnapshot, unpack } from './calls.js'
import { checkpointFiles, resumeCommand } from './checkpoints.js'

const MODELS_BY_RELEASE = {
  // PostgreSQL, Redis, an adapter process and an adapter in process.
  '0846deb': ['idempotency', 'stock', 'python-commit', 'delta-crdts-deltas'],
  // A saga of two web services, each with its own PostgreSQL.
  '093e52b': ['buggy'],
  // The lock kit, on Redis.
  '795cd54': ['no-lease'],
  // A consumer of the partitioned log that is evicted.
  '714009e': ['s3-sink'],
}

function project(release: string, more = {}): string {
  const cwd = unpack(folder(), { ...readSnapshot(release).files, ...more })
  symlinkSync(join(import.meta.dirname, '../../node_modules'), join(cwd, 'node_modules'))
  return cwd
}

describe.each(Object.entries(MODELS_BY_RELEASE))('release %s', (release, models) => {
  const traces = Object.keys(readSnapshot(release).files).filter((path) => path.startsWith('real-code-traces/'))

  test('the snapshot has traces of each of its models', () => {
    expect(new Set(traces.map((path) => /\/([^.]+)/.exec(path)![1]))).toEqual(new Set(models))
  })

  test.each(traces)('reproduces %s', async (path) => {
    const replayed = await faultline(['replay', path], { cwd: project(release) })
    expect(replayed).toMatchObject({ code: 1, stdout: expect.stringMatching(/✗ reproduced/) })
  })
})

test('the traces of release 714009e have an eviction', () => {
  const { files } = readSnapshot('714009e')
  expect(files['real-code-traces/s3-sink.buggy.no-loss.json']).toMatch(/"type": ?"eviction"/)
})

test('resumes the checkpoint of a simulation', async () => {
  const cwd = project('0846deb', checkpointFiles('checkout'))
  const result = JSON.parse((await faultline(resumeCommand('checkout.check.ts --config fixed'), { cwd })).stdout)
  expect(result).toMatchObject({ verdict: 'valid', distinct: 19_760, generated: 45_055, resumed: { states: 3_850 } })
})
