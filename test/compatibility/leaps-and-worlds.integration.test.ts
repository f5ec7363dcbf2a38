/** The failures that release bb74398 saved after a leap of time, and in a generated world. `releases.ts` replays its traces. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { CheckOutput } from '../../api/index.js'
import { folder, quickly } from '../cli/run.js'
import { readSnapshot, unpack } from './calls.js'

const { files } = readSnapshot('bb74398')

test.each([
  ['leap', 'session.ts', /"by": ?3600/],
  ['world', 'three-votes.ts', /"world": ?true/],
])('the failure saved in %s/ is reproduced, and fails the next check', async (project, model, mark) => {
  const path = Object.keys(files).find((each) => new RegExp(`^${project}/\\.faultline/[^/]+$`).test(each))!
  expect(files[path]).toMatch(mark)
  const root = unpack(folder(), files)
  expect(await quickly(['replay', path], { cwd: root })).toMatchObject({ code: 1 })

  const { code, stdout } = await quickly(`check ${model} --expected --quick --bail --json`, {
    cwd: join(root, project),
  })
  const saved = (JSON.parse(stdout) as CheckOutput).targets.flatMap((target) => target.saved ?? [])
  expect(saved.map(({ status }) => status)).toEqual(['fails'])
  expect(code).toBe(1)
})
