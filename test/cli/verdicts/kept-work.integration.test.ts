/** Saved failures and checkpoints are not lost silently, and stay private. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { expectRefused, faultline, filesIn, folder, quickly, reloading, run } from '../run.js'

const BUG = 'check two-phase-commit/impatient-participant --bail --workers 1'

const savedIn = (cwd: string): string[] =>
  Object.keys(filesIn(cwd, '.faultline')).filter((name) => !name.includes('witnesses'))

/** The server fails if it acts at `expiry` or later. Its clock has the horizon 2. */
const lease = (expiry: number, config = '{}'): string => `
  import { always, suite, vocabulary } from 'faultline'
  import { Record } from 'immutable'
  const { role, next, protocol, setTimer } = vocabulary()
  const State = Record({ late: false })
  const server = role({
    init: () => next(State(), setTimer('act')),
    timeout: { act: (state, { now }) => next(state.set('late', now >= ${expiry})) },
  })
  const lease = protocol({
    name: 'lease', roles: { server }, cluster: () => ({ server: 1 }), configs: { default: ${config} },
    clock: { horizon: 2 }, bounds: { timeout: 1 }, workload: () => [],
  })
  export const checks = suite(lease, [always('never late', ({ nodes }) => !nodes.server[0].late)])`

function projectWith(model: string): string {
  const cwd = folder()
  writeFileSync(join(cwd, 'model.ts'), model)
  return cwd
}

describe('a saved failure', () => {
  test('is also saved with --out, unless --no-database is given', async () => {
    const cwd = projectWith(lease(0))
    await quickly('check model.ts --workers 1 --out traces --no-database', { cwd })
    expect(savedIn(cwd)).toEqual([])
    await quickly('check model.ts --workers 1 --out traces', { cwd })
    expect([savedIn(cwd).length, readdirSync(join(cwd, 'traces')).length]).toEqual([1, 1])
    expect((await quickly('check model.ts --workers 1', { cwd })).stdout).toMatch(/\.faultline\/\S+ still fails/)
  })

  test('outlives a check that cannot search for it, and goes once a whole check passes', async () => {
    const cwd = projectWith(lease(1000))
    const check = (flags = '') => reloading(`check model.ts --workers 1 ${flags}`, { cwd })
    expect((await check()).code).toBe(1)
    const saved = savedIn(cwd)
    writeFileSync(join(cwd, 'model.ts'), lease(5000))
    for (const flags of ['--states 0', '--states 10']) {
      expect((await check(flags)).stdout, flags).not.toContain('no longer fails')
      expect(savedIn(cwd), flags).toEqual(saved)
    }
    writeFileSync(join(cwd, 'model.ts'), lease(5000).replace('now >= 5000', 'now < 0'))
    expect((await check()).stdout).toContain('no longer fails: removed')
    expect(savedIn(cwd)).toEqual([])
  })
})

describe('.faultline/', () => {
  test('is ignored by git, also if it existed, until its .gitignore is emptied', async () => {
    const cwd = projectWith(lease(0))
    const untracked = async () => (await run('git', ['status', '--porcelain'], { cwd })).stdout
    const check = () => quickly('check model.ts --workers 1', { cwd })
    await run('git', ['init'], { cwd })
    await check()
    expect(await untracked()).toBe('?? model.ts\n')
    rmSync(join(cwd, '.faultline/.gitignore'))
    await check()
    expect(await untracked()).toBe('?? model.ts\n')
    writeFileSync(join(cwd, '.faultline/.gitignore'), '')
    await check()
    expect(await untracked()).toContain('.faultline')
  })

  test('puts no .gitignore into a folder of the user', async () => {
    const cwd = folder()
    mkdirSync(join(cwd, 'mine'))
    symlinkSync('mine', join(cwd, '.faultline'))
    await quickly(`${BUG} --out traces`, { cwd })
    expect(['.', 'mine', 'traces'].filter((name) => existsSync(join(cwd, name, '.gitignore')))).toEqual([])
  })
})

test.each([
  ['{"password":"s3cr3t-in-config"}', 0o600],
  ['{}', 0o666 & ~process.umask()],
])('the traces and checkpoints of the configuration %s are private if it has a secret', async (config, mode) => {
  const cwd = projectWith(lease(0, config))
  await faultline('check model.ts --workers 1 --out traces', { cwd })
  await faultline(`shrink ${savedIn(cwd)[0]} --out traces`, { cwd })
  // A checkpoint holds only the name of a declared configuration.
  const unnamed = config.replace('in-config', 'in-flag')
  await faultline(['exhaust', 'model.ts', '--config', unnamed, '--depth', '0', '--checkpoint', 'traces'], { cwd })
  const files = [...savedIn(cwd), ...Object.keys(filesIn(cwd, 'traces'))]
  expect(files.map((file) => statSync(join(cwd, file)).mode & 0o777)).toEqual([mode, mode, mode, mode])
})

describe('a checkpoint', () => {
  const SEARCH = 'exhaust specs/two-phase-commit --config {"rms":5} --workers 1'
  const SAVED = `${SEARCH} --checkpoint saved`
  const countsOf = async (command: string, cwd: string) => {
    const { verdict, distinct, generated, depth, proved } = JSON.parse(
      (await quickly(`${command} --json`, { cwd })).stdout,
    )
    expect(distinct).toBeGreaterThan(0)
    return { verdict, distinct, generated, depth, proved }
  }

  test.each([
    ['--states 100', '--states 100', '--states 250', ''],
    ['--depth 0', '--depth 3', '--states 500', '--depth 12', ''],
  ])('is left by %s, and resumes with the counts of a new search', async (...limits) => {
    const cwd = folder()
    for (const [i, limit] of limits.entries()) {
      const counts = await countsOf(`${SAVED} ${limit} ${i === 0 ? '' : '--resume'}`, cwd)
      expect(counts, limit).toEqual(await countsOf(`${SEARCH} ${limit}`, cwd))
      expect(readdirSync(join(cwd, 'saved')), limit).toEqual(limit === '' ? [] : ['search.checkpoint'])
    }
  })

  test('names the command that continues, and refuses a limit that it has passed', async () => {
    const cwd = folder()
    const { stdout } = await quickly(`${SAVED} --states 200`, { cwd })
    expect(stdout).toMatch(/--workers 1 --checkpoint saved --resume/)
    for (const limit of ['--states 5', '--depth 1'])
      await expectRefused(`${SAVED} --resume ${limit}`, /expected limits beyond/, { cwd })
  })

  test("removes the temporary files of ended processes, and nobody else's", async () => {
    const cwd = folder()
    const ended = spawnSync(process.execPath, ['--version']).pid
    const kept = [`notes.${ended}.tmp`, `search.checkpoint.faultline-${process.ppid}.tmp`]
    const abandoned = [`search.checkpoint.${ended}.tmp`, `search.checkpoint.faultline-${ended}.tmp`]
    mkdirSync(join(cwd, 'saved'))
    for (const name of [...kept, ...abandoned]) writeFileSync(join(cwd, 'saved', name), 'half')
    await quickly(SAVED, { cwd })
    expect(readdirSync(join(cwd, 'saved')).sort()).toEqual(kept)
  })
})
