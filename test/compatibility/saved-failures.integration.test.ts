/** Failures that releases saved after a leap of time, in a generated world, with raised bounds, and after a lost send. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { CheckOutput } from '../../api/index.js'
import { folder, quickly } from '../cli/run.js'
import { readSnapshot, unpack } from './calls.js'

test.each([
  ['bb74398', 'leap', 'session.ts', /"by": ?3600/],
  ['bb74398', 'world', 'three-votes.ts', /"world": ?true/],
  ['17eea5a', 'raised', 'retries.ts', /"raised"/],
  ['17eea5a', 'unsent', 'dual-write.ts', /"unsent"/],
])(
  'the failure that %s saved in %s/ is reproduced, and fails the next check',
  async (release, project, model, mark) => {
    const { files } = readSnapshot(release)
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
  },
)
