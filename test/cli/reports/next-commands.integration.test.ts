/** The summary of a check, and the commands that it suggests: each must cover what it was suggested for. */
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import { fileWith, quickly } from '../run.js'

/** A reader polls three servers, and starts a new round on each timeout. */
const poll = (obsolete = '') => `
import { always, eventually, finallyHolds, sometimes, suite, vocabulary } from 'faultline'
import { Record, Set } from 'immutable'
const { role, next, send, setTimer, cancelTimer, protocol } = vocabulary()
const Reader = Record({ round: 0, heard: Set() })
const ask = (round, { nodes }) => next(Reader({ round }), setTimer('retry'), ...nodes.server.map((to) => send(to, { type: 'ask', round })))
const reader = role({
  reliable: true, ${obsolete}
  init: (context) => ask(1, context),
  timeout: { retry: ({ round }, context) => ask(round + 1, context) },
  receive: {
    tell: (state, { from, round }) => {
      if (round < state.round || state.heard.size === 2) return next(state)
      const heard = state.heard.add(from)
      return next(state.set('heard', heard), ...(heard.size === 2 ? [cancelTimer('retry')] : []))
    },
  },
})
const server = role({ init: () => Record({})(), receive: { ask: (state, { from, round }) => next(state, send(from, { type: 'tell', round })) } })
const model = protocol({
  name: 'poll', roles: { reader, server }, cluster: () => ({ reader: 1, server: 3 }), workload: () => [],
  configs: { large: { retries: 40 }, small: { retries: 1 } }, faults: { loss: 1 }, bounds: ({ retries }) => ({ timeout: retries }),
})
const heard = ({ nodes }) => nodes.reader[0].heard.size
export const checks = suite(model, [
  finallyHolds('has a quorum', (view) => heard(view) === 2),
  eventually('sends less', ({ inFlight }) => inFlight.some(({ message }) => message.type === 'tell'), { only: ['small'], searchedIn: () => false }),
  always('never retries', ({ nodes }) => nodes.reader[0].round === 1, { only: ['small'], refuted: { small: 'timers fire early' } }),
])`

const project = (source = poll()) => ({ cwd: dirname(fileWith(source, 'model.ts')) })
const wordsOf = (command: string) => [...command.matchAll(/'([^']*)'|\S+/g)].map(([all, quoted]) => quoted ?? all)
const jsonOf = async (command: string, where: { cwd: string }) =>
  JSON.parse((await quickly([...wordsOf(command.replace(/^.*?faultline /, '')), '--json'], where)).stdout)
const suggested = (stdout: string, purpose: string) => new RegExp(` ${purpose}: (.*faultline .*)`).exec(stdout)![1]!
const LARGE = 'check model.ts --config large --runs 50 --states 8000'

test('a design that is too large gets its proved scopes, each with a command that repeats it', {
  tags: ['long'],
}, async () => {
  const where = project()
  const [target] = (await jsonOf(LARGE, where)).targets
  expect(target).toMatchObject({ verdict: 'valid', proved: false })
  expect(target.provedScopes.length).toBeGreaterThan(0)
  for (const { command, states, faults, bounds } of target.provedScopes) {
    expect(await jsonOf(command, where)).toMatchObject({ proved: true, distinct: states })
    const flags = `--faults ${JSON.stringify(faults)} --bounds ${JSON.stringify(bounds)}`
    expect((await jsonOf(`check model.ts --config large ${flags}`, where)).targets[0].proved).toBe(true)
  }
  expect((await jsonOf('check model.ts --config large --quick', where)).targets[0].provedScopes).toEqual([])
})

const RETRIES_OFTEN = "sometimes('retries often', ({ nodes }) => nodes.reader[0].round > 5), "
const withProperties = (added: string) => project(poll().replace('finallyHolds(', `${added}finallyHolds(`))

test('a scope that reaches no sometimes is not reported', async () => {
  expect((await jsonOf(LARGE, withProperties(RETRIES_OFTEN))).targets[0].provedScopes).toEqual([])
})

test('a scope beside a violation names the property that it proves', async () => {
  const expectation = "{ expectation: { large: { type: 'violated', because: 'timers fire early' } } }"
  const where = withProperties(`always('one round', ({ nodes }) => nodes.reader[0].round === 1, ${expectation}), `)
  const { stdout } = await quickly(`${LARGE} --expected`, where)
  expect(stdout.replace(/\s+/g, ' ')).toMatch(/Proved only with [^.(]*\(only 'has a quorum'\)/)
})

test('a bound of no timeouts states that probes still fire timers', async () => {
  const { stdout } = await quickly('exhaust model.ts --bounds {"timeout":0}', project())
  expect(stdout.replace(/\s+/g, ' ')).toContain('no timer fires (timeout: 0), except to finish a run')
})

test('the command for a scope passes although the scope is too small for a sometimes', async () => {
  const where = withProperties(`${RETRIES_OFTEN}sometimes('hears', (view) => heard(view) > 0), `)
  const [{ command, bounds, unreached }] = (await jsonOf(LARGE, where)).targets[0].provedScopes
  expect(bounds.timeout).toBeLessThan(5)
  expect(unreached).toEqual(['retries often'])
  expect(await jsonOf(command, where)).toMatchObject({ verdict: 'valid', properties: [{ name: 'has a quorum' }] })
})

test('the command for a scope selects only the properties that it proves', async () => {
  const expectation = "{ expectation: { large: { type: 'violated', because: 'timers fire early' } } }"
  const where = withProperties(
    `always('one round', ({ nodes }) => nodes.reader[0].round === 1, ${expectation}), always('few', (view) => heard(view) < 3), `,
  )
  const [{ command }] = (await jsonOf(`${LARGE} --expected`, where)).targets[0].provedScopes
  const properties = [{ name: 'few' }, { name: 'has a quorum' }]
  expect(await jsonOf(command, where)).toMatchObject({ verdict: 'valid', properties })
  expect((await quickly('exhaust model.ts --property few --property fwe', where)).stderr).toContain('fwe')
})

test('the commands and the hint below a partial proof do what they say', { tags: ['long'] }, async () => {
  const where = project()
  const { stdout } = await quickly(`${LARGE} --verbose`, where)
  expect(stdout).toMatch(/Proved only .*with 1 lost message and \d timeout/)
  expect(stdout).toMatch(/Hint +\d+% of the deliveries of tell to reader/)
  expect(stdout).not.toContain('all states: ')
  const larger = await jsonOf(suggested(stdout, 'a larger proof'), where)
  expect(larger.proved).toBe(true)
  expect(larger.distinct).toBeGreaterThan((await jsonOf(suggested(stdout, 'repeat a proof'), where)).distinct)
  const declared = project(poll('obsolete: (state, { round }) => round < state.round || state.heard.size === 2,'))
  expect((await jsonOf(suggested(stdout, 'a larger proof'), declared)).distinct).toBeLessThan(larger.distinct / 2)
  expect((await quickly(LARGE, declared)).stdout).not.toContain('Hint')
  const faulty = await jsonOf(`${suggested(stdout, 'with faults')} --quick`, where)
  expect(faulty.targets[0].bounds).toMatchObject({ crash: 1, loss: 1, duplication: 1, partition: 1 })
  expect((await jsonOf(`${suggested(stdout, 'all configurations')} --quick`, where)).targets).toHaveLength(2)
})

test('the commands for all states, liveness and an expected violation cover those', { tags: ['long'] }, async () => {
  const where = project()
  const command = 'check model.ts --config small --runs 50 --states 2000 --expected'
  const { stdout } = await quickly(`${command} --verbose`, where)
  const unsearched = await quickly('check model.ts --config small --runs 50 --states 0 --expected --verbose', where)
  const verdictsAfter = async (purpose: string, report = stdout) => {
    const result = await jsonOf(suggested(report, purpose), where)
    const { properties, complete } = result.targets?.[0] ?? result
    return {
      complete,
      ...Object.fromEntries(properties.map((each: { name: string; verdict: string }) => [each.name, each.verdict])),
    }
  }
  expect(await verdictsAfter('all states', unsearched.stdout)).toMatchObject({
    complete: true,
    'has a quorum': 'valid',
  })
  expect(await verdictsAfter('liveness')).toMatchObject({ complete: true, 'sends less': 'valid' })
  expect(await verdictsAfter('see an expected violation')).toMatchObject({ 'never retries': 'invalid' })
  expect((await quickly(command, where)).stdout.match(/faultline (check|exhaust)/g)).toHaveLength(2)
})

test.each([
  ['exhaust model.ts --bounds {"timeout":1}', /Passed\. Proved for this scope: all [\d,]+ states\.\n$/],
  ['exhaust model.ts --states 3000', /Passed up to the limits of the search\. Nothing is proved\.\n$/],
  ['check model.ts --config large --runs 20', /Passed a sample of runs\. Nothing is proved\.\n$/],
  [LARGE, /Passed a sample of runs\. Proved only for a smaller scope\.\n$/],
])('the last line of %s says how much is proved', async (command, last) => {
  expect((await quickly(command, project())).stdout).toMatch(last)
})

test('--bounds refuses a fault', async () => {
  expect(await quickly('check raft --bounds {"crash":1}')).toMatchObject({
    code: 254,
    stderr: expect.stringContaining('faults belong in --faults'),
  })
})

test('a passing quick check of Raft fits in 20 lines of 80 columns, and suggests a full check', async () => {
  const { stdout } = await quickly('check raft --quick --no-color', { columns: 80 })
  expect(stdout.trimEnd().split('\n').length).toBeLessThanOrEqual(20)
  expect(suggested(stdout, 'a full check')).toContain('check raft --config three-nodes')
})

test('a verbose quick check of Raft suggests its declared proof', { tags: ['long'] }, async () => {
  const verbose = await quickly('check raft --quick --no-color --verbose')
  expect(await jsonOf(`${suggested(verbose.stdout, 'a proof')} --states 50`, project())).toMatchObject({
    exhaustive: { config: 'three-nodes' },
  })
})
