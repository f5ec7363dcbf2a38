/** The server's own timers run in real time, and must not decide a step however long the search takes. */
import { expect, test } from 'vitest'
import { postgres } from '../../../programs/simulation/index.js'
import { encodeQuery, encodeStartup } from '../../../programs/simulation/servers/postgres/wire.js'
import { declaredServers } from '../../../programs/simulation/servers/role.js'
import { ServerGraph, type ServerVertex } from '../../../programs/simulation/servers/state-graph.js'

const TIMEOUT_MS = 1_000
const { spec } = declaredServers.get(postgres({ setup: 'create table t as select 0 as n' }).definition as never)!

test.each(['lock_timeout', 'statement_timeout', 'idle_in_transaction_session_timeout'])(
  '%s does not fire while the search is busy',
  async (setting) => {
    const graph = new ServerGraph(spec, 'db')
    const opening = encodeStartup({ user: 'app', [setting]: String(TIMEOUT_MS) }).toString('latin1')
    const send = (from: ServerVertex, connection: string, sql: string) =>
      graph.follow(from, { kind: 'request', connection, opening, bytes: encodeQuery(sql).toString('latin1') }, () => 0)
    const locked = send(send(graph.initial, 'a', 'begin').to, 'a', 'update t set n = 1')
    const waiting = send(locked.to, 'b', 'update t set n = 2')
    expect(waiting.step.activity.at(-1)!.outcome).toBe('waits for a')

    await new Promise((resolve) => setTimeout(resolve, 1.2 * TIMEOUT_MS))
    const committed = send(waiting.to, 'a', 'commit')
    expect(committed.step.activity).toEqual([{ connection: 'a', text: 'commit' }])
    await new Promise((resolve) => setTimeout(resolve, 1.2 * TIMEOUT_MS))
    const woken = graph.follow(committed.to, { kind: 'action', id: 'run b' }, () => 0)
    expect(woken.step.activity[0]!.outcome).toMatch(/^1 row/)
  },
)
