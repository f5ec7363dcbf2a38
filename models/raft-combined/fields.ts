/** The fields of a configuration, and the combinations of them that are refused. */
import type { Fields, NodeId } from '../../kernel/index.js'
import { electedField } from '../raft/core/state.js'
import { findUnknownNode, idsOf, requestsValidator } from '../shared/requests.js'
import type { Config } from './configs.js'
import type { Request } from './operations.js'

const yesOrNo = [false, true] as const
const named = { value: 'server3' }

export const fields: Fields<Config> = {
  servers: { about: 'number of servers, including non-members', least: 2, tried: 5 },
  members: { about: 'number of initial voters', least: 1, tried: 4 },
  elected: electedField,
  changes: {
    about: 'whether voters change one at a time, or by joint consensus',
    values: ['single-server', 'joint'],
  },
  snapshotCount: { about: 'compact the log once it holds this many applied entries; 0: never', least: 0, tried: 3 },
  preVote: { about: 'run a pre-vote round before starting an election', values: yesOrNo },
  checkQuorum: {
    about: 'a leader steps down unless a quorum replies, and a server that hears a leader ignores candidates',
    values: yesOrNo,
  },
  heartbeats: { about: 'retransmit entries and announce the commit index', values: yesOrNo },
  sync: {
    about: "when writes reach the disk: before any message, a leader's entries in parallel, or all in the background",
    values: ['before-sending', 'leader-in-parallel', 'background'],
  },
  candidates: {
    about: 'the servers that campaign when their election timers fire; null: all',
    flaw: (ids) => (ids === null || Array.isArray(ids) ? undefined : `a list or null, got ${JSON.stringify(ids)}`),
  },
  clients: {
    about:
      'the operations of each client: read, write, add (or promote), addLearner, remove, reconfigure, transfer, reset ' +
      'and rejoin; all but reset wait at the server named by at until it is the leader',
    flaw: requestsValidator({
      read: {},
      write: { value: 1 },
      add: named,
      addLearner: named,
      remove: named,
      reconfigure: { value: ['server2', 'server3'] },
      transfer: named,
      reset: {},
      rejoin: named,
    }),
  },
  faults: {
    about: 'fault budgets',
    budgets: {
      crash: 2,
      restart: 2,
      unsynced: 1,
      wipe: 1,
      loss: 2,
      duplication: 2,
      partition: 1,
      heal: 1,
      pause: 1,
      resume: 1,
    },
  },
  terms: { about: 'the last term in which a server may campaign', least: 1, tried: 4 },
  timeouts: { about: 'timeout budget, shared by all timers', least: 0, tried: 8 },
}

export const hasOperation = ({ clients }: Config, ...names: readonly Request['f'][]): boolean =>
  clients.flat().some(({ f }) => names.includes(f))

/** Whether a server can lose its term, after which old messages have an effect again. */
export const mayForget = (config: Config): boolean =>
  hasOperation(config, 'reset') || config.sync === 'background' || Boolean(config.faults.wipe)

export function conflict(config: Config): string | undefined {
  const { servers, members, changes, candidates, clients, terms } = config
  if (members > servers) return `expected at most ${servers} members, the number of servers, got ${members}`
  const requests = clients.flat()
  const ids = idsOf('server', servers)
  const targets = requests.flatMap((request) => ('value' in request && request.f !== 'write' ? request.value : []))
  const odd = [...(candidates ?? []), ...targets].find((id) => !ids.includes(id))
  if (odd !== undefined) return `expected names of servers (${ids.join(', ')}), got ${JSON.stringify(odd)}`
  if (hasOperation(config, 'reconfigure') && changes !== 'joint')
    return 'expected changes to be joint for a reconfigure operation, got single-server, which allows only add and remove'
  if (hasOperation(config, 'transfer') && terms < 2)
    return `expected at least 2 terms for a transfer operation, whose target starts a new one, got ${terms}`
  const isReset = (id: NodeId) => requests.some(({ f, at }) => f === 'reset' && [at ?? id].flat().includes(id))
  const [intact] = requests.flatMap((each) => (each.f === 'rejoin' && !isReset(each.value) ? [each.value] : []))
  if (intact !== undefined)
    return `expected a reset operation at ${intact}, which rejoins as an erased server, got none`
  if (!config.elected && candidates?.every((id) => ids.indexOf(id) >= members))
    return 'expected an initial voter among the candidates, or elected to be true, got neither: there would be no leader'
  return findUnknownNode(clients, ids)
}
