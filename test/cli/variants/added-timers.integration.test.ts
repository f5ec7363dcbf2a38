/** The commands end with a variant or a copy that adds a timer, and say how they have treated it. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { flowed } from '../../traces/flowed.js'
import { folder, model, quickly } from '../run.js'

const exhaustOf = (name: string, ...flags: string[]) =>
  quickly([
    'exhaust',
    `${model('endless-timers.ts')}/${name}`,
    '--config',
    'coordinator-lost',
    '--workers',
    '1',
    ...flags,
  ])

test.each(['resend', 'backoff'])('the retries of %s spend the bound, so it is proved as it is', async (name) => {
  const { code, stdout } = await exhaustOf(name)
  expect(code, stdout).toBe(0)
  expect(flowed(stdout)).toContain('the bound on timeouts does not count the added timer again, except for retries')
  expect(flowed(stdout)).toMatch(/Passed\. Proved for this scope: all [\d,]+ states\./)
})

test.each(['counter', 'reply'])('the search of %s ends with the shared bound, and says so', async (name) => {
  const { code, stdout } = await exhaustOf(name)
  expect(code, stdout).toBe(0)
  expect(flowed(stdout)).toContain('added timers beyond the bound on timeouts, except in the first 200,0')
  expect(flowed(stdout)).toContain('Proved for this scope, with again counted against the bound on timeouts')
})

test.each([
  ['erasing', 1, /a vote is never changed +step +lemma violated in 5 steps\n/],
  ['keeping', 0, /Passed up to the limits of the search\. Nothing is proved/],
])('if both searches of %s reach their limit, the result has what either found', async (name, code, shown) => {
  const target = `${model('wide-timer.ts')}/${name}`
  const ended = await quickly(['exhaust', target, '--config', '{"timeouts":0}', '--states', '400', '--workers', '1'])
  expect(ended.stdout).toMatch(shown)
  expect(ended.code).toBe(code)
})

test('the timer that a copy adds fires under the bound of its original, and the trace replays', async () => {
  const cwd = folder()
  await quickly('init . --from orchestrated-saga', { cwd })
  const file = join(cwd, 'models/orchestrated-saga/participants.ts')
  const refundsTwice =
    "timeout: { pay: (state) => next(state.set('wallet', state.wallet + 1)) },\n  durable: ['wallet', 'charges'],"
  const edited = readFileSync(file, 'utf8')
    .replace("durable: ['wallet', 'charges'],", refundsTwice)
    .replace("'refunded'), done(command, 'refund'))", "'refunded'), done(command, 'refund'), words.setTimer('pay'))")
  writeFileSync(file, edited)
  const search = 'exhaust orchestrated-saga.check.ts --config calm --workers 1 --no-database'
  const { code, stdout } = await quickly(`${search} --out traces --verbose`, { cwd })
  expect(code, stdout).toBe(1)
  expect(flowed(stdout)).toContain('does not count the added timer pay')
  const [trace] = /traces\/\S+\.json/.exec(stdout)!
  expect(flowed((await quickly(`replay ${trace}`, { cwd })).stdout)).toContain('behaved as recorded')
})
