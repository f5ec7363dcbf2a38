/** `--checkpoint` and `--resume`: a search can be resumed however it ended. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { contract, type ExhaustOutput } from '../contract.js'
import { expectRefused, faultline, folder, quickly } from '../run.js'

/** Long enough to write a checkpoint, even on a fast machine. */
const SEARCH = 'exhaust specs/two-phase-commit --config {"rms":9} --no-database --workers 2'
const FOUND = { complete: true, distinct: 10_340_352, generated: 123_558_402, depth: 29 }

test('a killed search resumes from its checkpoint, with the same result as an uninterrupted one', {
  tags: ['long'],
}, async () => {
  const cwd = folder()
  const file = join(cwd, 'kept/search.checkpoint')
  const killed = await faultline(`${SEARCH} --checkpoint kept`, {
    cwd,
    meanwhile: (child) => {
      const poll = setInterval(() => {
        if (existsSync(file)) child.kill('SIGKILL')
      }, 20)
      child.once('exit', () => clearInterval(poll))
    },
  })
  expect(killed.code).toBeNull()
  const bytes = readFileSync(file)
  await expectRefused(`${SEARCH} --checkpoint kept`, /which has one \(resume it with --resume, or remove /, { cwd })
  const other = SEARCH.replace('9', '8')
  await expectRefused(`${other} --checkpoint kept --resume`, /expected a checkpoint of this search/, { cwd })
  mkdirSync(join(cwd, 'cut'))
  writeFileSync(join(cwd, 'cut/search.checkpoint'), bytes.subarray(0, bytes.length - 9))
  await expectRefused(
    `${SEARCH} --checkpoint cut --resume`,
    /expected an intact checkpoint, .*; it was left as it is/,
    {
      cwd,
    },
  )
  expect(readFileSync(file).equals(bytes)).toBe(true)
  const rest = contract<ExhaustOutput>(
    await faultline(`${SEARCH} --checkpoint kept --resume --json`, { cwd }),
    'exhaust',
  )
  expect(rest).toMatchObject(FOUND)
  expect(rest.resumed!.states).toBeGreaterThan(0)
  expect(existsSync(file)).toBe(false)
})

test('rejects --resume without a checkpoint, and a depth-first search with one', async () => {
  const cwd = folder()
  await expectRefused('exhaust specs/die-hard --resume', /expected --resume with the folder of the checkpoint/, { cwd })
  await expectRefused('exhaust specs/die-hard --checkpoint none --resume', /there is no .*search\.checkpoint/, { cwd })
  await expectRefused(
    'exhaust specs/die-hard --checkpoint k --search depth-first',
    /--search depth-first or --checkpoint, got both/,
    { cwd },
  )
  const { code } = await quickly('exhaust specs/die-hard --checkpoint kept --quiet', { cwd })
  expect(code).toBe(1)
})
