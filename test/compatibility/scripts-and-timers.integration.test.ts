/** Scripts, and variants that add a timer, written for release 36e48fb. `releases.ts` replays the traces of their violations. */
import { expect, test } from 'vitest'
import type { CheckOutput, ExhaustOutput } from '../../api/index.js'
import { folder, quickly } from '../cli/run.js'
import { flowed } from '../traces/flowed.js'
import { readSnapshot, unpack } from './calls.js'

const { files } = readSnapshot('36e48fb')
const run = (command: string) => quickly(command, { cwd: unpack(folder(), files) })

test.each([
  ['correct', 'late decision', 'valid', 0],
  ['impatient', 'late decision', 'valid', 1],
  ['impossible', 'commit without participant2', 'invalid', 1],
])("in the suite %s, the script '%s' is %s, and the check exits with %i", async (suite, name, verdict, exitCode) => {
  const { code, stdout } = await run(`check story.ts/${suite} --config willing --quick --json`)
  const { properties } = (JSON.parse(stdout) as CheckOutput).targets[0]!
  expect(properties).toContainEqual(expect.objectContaining({ name, kind: 'script', verdict }))
  expect(code).toBe(exitCode)
})

test('the stored run of a script is replayed and drawn', async () => {
  const trace = 'script-traces/two-phase-commit.willing.commit-without-participant2.json'
  const [replayed, shown] = [await run(`replay ${trace}`), await run(`show ${trace}`)]
  expect(flowed(replayed.stdout)).toContain(
    "reproduced: every step of this run of the script 'commit without participant2'",
  )
  expect(shown.stdout).toContain('IMPOSSIBLE: commit without participant2')
  expect([replayed.code, shown.code]).toEqual([0, 0])
})

/** No timer of the base can fire, so a participant learns the decision only if the added timer does. */
const NO_TIMEOUTS = '{"participants":2,"unwilling":["participant2"],"crash":"recovers","faults":{},"timeouts":0}'

test('an added timer fires although the base allows no timeouts', async () => {
  const { code, stdout } = await run(`exhaust queued.ts --config ${NO_TIMEOUTS} --json`)
  expect(JSON.parse(stdout) as ExhaustOutput).toMatchObject({
    verdict: 'valid',
    distinct: 64,
    assumptions: expect.arrayContaining([{ kind: 'free-timers', of: ['apply'] }]),
  })
  expect(code).toBe(0)
})

test('a bug in the handler of an added timer is found', async () => {
  expect(await run(`check queued-commit.ts --config ${NO_TIMEOUTS} --quick --bail`)).toMatchObject({ code: 1 })
})
