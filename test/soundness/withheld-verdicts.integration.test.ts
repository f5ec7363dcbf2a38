/** Each input reaches a condition that withholds a verdict in a doubtful case, and gets a wrong one without it. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { isolation } from '../../checkers/index.js'
import { exhaustVerdictOf, searchOf } from '../../explore/exhaustive/index.js'
import { Judge } from '../../explore/judging/judge.js'
import { ProgressChecker } from '../../explore/liveness/progress/index.js'
import { Ledger } from '../../explore/verdicts/ledger/index.js'
import { type AnyProtocol, type OpId, System, type ViewOf, vocabulary } from '../../kernel/index.js'
import { between, choose } from '../../kernel/machine/index.js'
import {
  type AnyProperty,
  always,
  eventually,
  finallyHolds,
  history,
  leadsTo,
  machineSuite,
  suite,
} from '../../properties/kinds/index.js'
import { simulateSource } from '../../real-code/test/simulation/inline-program.js'
import { HUGE, type Pair, type PairActions, pairMachine, pairSuite } from '../choices/machines.js'
import { stopAfter } from '../searches/symbolic.js'
import { type TickingView, ticking, ticksOf } from './ticking.js'

const { role, next, send, setTimer, complete, protocol } = vocabulary<{
  role: 'node'
  timer: 'tick'
  message: { type: 'beat' }
  config: { readonly step?: number }
  operation: { f: 'wait' } | { f: 'skip' } | { f: 'put'; value: number }
}>()
const Node = Record({ ticks: 0, values: '', waiting: null as OpId | null })

/** The client may wait for two timeouts, of which the bound allows one, and then puts `puts` bits of its choice. */
const puttingLate = (puts: number) =>
  protocol({
    name: 'putting-late',
    roles: {
      node: role({
        init: () => Node(),
        invoke: {
          wait: (state, { id }) => next(state.set('waiting', id), setTimer('tick')),
          skip: (state, { id }) => next(state, complete(id)),
          put: (state, { id, value }) => next(state.set('values', (state.values + value).slice(-2)), complete(id)),
        },
        timeout: {
          tick: (state) =>
            state.ticks === 0 ? next(state.set('ticks', 1), setTimer('tick')) : next(state, complete(state.waiting!)),
        },
      }),
    },
    cluster: () => ({ node: 1 }),
    configs: { default: {} },
    workload: () => [
      [
        { anyOf: [{ f: 'wait' }, { f: 'skip' }] },
        ...Array.from({ length: puts }, () => ({ anyOf: [0, 1].map((value) => ({ f: 'put' as const, value })) })),
      ],
    ],
    bounds: { timeout: 1 },
  })

const avoidsZeroOne = finallyHolds<ViewOf<ReturnType<typeof puttingLate>>>(
  'ends well',
  ({ nodes }) => nodes.node[0]!.ticks === 0 || ['00', '10', '11'].includes(nodes.node[0]!.values),
)

test('a stall that needs two different options, both beyond the bound, is found', async () => {
  const { properties } = await exhaust(suite(puttingLate(2), [avoidsZeroOne]), { database: false })
  expect(properties[0]!.verdict).toBe('invalid')
})

const BRIEF = { runs: 50, depth: 60, states: 200, guided: 0, database: false, seed: 1 } as const
const unknown = (words: string) => ({ verdict: 'unknown', reason: expect.stringContaining(words) })

test('a pass says so if too many workloads are left to probe them all', async () => {
  const ends = finallyHolds<ViewOf<ReturnType<typeof puttingLate>>>(
    'ends',
    ({ nodes }) => nodes.node[0]!.values.length === 2,
  )
  const result = await exhaust(suite(puttingLate(13), [ends]), { database: false })
  expect(JSON.stringify(result)).toContain('whether runs can finish was checked for only some workloads')
})

test('a goal that needs more messages in flight than a probe follows is not called unreachable', async () => {
  const beating = protocol({
    name: 'beating',
    roles: {
      node: role({
        init: () => next(Node(), setTimer('tick')),
        receive: { beat: (state) => next(state) },
        timeout: { tick: (state) => next(state, send('node', { type: 'beat' }), setTimer('tick')) },
      }),
    },
    cluster: () => ({ node: 1 }),
    configs: { default: {} },
    workload: () => [],
    bounds: { timeout: 1 },
  })
  const piled = finallyHolds<ViewOf<typeof beating>>('piled up', ({ inFlight }) => inFlight.length >= 200)
  const { properties } = await exhaust(suite(beating, [piled]), { database: false })
  expect(properties[0]).toMatchObject(unknown('no progress'))
})

test('a history that the checker gives up on keeps check and exhaust from passing', async () => {
  const hard = history<ViewOf<ReturnType<typeof puttingLate>>>('hard', {
    name: 'hard',
    check: (events) => (events.length === 2 ? { verdict: 'unknown', reason: 'too hard' } : { verdict: 'valid' }),
  })
  const checks = suite(puttingLate(1), [hard])
  expect((await check(checks, { ...BRIEF, states: 0 })).targets[0]!.properties[0]).toMatchObject(unknown('too hard'))
  expect((await exhaust(checks, { database: false })).properties[0]).toMatchObject(unknown('too hard'))
})

test('a quick check goes on while an operation has only failed, which would make its passes vacuous', async () => {
  const safe = simulateSource(
    `export const db = () => ({ log() {} })
    export const app = ({ call, choose }) => ({
      async open() {
        let digits = ''
        while (digits.length < 7) {
          digits += choose('digit', ['0', '1'])
          await call('db', 'log')
        }
        if (digits !== '1011010') throw new Error('wrong code')
      },
    })`,
    { cluster: { app: 1, db: 1 }, services: ['db'], workload: [[{ f: 'open' }]] },
  )
  const { targets } = await check(suite(safe as never, []), { quick: true, database: false })
  expect(targets[0]!.verdict).toBe('valid')
})

describe('a property of a machine that counts', () => {
  const counting: PairActions = { Count: ({ x }) => ({ x: x + 1 }) }
  const fairness = { weak: ['Count'] }
  const isOdd = ({ x }: Pair): boolean => x % 2 === 1
  const isEven = ({ x }: Pair): boolean => x % 2 === 0
  const verdictOf = async (...given: Parameters<typeof pairSuite>) =>
    (await check(pairSuite(...given), BRIEF)).targets[0]!.properties[0]!

  test('passes up to the limit if a behaviour has tested it', async () => {
    expect(await verdictOf(counting, [leadsTo('even again', isOdd, isEven, { fairness })])).toMatchObject({
      verdict: 'valid',
    })
  })

  test('does not pass on runs that never trigger it', async () => {
    expect((await verdictOf(counting, [leadsTo('even again', ({ x }) => x < 0, isEven, { fairness })])).verdict).toBe(
      'unknown',
    )
  })

  test('does not pass on runs if it is expected to fail', async () => {
    const refuted = leadsTo('even again', isOdd, isEven, { fairness, refuted: { only: 'the counter overflows' } })
    expect(await verdictOf(counting, [refuted])).toMatchObject(unknown('no violation up to'))
  })

  test('blames a wide action beyond the limit of the search, and not a lack of progress', async () => {
    const widening: PairActions = {
      Count: ({ x }) => x <= 100 && { x: x < 100 ? x + 1 : choose('jump', between(101, HUGE)) },
    }
    const { properties } = await exhaust(pairSuite(widening, [eventually('jumps', ({ x }) => x > 100)]), {
      states: 20,
      database: false,
    })
    expect(properties[0]).toMatchObject(unknown('combinations'))
  })

  test('is not proved by a search that a constraint cuts off', async () => {
    const limited = (isWithin?: (state: Pair) => boolean) =>
      machineSuite(pairMachine({ Count: ({ x }) => x < 9 && { x: x + 1 } }, isWithin), [
        always('small', ({ x }) => x < 10),
      ])
    const proved = async (checks: ReturnType<typeof limited>) => (await check(checks, BRIEF)).targets[0]!.proved
    expect([await proved(limited()), await proved(limited(({ x }) => x < 5))]).toEqual([true, false])
  })
})

describe('a liveness property of a protocol', () => {
  test('is not violated by a run whose next timeout lies beyond the bound, and fails', async () => {
    const failing = protocol({
      ...ticking(9, 1).definition,
      roles: {
        node: role({
          init: () => next(Node(), setTimer('tick')),
          timeout: {
            tick(state) {
              if (state.ticks === 1) throw new Error('out of order')
              return next(state.set('ticks', 1), setTimer('tick'))
            },
          },
        }),
      },
    } as never)
    const reached = eventually<TickingView>('reaches two', (view) => ticksOf(view) === 2)
    const { properties } = await exhaust(suite(failing as never, [reached] as never), { database: false })
    expect(properties[0]).toMatchObject(unknown('the model fails'))
  })

  test('is not violated by a run of a declared smaller configuration that does not carry over', async () => {
    const beat = send('node', { type: 'beat' })
    const stepping = protocol({
      name: 'stepping',
      roles: {
        node: role({
          init: () => next(Node(), beat),
          receive: { beat: (state, _, { config }) => next(state.set('ticks', state.ticks + config.step!), beat) },
        }),
      },
      cluster: () => ({ node: 1 }),
      configs: { default: { step: 1 } },
      workload: () => [],
    })
    const moves = eventually<ViewOf<typeof stepping>>('moves', ({ nodes }) => nodes.node[0]!.ticks > 2)
    const checks = suite(stepping, [moves], { exhaustive: { still: { config: 'default', fields: { step: 0 } } } })
    const result = await check(checks, BRIEF)
    expect(result.targets[0]!.properties[0]!.verdict).toBe('valid')
    expect(JSON.stringify(result)).toContain('does not carry over')
  })

  test('that is violated passes at no point at which its search can be stopped', () => {
    const never = eventually<TickingView>('never', (view) => ticksOf(view) < 0) as AnyProperty
    const reasons: (string | undefined)[] = []
    for (let polls = 0, verdict = 'unknown'; verdict === 'unknown'; polls++) {
      const search = searchOf(ticking(3, 3) as unknown as AnyProtocol, [never], {})
      const result = exhaustVerdictOf(never, search.run(stopAfter(polls)), null, undefined)
      search.release()
      verdict = result.verdict
      expect(verdict).not.toBe('valid')
      reasons.push(result.reason)
    }
    expect(reasons).toContainEqual(expect.stringContaining('infinite behaviours were not checked'))
  })

  test('gets no verdict from a goal that throws, unless it is a lemma, against which that counts', async () => {
    const throwing = (lemma: boolean) =>
      suite(ticking(2, 2), [eventually<TickingView>('throws', ({ nodes }) => nodes.node[1]!.ticks > 0, { lemma })])
    await expect(exhaust(throwing(false), { database: false })).rejects.toThrow('the property threw')
    expect((await exhaust(throwing(true), { database: false })).properties[0]!.verdict).toBe('invalid')
  })
})

// Only a search of millions of states gets here, so these give the checker its answer directly.
describe('a complete search with too many states to list', () => {
  const checkerOf = () => new ProgressChecker(new Judge(new System(ticking(2, 1) as unknown as AnyProtocol)))

  test('says from how many states it probed progress', () => {
    const [checker, ends] = [
      checkerOf(),
      finallyHolds<TickingView>('ends', (view) => ticksOf(view) === 2) as AnyProperty,
    ]
    const space = { isComplete: true, taken: () => [], renamings: [], resting: () => undefined, all: () => undefined }
    checker.checkFinally([ends], space, () => {})
    expect(checker.finding('ends').probedStates).toBeGreaterThan(0)
  })

  test('does not pass a history whose answers it could not probe', () => {
    const checker = checkerOf()
    checker.checkAnswers(
      history('isolated', isolation('serializable')) as never,
      () => undefined,
      () => {},
    )
    expect(checker.finding('isolated').undecided).toContain('too many states await the answer')
  })
})

test.each([
  [{}, true],
  [{ isPartlyProbed: true }, false],
  [{ upTo: 'timeout ≤ 1' }, false],
])('after a complete search with %j, that a property holds everywhere is %s', (limits, holds) => {
  const ledger = new Ledger().add({ type: 'searched', property: 'ends', limit: 10, end: 'complete', ...limits })
  expect(ledger.holdsEverywhere('ends')).toBe(holds)
})
