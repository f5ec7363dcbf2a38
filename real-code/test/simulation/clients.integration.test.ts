/**
 * Libraries for PostgreSQL and Redis run an operation, unmodified and with their default settings.
 * @module-tag long
 */

import { expect, test } from 'vitest'
import { EVENT } from '../../../kernel/base/events/index.js'
import { type AnyProtocol, System, viewOf } from '../../../kernel/index.js'
import { kindOf } from '../../../kernel/system/events.js'
import { isQuiescent } from '../../../kernel/system/quiescence.js'
import { LONG } from '../../../test/cli/run.js'
import { postgres, redis, simulation } from '../../simulation/index.js'
import { programPath } from './sandbox-driver.js'

const STEPS_MAX = 1_000
const db = postgres({ setup: 'create table counters (id int primary key, n int); insert into counters values (1, 0)' })

/** Takes one schedule, in which a timer fires only when nothing else can happen. */
function runOperation(name: string, roles: object) {
  const options = { file: programPath(`clients/${name}.mjs`), cluster: { app: 1 }, roles, workload: [[{ f: 'run' }]] }
  const system = new System(simulation({ name, ...options } as never) as unknown as AnyProtocol)
  let state = system.initial
  for (let count = 0; count < STEPS_MAX; count++) {
    const events: number[] = []
    system.enabled(state, events, [])
    const { history, stateOf } = viewOf(system, state)
    const prompt = events.find((event) => kindOf(event) !== EVENT.timeout)
    if (prompt === undefined && (history.length === 2 || events.length === 0)) {
      const { uncaught } = stateOf('app') as { uncaught: unknown }
      return { end: history.at(-1), uncaught, hasTimers: events.length > 0, isQuiescent: isQuiescent(system, state) }
    }
    state = system.successor(state, prompt ?? events[0]!, 0)
  }
  throw new Error(`the operation did not end in ${STEPS_MAX} steps`)
}

const rolesOf = (name: string) => (/redis|bullmq/.test(name) ? { cache: redis() } : { db })
const SUCCESS = { end: { type: 'ok', value: 1 }, uncaught: null, isQuiescent: true }

test.each(['pg', 'postgres', 'drizzle', 'kysely', 'knex', 'typeorm', 'ioredis', 'node-redis'])(
  '%s leaves no timer that can fire',
  (name) => expect(runOperation(name, rolesOf(name))).toMatchObject({ ...SUCCESS, hasTimers: false }),
  LONG.testMs,
)

test.each(['pg-boss', 'graphile-worker', 'bullmq'])(
  '%s runs a job, and its polling is then idle',
  (name) => expect(runOperation(name, rolesOf(name))).toMatchObject(SUCCESS),
  LONG.testMs,
)
