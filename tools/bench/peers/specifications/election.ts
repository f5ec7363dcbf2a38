/** Raft's election, which counts the senders in a Set of messages. With the bug, the votes of earlier terms count too. */
import { anyValue, choose, range, variables } from 'faultline/machine'
import { always, machineSuite } from 'faultline/properties'
import { Record, Map as ValueMap, Set as ValueSet } from 'immutable'

const Message = Record({ type: '', from: 0, to: 0, term: 0 })
const Leader = Record({ server: 0, term: 0 })

const { machine, forSome } = variables(
  (_: { servers: number; candidates: number; maxTerm: number; hasBug: boolean }) => ({
    term: anyValue<ValueMap<number, number>>(),
    votedFor: anyValue<ValueMap<number, number>>(),
    leaders: anyValue<ValueSet<ReturnType<typeof Leader>>>(),
    msgs: anyValue<ValueSet<ReturnType<typeof Message>>>(),
  }),
)

const election = machine({
  name: 'election',
  configs: { default: { servers: 3, candidates: 2, maxTerm: 1, hasBug: false } },
  init: ({ servers }) => {
    const zeros = ValueMap(range(1, servers).map((s) => [s, 0]))
    return { term: zeros, votedFor: zeros, leaders: ValueSet(), msgs: ValueSet() }
  },
  actions: ({ servers, candidates, maxTerm, hasBug }) => {
    const all = range(1, servers)
    return {
      Campaign: forSome(range(1, candidates), (s) => ({ term, votedFor, msgs }) => {
        const next = term.get(s)! + 1
        if (next > maxTerm) return false
        const asks = all.filter((to) => to !== s).map((to) => Message({ type: 'ask', from: s, to, term: next }))
        return { term: term.set(s, next), votedFor: votedFor.set(s, s), msgs: msgs.union(asks) }
      }),
      Answer: forSome(all, (s) => ({ term, votedFor, msgs }) => {
        const ask = choose(
          'm',
          msgs.filter((m) => m.type === 'ask' && m.to === s),
        )
        if (ask.term <= term.get(s)!) return { msgs: msgs.delete(ask) }
        return {
          term: term.set(s, ask.term),
          votedFor: votedFor.set(s, ask.from),
          msgs: msgs.delete(ask).add(Message({ type: 'vote', from: s, to: ask.from, term: ask.term })),
        }
      }),
      Win: forSome(range(1, candidates), (s) => ({ term, votedFor, leaders, msgs }) => {
        const leader = Leader({ server: s, term: term.get(s)! })
        if (votedFor.get(s) !== s || leaders.has(leader)) return false
        const votes = msgs.filter((m) => m.type === 'vote' && m.to === s && (hasBug || m.term === leader.term))
        return 2 * (votes.map((m) => m.from).size + 1) > servers && { leaders: leaders.add(leader) }
      }),
    }
  },
})

export const checks = machineSuite(election, [
  always('a term has at most one leader', ({ leaders }) =>
    leaders.every((a) => leaders.every((b) => a.term !== b.term || a.server === b.server)),
  ),
])
