/** A command ends within its limits and reports partial results, whatever the model does. */
import type { ChildProcess } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { expect, test } from 'vitest'
import { targetOf } from '../contract.js'
import { expectRefused, faultline, fileWith, folder, model, type RunOptions } from '../run.js'

const endless = (args: string, options?: RunOptions) =>
  faultline(['check', '--model-file', model('endless.ts'), '--workers', '1', '--json', ...args.split(' ')], options)

/** Presses Ctrl-C once the model signals that it hangs. */
const interrupt = (child: ChildProcess) => void child.stderr!.once('data', () => child.kill('SIGINT'))

test('the time limit stops a hanging handler, with the verdict unknown', async () => {
  const ended = await endless('handler --time-limit 8s')
  expect(ended.code).toBe(2)
  const { properties, ...target } = targetOf(ended)
  expect(target).toMatchObject({ verdict: 'unknown', asExpected: null, proved: false, runs: 0 })
  expect(properties).toMatchObject([{ reason: 'time limit of 8 s reached' }])
})

test('Ctrl-C stops a hanging property or cluster function, with the verdict unknown', async () => {
  const [property, cluster] = await Promise.all(
    ['property', 'cluster'].map((name) => endless(name, { meanwhile: interrupt })),
  )
  for (const ended of [property!, cluster!]) {
    expect(ended.code).toBe(2)
    expect(targetOf(ended).properties).toMatchObject([{ verdict: 'unknown', reason: 'interrupted' }])
  }
  expect(targetOf(property!).bounds).toEqual({ runs: 10_000, depth: 200, loss: 1 })
  // The budgets are unknown, because the cluster was never built.
  expect(targetOf(cluster!).bounds).toEqual({ runs: 10_000, depth: 200 })
})

test('a file whose top level hangs is rejected at the time limit', async () => {
  const file = fileWith('for (;;);\n', 'model.ts')
  await expectRefused(
    ['check', file, '--time-limit', '1s'],
    /expected .*model\.ts to be loaded in 1 s, but it is still loading/,
  )
})

test('a violation is still reported if shrinking hangs or runs out of memory', async () => {
  const [slow, large] = await Promise.all([
    endless('shrinking --runs 50', { meanwhile: interrupt }),
    endless('hoardingLater --memory-limit 40m --runs 50'),
  ])
  for (const ended of [slow!, large!]) {
    expect(ended.code).toBe(1)
    // There is no trace, but the seed and run number reproduce it.
    expect(targetOf(ended)).toMatchObject({ verdict: 'invalid', seed: 1 })
    expect(targetOf(ended).properties).toMatchObject([{ verdict: 'invalid', run: expect.any(Number) }])
    expect(targetOf(ended).counterexample).toBeUndefined()
  }
})

test('a model that needs more memory than --memory-limit is unknown, with that as its reason', async () => {
  const [hoarding, leaving] = await Promise.all([endless('hoarding --memory-limit 40m'), endless('leaving')])
  expect(hoarding).toMatchObject({ code: 2, stderr: '' })
  expect(targetOf(hoarding!).properties).toMatchObject([{ verdict: 'unknown', reason: 'memory limit reached' }])
  // A model that exits its thread does not end the process.
  expect(leaving.code).toBe(2)
  expect(targetOf(leaving!).properties).toMatchObject([
    { reason: 'the model ended its thread: it exited without an error' },
  ])
})

test('a long check stopped by Ctrl-C or a time limit prints its partial results as complete JSON', {
  tags: ['long'],
}, async () => {
  const cwd = folder()
  const many = '--runs 100000000'
  const [interrupted, outOfTime] = await Promise.all([
    endless(`telling ${many}`, { cwd, meanwhile: interrupt }),
    faultline(`check two-phase-commit/impatient-participant ${many} --workers 1 --json --time-limit 7s --out limited`, {
      cwd,
    }),
  ])
  const reasons = ['interrupted', 'time limit of 7 s reached']
  expect([interrupted.stderr, outOfTime.stderr]).toEqual(['under way\n', ''])
  for (const [i, ended] of [interrupted, outOfTime].entries()) {
    // Violations and witnesses keep their verdicts; the rest is unknown.
    expect(ended).toMatchObject({ code: 1, signal: null })
    const { runs, properties, counterexample } = targetOf(ended)
    expect(runs).toBeGreaterThan(0)
    expect(new Set(properties.map(({ verdict }) => verdict))).toEqual(new Set(['valid', 'invalid', 'unknown']))
    const open = properties.filter(({ verdict }) => verdict === 'unknown')
    // An interrupted liveness search appends its coverage to the reason.
    expect(new Set(open.map(({ reason }) => reason!.split(';')[0]))).toEqual(new Set([reasons[i]]))
    expect(existsSync(join(cwd, counterexample!.trace!))).toBe(true)
  }
})

test.each([1, 2])(
  'Ctrl-C keeps the runs of an unfinished batch, and their violation, with %i workers',
  { tags: ['long'] },
  async (workers) => {
    const args = ['check', model('slow.ts'), '--json', '--no-database', '--workers', `${workers}`]
    // Any of the workers may have run 0, so all must have signalled.
    const meanwhile = (child: ChildProcess) => {
      let signals = 0
      createInterface(child.stderr!).on('line', () => ++signals === workers && child.kill('SIGINT'))
    }
    const ended = await faultline(args, { cwd: folder(), meanwhile })
    const { runs, properties } = targetOf(ended)
    expect([ended.code, targetOf(ended)]).toMatchObject([1, { proved: false }])
    expect(runs).toBeGreaterThan(0)
    expect(runs).toBeLessThan(500)
    expect(properties).toMatchObject([
      { verdict: 'invalid', run: 0 },
      { verdict: 'unknown', reason: 'interrupted' },
    ])
  },
)

test('a second Ctrl-C exits immediately, without results', async () => {
  const ended = await endless('shrinking --runs 50', {
    meanwhile: (child) => {
      // Two signals that arrive before the process runs again count as one, so the key is held down.
      child.stderr!.once('data', () => {
        const timer = setInterval(() => child.kill('SIGINT'), 50)
        child.once('exit', () => clearInterval(timer))
      })
    },
  })
  expect(ended).toMatchObject({ code: 130, stdout: '' })
})
