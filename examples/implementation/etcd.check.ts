/**
 * etcd's raft package (Go), judged by the properties of the shipped Raft. Build the adapter first:
 *
 *   go build -C etcd -o adapter                # version 3.6.0
 *   go build -C etcd -o adapter -tags v3_1     # version 3.1.0, whose ReadIndex may return a stale value
 *   npx faultline check etcd.check.ts --config read-index
 */
import { suite } from 'faultline'
import { implemented, jsonLines } from 'faultline/implementation'
import { at, NoOp, Read, raft, read, type Server, threeNodes, Write, write } from 'faultline/models/raft'
import { propertiesOf } from 'faultline/properties'
import { List, Map, Set } from 'immutable'

/** Servers are numbered from 1, and 0 stands for none. */
interface Status {
  role: Server['role']
  term: number
  vote: number
  commit: number
  log: { term: number; command?: { id: string; f: 'read' } | { id: string; f: 'write'; value: number } }[]
  votes: number[]
  match: number[]
}

function entryOf({ term, command }: Status['log'][number]) {
  if (command === undefined) return NoOp({ term })
  return command.f === 'read' ? Read({ term, op: command.id }) : Write({ term, op: command.id, value: command.value })
}

const { configs } = raft.definition

export const etcd = implemented(
  raft,
  {
    server: {
      adapter: jsonLines<Status>('./etcd/adapter'),
      state: ({ role, term, vote, commit, log, votes, match }, { self, nodes: { server } }) => ({
        role,
        currentTerm: term,
        votedFor: server[vote - 1] ?? null,
        commitIndex: commit,
        log: List(log.map(entryOf)),
        votes: Set(votes.map((id) => server[id - 1]!)),
        matchIndex: Map(match.map((index, i) => [server[i]!, index] as const).filter(([id]) => id !== self)),
      }),
      timers: ({ role }) => [role === 'leader' ? 'heartbeat' : 'election'],
      // The few properties about the model's messages are left out, and the report names them.
      messages: { toModel: () => undefined },
      label: ({ data: _, ...shown }) => shown,
      assumes: ['the members are fixed', 'the log is never compacted', 'PreVote and CheckQuorum are off'],
    },
  },
  {
    name: 'etcd-raft',
    // The adapter reads only `reads`, so the configurations that vary the model's other options are left out.
    configs: {
      crashes: configs.crashes!,
      partition: configs.partition!,
      'read-index': configs['read-index']!,
      'two-servers': {
        ...threeNodes,
        servers: 2,
        reads: 'read-index',
        clients: [[...at('server1', write(1)), ...at('server2', read, read)]],
        timeouts: 2,
        giveUp: 0,
      },
    },
  },
)

export const etcdSuite = suite(etcd, propertiesOf(raft))
