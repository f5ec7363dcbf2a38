/** Field descriptions and validation for streaming replication's configuration. */
import type { Fields, NodeId } from '../../kernel/index.js'
import { findUnknownNode, idsOf, requestsValidator } from '../shared/requests.js'
import { type Config, read, type Sessions, type SynchronousStandbys, write } from './configs.js'

const yesOrNo = [false, true] as const
const isNames = (names: unknown): names is readonly NodeId[] =>
  Array.isArray(names) && names.every((name) => typeof name === 'string')

const isStandbys = ({ method, count, names }: SynchronousStandbys): boolean =>
  ['FIRST', 'ANY'].includes(method) && Number.isInteger(count) && count > 0 && isNames(names)
const isFailover = ({ promotes, stopsPrimary }: NonNullable<Config['failover']>): boolean =>
  typeof promotes === 'string' && typeof stopsPrimary === 'boolean'
const isSessions = ({ writes, reads, balance, token }: Sessions): boolean =>
  typeof writes === 'string' &&
  isNames(reads) &&
  reads.length > 0 &&
  ['round-robin', 'sticky'].includes(balance) &&
  ['none', 'lsn', 'timeline-and-lsn'].includes(token)

/** Builds the validator for an object-or-null field. Its message shows an example. */
const objectValidator =
  <Value>(isRight: (value: Value) => boolean, example: Value) =>
  (value: Value | null): string | undefined =>
    value === null || isRight(value)
      ? undefined
      : `null or an object such as ${JSON.stringify(example)}, got ${JSON.stringify(value)}`

const standbys: SynchronousStandbys = { method: 'FIRST', count: 1, names: ['server2'] }
const failover: Config['failover'] = { promotes: 'server2', stopsPrimary: true }
const sessions: Sessions = { writes: 'server1', reads: ['server1', 'server2'], balance: 'sticky', token: 'none' }

/** Likely standby lists for up to three servers, keyed by their postgresql.conf spelling. */
const standbyLists = Object.fromEntries([
  ['', null],
  ...[['server2'], ['server2', 'server1'], ['server2', 'server3'], ['server1', 'server2', 'server3']].flatMap((names) =>
    ['FIRST', 'ANY'].flatMap((method) =>
      names.map((_, i) => [`${method} ${i + 1} (${names.join(', ')})`, { method, count: i + 1, names }]),
    ),
  ),
  ['server2', standbys],
])

export const fields: Fields<Config> = {
  servers: { about: 'number of servers: the primary, server1, and its standbys', least: 1, tried: 3 },
  synchronousCommit: {
    about: 'what a commit waits for',
    setting: 'synchronous_commit',
    values: ['off', 'local', 'remote_write', 'on', 'remote_apply'],
  },
  synchronousStandbys: {
    about: 'which standbys a commit waits for; null: none',
    setting: { name: 'synchronous_standby_names', means: standbyLists },
    tried: [null, standbys],
    flaw: objectValidator(isStandbys, standbys),
  },
  failover: {
    about:
      'the server that the cluster manager promotes, and whether it stops the old primary first; null: no failover',
    tried: [null, { promotes: 'furthest', stopsPrimary: true }],
    flaw: objectValidator(isFailover, failover),
  },
  cancels: { about: 'let drivers cancel a commit that waits too long for standbys', values: yesOrNo },
  hotStandby: {
    about: 'allow queries on standbys',
    setting: { name: 'hot_standby', means: { on: true, off: false } },
    values: yesOrNo,
  },
  writesApart: {
    about: "model a standby's write to the operating system and its flush to disk as separate steps",
    values: yesOrNo,
  },
  fsync: { about: 'whether a flush on the primary reaches the disk', setting: 'fsync', values: ['on', 'off'] },
  standbyFsync: {
    about: 'whether a flush on a standby reaches the disk',
    setting: 'standby.fsync',
    values: ['on', 'off'],
  },
  sessions: {
    about: 'the servers that sessions use, and the token that they carry; null if every request names its server',
    tried: [null, sessions],
    flaw: objectValidator(isSessions, sessions),
  },
  clients: {
    about: 'the requests of each client; a client that names no server uses a session',
    tried: [
      [[write(1, 'server1'), read('server1')], [read('server1')]],
      [[write(1, 'server1')], [read('server1'), read('server2')]],
    ],
    flaw: requestsValidator({ read: { key: 'x' }, write: { key: 'x', value: 1 } }),
  },
  faults: {
    about: 'fault budgets; unsynced is a crash that loses unflushed WAL',
    budgets: { crash: 1, restart: 1, unsynced: 1, partition: 1, heal: 1, pause: 1, resume: 1 },
  },
  giveUp: { about: 'number of operations that clients may abandon', least: 0, tried: 2 },
}

/** Rejects unknown servers, a failover without a standby, and session clients without `sessions`. */
export function conflict({ servers, synchronousStandbys, failover, sessions, clients }: Config): string | undefined {
  const ids = idsOf('server', servers)
  const promoted = failover === null || failover.promotes === 'furthest' ? [] : [failover.promotes]
  const named = [
    ...(synchronousStandbys?.names ?? []),
    ...(sessions?.reads ?? []),
    ...(sessions ? [sessions.writes] : []),
  ]
  const odd = [...named, ...promoted].find((id) => !ids.includes(id))
  if (odd !== undefined) return `expected the names of servers (${ids.join(', ')}), got ${odd}`
  if (failover !== null && (servers === 1 || promoted.includes(ids[0]!)))
    return `expected a standby to promote, got ${servers === 1 ? 'none' : promoted[0]}`
  if (sessions === null && clients.some((requests) => requests.some(({ at }) => at === undefined)))
    return 'expected sessions for clients whose requests name no server, got null: say where they read and write'
  return findUnknownNode(clients, ids)
}
