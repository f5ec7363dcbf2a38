/** Deep consensus bugs for the benchmark of guided search. No parameter of the search was tuned on those of `heldOutBugs`. */
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, vocabularyOf } from '../../kernel/index.js'
import { multiPaxos } from '../../models/multi-paxos/index.js'
import { at, raft, read, threeNodes, write } from '../../models/raft/index.js'
import { catalogue } from '../../properties/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { commitsAgree, VIEWSTAMPED_BUGS, viewstamped } from './viewstamped.js'

export interface DeepBug {
  readonly name: string
  readonly protocol: AnyProtocol
  readonly config: string | object
  /** A violation of any of these counts. */
  readonly properties: readonly AnyProperty[]
}

function bug(name: string, protocol: unknown, config: string | object, names: RegExp): DeepBug {
  const suite = catalogue.find((each) => each.protocol.name === (protocol as AnyProtocol).name)!
  const properties = suite.properties.filter((each) => !isReachability(each) && names.test(each.name))
  return { name, protocol: protocol as AnyProtocol, config, properties }
}

const { variant, next, mapTransitions } = vocabularyOf(raft)
const earlyRead = variant(raft, 'early-read', { rules: { knowsCommitIndex: () => true } })
const figure8 = variant(raft, 'figure-8', { rules: { maybeCommitted: () => true } })
const readIndex = {
  ...threeNodes,
  reads: 'read-index',
  clients: [1, 2, 3].map((i) => at(`server${i}`, write(i), read, write(10 + i))),
  faults: { crash: 1, restart: 1, loss: 1, duplication: 1, partition: 1 },
}

export const tunedBugs = (): DeepBug[] => [
  bug('raft-3 read-index', earlyRead, readIndex, /^linearizable$/),
  bug('raft-3 figure-8', figure8, 'without-no-op', /^leader completeness$/),
]

function raftBugs(): DeepBug[] {
  const five = { ...threeNodes, servers: 5, heartbeats: false, timeouts: 4, giveUp: 0 }
  const oldVote = variant(raft, 'old-vote', ({ server }) => ({
    server: {
      receive: {
        vote: (state, vote, context) =>
          server.receive.vote(state, { ...vote, term: Math.max(vote.term, state.currentTerm) }, context),
      },
    },
  }))
  const longestLog = variant(raft, 'longest-log', { rules: { isUpToDate: (log, length) => length >= log.size } })
  const clearsVote = variant(raft, 'clears-vote', ({ server }) => ({
    server: {
      receive: {
        appendEntries: (before, message, context) =>
          mapTransitions(server.receive.appendEntries(before, message, context), ({ state, effects }) =>
            next(before.role === 'candidate' ? state.set('votedFor', null) : state, ...effects),
          ),
      },
    },
  }))
  const keepsSuffix = variant(raft, 'keeps-suffix', {
    rules: {
      reconciled: (log, previous, entries) => log.take(previous).concat(entries, log.skip(previous + entries.length)),
    },
  })
  return [
    bug('raft-5 old-vote', oldVote, five, /^election safety$/),
    bug('raft-5 clears-vote', clearsVote, five, /^election safety$/),
    bug('raft-5 longest-log', longestLog, five, /^state machine safety$/),
    bug('raft-3 keeps-suffix', keepsSuffix, 'three-nodes', /^state machine safety$/),
    bug('raft-5 figure-8', figure8, { ...five, noOp: false }, /^leader completeness$/),
    bug('raft-5 read-index', earlyRead, { ...readIndex, servers: 5 }, /^linearizable$/),
  ]
}

function paxosBugs(): DeepBug[] {
  const { variant } = vocabularyOf(multiPaxos)
  const clients = [1, 2, 3].map((i) => at(`server${i}`, write(i), write(10 + i)))
  const five = { servers: 5, clients, faults: {}, timeouts: 3 }
  const oldAccepted = variant(multiPaxos, 'old-accepted', ({ server }) => ({
    server: {
      receive: {
        accepted: (state, reply, context) =>
          server.receive.accepted(state, { ...reply, ballot: state.promised }, context),
      },
    },
  }))
  const oldPromise = variant(multiPaxos, 'old-promise', ({ server }) => ({
    server: {
      receive: {
        promise: (state, reply, context) =>
          server.receive.promise(state, { ...reply, ballot: state.promised }, context),
      },
    },
  }))
  const lastVote = variant(multiPaxos, 'last-vote', { rules: { mergeVotes: (known, votes) => known.merge(votes) } })
  const agreement = /^committed logs agree$/
  return [
    bug('multi-paxos-5 old-accepted', oldAccepted, five, agreement),
    bug('multi-paxos-5 old-promise', oldPromise, five, agreement),
    bug('multi-paxos-5 last-vote', lastVote, five, agreement),
  ]
}

export const heldOutBugs = (): DeepBug[] => [
  ...raftBugs(),
  ...paxosBugs(),
  ...VIEWSTAMPED_BUGS.map((bug) => ({
    name: `viewstamped-5 ${bug}`,
    protocol: viewstamped as unknown as AnyProtocol,
    config: { replicas: 5, bug },
    properties: [commitsAgree],
  })),
]
