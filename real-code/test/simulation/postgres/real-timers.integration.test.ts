/** The server's own timers run in real time, and must not decide a step however long the search takes. */
import { expect, test } from 'vitest'
import { postgres } from '../../../simulation/index.js'
import { encodeQuery, encodeStartup } from '../../../simulation/servers/postgres/wire.js'
import { declaredServers } from '../../../simulation/servers/role.js'
import { ServerGraph, type ServerVertex } from '../../../simulation/servers/state-graph.js'
import { majorVersion } from './scripts.js'

const TIMEOUT_MS = 1_000
const graphOf = (...setup: string[]) =>
  new ServerGraph(declaredServers.get(postgres({ setup }).definition as never)!.spec, 'db')
const outlastTimeout = () => new Promise((resolve) => setTimeout(resolve, 1.2 * TIMEOUT_MS))

function senderTo(graph: ServerGraph, settings: Record<string, string> = {}) {
  const opening = encodeStartup({ user: 'app', ...settings }).toString('latin1')
  return (from: ServerVertex, connection: string, sql: string) =>
    graph.follow(from, { kind: 'request', connection, opening, bytes: encodeQuery(sql).toString('latin1') }, () => 0)
}

test.for([
  ['lock_timeout', 13],
  ['statement_timeout', 13],
  ['idle_in_transaction_session_timeout', 13],
  ['transaction_timeout', 17],
] as const)('%s does not fire while the search is busy', async ([setting, versionMin], { skip }) => {
  skip(majorVersion() < versionMin, `needs PostgreSQL ${versionMin}`)
  const graph = graphOf('create table t as select 0 as n')
  const send = senderTo(graph, { [setting]: String(TIMEOUT_MS) })
  const locked = send(send(graph.initial, 'a', 'begin').to, 'a', 'update t set n = 1')
  const waiting = send(locked.to, 'b', 'update t set n = 2')
  expect(waiting.step.activity.at(-1)!.outcome).toBe('waits for a')

  await outlastTimeout()
  const committed = send(waiting.to, 'a', 'commit')
  expect(committed.step.activity).toEqual([{ connection: 'a', text: 'commit' }])
  await outlastTimeout()
  const woken = graph.follow(committed.to, { kind: 'action', id: 'run b' }, () => 0)
  expect(woken.step.activity[0]!.outcome).toMatch(/^1 row/)
})

test('the alarm of an earlier transaction does not fire a timer that has long to run', async () => {
  const graph = graphOf('create table t as select 0 as n')
  const send = senderTo(graph)
  const script = [
    `begin; set local statement_timeout = ${TIMEOUT_MS}; select 1`,
    'commit',
    "begin; set local idle_in_transaction_session_timeout = '1h'; update t set n = 1",
  ]
  const idle = script.reduce((from, sql) => send(from, 'a', sql).to, graph.initial)
  expect(idle.actions).toEqual([])
  await outlastTimeout()
  expect(send(idle, 'b', 'update t set n = 2').step.activity.at(-1)!.outcome).toBe('waits for a')
})

test("the database's idle_session_timeout ends no session, spare connection or internal connection", async ({
  skip,
}) => {
  skip(majorVersion() < 14, 'needs PostgreSQL 14')
  const graph = graphOf(`alter database faultline set idle_session_timeout = ${TIMEOUT_MS}`)
  const send = senderTo(graph)
  const tryLock = (from: ServerVertex, connection: string) =>
    send(from, connection, 'select pg_try_advisory_lock(1) as granted')
  const locked = tryLock(graph.initial, 'a')
  await outlastTimeout()
  const refused = tryLock(locked.to, 'b')
  expect(refused.step.activity[0]!.outcome).toBe("(granted: 'f')")

  // Branching from the initial state resets the server, which returns one connection to the idle pool.
  const other = send(graph.initial, 'a', 'begin')
  await outlastTimeout()
  expect(tryLock(other.to, 'b').step.activity[0]!.outcome).toContain("granted: 't'")
})
