/**
 * After a program has changed the schema, a branch of the search starts from a checkpoint, and must not be able to tell.
 * @module-tag long
 */
import { expect, test } from 'vitest'
import { postgres } from '../../../simulation/index.js'
import { encodeQuery, encodeStartup } from '../../../simulation/servers/postgres/wire.js'
import { declaredServers } from '../../../simulation/servers/role.js'
import { ServerGraph, type ServerVertex } from '../../../simulation/servers/state-graph.js'

const opening = encodeStartup({ user: 'app' }).toString('latin1')
const MIGRATION = [
  'begin',
  'create table a (id serial, n int)',
  'create table b (id serial)',
  'insert into b select from generate_series(1, 5)',
  'insert into a (n) values (1), (2)',
  'update a set n = 3 where id = 1',
  'commit',
]

/** Returns a function that runs statements on a new branch after `start`, and gives the outcome of the last. */
function branchesAfter(start: readonly string[]) {
  const graph = new ServerGraph(declaredServers.get(postgres().definition as never)!.spec, 'db')
  const runAll = (from: ServerVertex, statements: readonly string[]) => {
    let [vertex, outcome] = [from, '']
    for (const sql of statements) {
      const bytes = encodeQuery(sql).toString('latin1')
      let edge = graph.follow(vertex, { kind: 'request', connection: 'a', opening, bytes }, () => 0)
      outcome = edge.step.activity.at(-1)?.outcome ?? ''
      while (edge.step.outputs.length === 0) edge = graph.follow(edge.to, { kind: 'action', id: 'run a' }, () => 0)
      vertex = edge.to
    }
    return { vertex, outcome }
  }
  const { vertex } = runAll(graph.initial, start)
  let count = 0
  const branch = (...statements: string[]) => {
    const marker = `insert into b values (${100 + count++})`
    return runAll(vertex, [marker, ...statements]).outcome
  }
  // A checkpoint is taken once two resets have needed the same schema.
  for (let i = 0; i < 4; i++) branch()
  return branch
}

const DATABASE_ID = "select oid from pg_database where datname = 'faultline'"

test('branches keep the database, and start with the rows, sequences and settings of the migration', () => {
  const branch = branchesAfter(["set time zone 'Asia/Tokyo'; set search_path = public", ...MIGRATION])
  const read = `select (select string_agg(id || ':' || n, ' ') from a) as a, currval('b_id_seq') as b, lastval() as last,
    current_setting('timezone') as zone`
  const id = branch(DATABASE_ID)
  branch('insert into a (n) values (9)', 'delete from a', "select nextval('b_id_seq')", "set time zone 'UTC'")
  expect(branch(read)).toBe("(a: '2:2 1:3', b: 5, last: 2, zone: 'Asia/Tokyo')")
  expect(branch("select nextval('a_id_seq') as next")).toContain('(next: 3)')
  expect(branch(DATABASE_ID)).toBe(id)
})

test('a later change of the schema does not reach the next branch', () => {
  const branch = branchesAfter(MIGRATION)
  branch('drop table a')
  expect(branch('select count(*) from a')).toBe('(count: 2)')
})

test('a session that cannot be restored is replayed from the start', () => {
  const branch = branchesAfter(['prepare answer as select 42 as n', ...MIGRATION])
  expect(branch('execute answer')).toBe('(n: 42)')
})

test('so are rows that cannot be written again', () => {
  const branch = branchesAfter([...MIGRATION, 'alter table a add check (n > 5) not valid'])
  expect(branch('select count(*) from a')).toBe('(count: 2)')
})
