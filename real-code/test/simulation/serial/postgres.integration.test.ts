/**
 * The serial properties on programs that use a real PostgreSQL, without `watch`.
 * @module-tag long
 */
import { describe, expect, test } from 'vitest'
import { exhaust } from '../../../../api/index.js'
import { suite } from '../../../../index.js'
import { behavesSerially, postgres, retriesAreIdempotent, simulation } from '../../../simulation/index.js'

const SETUP = `create table accounts (id int primary key, balance int); insert into accounts values (1, 10), (2, 0);
  create table doctors (name text primary key, on_call bool); insert into doctors values ('ann', true), ('bob', true);
  create table events (id serial, text text); create table names (name text primary key);
  create table large as select 1710000000000 as total; create table precise as select 100::numeric(38, 18) as total;
  create materialized view totals as select sum(balance) from accounts`

const CRASH = { crash: 1, restart: 1 }

/** A method, the arguments of each client, and the faults. Equal arguments of one client are retries. */
type Case = readonly [
  method: string,
  clients: readonly (readonly (string | number)[])[],
  faults?: object,
  config?: object,
]

async function search([f, clients, faults = {}, config = {}]: Case) {
  const clinic = simulation({
    name: 'clinic',
    file: new URL('clinic.mjs', import.meta.url),
    config,
    cluster: { app: 1 },
    roles: { db: postgres({ setup: SETUP }) },
    workload: clients.map((values) => values.map((value) => ({ f, value }))),
    faults,
    bounds: { timeout: f.startsWith('addLater') ? 2 : 0 },
  })
  const hasRetries = clients.some(({ length }) => length > 1)
  return exhaust(suite(clinic, [hasRetries ? retriesAreIdempotent() : behavesSerially()]), { workers: 1 })
}

const verdictOf = async (given: Case) => (await search(given)).properties[0]!.verdict

describe('programs with a bug', () => {
  test.each(
    (
      [
        ['withdrawAfterCheck', [[7], [8]]],
        ['leaveInSnapshot', [['ann'], ['bob']]],
        ['registerWithoutIndex', [['eve'], ['eve']]],
        ['claimAfterRead', [[1], [2]]],
        ['redeemAfterRead', [[1], [2]]],
        ['transferInTwoCommits', [[3]], CRASH],
        ['payThenRecordKey', [['k', 'k']], CRASH],
        ['recordKeyThenPay', [['k', 'k']], CRASH],
        ['payWhateverTheKey', [['k', 'k']]],
      ] satisfies Case[]
    ).map((each) => [each[0], each] as const),
  )('%s is a violation', async (_, given) => expect(await verdictOf(given)).toBe('invalid'))

  test('a race that only makes a request throw is a note', async () => {
    const result = await search(['registerOrThrow', [['eve'], ['eve']]])
    expect(result.properties[0]!.verdict).toBe('valid')
    expect(JSON.stringify(result.warnings)).toMatch(/registerOrThrow fails only when operations overlap.*duplicate key/)
  })

  test('a count is not taken for an id with the same value', async () => {
    expect(await verdictOf(['countVisit', [['ann'], ['bob']]])).toBe('invalid')
  })
})

test.each<[string, Case]>([
  ['a number that could be a time', ['addToLarge', [[1], [2]]]],
  ['a decimal beyond the precision of a double', ['addToPrecise', [['1e-18'], ['2e-18']]]],
  ['work that is left to timers', ['addLater', [[1], [2]]]],
])('a lost update is found in %s', async (_, given) => expect(await verdictOf(given)).toBe('invalid'))

test('a materialized view that a crash leaves stale is a violation', async () => {
  expect(await verdictOf(['chargeThenRefresh', [[1]], CRASH])).toBe('invalid')
})

describe('correct programs', () => {
  test.each(['addLaterAtomically', 'storePassword'])('%s passes', async (f) => {
    expect(await verdictOf([f, [[1], [2]]])).toBe('valid')
  })

  test.each(
    (
      [
        ['withdrawAtomically', [[7], [8]]],
        ['leaveSerializably', [['ann'], ['bob']]],
        ['registerWithIndex', [['eve'], ['eve']]],
        ['claimWithLock', [[1], [2]]],
        ['transferInOneCommit', [[3]], CRASH],
        ['payWithKeyInOneCommit', [['k', 'k']], CRASH],
        ['depositOrConflict', [[1], [2]]],
        ['insertUuidAndTime', [['ann'], ['bob']]],
      ] satisfies Case[]
    ).map((each) => [each[0], each] as const),
  )('%s passes', async (_, given) => expect(await verdictOf(given)).toBe('valid'))

  test('the ids of a sequence are renamed in rows, replies and text', async () => {
    expect(await verdictOf(['drawIdBeforeLock', [['ann'], ['bob']]])).toBe('valid')
  })

  test('a count that is read after an insert is not serial, although it is harmless', async () => {
    expect(await verdictOf(['insertThenCount', [['ann'], ['bob']]])).toBe('invalid')
  })
})

test('tables are compared after the pending timers have fired', async () => {
  expect(await verdictOf(['transferLater', [[3]], CRASH, { recovers: true }])).toBe('valid')
  expect(await verdictOf(['transferLater', [[3]], CRASH, { recovers: false }])).toBe('invalid')
})
