/** Two-phase commit, with a Map of phases and a Set of messages. With the bug, a majority of votes is enough to commit. */
import { anyValue, range, variables } from 'faultline/machine'
import { always, machineSuite } from 'faultline/properties'
import { Record, Map as ValueMap, Set as ValueSet } from 'immutable'

const OUTCOMES = ['commit', 'abort']
const Message = Record({ type: '', from: 0 })

const { machine, forSome } = variables((_: { participants: number; hasBug: boolean }) => ({
  phase: anyValue<ValueMap<number, string>>(),
  decision: anyValue<string>(),
  votes: anyValue<ValueSet<number>>(),
  msgs: anyValue<ValueSet<ReturnType<typeof Message>>>(),
}))

const commit = machine({
  name: 'commit',
  configs: { default: { participants: 3, hasBug: false } },
  init: ({ participants }) => ({
    phase: ValueMap(range(1, participants).map((p) => [p, 'working'])),
    decision: 'none',
    votes: ValueSet(),
    msgs: ValueSet(),
  }),
  actions: ({ participants, hasBug }) => {
    const all = range(1, participants)
    const needed = hasBug ? Math.floor(participants / 2) + 1 : participants
    return {
      Vote: forSome(
        all,
        (p) =>
          ({ phase, msgs }) =>
            phase.get(p) === 'working' && {
              phase: phase.set(p, 'prepared'),
              msgs: msgs.add(Message({ type: 'vote', from: p })),
            },
      ),
      GiveUp: forSome(
        all,
        (p) =>
          ({ phase }) =>
            phase.get(p) === 'working' && { phase: phase.set(p, 'abort') },
      ),
      Count: forSome(
        all,
        (p) =>
          ({ decision, votes, msgs }) =>
            decision === 'none' &&
            !votes.has(p) &&
            msgs.has(Message({ type: 'vote', from: p })) && { votes: votes.add(p) },
      ),
      Decide: forSome(
        OUTCOMES,
        (outcome) =>
          ({ decision, votes, msgs }) =>
            decision === 'none' &&
            (outcome === 'abort' || votes.size >= needed) && {
              decision: outcome,
              msgs: msgs.add(Message({ type: outcome })),
            },
      ),
      Learn: forSome(all, (p) =>
        forSome(
          OUTCOMES,
          (outcome) =>
            ({ phase, msgs }) =>
              ['working', 'prepared'].includes(phase.get(p)!) &&
              msgs.has(Message({ type: outcome })) && { phase: phase.set(p, outcome) },
        ),
      ),
    }
  },
})

export const checks = machineSuite(commit, [
  always('participants agree', ({ phase }) => !(phase.includes('commit') && phase.includes('abort'))),
])
