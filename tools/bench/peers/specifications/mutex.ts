/** Lamport's mutual exclusion, with Maps of Maps of queues. With the bug, two requests with equal times both go first. */
import { anyValue, range, variables } from 'faultline/machine'
import { always, machineSuite } from 'faultline/properties'
import { List, Record, Map as ValueMap, Set as ValueSet } from 'immutable'

const Message = Record({ type: '', time: 0 })
type Message = ReturnType<typeof Message>
type PerNode<T> = ValueMap<number, T>
type Channels = PerNode<PerNode<List<Message>>>

const perNode = <T>(nodes: number, value: T): PerNode<T> => ValueMap(range(1, nodes).map((p) => [p, value]))
const broadcast = (channels: Channels, p: number, m: Message) =>
  channels.update(p, (out) => out!.map((queue, q) => (q === p ? queue : queue.push(m))))

const { machine, forSome } = variables((_: { nodes: number; maxClock: number; hasBug: boolean }) => ({
  clock: anyValue<PerNode<number>>(),
  requests: anyValue<PerNode<PerNode<number>>>(),
  acks: anyValue<PerNode<ValueSet<number>>>(),
  channels: anyValue<Channels>(),
  critical: anyValue<ValueSet<number>>(),
}))

const mutex = machine({
  name: 'mutex',
  configs: { default: { nodes: 3, maxClock: 3, hasBug: false } },
  init: ({ nodes }) => ({
    clock: perNode(nodes, 1),
    requests: perNode(nodes, perNode(nodes, 0)),
    acks: perNode(nodes, ValueSet<number>()),
    channels: perNode(nodes, perNode(nodes, List<Message>())),
    critical: ValueSet(),
  }),
  actions: ({ nodes, maxClock, hasBug }) => {
    const all = range(1, nodes)
    const others = (p: number) => all.filter((q) => q !== p)
    const precedes = (known: PerNode<number>, p: number, q: number) => {
      const [mine, theirs] = [known.get(p)!, known.get(q)!]
      return theirs === 0 || mine < theirs || (mine === theirs && (hasBug || p < q))
    }
    return {
      Request: forSome(
        all,
        (p) =>
          ({ clock, requests, acks, channels }) =>
            requests.get(p)!.get(p) === 0 && {
              requests: requests.setIn([p, p], clock.get(p)),
              acks: acks.set(p, ValueSet([p])),
              channels: broadcast(channels, p, Message({ type: 'request', time: clock.get(p)! })),
            },
      ),
      Enter: forSome(
        all,
        (p) =>
          ({ requests, acks, critical }) =>
            !critical.has(p) &&
            acks.get(p)!.size === nodes &&
            others(p).every((q) => precedes(requests.get(p)!, p, q)) && { critical: critical.add(p) },
      ),
      Leave: forSome(
        all,
        (p) =>
          ({ requests, acks, channels, critical }) =>
            critical.has(p) && {
              critical: critical.delete(p),
              requests: requests.setIn([p, p], 0),
              acks: acks.set(p, ValueSet()),
              channels: broadcast(channels, p, Message({ type: 'release' })),
            },
      ),
      Receive: forSome(all, (p) =>
        forSome(others(p), (q) => ({ clock, requests, acks, channels }) => {
          const queue = channels.get(q)!.get(p)!
          const m = queue.first()
          if (m === undefined) return false
          const rest = channels.setIn([q, p], queue.shift())
          if (m.type === 'ack') return { channels: rest, acks: acks.update(p, (known) => known!.add(q)) }
          if (m.type === 'release') return { channels: rest, requests: requests.setIn([p, q], 0) }
          const later = Math.max(m.time, clock.get(p)!)
          return (
            later < maxClock && {
              clock: clock.set(p, later + 1),
              requests: requests.setIn([p, q], m.time),
              channels: rest.setIn(
                [p, q],
                rest
                  .get(p)!
                  .get(q)!
                  .push(Message({ type: 'ack' })),
              ),
            }
          )
        }),
      ),
    }
  },
})

export const checks = machineSuite(mutex, [
  always('at most one node is critical', ({ critical }) => critical.size <= 1),
])
