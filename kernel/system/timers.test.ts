/** Timers with data: a node has one per request, identified by content. */
import { Record, Set } from 'immutable'
import { expect, test } from 'vitest'
import { type ProtocolSearchOptions, protocolChecker } from '../../explore/exhaustive/model/protocol-instance.js'
import { always, sometimes, suite } from '../../properties/kinds/index.js'
import { Steered } from '../../test/protocols/runs.js'
import { formatTrace, parseTrace, recordTrace, replayTrace } from '../../traces/index.js'
import { type NodeId, type OpId, type ScheduledEvent, System, type ViewOf, vocabulary } from '../index.js'

interface Mail {
  role: 'office' | 'house'
  message: { type: 'letter'; id: OpId } | { type: 'thanks'; id: OpId }
  timer: 'close' | { type: 'again'; id: OpId; to: NodeId }
  operation: { f: 'post'; value: string }
  config: { houses: number; letters: number }
}
const { role, next, send, setTimer, cancelTimer, complete, protocol } = vocabulary<Mail>()

const Office = Record({ fired: Set<string>(), sent: Set<OpId>() })
const office = role({
  init: () => next(Office(), setTimer('close')),
  symmetric: true,
  invoke: {
    post: (state, { id }, { nodes }) =>
      next(
        state.update('sent', (sent) => sent.add(id)),
        ...nodes.house.flatMap((to) => [send(to, { type: 'letter', id }), setTimer({ type: 'again', id, to })]),
      ),
  },
  receive: { thanks: (state, { id, from }) => next(state, cancelTimer({ type: 'again', id, to: from }), complete(id)) },
  timeout: {
    close: (state) => next(state),
    again: (state, { id, to }) =>
      next(
        state.update('fired', (fired) => fired.add(`${id} ${to}`)),
        send(to, { type: 'letter', id }),
        setTimer({ type: 'again', id, to }),
      ),
  },
})
const House = Record({ read: 0 })
const house = role({
  init: () => House(),
  symmetric: true,
  receive: { letter: (state, { id, from }) => next(state.set('read', 1), send(from, { type: 'thanks', id })) },
})
const mail = protocol({
  name: 'mail',
  roles: { office, house },
  cluster: ({ houses }) => ({ office: 1, house: houses }),
  configs: { two: { houses: 2, letters: 1 }, letters: { houses: 1, letters: 2 }, many: { houses: 5, letters: 4 } },
  workload: ({ letters }) => Array.from({ length: letters }, (_, i) => [{ f: 'post', value: `letter ${i}` }]),
  network: { delivery: 'repeated', ignored: 'kept' },
  bounds: { timeout: 2 },
})

const post = (client: number): ScheduledEvent => ({
  type: 'invoke',
  client: `client${client}`,
  node: 'office',
  operation: { f: 'post', value: `letter ${client - 1}` },
})
const { properties } = suite(mail, [
  always<ViewOf<typeof mail>>('none fires', ({ nodes }) => nodes.office[0]!.fired.size === 0),
  sometimes<ViewOf<typeof mail>>('one fires', ({ nodes }) => nodes.office[0]!.fired.size === 1),
])

test('a timer is identified and labelled by its name and data', () => {
  const run = new Steered(mail, { config: 'two' }).take(post(1))
  expect(run.timersOf('office')).toEqual([
    'again(id: client1#1, to: house1)',
    'again(id: client1#1, to: house2)',
    'close',
  ])
})

test('a run replays from its file on a fresh system', () => {
  const system = new System(mail, { config: 'letters' })
  const found = protocolChecker(mail, properties.slice(0, 1), {
    system: { config: 'letters' },
  })
  found.run()
  const trace = found.counterexample('none fires', { modelFile: null })
  expect(trace.steps.at(-1)!.event).toEqual({
    type: 'timeout',
    node: 'office',
    timer: expect.stringMatching(/^again\(id: client\d#1, to: house\)$/),
  })
  const replayed = replayTrace(parseTrace(formatTrace(trace), 'mail.json'), system)
  expect(recordTrace(replayed, { ...trace, modelFile: null }).steps).toEqual(trace.steps)
})

test('symmetry renames timer data: the same verdicts with fewer states', () => {
  const search = (options: ProtocolSearchOptions) => {
    const checker = protocolChecker(mail, properties.slice(1), {
      system: { config: 'two' },
      untilDecided: true,
      ...options,
    })
    return checker.run()
  }
  const [all, reduced] = [search({ checkReductions: true }), search({ reductions: { symmetry: true } })]
  expect(all.findings[0]!.length).toBe(reduced.findings[0]!.length)
  expect(reduced.distinct).toBeLessThan(all.distinct)
  expect(reduced.distinct).toBeGreaterThanOrEqual(all.distinct / 2)
})

test('too many timers at once are rejected, with their labels', () => {
  const run = new Steered(mail, { config: 'many' })
  expect(() => run.take(...[1, 2, 3, 4].map(post))).toThrow(
    /office.invoke.post: expected at most 20 timers to be set at once at one node, got 21: again\(id:/,
  )
})
