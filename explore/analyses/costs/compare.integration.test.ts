/** Compares sampled costs with those that follow from the message patterns of the protocols. */
import { expect, test } from 'vitest'
import { System, vocabularyOf } from '../../../kernel/index.js'
import { quorumStore } from '../../../models/quorum-store/index.js'
import { decide, twoPhaseCommit } from '../../../models/two-phase-commit/index.js'
import { erased } from '../../../test/protocols/minimal.js'
import { latenciesOf } from '../cap/latency.js'
import { compareCosts } from './compare.js'
import { measureRun } from './timed-run.js'

const model = (protocol: object, config: string | object) => ({ protocol: erased(protocol), options: { config } })
const exactly = (value: number) => ({ min: value, max: value })
const never = (): boolean => false
const willing = model(twoPhaseCommit, 'willing')

test.each([2, 3, 5])(
  'two-phase commit with %i participants takes one round trip, and 3 messages for each',
  (participants) => {
    const system = new System(erased(twoPhaseCommit), { config: { participants } })
    for (let run = 0; run < 8; run++)
      expect(measureRun(system, run).operations).toEqual([{ f: 'commit', delays: 2, messages: 3 * participants }])
  },
)

test('operations that overlap have the latency that they have alone', () => {
  const system = new System(erased(quorumStore), { config: 'majority' })
  const latencies = latenciesOf(system)
  const operations = [0, 1, 2, 3, 6, 7].flatMap((run) => measureRun(system, run).operations)
  expect(operations).toHaveLength(6 * system.cluster.clients.flat().length)
  for (const { f, delays } of operations) expect(delays).toBe(latencies[f])
})

const { variant, next, choose, send, setTimer } = vocabularyOf(twoPhaseCommit, {
  messages: { ack: {} },
  timers: { later: {} },
})
const ack = send('coordinator', { type: 'ack' })

/** Participants react to the decision with one of these lists of effects. */
function reacting(...options: (typeof ack)[][]) {
  const changed = variant(twoPhaseCommit, 'reacting', {
    coordinator: { receive: { ack: (state) => next(state) } },
    participant: {
      receive: {
        decide: (state, { decision }) =>
          choose(
            Object.fromEntries(options.map((effects, i) => [i, next(state.set('decision', decision), ...effects)])),
          ),
      },
      timeout: { later: (state) => next(state, ack) },
    },
  })
  return model(changed, { timeouts: 9 })
}

test('messages after the response count for their operation, and add no delay', () => {
  expect(compareCosts(reacting([ack]), willing, never)).toEqual([
    { operation: 'commit', measure: 'messages', changed: exactly(8), base: exactly(6), sampledRuns: 100 },
  ])
})

test('the messages of timers count for the whole run', () => {
  expect(compareCosts(reacting([setTimer('later')]), willing, never)).toMatchObject([
    { operation: null, changed: exactly(8), base: exactly(6) },
  ])
})

test('moving a message to a timer saves nothing', () => {
  expect(compareCosts(reacting([setTimer('later')]), reacting([ack]), never)).toEqual([])
})

const deferred = variant(twoPhaseCommit, 'deferred', (original) => ({
  participant: {
    receive: { prepare: (state) => next(state, setTimer('later')) },
    timeout: {
      later: (state, context) =>
        original.participant.receive.prepare(state, { type: 'prepare', from: 'coordinator' }, context),
    },
  },
}))

test('an added timer fires before those of the base, so it causes no retry', () => {
  const system = new System(erased(deferred), { config: { timeouts: 9 } })
  for (let run = 0; run < 20; run++) expect(measureRun(system, run)).toMatchObject({ messages: 6, isFinished: true })
})

test('a run that has spent its timeouts saves nothing', () => {
  const cut = { protocol: erased(deferred), options: { config: 'willing', faults: { timeout: 0 } } }
  expect(measureRun(new System(cut.protocol, cut.options), 0)).toMatchObject({ isFinished: false, hasPending: true })
  expect(compareCosts(cut, willing, never)).toEqual([])
})

test('giving up early saves nothing', () => {
  const givesUp = variant(twoPhaseCommit, 'gives-up', {
    coordinator: {
      invoke: { commit: (state, { id }, { nodes }) => decide(state.set('op', id), 'abort', nodes.participant) },
    },
  })
  expect(measureRun(new System(erased(givesUp), { config: 'willing' }), 0).operations).toMatchObject([{ delays: 0 }])
  expect(compareCosts(model(givesUp, 'willing'), willing, never)).toEqual([])
})

test('two samples of one distribution do not differ, although their extremes do', () => {
  const options = Array.from({ length: 16 }, (_, count) => Array.from({ length: count }, () => ack))
  for (const shift of [3, 7, 11]) {
    const rotated = [...options.slice(shift), ...options.slice(0, shift)]
    expect(compareCosts(reacting(...options), reacting(...rotated), never)).toEqual([])
  }
})

test('a stopped comparison reports nothing', () => {
  expect(compareCosts(reacting([ack]), willing, () => true)).toEqual([])
})
