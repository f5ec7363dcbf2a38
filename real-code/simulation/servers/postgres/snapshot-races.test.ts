import { expect, test } from 'vitest'
import { SnapshotRaceDetector } from './snapshot-races.js'
import { splitQuery } from './statements.js'

const TRY = 'select pg_try_advisory_xact_lock(1)'
const CLAIM = 'select id from jobs for update skip locked'

function lastRaceOf(script: string, keepsSnapshotByDefault = false) {
  const detector = new SnapshotRaceDetector(keepsSnapshotByDefault)
  return splitQuery(script)
    .map((statement) => detector.observe(statement))
    .at(-1)
}

test.each([
  [`${TRY} from t`, 'advisory lock'],
  [`begin isolation level repeatable read; ${TRY}`, 'advisory lock'],
  [`begin; set transaction isolation level serializable; set local a.b = 1; savepoint s; ${TRY}`, 'advisory lock'],
  [`set default_transaction_isolation = 'repeatable read'; begin; ${TRY}`, 'advisory lock'],
  [`set session characteristics as transaction isolation level serializable; begin; ${CLAIM}`, 'row locks'],
  ['select id from jobs j where not exists (select from done where job = j.id) for update skip locked', 'row locks'],
  ['select id from jobs left join done on job = id where job is null for update of jobs nowait', 'row locks'],
  ['select id from jobs j, quotas q where q.free > 0 for no key update of j skip locked', 'row locks'],
])('%s may miss the writes of the last holder', (script, lock) => {
  expect(lastRaceOf(script)).toBe(lock)
})

test.each([
  `begin; ${TRY}`,
  `begin; ${CLAIM}`,
  `update jobs set taken = true where id = (${CLAIM})`,
  `begin isolation level serializable; select 1; ${TRY}`,
  `begin isolation level serializable; rollback; ${TRY}`,
  'begin isolation level serializable; select pg_advisory_xact_lock(1)',
])('%s has no race that the search misses', (script) => {
  expect(lastRaceOf(script)).toBeUndefined()
})

test("the connection's default level applies to transaction blocks that name none", () => {
  expect(lastRaceOf(`begin; ${TRY}`, true)).toBe('advisory lock')
  expect(lastRaceOf(`begin isolation level read committed; ${TRY}`, true)).toBeUndefined()
  expect(lastRaceOf(TRY, true)).toBeUndefined()
})
