/**
 * Which differences from a serial run count: generated values, later timers, retries and refusals.
 * @module-tag long
 */
import { createRequire } from 'node:module'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../../../api/index.js'
import { suite } from '../../../../index.js'
import {
  behavesSerially,
  httpService,
  postgres,
  redis,
  request,
  retriesAreIdempotent,
  simulation,
} from '../../../simulation/index.js'
import { useProgramFolders } from '../sandbox-driver.js'

const write = useProgramFolders()

const SETUP = `create table show (free int, taken text, closes timestamptz); insert into show values (5, '10A11B12C');
  create table ticket (id smallserial, who text, seat int, code text default upper(left(md5(random()::text), 6)),
    uuid uuid default gen_random_uuid(), sold timestamptz default now());
  create table hold (who text, until timestamptz); create table payment (key text primary key, id text)`

const post = (path: string) => request(`POST /${path}`)
const race = (route: string, [one, other] = ['ann', 'bob']) => [[post(`${route}/${one}`)], [post(`${route}/${other}`)]]

function checksOf(options: object, env = {}, property = behavesSerially()) {
  const api = httpService({ entry: new URL('theatre.mjs', import.meta.url), env })
  const roles = { api, db: postgres({ setup: SETUP }) }
  return suite(simulation({ name: 'theatre', roles, bounds: { timeout: 0 }, ...options } as never), [property])
}

/** Returns the verdict, and all that the report says. */
async function search(...args: Parameters<typeof checksOf>): Promise<[string, string]> {
  const result = await exhaust(checksOf(...args), { workers: 1 })
  return [result.properties[0]!.verdict, JSON.stringify([result, result.traces])]
}

/** For services with a periodic job, which must be followed from every final state. */
async function sample(...args: Parameters<typeof checksOf>): Promise<[string, string]> {
  const result = await check(checksOf(...args), { workers: 1, runs: 6, states: 0, guided: 0 })
  return [result.targets[0]!.properties[0]!.verdict, JSON.stringify(result)]
}

const outcome = (verdict: string, words: string) => [verdict, expect.stringMatching(words)]

describe('a generated value', () => {
  test('is renamed although it is a short number', async () => {
    expect(await search({ workload: race('pin') })).toEqual(outcome('valid', 'db.ticket.code counts as a code'))
  })

  test('is renamed if SQL makes it, or the program derives it from a sequence', async () => {
    expect((await search({ workload: race('defaults') }))[0]).toBe('valid')
  })

  test('is renamed in the name of a key', async () => {
    const entry = write({
      'main.cjs': `
        const cache = new (require(${JSON.stringify(createRequire(import.meta.url).resolve('ioredis'))}))('redis://cache')
        const pool = require('crypto').randomBytes(64).toString('base64url').match(/.{7}/g)
        const server = require('http').createServer(async (req, res) => {
          const id = pool.pop()
          await cache.hset('order:' + id, 'who', req.url, 'place', await cache.incr('count'))
          res.end(id)
        })
        cache.ping().then(() => server.listen(3000))`,
    })
    const roles = { api: httpService({ entry }), cache: redis() }
    expect((await search({ roles, workload: race('order') }))[0]).toBe('valid')
  })

  test('is not mistaken for data that looks like one', async () => {
    expect(await search({ workload: race('seats', ['14D', '15E']) })).toEqual(outcome('invalid', 'db.show: '))
  })

  test('does not hide a counter that is joined to it', async () => {
    expect(await search({ workload: race('numbered') })).toEqual(outcome('unknown', 'db.payment.key'))
  })

  test('is named, and not renamed, if it is an amount', async () => {
    expect(await search({ workload: race('prize') })).toEqual(outcome('unknown', 'chance or time.*db.show.free'))
  })
})

describe('the clock', () => {
  test('does not excuse a lost update of 100 ms', async () => {
    expect((await search({ workload: race('extend') }))[0]).toBe('invalid')
  })

  test('gives one reading to all who copy it', async () => {
    expect((await search({ workload: race('closeOnce') }))[0]).toBe('invalid')
  })

  test('gives one reading to all that is computed from it', async () => {
    expect((await search({ workload: race('touch'), clock: { horizon: 1 } }))[0]).toBe('invalid')
  })

  test('advances between serial requests', async () => {
    expect(await search({ workload: race('stamp') })).toEqual(outcome('invalid', 'in the same millisecond'))
  })

  test('does not make keys that expire look like a collision', async () => {
    const entry = write({
      'main.cjs': `
        const cache = new (require(${JSON.stringify(createRequire(import.meta.url).resolve('ioredis'))}))('redis://cache')
        require('http').createServer(async (req, res) => {
          await cache.set(req.url, crypto.randomUUID(), 'EX', req.url.endsWith('bob') ? 10 : 86400)
          res.end()
        }).listen(3000)`,
    })
    const roles = { api: httpService({ entry }), cache: redis() }
    const options = { roles, before: [post('set/zoe')], workload: race('set'), bounds: {} }
    expect((await search(options))[0]).toBe('valid')
  })

  test('does not make a retry look idempotent', async () => {
    const workload = [[post('stamp/ann'), post('stamp/ann')]]
    expect(await search({ workload }, {}, retriesAreIdempotent())).toEqual(outcome('unknown', 'set clock'))
  })
})

describe('a later timer', () => {
  test.each(['cleanup', 'restock'])('does not erase a race by a %s', async (JOB) => {
    expect(await search({ workload: race('hold') }, { JOB })).toEqual(outcome('invalid', 'db.hold: '))
  })

  test('that deletes all data does not make a pass vacuous, whenever it fires', async () => {
    expect((await sample({ workload: race('holdEach'), bounds: { timeout: 1 } }, { JOB: 'cleanup' }))[0]).toBe('valid')
  })

  test.each([
    ['valid', '1000', 'counts as deferred work'],
    ['unknown', '3600000', 'may leave db.show as no serial run does'],
  ])('gives %s if it makes the data serial after %s ms', async (verdict, PERIOD_MS, words) => {
    expect(await sample({ workload: race('count') }, { JOB: 'recount', PERIOD_MS })).toEqual(outcome(verdict, words))
  })
})

test.each([
  ['invalid', 'payWithOwnId', 'told another id'],
  ['valid', 'payWithStoredId', ''],
])('a retry must be told the id that is stored: %s for %s', async (verdict, route, words) => {
  const workload = race(route, ['k', 'k'])
  expect(await search({ workload }, {}, retriesAreIdempotent())).toEqual(outcome(verdict, words))
})

test('a race in which every client is refused gets a note', async () => {
  expect(await search({ workload: race('withdrawClaim') })).toEqual(outcome('valid', 'every client may be refused'))
})
