/** Reports say only what was checked, and describe what the code did. */
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parse } from 'shell-quote'
import { expect, test } from 'vitest'
import { faultline, fileWith, folder, quickly } from '../run.js'

const project = (source: string) => ({ cwd: dirname(fileWith(source, 'model.ts')) })
const oneLine = (text: string): string => text.replace(/[\s│]+/g, ' ')

/** A feed sends a price to a cache, on a network that keeps ignored messages. */
const feed = (comparison: string, checks: string) =>
  project(`
import { finallyHolds, sometimes, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, protocol, variant } = vocabulary()
const Node = Record({ price: 0 })
const feed = role({ init: ({ config }) => next(Node(), send('cache', { type: 'quote', price: config.price })) })
const cache = role({
  init: () => Node(),
  receive: { quote: (state, { price }) => (price ${comparison} state.price ? next(state.set('price', price)) : next(state)) },
})
const model = protocol({
  name: 'prices', roles: { feed, cache }, cluster: () => ({ feed: 1, cache: 1 }), workload: () => [],
  configs: { low: { price: 5 }, high: { price: 9 } }, network: { delivery: 'repeated', ignored: 'kept' },
})
const filled = finallyHolds('filled', ({ nodes }) => nodes.cache[0].price > 0)
export const checks = ${checks}`)

test('an ignored delivery is shown with the condition that discards it', async () => {
  const { stdout } = await quickly('check model.ts --config low', feed('<', 'suite(model, [filled])'))
  expect(oneLine(stdout)).toContain(
    'changes nothing: cache ← feed: quote(price 5); model.ts:9 price < state.price is false: 5 < 0',
  )
})

test("the first difference does not take the network's copy for a send", async () => {
  const deaf = "suite(variant(model, 'deaf', { cache: { receive: { quote: (state) => next(state) } } }), [filled])"
  const { stdout } = await quickly('check model.ts --config low', feed('>', deaf))
  expect(oneLine(stdout)).toContain('prices changes price from 0 to 5; the variant leaves price at 0')
})

test('--show searches the first configuration in which check looks for the goal', async () => {
  const goal = "sometimes('dear', ({ nodes }) => nodes.cache[0].price === 9, { only: ['high'] })"
  const where = feed(
    '>',
    `suite(model, [filled, ${goal}], { exhaustive: { cheap: { config: 'high', fields: { price: 1 } } } })`,
  )
  expect(await quickly('check model.ts --show dear', where)).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('price 0→9'),
  })
  expect((await quickly('check model.ts --show dear --config cheap', where)).code).toBe(1)
})

test('list raft fits 60 rows of 80 columns, and states expectations', async () => {
  const { stdout } = await quickly('list raft --no-color', { columns: 80 })
  const rows = stdout.trimEnd().split('\n')
  expect(rows.length).toBeLessThanOrEqual(60)
  expect(rows.filter((row) => row.length > 80)).toEqual([])
  expect(stdout).toMatch(/violates\s+'a leader is eventually elected[^']*'\n.*--config duel/)
})

test('list shows the settings of each configuration, and no level that only its workload keeps', async () => {
  const text = (await quickly('list quorum-store --verbose')).stdout.replace(/\s+/g, ' ')
  expect(text).toMatch(/ write-all expected to pass replicas=3, readQuorum=1, writeQuorum=3/)
  expect(text).toContain("expected to violate 'monotonic-reads' and 3 stronger levels")
  expect(text).not.toMatch(/strongest|consistency: /)
})

test('the full check after a quick one covers the whole file', async () => {
  const where = project(`
import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, setTimer, protocol } = vocabulary()
const node = role({
  init: () => next(Record({ ticks: 0 })(), setTimer('tick')),
  timeout: { tick: (state) => next(state.set('ticks', state.ticks + 1), setTimer('tick')) },
})
const model = protocol({
  name: 'ticks', roles: { node }, cluster: ({ nodes }) => ({ node: nodes }), workload: () => [],
  configs: { six: { nodes: 6 }, seven: { nodes: 7 } }, bounds: { timeout: 30 },
})
export const checks = suite(model, [always('few', ({ nodes }) => nodes.node[0].ticks <= 30)], { worlds: false })`)
  expect((await quickly('check model.ts --quick', where)).stdout).toMatch(/a full check: faultline check model\.ts$/m)
})

test('the next command after an interrupted search resumes its checkpoint', async () => {
  const cwd = folder()
  const { stdout } = await faultline(
    'exhaust specs/two-phase-commit --config {"rms":9} --workers 1 --checkpoint kept',
    {
      cwd,
      meanwhile: (child) => {
        const poll = setInterval(() => {
          if (!existsSync(join(cwd, 'kept/search.checkpoint'))) return
          clearInterval(poll)
          child.kill('SIGINT')
        }, 20)
        child.once('exit', () => clearInterval(poll))
      },
    },
  )
  const command = /^Next +continue: .*?faultline (.* --resume)$/m.exec(stdout)?.[1]
  expect(command, stdout).toBeDefined()
  expect(await faultline(parse(command!) as string[], { cwd })).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/resumed +after/),
  })
})
