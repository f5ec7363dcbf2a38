/** `--scheduler`: selecting a scheduler, determinism across workers, and repeating a run. */
import { expect, test } from 'vitest'
import { targetOf } from '../contract.js'
import { expectRefused, folder, quickly } from '../run.js'

const CHECK = 'check two-phase-commit --runs 600 --json'

test('each scheduler produces different runs, the same for any number of workers, and is named in the report', {
  tags: ['long'],
}, async () => {
  const names = ['uniform', 'pct2', 'pct3', 'pos', 'swarm', 'late', 'delays', 'portfolio']
  const taken = async (args: string) => {
    const { scheduler, steps, properties, coverage } = targetOf(await quickly(`${CHECK} ${args}`))
    return { scheduler, steps, properties, coverage }
  }
  const all = await Promise.all(names.map((name) => taken(`--workers 1 --scheduler ${name}`)))
  expect(all.map(({ scheduler }) => scheduler)).toEqual(names)
  expect(new Set(all.map(({ steps }) => steps)).size).toBe(names.length)
  const [together, byDefault] = await Promise.all([taken('--workers 2 --scheduler swarm'), taken('--workers 2')])
  expect(together).toEqual(all[names.indexOf('swarm')])
  expect(byDefault).toEqual(all[names.indexOf(byDefault.scheduler)])
})

test('--seed, --path and --scheduler repeat the reported run', async () => {
  const cwd = folder()
  const args = 'check two-phase-commit/decision-not-logged --json --scheduler pct3 --seed 3'
  const found = targetOf(await quickly(`${args} --runs 1000`, { cwd }))
  const { run, length, trace } = found.counterexample!
  expect(run).toBeGreaterThan(0)
  const again = targetOf(await quickly(`${args} --path ${run}`, { cwd }))
  expect(again).toMatchObject({ runs: 1, scheduler: 'pct3', counterexample: { run, length, trace } })
})

test('an unknown scheduler is rejected with a suggestion or the full list', async () => {
  const all = /no scheduler 'fair': expected portfolio, uniform, pct2, pct3, pos, swarm/
  await Promise.all([
    expectRefused('check two-phase-commit --scheduler swarn', /no scheduler 'swarn': did you mean swarm\?/),
    expectRefused('check two-phase-commit --scheduler fair', all),
    expectRefused('check --scheduler fair', all),
  ])
})
