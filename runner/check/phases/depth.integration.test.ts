import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { type OpId, type ViewOf, vocabulary } from '../../../kernel/index.js'
import { always, finallyHolds } from '../../../properties/kinds/index.js'
import { suite } from '../../../properties/kinds/suite.js'
import { checkInProcess } from '../../../test/api/check-in-process.js'
import type { CheckFlags } from '../options.js'
import { withDepth } from '../run-length.js'
import type { SamplingPlan } from '../sampling-plan.js'

const { role, next, send, protocol } = vocabulary<{ role: 'ping' | 'pong'; message: { type: 'ball'; count: number } }>()
const Player = Record({ count: 0 })

/** Two nodes pass a ball until it has been hit `hits` times, so every run has exactly that many steps. */
function rally(hits: number, throwsAt = -1, loss = 0) {
  const player = (other: 'ping' | 'pong', serves: boolean) =>
    role({
      init: () => (serves ? next(Player(), send(other, { type: 'ball', count: 1 })) : Player()),
      receive: {
        ball(state, { count }) {
          if (count === throwsAt) throw new Error('dropped')
          return next(
            state.set('count', count),
            ...(count < hits ? [send(other, { type: 'ball', count: count + 1 })] : []),
          )
        },
      },
    })
  const roles = { ping: player('pong', true), pong: player('ping', false) }
  return protocol({
    name: 'rally',
    roles,
    cluster: () => ({ ping: 1, pong: 1 }),
    configs: { default: {} },
    faults: () => ({ loss }),
    workload: () => [],
  })
}

type View = ViewOf<ReturnType<typeof rally>>

const endsAt = (count: number) => finallyHolds<View>('ends', ({ nodes }) => nodes.ping[0]!.count === count)

/** Without a search, only the runs can judge the property. */
async function check(model: unknown, property: unknown, flags: Partial<CheckFlags> = {}) {
  const checked = suite(model as never, [property].flat() as never)
  return (await checkInProcess(checked, { quick: true, states: 0, guided: 0, ...flags })).outcomes[0]!
}

test('a workload that is too long for the default depth gets the first doubled depth that suffices', async () => {
  const outcome = await check(rally(500), endsAt(500))
  expect([outcome.verdict, outcome.depth, outcome.runs]).toEqual(['valid', 800, 100])
})

test('a violation at the end of such a workload is found and shrunk', async () => {
  const { verdict, counterexamples } = await check(rally(250), endsAt(0))
  expect([verdict, counterexamples.get('ends')!.steps.length]).toEqual(['invalid', 250])
})

test('so is one that the runs which a fault ended early do not show', async () => {
  const staysBelow = finallyHolds<View>('ends', ({ nodes }) => nodes.ping[0]!.count < 300)
  const shallow = await check(rally(300, -1, 1), staysBelow, { depth: 200 })
  expect([shallow.verdict, shallow.coverage!.ends.depth < shallow.runs]).toEqual(['valid', true])
  expect(await check(rally(300, -1, 1), staysBelow)).toMatchObject({ verdict: 'invalid', depth: 400 })
})

test('longer runs are fewer, unless their number was given', async () => {
  expect((await check(rally(3_000), endsAt(3_000), { quick: false, runs: 30 })).runs).toBe(30)
  const plan = { runs: 10_000, depth: 200, goal: { makesAllRuns: false } } as SamplingPlan
  expect([withDepth(plan, 400).runs, withDepth(plan, 6_400).runs]).toEqual([5_000, 500])
  expect(withDepth({ ...plan, isPartOfRuns: true }, 400)).toMatchObject({ runs: 10_000, depth: 400 })
})

test('selecting another property does not change the depth', async () => {
  const staysBelow = always<View>('stays below', ({ nodes }) => nodes.ping[0]!.count < 300)
  const outcome = await check(rally(300), [endsAt(300), staysBelow], { property: 'stays below' })
  expect([outcome.verdict, outcome.depth]).toEqual(['invalid', 400])
})

test('guided search keeps the default depth, and so makes many rollouts', async () => {
  const { depth, guided } = await check(rally(3_000), endsAt(3_000), { runs: 5, guided: 2_000 })
  expect(depth).toBe(3_200)
  expect(guided!.rollouts).toBeGreaterThan(9)
})

const THROWN = { name: 'no exceptions', verdict: 'invalid' }

test('an exception that only a longer run meets is reported', async () => {
  expect((await check(rally(500, 300), endsAt(500))).properties[0]).toMatchObject(THROWN)
})

test('the depth stays if it was given, if the runs end, or if neither a finally nor a client waits for their end', async () => {
  const given = await check(rally(250), endsAt(250), { depth: 200, runs: 100 })
  expect([given.depth, given.verdict]).toEqual([undefined, 'unknown'])
  expect((await check(rally(100), endsAt(100))).depth).toBeUndefined()
  const isCounted = always<View>('is counted', ({ nodes }) => nodes.ping[0]!.count >= 0)
  expect((await check(rally(500), isCounted)).depth).toBeUndefined()
})

test('an endless model keeps the default depth, is unknown, and ends after the quick round', async () => {
  const { depth, verdict, runs } = await check(rally(Infinity), endsAt(0))
  expect([depth, verdict, runs]).toEqual([undefined, 'unknown', 100])
})

interface Relay {
  readonly operations: number
  /** The messages that each operation takes. */
  readonly hops: number
  /** The operation that is never answered, while its messages go on. */
  readonly stuckAt?: number
  readonly throwsAt?: number
}

/** One client, whose operations take exactly `hops + 1` steps each. */
function relay({ operations, hops, stuckAt, throwsAt }: Relay) {
  const words = vocabulary<{ role: 'ping'; message: { type: 'hop'; id: OpId; left: number }; operation: { f: 'go' } }>()
  const ping = words.role({
    init: () => Player(),
    invoke: {
      go(state, { id }) {
        if (state.count === throwsAt) throw new Error('dropped')
        return words.next(state, words.send('ping', { type: 'hop', id, left: hops }))
      },
    },
    receive: {
      hop: (state, { id, left }) =>
        left > 1 || state.count === stuckAt
          ? words.next(state, words.send('ping', { type: 'hop', id, left: left - 1 }))
          : words.next(state.set('count', state.count + 1), words.complete(id)),
    },
  })
  return words.protocol({
    name: 'rally',
    roles: { ping },
    cluster: () => ({ ping: 1 }),
    configs: { default: {} },
    workload: () => [Array.from({ length: operations }, () => ({ f: 'go' as const }))],
  })
}

const answersBelow = (count: number) => always<View>('stays below', ({ nodes }) => nodes.ping[0]!.count < count)

test.each([
  { operations: 110, hops: 1, depth: 400 },
  { operations: 5, hops: 60, depth: 400 },
])('without a finally, runs get long enough for $operations operations of $hops messages', async (workload) => {
  const { operations, depth } = workload
  expect(await check(relay(workload), answersBelow(operations))).toMatchObject({ verdict: 'invalid', depth })
  expect(await check(relay(workload), answersBelow(operations + 1))).toMatchObject({ verdict: 'valid', depth })
})

test('a workload that is too long for every depth gets the greatest, also beside a finally', async () => {
  const { depth } = await check(relay({ operations: 100, hops: 99 }), [answersBelow(999), endsAt(100)], { runs: 1 })
  expect(depth).toBe(6_400)
})

test('a client that waits forever raises no depth', async () => {
  expect((await check(relay({ operations: 250, hops: 1, stuckAt: 3 }), answersBelow(9))).depth).toBeUndefined()
})

test('an exception in a late operation is reported', async () => {
  const { properties } = await check(relay({ operations: 250, hops: 1, throwsAt: 150 }), answersBelow(999))
  expect(properties[0]).toMatchObject(THROWN)
})
