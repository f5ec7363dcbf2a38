/** A register with symmetric backups and an open workload. Its two reads differ in a field that a history does not show. */
import { history, type OpId, script, sometimes, suite, type ViewOf, vocabulary } from 'faultline'
import { linearizable, register } from 'faultline/checkers'
import { Record } from 'immutable'

const { role, next, send, complete, protocol } = vocabulary<{
  role: 'primary' | 'backup'
  config: { allowsLocalReads: boolean }
  message: { type: 'read'; id: OpId } | { type: 'write'; id: OpId; value: number }
  operation: { f: 'read'; from: 'primary' | 'backup' } | { f: 'write'; value: number }
}>()

const Node = Record({ value: null as number | null })

const primary = role({
  init: () => Node(),
  receive: {
    read: (state, { id }) => next(state, complete(id, state.value)),
    write: (state, { id, value }) => next(state.set('value', value), complete(id)),
  },
})

const backup = role({
  symmetric: true,
  init: () => Node(),
  invoke: {
    read: (state, { id, from }, { config }) =>
      next(
        state,
        from === 'backup' && config.allowsLocalReads
          ? complete(id, state.value)
          : send('primary', { type: 'read', id }),
      ),
    write: (state, { id, value }) => next(state.set('value', value), send('primary', { type: 'write', id, value })),
  },
})

const any = (value: number) =>
  ({
    anyOf: [
      { f: 'read', from: 'primary' },
      { f: 'read', from: 'backup' },
      { f: 'write', value },
    ],
  }) as const

const openRegister = protocol({
  name: 'open-register',
  roles: { primary, backup },
  cluster: () => ({ primary: 1, backup: 2 }),
  configs: { forwarding: { allowsLocalReads: false }, local: { allowsLocalReads: true } },
  workload: () => [[any(1), any(2)], [any(3)]],
  simpler: { operations: 'optional' },
})

type View = ViewOf<typeof openRegister>

export const checks = suite(openRegister, [
  history<View>('linearizable', linearizable(register())),
  sometimes<View>('3 is read', ({ history }) => history.some(({ f, value }) => f === 'read' && value === 3)),
  script<View>('a write, and then a read', [
    { type: 'invoke', client: 'client2', operation: { f: 'write' } },
    { type: 'deliver' },
    { type: 'invoke', client: 'client1', operation: { f: 'read' } },
  ]),
])
