/** The contract of change-feed excuses the loss of an update only while that update is in doubt. */
import { List, Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { type OpId, vocabularyOf } from '../../../kernel/index.js'
import { type Config, changeFeed, type Request, reusesRevisionIds } from '../../../models/change-feed/index.js'
import { brokenPromises } from '../../../test/suites/contract-alone.js'
import { incrementsCount, leadersConverge, replacedValuesVanish, writesSurvive } from './contract.js'
import { changeFeedSuite } from './suite.js'

const Queued = Record({ id: '' as OpId, f: 'write' as Request['f'], key: '', value: 0 })
const { variant, next, complete, setTimer } = vocabularyOf(changeFeed, {
  state: { leader: { queue: List<ReturnType<typeof Queued>>(), unanswered: List<OpId>() } },
  timers: { apply: {}, answer: {} },
})

const write = (at: number, value: number): Request => ({ f: 'write', key: 'x', value, at: `leader${at}` })
const remove = (at: number): Request => ({ f: 'delete', key: 'x', at: `leader${at}` })
const increment = (at: number, value: number): Request => ({ f: 'increment', value, at: `leader${at}` })

const { pair, 'lost-disk': lostDisk } = changeFeed.definition.configs
const violated = (protocol: object, fields: Partial<Config>, config = pair): string[] =>
  brokenPromises(changeFeedSuite, protocol, { ...config, conflicts: 'siblings', timeouts: 0, ...fields })
const faults = { crash: 1, restart: 1 }

interface Queueing {
  /** When the client gets its response: on queueing, in the step that applies the queue, or in a later one. */
  readonly answers: 'early' | 'together' | 'late'
  /** How many of the queued updates are applied. All are answered. */
  readonly applied?: number
}

/** A leader that queues updates in memory, and applies them together. */
const queueing = ({ answers, applied = Infinity }: Queueing) =>
  variant(changeFeed, 'queueing', ({ leader }) => {
    type State = Parameters<typeof leader.invoke.write>[0]
    const enqueue = (state: State, request: Request & { id: OpId }) =>
      next(
        state.set('queue', state.queue.push(Queued(request))),
        setTimer('apply'),
        ...(answers === 'early' ? [complete(request.id)] : []),
      )
    return {
      leader: {
        invoke: { write: enqueue, delete: enqueue, increment: enqueue },
        timeout: {
          apply(before, context) {
            const steps = [next(before.delete('queue'))]
            for (const request of before.queue.take(applied))
              steps.push(leader.invoke[request.f](steps.at(-1)!.state, request.toObject() as never, context))
            const { state } = steps.at(-1)!
            const sent = steps.flatMap(({ effects }) => effects.filter(({ effect }) => effect === 'send'))
            const ids = before.queue.map(({ id }) => id)
            const effects = [...sent, setTimer('retry')]
            return answers === 'late'
              ? next(state.set('unanswered', state.unanswered.concat(ids)), ...effects, setTimer('answer'))
              : next(state, ...effects, ...(answers === 'together' ? ids.map((id) => complete(id)) : []))
          },
          answer: (state) => next(state.delete('unanswered'), ...state.unanswered.map((id) => complete(id))),
        },
      },
    }
  })

describe.each(['together', 'late'] as const)('a leader that applies updates later, and answers %s', (answers) => {
  test.each<[string, Partial<Config>]>([
    ['loses a write in a crash', { faults, clients: [[write(1, 1), write(1, 2)]] }],
    ['loses a deletion in a crash', { faults, clients: [[write(1, 1), remove(1)]] }],
    ['loses an increment in a crash', { faults, clients: [[increment(1, 1), increment(1, 2)]] }],
    ['applies the updates of two clients together', { clients: [[write(1, 1)], [write(1, 2), remove(1)]] }],
    ["receives a peer's write meanwhile", { clients: [[write(1, 1), remove(1)], [write(2, 2)]] }],
  ])('keeps the contract if it %s', (_, fields) => {
    expect(violated(queueing({ answers }), fields)).toEqual([])
  })

  test('may not answer an update that it drops', () => {
    const [dropsAll, dropsSecond] = [queueing({ answers, applied: 0 }), queueing({ answers, applied: 1 })]
    expect(violated(dropsAll, { clients: [[write(1, 1)]] })).toEqual([writesSurvive.name])
    expect(violated(dropsSecond, { clients: [[increment(1, 1)], [increment(1, 2)]] })).toEqual([incrementsCount.name])
  })
})

test('an update that is answered before it is stored must survive a crash', () => {
  const early = queueing({ answers: 'early' })
  expect(violated(early, { faults, clients: [[write(1, 1)]] })).toEqual([writesSurvive.name])
  expect(violated(early, { faults, clients: [[write(1, 1), remove(1)]] })).toContain(replacedValuesVanish.name)
})

describe('a lost disk', () => {
  test.each<[Request[][]]>([
    [[[write(1, 1), write(1, 2)]]],
    [[[write(1, 1), remove(1)]]],
    [[[write(1, 1), remove(2)]]],
    [[[increment(1, 1), increment(1, 2)]]],
  ])('is not blamed on the model, with the clients %j', (clients) => {
    expect(violated(changeFeed, { clients }, lostDisk)).toEqual([])
  })

  test('does not excuse the reuse of ids', () => {
    const fields = { conflicts: 'last-write-wins', clients: [[write(1, 1), write(1, 2)]] } as const
    expect(violated(reusesRevisionIds, fields, lostDisk)).toContain(leadersConverge.name)
  })

  test("does not excuse the loss of another leader's write", () => {
    const emptyCopyWins = variant(changeFeed, 'empty-copy-wins', {
      rules: { rowsAfterCopy: ({ copy, merged }) => (copy.isEmpty() ? copy : merged) },
    })
    expect(violated(emptyCopyWins, { clients: [[write(1, 1)]] }, lostDisk)).toContain(writesSurvive.name)
  })
})
