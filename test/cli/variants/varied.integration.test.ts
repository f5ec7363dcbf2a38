/** What the reports say about a variant and its base. */
import { readFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { check } from '../../../api/check.js'
import { idempotentSink, insertWithoutKey } from '../../../models/idempotent-sink/index.js'
import { propertiesOf } from '../../../properties/index.js'
import { suite } from '../../../properties/kinds/index.js'
import { setActivityListener } from '../../../runner/platform/activity/index.js'
import { flowed } from '../../traces/flowed.js'
import { contract } from '../contract.js'
import { overcautious, secretive } from '../models/varied.js'
import { fileWith, folder, model, quickly } from '../run.js'

const FILE = model('varied.ts')
const against = (name: string, ...flags: string[]) =>
  quickly(['check', `${FILE}/${name}`, '--against', `${FILE}/original`, '--runs', '20', ...flags])

/** Checks a suite in one configuration, and replays its counterexample on the original. */
async function checkAndReplay(name: string, config: string, ...flags: string[]) {
  const cwd = folder()
  const checked = await quickly(
    ['check', `${FILE}/${name}`, '--config', config, '--runs', '50', '--out', 'out', ...flags],
    {
      cwd,
    },
  )
  const [, trace] = /faultline replay (\S+)/.exec(checked.stdout)!
  const replayed = await quickly(['replay', trace!, '--against', `${FILE}/original`], { cwd })
  return { checked: flowed(checked.stdout), replayed: flowed(replayed.stdout) }
}

test('--against compares every configuration of a file, and calls the changed model the variant', async () => {
  const { code, stdout } = await against('idle')
  expect(code).toBe(1)
  expect(flowed(stdout)).toMatch(/· plain ✓ no difference .* · reminding ✗ different/)
  expect(flowed(stdout)).toContain('the base sends report to depot, and the variant sends nothing')
  expect(contract(await against('idle', '--json'), 'compare')).toMatchObject({
    base: 'parcels/idle',
    config: 'reminding',
    configs: [{ verdict: 'valid' }, { verdict: 'invalid' }],
  })
  expect((await against('idle', '--config', 'plain')).code).toBe(0)
})

test('--against names the configurations that it does not compare', async () => {
  expect(await against('resized')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('since the two do not define them alike: reminding'),
  })
  const { stdout } = await quickly(['check', 'original', '--model-file', FILE, '--against', 'idle', '--runs', '20'])
  expect(stdout).toContain('Configurations not compared: reminding')
  const [, command] = /compare one: .*faultline (check .*)/.exec(stdout)!
  expect((await quickly(command!)).code).toBe(1)
})

test('a finally property is judged in the base once that is quiescent', async () => {
  const curt = await checkAndReplay('curt', 'plain', '--verbose')
  expect(curt.checked).toContain('expected (inherited from parcels)')
  expect(curt.replayed).toContain('is violated in the base, once that has run on to quiescence')
  const silent = await checkAndReplay('silent', 'plain', '--verbose')
  expect(silent.checked).toContain('original parcels cannot violate this property')
  expect(silent.checked).toContain("acceptedAnomalies: { 'the depot is informed': { plain: 'your reason' } }")
})

test('a handler that does nothing is found among the steps that could follow the run', async () => {
  const lines = readFileSync(FILE, 'utf8').split('\n')
  const line = lines.findIndex((text) => text.includes("'idle'")) + 1
  const { checked, replayed } = await checkAndReplay('idle', 'reminding')
  const clue = new RegExp(
    `In the last state, when timer \\[remind\\] of courier fires, parcels sends report to depot; [^;]* sends nothing\\. See \\S*varied\\.ts:${line}\\.`,
  )
  expect(checked).toMatch(clue)
  expect(replayed).toMatch(clue)
  expect(replayed).toContain('can hold in the base')
})

test('an expectation that the base does not have is not said to lapse', async () => {
  const { checked } = await checkAndReplay('idle', '{"reminds":true,"route":2}', '--verbose')
  expect(checked).toContain('a new anomaly, not inherited from parcels')
  expect(checked).not.toContain('expectation inherited')
})

/** Collects the lines that precede a report. */
function collectNotices(onNotice = () => {}): string[] {
  const notices: string[] = []
  const ignore = () => {}
  setActivityListener({
    onPhase: ignore,
    onBlockingWork: ignore,
    onFinding: (text) => {
      notices.push(text)
      onNotice()
      return ignore
    },
  })
  onTestFinished(() => setActivityListener(undefined))
  return notices
}

test('a round beyond --quick names what it looks for', async () => {
  const controller = new AbortController()
  const notices = collectNotices(() => controller.abort())
  await check(overcautious, { config: 'reminding', quick: true, states: 0, guided: 0, signal: controller.signal })
  expect(notices[0]).toMatch(/round 2 .* looks for the expected violation of 'the depot is informed'/)
})

test('the early notice of a violation cites steps in words', async () => {
  const notices = collectNotices()
  await check(secretive, { config: 'plain', runs: 20 })
  expect(notices.at(-1)).toMatch(/^found: .* fails after .*step 1/s)
})

const atOnce = (yes: boolean) => `({ receive: { ask: (state) => commit(state, ${yes}, { note: 1 }) } })`
const byChoice = (yes: boolean) =>
  `({ receive: { ask: (state) => choose({ a: commit(state, true), b: commit(state, ${yes}) }) } })`

test.each([
  ['a message with other contents', atOnce],
  ['a choice that the original lacks', byChoice],
])('an inherited expectation does not excuse a bug behind %s', async (_, changeWith) => {
  const source = (yes: boolean) => `
import { finallyHolds, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, choose, protocol, variant } = vocabulary()
const Node = Record({ isDone: false })
const store = role({
  init: () => next(Node(), send('client', { type: 'ask' })),
  receive: { commit: (state, { yes }) => next(state.set('isDone', yes)) },
})
const commit = (state, yes, more) => next(state, send('store', { type: 'commit', yes, ...more }))
const client = role({ init: () => Node(), receive: { ask: (state) => commit(state, true) } })
const base = protocol({ name: 'base', roles: { store, client }, cluster: () => ({ store: 1, client: 1 }), configs: { lossy: {} }, workload: () => [], faults: { loss: 1 } })
const expectation = { lossy: { type: 'violated', because: 'a message may be lost' } }
const { properties } = suite(base, [finallyHolds('stored', ({ nodes }) => nodes.store[0].isDone, { expectation })])
export const changed = suite(variant(base, 'changed', { client: ${changeWith(yes)} }), properties)`
  const exitCodeWith = async (yes: boolean) =>
    (await quickly(['check', fileWith(source(yes), 'model.ts'), '--expected', '--runs', '50'], { cwd: folder() })).code
  expect([await exitCodeWith(true), await exitCodeWith(false)]).toEqual([0, 1])
})

test.each([
  ['applies', 'adds a field', '{ items: [{ price: 1 }], note: 1 }'],
  ['applies', 'adds a nested field', '{ items: [{ price: 1, note: 1 }] }'],
  ['applies', 'changes a value harmlessly', '{ items: [{ price: 0 }], note: 1 }'],
  ['lapsed', 'lengthens a list', '{ items: [{ price: 1 }, { price: 0 }] }'],
])('an inherited expectation has the status %s if a message %s', async (status, _, payload) => {
  const source = `
import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, protocol, variant } = vocabulary()
const Node = Record({ charges: 0 })
const charging = (payload) => ({ init: () => next(Node(), send('bank', { type: 'charge', ...payload })) })
const bank = role({ init: () => Node(), receive: { charge: (state, { items }) => next(state.set('charges', state.charges + items.length)) } })
const roles = { bank, shop: role(charging({ items: [{ price: 1 }] })) }
const base = protocol({ name: 'base', roles, cluster: () => ({ bank: 1, shop: 1 }), configs: { echo: {} }, workload: () => [], faults: { duplication: 1 } })
const expectation = { echo: { type: 'violated', because: 'a message may arrive twice' } }
const { properties } = suite(base, [always('once', ({ nodes }) => nodes.bank[0].charges <= 1, { expectation })])
export const changed = suite(variant(base, 'changed', { shop: charging(${payload}) }), properties)`
  const ended = await quickly(['check', fileWith(source, 'model.ts'), '--expected', '--runs', '20', '--json'])
  expect(ended.code, ended.stderr).toBe(status === 'applies' ? 0 : 1)
  expect(JSON.parse(ended.stdout).targets[0].properties[0].inherited.status).toBe(status)
})

const REQUEUES = {
  forever: "next(state, send('store', { type: 'job' }))",
  'forever, with a counter': "next(state, send('store', { type: 'job', attempt: (job.attempt ?? 0) + 1 }))",
  once: "job.isLate ? finish(state) : next(state, send('store', { type: 'job', isLate: true }))",
}

test.each([
  ['check --expected --runs 50 --states 200 --guided 0', 'finallyHolds', 'forever', 'lapsed'],
  ['check --expected --runs 50 --states 200 --guided 0', 'finallyHolds', 'forever, with a counter', 'lapsed'],
  ['check --expected --runs 50 --states 200 --guided 0', 'finallyHolds', 'once', 'applies'],
  ['check --expected --runs 50 --states 200 --guided 0', 'eventually', 'forever', 'lapsed'],
  ['exhaust', 'finallyHolds', 'forever', 'lapsed'],
  ['exhaust', 'eventually', 'forever', 'lapsed'],
  ['exhaust', 'eventually', 'once', 'applies'],
] as const)('%s: the expectation of %s, if a job is requeued %s: %s', async (command, kind, requeue, status) => {
  const source = `
import { ${kind}, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, choose, protocol, variant } = vocabulary()
const Node = Record({ isDone: false })
const finish = (state) => next(state.set('isDone', true))
const store = role({ init: () => next(Node(), send('client', { type: 'ask' })), receive: { job: finish } })
const client = role({ init: () => Node(), receive: { ask: (state) => choose({ ignores: next(state), submits: next(state, send('store', { type: 'job' })) }) } })
const base = protocol({ name: 'base', roles: { store, client }, cluster: () => ({ store: 1, client: 1 }), configs: { lazy: {} }, workload: () => [] })
const expectation = { lazy: { type: 'violated', because: 'the client may ignore the request' } }
const { properties } = suite(base, [${kind}('stored', ({ nodes }) => nodes.store[0].isDone, { expectation })])
export const changed = suite(variant(base, 'changed', { store: { receive: { job: (state, job) => ${REQUEUES[requeue]} } } }), properties)`
  const ended = await quickly([...command.split(' '), fileWith(source, 'model.ts'), '--json'])
  const result = JSON.parse(ended.stdout)
  expect(ended.stderr).not.toContain('error')
  expect((result.targets?.[0] ?? result).properties[0].inherited.status).toBe(status)
})

test('the early notices call a property by its title, as the report does', async () => {
  const notices = collectNotices()
  await check(suite(insertWithoutKey, propertiesOf(idempotentSink, 'nothing takes effect twice')), {
    config: 'orders',
    runs: 100,
  })
  expect(notices.join()).toContain("violates 'no order or run is applied to the sink twice'")
  expect(notices.join()).not.toContain('nothing takes effect twice')
})
