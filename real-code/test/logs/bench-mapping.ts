/** The model and the mappings of `tools/bench/logs.ts`: a primary copies each write to four backups, and answers once all have stored it. */
import { always, type Faults, logFormat, type OpId, suite, type ViewOf, vocabulary } from 'faultline'
import { Record } from 'immutable'

const { role, next, send, complete, protocol } = vocabulary<{
  role: 'primary' | 'backup'
  operation: { f: 'write'; value: number }
  message: { type: 'copy'; version: number; op: OpId } | { type: 'stored'; version: number; op: OpId }
}>()

const Primary = Record({ version: 0, stored: 0 })
const primary = role({
  init: () => Primary(),
  invoke: {
    write: ({ version }, { id }, { nodes }) =>
      next(
        Primary({ version: version + 1 }),
        ...nodes.backup.map((to) => send(to, { type: 'copy', version: version + 1, op: id })),
      ),
  },
  receive: {
    stored: (state, { version, op }, { nodes }) => {
      if (version !== state.version) return next(state)
      return next(
        state.set('stored', state.stored + 1),
        ...(state.stored + 1 === nodes.backup.length ? [complete(op)] : []),
      )
    },
  },
})

const Backup = Record({ version: 0 })
const backup = role({
  init: () => Backup(),
  receive: {
    copy: (state, { version, op }) =>
      next(Backup({ version: Math.max(version, state.version) }), send('primary', { type: 'stored', version, op })),
  },
})

function formatFor(order: 'fifo' | 'unordered', faults: Faults) {
  const copies = protocol({
    name: 'copies',
    roles: { primary, backup },
    cluster: () => ({ primary: 1, backup: 4 }),
    configs: { only: {} },
    workload: () => [[{ f: 'write', value: 1 }]],
    network: { order },
    faults,
  })
  const isBehind = always<ViewOf<typeof copies>>('no backup is ahead', ({ nodes }) =>
    nodes.backup.every(({ version }) => version <= nodes.primary[0]!.version),
  )
  return logFormat(suite(copies, [isBehind]), {
    line: ({ host: node, event, version, peer }) => {
      if (event === 'write') return { node, operation: { f: 'write', value: version }, state: { version } }
      if (event === 'copy') return { node, from: 'primary', message: { type: 'copy', version }, state: { version } }
      return { node, from: peer, message: { type: 'stored', version } }
    },
  })
}

export const plain = formatFor('unordered', {})
export const faulty = formatFor('unordered', { loss: 1, duplication: 1 })
export const ordered = formatFor('fifo', {})
