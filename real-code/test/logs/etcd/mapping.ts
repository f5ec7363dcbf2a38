/**
 * A variant of `raft` that has the behaviours of etcd's raft, and the mapping of the log that `record.ts` writes. etcd differs from
 * the paper in these ways:
 *
 * - Flow control decides when a leader sends which entries. The variant may send any stretch of its log at any time.
 * - A heartbeat is a message of its own, with the follower's part of the commit index. It acts as an empty AppendEntries at that index.
 * - A follower answers an AppendEntries below its commit index with that index, which is durable.
 * - A server refuses a vote aloud, and also if it knows a leader. A candidate that a majority refuses steps down.
 */
import { logFormat, suite, vocabularyOf } from 'faultline'
import { becomeFollower, observeTerm, raft, type Server, threeNodes } from 'faultline/models/raft'
import { propertiesOf } from 'faultline/properties'

const { variant, next, send, choose, setTimer } = vocabularyOf(raft)

type Step = ReturnType<typeof observeTerm>

const withoutAppends = ({ state, effects }: Step): Step =>
  next(state, ...effects.filter((each) => !('message' in each && each.message.type === 'appendEntries')))

const appendLabel = (to: string, prevLogIndex: number, length: number): string =>
  `${length} after ${prevLogIndex} to ${to}`

function appendsTo(leader: Server, to: string): [string, Step][] {
  const { currentTerm: term, commitIndex: leaderCommit, log } = leader
  return Array.from({ length: log.size + 1 }, (_, prevLogIndex) =>
    Array.from({ length: log.size - prevLogIndex + 1 }, (_, length): [string, Step] => {
      const prevLogTerm = prevLogIndex === 0 ? 0 : log.get(prevLogIndex - 1)!.term
      const entries = log.slice(prevLogIndex, prevLogIndex + length).toArray()
      const append = send(to, { type: 'appendEntries', term, prevLogIndex, prevLogTerm, entries, leaderCommit })
      return [appendLabel(to, prevLogIndex, length), next(leader, append, setTimer('heartbeat'))]
    }),
  ).flat()
}

const likeEtcd = variant(raft, 'like-etcd', ({ server }) => ({
  server: {
    durable: ['currentTerm', 'votedFor', 'log', 'commitIndex'],
    invoke: { write: (state, write, context) => withoutAppends(server.invoke.write(state, write, context)) },
    timeout: {
      heartbeat: (state, { self, nodes }) =>
        choose(Object.fromEntries(nodes.server.flatMap((to) => (to === self ? [] : appendsTo(state, to))))),
    },
    receive: {
      requestVote: (state, request, context) => {
        const { from, term } = request
        if (term < state.currentTerm) return next(state)
        const { state: current, effects } = observeTerm(state, term, context)
        const refuses = next(current, ...effects, send(from, { type: 'vote', term, granted: false }))
        return choose({ decides: server.receive.requestVote(state, request, context), refuses })
      },
      vote: (state, vote, context) => {
        const counts = withoutAppends(server.receive.vote(state, vote, context))
        const isRefused = !vote.granted && state.role === 'candidate' && vote.term === state.currentTerm
        return isRefused ? choose({ counts, 'steps down': becomeFollower(state, vote.term, context) }) : counts
      },
      appendEntries: (state, append, context) => {
        const follows = server.receive.appendEntries(state, append, context)
        if (append.term < state.currentTerm || append.prevLogIndex >= state.commitIndex) return follows
        const { state: follower, effects } = becomeFollower(state, append.term, context)
        const reply = send(append.from, {
          type: 'appended',
          term: append.term,
          success: true,
          matchIndex: state.commitIndex,
        })
        return choose({ follows, 'knows more': next(follower, ...effects, reply) })
      },
      appended: (state, reply, context) => withoutAppends(server.receive.appended(state, reply, context)),
    },
  },
}))

interface EtcdMessage {
  readonly type: string
  readonly term: number
  readonly index?: number
  readonly entries?: number
  readonly commit?: number
  readonly reject?: boolean
}

function messageOf({ type, term, index = 0, entries = 0, commit = 0, reject = false }: EtcdMessage) {
  switch (type) {
    case 'MsgVote':
      return { type: 'requestVote', term, lastLogIndex: index } as const
    case 'MsgVoteResp':
      return { type: 'vote', term, granted: !reject } as const
    case 'MsgApp':
      return {
        type: 'appendEntries',
        term,
        prevLogIndex: index,
        entries: { $size: entries },
        leaderCommit: commit,
      } as const
    case 'MsgAppResp':
      return { type: 'appended', term, success: !reject, ...(!reject && { matchIndex: index }) } as const
    case 'MsgHeartbeat':
      return { type: 'appendEntries', term, prevLogIndex: commit, entries: { $size: 0 } } as const
    case 'MsgHeartbeatResp':
      return { type: 'appended', term, success: true } as const
    default:
      throw new Error(`expected a known type of message, got ${type}`)
  }
}

export const formatOn = (protocol: typeof raft) =>
  logFormat(suite(protocol, propertiesOf(raft)), {
    config: { ...threeNodes, refusals: false, faults: { crash: 1, restart: 1, loss: 1, duplication: 1 } },
    unlogged: [{ type: 'crash' }],
    line: ({ node, event, from, to, message, operation, role, term, vote, commit, match, terms }) => {
      if (event === 'start' || event === 'tick') return 'no step of the model'
      if (event === 'send') {
        const sent = [{ to, message: messageOf(message) }]
        const { type, prevLogIndex, entries } = sent[0]!.message
        if (type !== 'appendEntries' || protocol === raft) return { node, sameStep: true, sent }
        return { node, type: 'timeout', timer: 'heartbeat', choice: appendLabel(to, prevLogIndex, entries.$size), sent }
      }
      const others = (match as number[])
        .map((index, i) => [`server${i + 1}`, index] as const)
        .filter(([id]) => id !== node)
      const state = {
        role,
        currentTerm: term,
        votedFor: vote === 0 ? null : `server${vote}`,
        commitIndex: commit,
        log: (terms as number[]).map((each) => ({ term: each })),
        matchIndex: others,
      }
      if (event === 'receive') return { node, type: 'deliver', from, message: messageOf(message), state, sent: [] }
      if (event === 'propose') return { node, type: 'invoke', operation, state, sent: [] }
      return event === 'restart'
        ? { node, type: 'restart', state }
        : { node, type: 'timeout', timer: 'election', state, sent: [] }
    },
  })

export const format = formatOn(likeEtcd)
