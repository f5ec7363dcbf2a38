/** Every engine gives the same verdict on transactions whose answers are late, lost, or empty. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { isolation } from '../../checkers/index.js'
import { exhaustVerdictOf, searchOf } from '../../explore/exhaustive/index.js'
import { PropertyFindings, Sampler } from '../../explore/index.js'
import { guidedSearch } from '../../explore/random/guided/index.js'
import { factsOfRuns, Ledger } from '../../explore/verdicts/ledger/index.js'
import { type AnyProtocol, type OpId, vocabulary } from '../../kernel/index.js'
import { type AnyProperty, history } from '../../properties/kinds/index.js'
import { runSymbolic } from '../searches/symbolic.js'

type Step = readonly ['r' | 'w', 'x', number | null]
type Answer = { readonly id: OpId; readonly steps: readonly Step[] }

const { role, next, send, setTimer, complete, protocol } = vocabulary<{
  role: 'db' | 'gateway'
  message: ({ type: 'done' } & Answer) | { type: 'ping' }
  timer: 'resend'
  operation: { f: 'deposit'; value: readonly Step[] }
}>()
const Db = Record({ balance: 0, first: null as OpId | null })
const Gateway = Record({})

const answerOf = (id: OpId, balance: number): Answer => ({
  id,
  steps: [
    ['r', 'x', balance - 1 || null],
    ['w', 'x', balance],
  ],
})

interface Behaviour {
  readonly faults?: { readonly loss: number }
  readonly bounds?: { readonly giveUp?: number; readonly timeout?: number }
  /** The first answer is sent again and again. */
  readonly resends?: true
  /** In place of the first answer, the nodes exchange messages for ever. */
  readonly spins?: true
  readonly losesUpdates?: true
  /** Leaves out the results. */
  readonly repeatsInvocation?: true
}

function bank({ faults, bounds, resends, spins, losesUpdates, repeatsInvocation }: Behaviour): AnyProtocol {
  const db = role({
    init: () => Db(),
    invoke: {
      deposit: (state, { id }) => {
        const balance = state.balance + 1
        const after = state.set('balance', losesUpdates ? 0 : balance)
        if (spins && balance === 1) return next(after, send('gateway', { type: 'ping' }))
        const reply = send('gateway', { type: 'done', ...answerOf(id, balance) })
        return resends && balance === 1 ? next(after.set('first', id), reply, setTimer('resend')) : next(after, reply)
      },
    },
    receive: { ping: (state) => next(state, send('gateway', { type: 'ping' })) },
    timeout: {
      resend: (state) =>
        next(state, send('gateway', { type: 'done', ...answerOf(state.first!, 1) }), setTimer('resend')),
    },
  })
  const gateway = role({
    init: () => Gateway(),
    receive: {
      done: (state, { id, steps }) => next(state, repeatsInvocation ? complete(id) : complete(id, steps)),
      ping: (state) => next(state, send('db', { type: 'ping' })),
    },
  })
  const deposit = {
    f: 'deposit',
    value: [
      ['r', 'x', null],
      ['w', 'x', null],
    ],
  } as const
  return protocol({
    name: 'bank',
    roles: { db, gateway },
    cluster: () => ({ db: 1, gateway: 1 }),
    configs: { only: {} },
    faults: () => faults ?? {},
    bounds: () => bounds ?? {},
    workload: () => [[deposit], [deposit]],
  })
}

const property = history('isolated', isolation('serializable')) as AnyProperty
const RUNS = { seed: 1, start: 0, count: 100, depth: 12, open: [property.name], statesBelow: 0 }

function verdictOfRuns(model: AnyProtocol, depth = RUNS.depth) {
  const findings = new PropertyFindings([property])
  findings.add(new Sampler(model, [property]).batch({ ...RUNS, depth }))
  return new Ledger().add(...factsOfRuns(findings)).verdict(property, null)
}

function verdictOfSearch(model: AnyProtocol) {
  const search = searchOf(model, [property], {})
  try {
    return exhaustVerdictOf(property, search.run(), null, undefined)
  } finally {
    search.release()
  }
}

const unknown = (words: string) => ({ verdict: 'unknown', reason: expect.stringContaining(words) })

describe.each<[string, Behaviour, { verdict: string }]>([
  ['answers that are only late pass', {}, { verdict: 'valid' }],
  ['a lost update is found', { losesUpdates: true }, { verdict: 'invalid' }],
  ['a lost answer is undecided', { faults: { loss: 1 } }, unknown('never answered')],
  ['a client that gives up is undecided', { bounds: { giveUp: 1 } }, unknown('never answered')],
  ['an answer that never comes, although the run never ends, is undecided', { spins: true }, unknown('never answered')],
  [
    'an answer that is sent again passes, also where the timeouts are spent',
    { faults: { loss: 1 }, bounds: { timeout: 1 }, resends: true },
    { verdict: 'valid' },
  ],
  ['answers without results are vacuous', { repeatsInvocation: true }, unknown('complete(id) repeats the invocation')],
])('%s', (_, behaviour, expected) => {
  const model = bank(behaviour)

  test('in random runs', () => {
    expect(verdictOfRuns(model)).toMatchObject(expected)
  })

  test('in an explicit search', () => {
    expect(verdictOfSearch(model)).toMatchObject(expected)
  })

  test('in a symbolic search', () => {
    expect(runSymbolic(model, [property]).verdicts[0]).toMatchObject(expected)
  })
})

test('a run that is cut short before an answer decides nothing', () => {
  // Within three steps, a write is seen only while its own answer is in flight.
  expect(verdictOfRuns(bank({}), 3)).toMatchObject({ cause: 'vacuous' })
  expect(verdictOfRuns(bank({ spins: true }), 3)).toMatchObject({ cause: 'undecided' })
})

test('guided search is undecided only if the answer cannot come', () => {
  const isUndecided = (behaviour: Behaviour): boolean => {
    const request = { ...RUNS, depth: 3, strategy: 'phases', steps: 300, until: [] } as const
    return guidedSearch(new Sampler(bank(behaviour), [property]), request).undecided.has(property.name)
  }
  expect([isUndecided({}), isUndecided({ spins: true })]).toEqual([false, true])
})
