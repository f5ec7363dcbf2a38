/**
 * Compares the outcomes of generated pairs of transactions with those of playing every statement order on a plain server.
 * @module-tag long
 */
import * as fc from 'fast-check'
import pg from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { drawValues } from '../../../../kernel/draws/index.js'
import { PostgresqlServer } from '../../../../real-systems/test/servers/postgresql.js'
import { ServerGroup } from '../../../../real-systems/test/servers/process.js'
import { tries } from '../../../../test/harness/thorough.js'
import { postgres } from '../../../simulation/index.js'
import { scriptOutcomes, scriptSimulation } from './scripts.js'

const TABLE = 'create table t (id int primary key, n int)'
const ROWS = 'insert into t values (1, 1), (2, 2)'
const FINAL = 'select id, n from t order by id'

const key = fc.constantFrom(1, 2)
const statement = fc.oneof(
  key.map((id) => `update t set n = n * 2 + ${id} where id = ${id} returning n`),
  key.map((id) => `update t set n = (select sum(n) from t) where id = ${id} returning n`),
  key.map((id) => `select n from t where id = ${id} for update`),
  key.map((id) => `delete from t where id = ${id} returning n`),
  key.map((id) => `insert into t values (${id + 1}, 7) on conflict (id) do update set n = t.n + 7 returning n`),
  fc.constantFrom(
    'select sum(n) from t',
    'insert into t values (3, 5) returning n',
    'select id from t order by id limit 1 for update skip locked',
    'select pg_try_advisory_xact_lock(1)',
  ),
)
const transaction = fc
  .tuple(fc.constantFrom('read committed', 'repeatable read', 'serializable'), statement, statement)
  .map(([level, ...statements]) => [`begin isolation level ${level}`, ...statements, 'commit'])
const DEADLOCK = [1, 2].map((id) => [
  'begin',
  ...[id, 3 - id].map((each) => `delete from t where id = ${each} returning n`),
  'commit',
])
const pairs = [DEADLOCK, ...drawValues(fc.tuple(transaction, transaction), { seed: 1, count: tries(6, 200) })]

const group = new ServerGroup()
let clients: pg.Client[] = []
let pids: number[] = []
beforeAll(async () => {
  const { port } = await PostgresqlServer.launch(group, 'deadlock_timeout = 1h\nfsync = off\nautovacuum = off')
  clients = [0, 1, 2].map(() => new pg.Client({ host: '127.0.0.1', port, user: 'postgres' }))
  for (const client of clients) await client.connect()
  pids = await Promise.all(
    clients.map(async (client) => (await client.query('select pg_backend_pid() as pid')).rows[0].pid),
  )
  await clients[2]!.query(TABLE)
})
afterAll(async () => {
  await Promise.all(clients.map((client) => client.end()))
  await group.dispose()
})

const outcomeText = (results: unknown, rows: unknown): string => JSON.stringify([results, rows])

/** Each decision names the session that sends its next statement, or the victim of a deadlock. */
async function play(scripts: string[][], decide: (options: number[]) => number): Promise<string> {
  const monitor = clients[2]!
  await monitor.query(`truncate t; ${ROWS}`)
  const results: string[][] = [[], []]
  const running: (Promise<unknown> | undefined)[] = []
  const isBlocked = async (i: number) =>
    (await monitor.query(`select from unnest(pg_blocking_pids(${pids[i]}))`)).rowCount! > 0
  for (;;) {
    // A session that ends its statement may wake the other, so each is asked again.
    for (const i of [0, 1, 0, 1]) while (running[i]) if (await isBlocked(i)) break
    const ready = [0, 1].filter((i) => !running[i] && results[i]!.length < scripts[i]!.length)
    if (running[0] && running[1]) {
      const victim = decide([0, 1])
      await Promise.all([running[victim], monitor.query(`select pg_cancel_backend(${pids[victim]})`)])
    } else if (ready.length === 0) return outcomeText(results, (await monitor.query(FINAL)).rows)
    else {
      const i = decide(ready)
      running[i] = clients[i]!.query(scripts[i]![results[i]!.length]!)
        .then(
          ({ rows, fields, command }) =>
            fields.length > 0 ? rows.map((row) => Object.values(row).join(':')).join('+') : command,
          async ({ code }) => {
            // ErrorResponse is sent before locks are released. An empty query waits until the abort has completed.
            await clients[i]!.query('')
            return code === '57014' ? '40P01' : code
          },
        )
        .then((result) => {
          results[i]!.push(result)
          running[i] = undefined
        })
    }
  }
}

async function playEveryOrder(scripts: string[][]): Promise<string[]> {
  const outcomes = new Set<string>()
  const prefixes: number[][] = [[]]
  for (const prefix of prefixes) {
    const taken: number[] = []
    const decide = (options: number[]): number => {
      if (taken.length >= prefix.length && options.length > 1) prefixes.push([...taken, options[1]!])
      taken.push(prefix[taken.length] ?? options[0]!)
      expect(options, 'the options of a replayed decision').toContain(taken.at(-1))
      return taken.at(-1)!
    }
    outcomes.add(await play(scripts, decide))
  }
  return [...outcomes].sort()
}

const protocol = scriptSimulation(postgres({ setup: [TABLE, ROWS], watch: { t: FINAL } }))

test.each(pairs.map((pair, i) => [i, pair] as const))(
  'pair %i has the outcomes of every statement order',
  async (i, pair) => {
    // Every other pair uses the extended protocol.
    const scripts = pair.map((script) => script.map((sql) => (i % 2 === 0 ? sql : [sql])))
    const simulated = scriptOutcomes(protocol, { scripts }, ({ results, data }) =>
      outcomeText(
        results,
        data.t!.map(({ id, n }) => ({ id, n })),
      ),
    )
    expect(simulated, JSON.stringify(pair)).toEqual(await playEveryOrder(pair))
  },
)
