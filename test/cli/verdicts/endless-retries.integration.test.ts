/** A check ends soon although its states grow at every step, and advises a bound that works. */
import { expect, test } from 'vitest'
import { fileWith, quickly } from '../run.js'

const beacon = (retry: string, holds: string, bounds = '') =>
  fileWith(
    `import { always, suite, vocabulary } from 'faultline'
import { List, Record } from 'immutable'
const { role, next, send, setTimer, protocol } = vocabulary()
const [Sender, Receiver] = [Record({ log: List() }), Record({ hasHeard: false })]
const ping = send.bind(null, 'receiver', { type: 'ping' })
const beacon = protocol({
  name: 'beacon',
  roles: {
    sender: role({ init: () => next(Sender(), ping(), setTimer('again')), timeout: { again: (state) => next(${retry}, setTimer('again')) } }),
    receiver: role({ init: () => Receiver(), receive: { ping: (state) => next(state.set('hasHeard', true)) } }),
  },
  cluster: () => ({ sender: 1, receiver: 1 }),
  configs: { only: {} },
  workload: () => [],
  ${bounds}
})
export const checks = suite(beacon, [always('fine', ({ nodes, inFlight }) => ${holds})])`,
    'beacon.ts',
  )

const RESENDS = 'state, ping()'
const LOGS = "state.update('log', (log) => log.push(0))"
const HOLDS = 'nodes.receiver[0].hasHeard || inFlight.length > 0'

const check = async (file: string, flags = '--states 20000') => {
  const { stdout, code } = await quickly(`check ${file} --runs 10 ${flags} --guided 0 --no-database`)
  return { text: stdout.replaceAll(/\s+/g, ' '), code }
}

test.each([
  ['messages in flight', RESENDS],
  ['local states of sender', LOGS],
])('a search with ever more %s ends before its limit on states', async (part, retry) => {
  const { text, code } = await check(beacon(retry, 'nodes.receiver[0].hasHeard !== null'))
  expect(code).toBe(0)
  expect(Number(text.match(/all states within ([\d,]+) steps/)![1]!.replace(',', ''))).toBeLessThan(6_000)
  expect(text).toContain('Proved only with 2 timeouts')
  expect(text).toMatch(new RegExp(`The search ended at [\\d,]+ ${part}.* declare \`bounds: \\{ timeout: 2 `))
  expect(text).not.toContain('all states: npx')
})

test('without a proof of a smaller scope, the hint only names what grows', async () => {
  const { text } = await check(beacon(LOGS, HOLDS), '--states 1000 --quick')
  expect(text).toContain('local states of sender, and found ever more.')
  expect(text).not.toContain('For a proof, bound')
})

test('the bound gives a proof, and no advice', async () => {
  const { text } = await check(beacon(RESENDS, HOLDS, 'bounds: { timeout: 2 },'))
  expect(text).toContain('proved')
  expect(text).not.toContain('The search ended')
})

test('a bug that is deeper than any run is still found', async () => {
  const { text, code } = await check(beacon(LOGS, 'nodes.sender[0].log.size < 300'))
  expect([code, text]).toEqual([1, expect.stringContaining('300 steps')])
})
