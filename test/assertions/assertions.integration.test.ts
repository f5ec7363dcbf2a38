/** A failed assertion is a violation in every way of checking a model. */
import { strictEqual } from 'node:assert'
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, drawTrace, exhaust, mutate, replay } from '../../api/index.js'
import { assertAsExpected } from '../../api/vitest-assertions.js'
import {
  always,
  assert,
  ModelError,
  runOf,
  type Suite,
  sometimes,
  suite,
  type ViewOf,
  vocabulary,
} from '../../index.js'
import { oneOf, range, variables } from '../../kernel/machine/index.js'
import { eventually, machineSuite } from '../../properties/kinds/index.js'
import { CHECK_OPTIONS, runCheck } from '../../runner/check/index.js'
import type { CheckFlags } from '../../runner/check/options.js'
import { shardFindingsOf } from '../../runner/check/phases/shards.js'
import { checkPlan } from '../../runner/check/plan.js'
import { planDigest } from '../../runner/check/plan-digest.js'
import { createModelPool } from '../../runner/model-worker/index.js'
import { withDefaults } from '../../runner/options/library-call.js'
import { withEnvironment } from '../../runner/platform/environment.js'
import type { Trace } from '../../traces/index.js'

interface Lock {
  role: 'client' | 'server'
  config: { readonly copies: number }
  message: { type: 'acquire' } | { type: 'grant' } | { type: 'release' }
}

const { role, next, send, protocol, variant } = vocabulary<Lock>()
const Server = Record({ holder: null as string | null })
const Client = Record({ holds: false })

const expectHolder = (holder: string | null, from: string): void => assert(holder === from, 'only the holder releases')

const server = role({
  init: () => Server(),
  receive: {
    acquire: (state, { from }) =>
      state.holder === null ? next(state.set('holder', from), send(from, { type: 'grant' })) : next(state),
    release: (state, { from }) => {
      const released = next(state.set('holder', null))
      expectHolder(state.holder, from)
      return released
    },
  },
})

const client = role({
  init: () => next(Client(), send('server', { type: 'acquire' })),
  symmetric: true,
  receive: { grant: (state) => next(state.set('holds', true), send('server', { type: 'release' })) },
})

/** A duplicated message makes a client release the lock twice. */
const lockWith = (copies: number, more: object = {}) =>
  protocol({
    name: 'lock',
    roles: { server, client },
    cluster: () => ({ server: 1, client: 2 }),
    configs: { two: { copies } },
    workload: () => [],
    faults: ({ copies }) => ({ duplication: copies }),
    ...more,
  })

const [lock, safeLock] = [lockWith(1), lockWith(0)]
type LockView = ViewOf<typeof lock>
const known = always<LockView>('the holder is a client', ({ nodes }) => nodes.server[0]!.holder !== 'server')
const unused = always<LockView>('nobody holds', ({ nodes }) => nodes.server[0]!.holder === null, {
  refuted: { two: 'a client acquires the lock' },
})

const ASSERTIONS = 'assertions hold'
const FEW = { runs: 50, workers: 1 }
const WHY =
  /^An assertion of server failed @5: only the holder releases \(test\/assertions\/assertions\.integration\.test\.ts:\d+\)$/

type Verdicts = { readonly properties: readonly { readonly name: string; readonly verdict: string }[] }
const verdictsOf = ({ properties }: Verdicts) => properties.map(({ name, verdict }) => `${name}: ${verdict}`)
const assertionTrace = ({ traces }: { readonly traces: readonly Trace[] }): Trace =>
  traces.find(({ property }) => property.name === ASSERTIONS)!

const STOPPED = [`${ASSERTIONS}: invalid`, `${known.name}: unknown`]

describe('a failed assertion in a protocol', () => {
  test('is shrunk, ends the trace, and leaves the other properties undecided', async () => {
    const result = await check(suite(lock, [known]), FEW)
    expect(verdictsOf(result.targets[0]!)).toEqual(STOPPED)
    expect(result.targets[0]).toMatchObject({ asExpected: false, proved: false })
    const { steps, why, minimality, origin } = assertionTrace(result)
    expect([steps.length, minimality, why]).toEqual([5, 'shortest', [expect.stringMatching(WHY)]])
    expect(steps.at(-1)).toMatchObject({ event: { message: { type: 'release' } }, sent: [], changes: [] })
    const again = await check(suite(lock, [known]), { path: origin.run!, workers: 1 })
    expect(assertionTrace(again).origin).toEqual(origin)
  })

  test.each([
    ['the search that follows the runs', { runs: 3, guided: 0 }, null],
    ['guided search', { runs: 1, states: 0, guided: 5_000 }, expect.any(Number)],
  ])('is found by %s', async (_, options, seed) => {
    const result = await check(suite(lock, [known]), { ...options, workers: 1 })
    expect(verdictsOf(result.targets[0]!)).toEqual(STOPPED)
    expect(assertionTrace(result).origin).toMatchObject({ seed, run: null })
  })

  test.each([
    { search: 'breadth-first' },
    { search: 'depth-first' },
    { search: 'symbolic' },
    { search: 'breadth-first', reductions: 'symmetry' },
    { property: known.name },
  ] as const)('is found by exhaust with %o', async (options) => {
    const result = await exhaust(suite(lock, [known]), { ...options, workers: 1 })
    expect(verdictsOf(result)).toEqual(STOPPED)
    expect(result).toMatchObject({ verdict: 'invalid', complete: false, proved: false })
    expect(assertionTrace(result).why[0]).toMatch(WHY)
  })

  test('is reported after an expected violation, which keeps its verdict', async () => {
    const both = suite(lock, [known, unused])
    const wanted = [...STOPPED, `${unused.name}: invalid`]
    expect(verdictsOf((await check(both, { runs: 3, workers: 1 })).targets[0]!)).toEqual(wanted)
    for (const search of ['breadth-first', 'symbolic'] as const)
      expect(verdictsOf(await exhaust(both, { search, all: true, workers: 1 }))).toEqual(wanted)
  })

  test('is found by a liveness search', async () => {
    const granted = eventually<LockView>('granted', ({ nodes }) => nodes.client.some(({ holds }) => holds))
    const result = await check(suite(lock, [granted]), FEW)
    expect(verdictsOf(result.targets[0]!)).toEqual([`${ASSERTIONS}: invalid`, 'granted: unknown'])
  })

  test.each([{ order: 'fifo' }, { delivery: 'repeated', ignored: 'kept' }])(
    'is drawn on the network %o',
    async (network) => {
      const networked = suite(lockWith('order' in network ? 1 : 0, { network }), [known])
      for (const result of [await check(networked, FEW), await exhaust(networked, { workers: 1 })])
        expect(assertionTrace(result).steps.at(-1)!.event).toMatchObject({ message: { type: 'release' } })
    },
  )

  test('in init has a trace without steps', async () => {
    const init = ({ self }: { readonly self: string }) => {
      assert(self === 'client1', 'one client')
      return Client()
    }
    const broken = suite(variant(safeLock, 'single', { client: { init } }), [known])
    for (const result of [await check(broken, FEW), await exhaust(broken, { workers: 1 })]) {
      const trace = assertionTrace(result)
      expect(trace.steps).toEqual([])
      expect(drawTrace(trace)).toMatch(/An assertion of client2 failed .*: one client/)
      expect(await replay(trace, { suite: broken })).toMatchObject({ verdict: 'invalid', failsAt: 0 })
    }
  })

  test('of node:assert counts, also in recover', async () => {
    const recover = (state: ReturnType<typeof Server>) => {
      strictEqual(state.holder, null)
      return next(state)
    }
    const roles = { client, server: role({ ...server.definition, durable: ['holder'], recover } as never) }
    const crashing = lockWith(0, { roles, faults: { crash: 1, restart: 1 } })
    const { steps, why } = assertionTrace(await check(suite(crashing, [known]), FEW))
    expect(steps.map(({ event }) => event.type)).toEqual(['deliver', 'crash', 'restart'])
    expect(why.join(' ')).toMatch(/strictly equal.*assertions\.integration\.test\.ts:\d+/s)
  })

  test('is violated again in a replay, and passes once it is fixed', async () => {
    const trace = assertionTrace(await check(suite(lock, [known]), FEW))
    expect(await replay(trace, { suite: suite(lock, [known]) })).toMatchObject({ verdict: 'invalid', failsAt: 5 })
    const release = () => next(Server(), send('client2', { type: 'grant' }))
    const fixed = { ...variant(lock, 'fixed', { server: { receive: { release } } }), variant: null }
    expect(await replay(trace, { suite: suite(fixed, [known]) })).toMatchObject({ verdict: 'valid' })
  })

  test('catches a planted bug, and a bug that fails none is not caught', async () => {
    const forgetful = variant(safeLock, 'forgetful', {
      server: { receive: { acquire: (state, { from }) => next(state, send(from, { type: 'grant' })) } },
    })
    const harmless = variant(safeLock, 'harmless', { server: { receive: { release: (state) => next(state) } } })
    const variants = [forgetful, harmless].map((bug) => ({ variant: bug, caughtBy: ASSERTIONS }))
    const planted = suite(safeLock, [known], { variants })
    const { targets } = await check(planted, FEW)
    expect(targets.map(({ asExpected }) => asExpected)).toEqual([true, true, false])
    expect(await exhaust(planted, { variant: 'forgetful', workers: 1 })).toMatchObject({ asExpected: true })
  })

  test('catches a mutant', async () => {
    const { mutants } = await mutate(suite(safeLock, [known]), { workers: 1 })
    const skipped = mutants.find(({ id }) => id === 'server.receive.acquire: skip holder')
    expect(skipped).toMatchObject({ status: 'violation', property: ASSERTIONS })
  })

  test('fails the Vitest test of every property, and survives a merge in which only a shard found it', async () => {
    const settings = { ...withDefaults(CHECK_OPTIONS, FEW), workers: 1, database: false }
    const outcomeOf = (checked: Suite, findings?: NonNullable<CheckFlags['merged']>['findings']) =>
      withEnvironment({ inProcess: true, inMemory: { suite: checked, file: null } }, async () => {
        const plan = planDigest((await checkPlan(['lock'], settings)).groups[0]!.targets)
        const flags = { ...settings, ...(findings && { merged: { plan, findings } }) }
        return createModelPool(1).use(async (pool) => (await runCheck(['lock'], flags, pool)).outcomes[0]!)
      })
    const failed = await outcomeOf(suite(lock, [known, unused]))
    for (const { name } of [known, unused])
      await expect(assertAsExpected(failed, name, settings)).rejects.toThrow(/VIOLATED: assertions hold/)

    const merged = await outcomeOf(suite(safeLock, [known]), new Map([[0, shardFindingsOf(failed)]]))
    expect(verdictsOf(merged)).toEqual(STOPPED)
  })

  test('is thrown by the fast-check API', async () => {
    const { steps } = assertionTrace(await check(suite(lock, [known]), FEW))
    const schedule = steps.map(({ event }) => event)
    expect(() => runOf(lock, schedule)).toThrow(/only the holder releases/)
  })

  test('adds no verdict if it never fails', async () => {
    const { targets } = await check(suite(safeLock, [known]), FEW)
    expect([verdictsOf(targets[0]!), targets[0]!.proved]).toEqual([[`${known.name}: valid`], true])
  })

  test('stays an error if the suite has its own property of that name', async () => {
    const own = always<LockView>(ASSERTIONS, ({ nodes }) => nodes.server[0]!.holder !== 'server')
    await expect(check(suite(lock, [own]), FEW)).rejects.toThrow(ModelError)
  })
})

describe('a failed assertion in a machine', () => {
  const { machine, forSome } = variables(() => ({ count: oneOf(...range(0, 5)), owner: oneOf('a', 'b') }))
  const counterSuite = (limit: number) =>
    machineSuite(
      machine({
        name: 'counter',
        configs: { one: {} },
        symmetric: () => [['a', 'b']],
        init: () => [
          { count: 0, owner: 'a' as const },
          { count: 0, owner: 'b' as const },
        ],
        actions: () => ({
          Change: ({ count }) => count < 4 && [{ count: 0 }, { count: count + 1 }],
          Drop: forSome(['a', 'b'], (who) => ({ count, owner }) => {
            if (owner !== who) return false
            assert(count < limit, 'still in use')
            return { count: 0 }
          }),
        }),
      }),
      [always('small', ({ count }) => count < 5), sometimes('full', ({ count }) => count === 4)],
    )

  test('is the last step of a shortest trace, which passes once it is fixed', async () => {
    const failing = counterSuite(3)
    const searched = await exhaust(failing, { reductions: 'symmetry', workers: 1 })
    expect(verdictsOf(searched)).toEqual([`${ASSERTIONS}: invalid`, 'small: unknown', 'full: unknown'])
    for (const result of [searched, await exhaust(failing, { workers: 1 }), await check(failing, FEW)]) {
      const trace = assertionTrace(result)
      expect(drawTrace(trace)).toMatch(
        /failed in step 4: still in use \(test.*:\d+\).* 4 Drop\([ab]\) +assertion failed/s,
      )
      expect(await replay(trace, { suite: failing })).toMatchObject({ verdict: 'invalid', failsAt: 4 })
      expect(await replay(trace, { suite: counterSuite(5) })).toMatchObject({ verdict: 'valid' })
    }
  })
})
