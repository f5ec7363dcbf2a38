/** Single-decree Paxos, with a Set of all messages ever sent. With the bug, a proposer ignores the votes that it is told of. */
import { anyValue, choose, range, variables } from 'faultline/machine'
import { always, machineSuite } from 'faultline/properties'
import { Record, Map as ValueMap, Set as ValueSet } from 'immutable'

const VALUES = ['x', 'y']
const Vote = Record({ ballot: 0, value: '' })
const Message = Record({ type: '', from: 0, ballot: 0, voted: 0, value: '' })
type Message = ReturnType<typeof Message>

const subsetsOf = (items: number[], size: number): number[][] =>
  size === 0 ? [[]] : items.flatMap((item, i) => subsetsOf(items.slice(i + 1), size - 1).map((rest) => [item, ...rest]))
const quorumsOf = (acceptors: number) => subsetsOf([...range(1, acceptors)], Math.floor(acceptors / 2) + 1)
const send = (msgs: ValueSet<Message>, m: Message) => !msgs.has(m) && { msgs: msgs.add(m) }

const { machine, forSome } = variables((_: { acceptors: number; ballots: number; hasBug: boolean }) => ({
  promised: anyValue<ValueMap<number, number>>(),
  vote: anyValue<ValueMap<number, ReturnType<typeof Vote>>>(),
  msgs: anyValue<ValueSet<Message>>(),
}))

const paxos = machine({
  name: 'paxos',
  configs: { default: { acceptors: 3, ballots: 2, hasBug: false } },
  init: ({ acceptors }) => ({
    promised: ValueMap(range(1, acceptors).map((a) => [a, 0])),
    vote: ValueMap(range(1, acceptors).map((a) => [a, Vote()])),
    msgs: ValueSet(),
  }),
  actions: ({ acceptors, ballots, hasBug }) => {
    const quorums = quorumsOf(acceptors)
    const isSafe = (msgs: ValueSet<Message>, quorum: number[], ballot: number, value: string) => {
      const promises = msgs.filter((m) => m.type === 'promise' && m.ballot === ballot && quorum.includes(m.from))
      return (
        quorum.every((a) => promises.some((m) => m.from === a)) &&
        (hasBug ||
          promises.every((m) => m.voted === 0) ||
          promises.some((m) => m.value === value && promises.every((n) => n.voted <= m.voted)))
      )
    }
    return {
      Prepare: forSome(
        range(1, ballots),
        (ballot) =>
          ({ msgs }) =>
            send(msgs, Message({ type: 'prepare', ballot })),
      ),
      Promise: forSome(range(1, acceptors), (a) => ({ promised, vote, msgs }) => {
        const { ballot } = choose(
          'm',
          msgs.filter((m) => m.type === 'prepare' && m.ballot > promised.get(a)!),
        )
        const { ballot: voted, value } = vote.get(a)!
        return {
          promised: promised.set(a, ballot),
          msgs: msgs.add(Message({ type: 'promise', from: a, ballot, voted, value })),
        }
      }),
      Propose: forSome(range(1, ballots), (ballot) =>
        forSome(
          VALUES,
          (value) =>
            ({ msgs }) =>
              !msgs.some((m) => m.type === 'propose' && m.ballot === ballot) &&
              quorums.some((quorum) => isSafe(msgs, quorum, ballot, value)) &&
              send(msgs, Message({ type: 'propose', ballot, value })),
        ),
      ),
      Accept: forSome(range(1, acceptors), (a) => ({ promised, vote, msgs }) => {
        const { ballot, value } = choose(
          'm',
          msgs.filter((m) => m.type === 'propose' && m.ballot >= promised.get(a)!),
        )
        const sent = send(msgs, Message({ type: 'accept', from: a, ballot, value }))
        return sent && { ...sent, promised: promised.set(a, ballot), vote: vote.set(a, Vote({ ballot, value })) }
      }),
    }
  },
})

export const checks = machineSuite(paxos, [
  always('at most one value is chosen', ({ msgs, config }) => {
    const quorums = quorumsOf(config.acceptors)
    const isChosen = (value: string) =>
      range(1, config.ballots).some((ballot) =>
        quorums.some((quorum) => quorum.every((from) => msgs.has(Message({ type: 'accept', from, ballot, value })))),
      )
    return VALUES.filter(isChosen).length <= 1
  }),
])
