/** The search past the deadlines finds in an open workload what it finds in each listed one. */
import { Map, Record } from 'immutable'
import { expect, test } from 'vitest'
import { exhaust } from '../../api/index.js'
import { isolation } from '../../checkers/index.js'
import { anyTransaction, history, suite, vocabulary } from '../../index.js'

// biome-ignore lint/suspicious/noExplicitAny: the types of the messages do not matter here
const { role, next, send, complete, fail, protocol } = vocabulary<any>()
const LOCK_TICKS = 6
const Store = Record({ data: Map(), lockedUntil: null as number | null })

/** A commit does not check that its lock is still held. */
const store = role({
  init: () => Store(),
  invoke: {
    txn: (state, { id, value }, { now }) =>
      state.lockedUntil !== null && now < state.lockedUntil
        ? next(state, fail(id))
        : next(
            state.set('lockedUntil', now + LOCK_TICKS),
            send('store', { type: 'commit', id, value, snapshot: state.data }),
          ),
  },
  receive: {
    commit(state, { id, value, snapshot }) {
      let writes = Map()
      const results = value.map(([kind, key, written]: unknown[]) => {
        if (kind === 'r') return [kind, key, snapshot.merge(writes).get(key, null)]
        writes = writes.set(key, written)
        return [kind, key, written]
      })
      return next(Store({ data: state.data.merge(writes) }), complete(id, results))
    },
  },
})

test('a lock that expires after the horizon loses an update in one of 400 workloads', async () => {
  const model = protocol({
    name: 'expiring-lock',
    roles: { store },
    cluster: () => ({ store: 1 }),
    clock: { horizon: 1 },
    configs: { only: {} },
    workload: () => [1, 2].map((client) => [anyTransaction(client, ['x', 'y'], 2)]),
  })
  const subject = suite(model, [history('serializable', isolation('serializable'))])
  expect(await exhaust(subject, { workers: 1 })).toMatchObject({ verdict: 'invalid' })
})
