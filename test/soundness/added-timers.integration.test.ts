/** A timer that a variant adds fires whatever the base's bound, is weakly fair, and means the same to every engine. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust, replay } from '../../api/index.js'
import { hasEndlessTimer } from '../../explore/bounded/index.js'
import { type AnyProtocol, type Network, System, type ViewOf, vocabulary, vocabularyOf } from '../../kernel/index.js'
import { addedTimersOf, noteAddedTimers } from '../../kernel/internal.js'
import { catalogue } from '../../properties/index.js'
import { always, eventually, eventuallyAlways, suite } from '../../properties/kinds/index.js'
import { budgetPhrases } from '../../traces/render/header.js'
import { breadthFirst, reachable } from '../reference/breadth-first.js'
import { Reference } from '../reference/implementation.js'
import { canonical } from '../reference/state.js'

interface Store {
  role: 'writer' | 'store'
  message: { type: 'put'; value: number } | { type: 'stored' }
  timer: 'retry'
  config: { retries: number }
}

const words = vocabulary<Store>()
const puts = [1, 2, 3].map((value) => words.send('store', { type: 'put', value }))
const writer = words.role({
  reliable: true,
  init: () => words.next(Record({})(), ...puts, words.setTimer('retry')),
  receive: { stored: (state) => words.next(state) },
  timeout: { retry: (state) => words.next(state, puts[0]!) },
})
const store = words.role({
  init: () => Record({ highest: 0, buffered: 0, flushes: 0 })(),
  durable: ['highest'],
  receive: { put: (state, { value }) => words.next(state.set('highest', Math.max(state.highest, value))) },
})
const baseOn = (network: Network = {}) =>
  words.protocol({
    name: 'store',
    roles: { writer, store },
    cluster: () => ({ writer: 1, store: 1 }),
    configs: { calm: { retries: 0 }, retrying: { retries: 1 } },
    workload: () => [],
    network,
    bounds: ({ retries }) => ({ timeout: retries }),
  })
const base = baseOn()

const { variant, next, choose, send, setTimer } = vocabularyOf(base, {
  messages: { wake: {} },
  timers: { flush: {} },
})
const flushLater = setTimer('flush')
const acknowledge = send('writer', { type: 'stored' })

type Patch = Exclude<Parameters<typeof variant>[2], (...args: never[]) => unknown>
type Flush = NonNullable<NonNullable<NonNullable<Patch['store']>['timeout']>['flush']>
type Buffer = Parameters<Flush>[0]

const written = (state: Buffer): Buffer =>
  state.merge({ highest: Math.max(state.highest, state.buffered), buffered: 0 })

const buffering = (flush: Flush, network?: Network) =>
  variant(network ? baseOn(network) : base, 'buffering', {
    writer: {
      receive: { wake: (state) => next(state, send('store', { type: 'wake' }), send('store', { type: 'wake' })) },
    },
    store: {
      receive: {
        put: (state, { value }) =>
          value <= Math.max(state.highest, state.buffered)
            ? next(state)
            : next(state.set('buffered', value), flushLater),
        wake: (state) => next(state, flushLater),
      },
      timeout: { flush },
    },
  })

const FINITE = {
  once: (state) => next(written(state), acknowledge),
  periodic: (state) => next(written(state), flushLater),
  resending: (state) => next(written(state), acknowledge, flushLater),
  'failing at times': (state) => choose({ fails: next(state, flushLater), succeeds: next(written(state)) }),
} satisfies { [name: string]: Flush }

const ENDLESS = {
  counting: (state) => next(written(state).set('flushes', state.flushes + 1), flushLater),
  'set by replies': (state) => next(written(state), send('writer', { type: 'wake' })),
} satisfies { [name: string]: Flush }

type View = ViewOf<typeof base>
const highestOf = ({ nodes }: View): number => nodes.store[0]!.highest
const isPlausible = always<View>('plausible', (view) => highestOf(view) <= 3)
const erase = (protocol: object): AnyProtocol => protocol as AnyProtocol

const NETWORKS: readonly Network[] = [{}, { order: 'fifo' }, { delivery: 'repeated', ignored: 'kept' }]

describe.each(Object.entries(FINITE))('a flush that is %s', (_, flush) => {
  test.each(NETWORKS)('has the states of the reference in every engine, on the network %j', async (network) => {
    const protocol = buffering(flush, network)
    const faults = { crash: 1, restart: 1 }
    for (const config of ['calm', 'retrying']) {
      const system = new System(erase(protocol), { config, faults })
      const { distinct } = reachable(system)
      const reference = new Reference(erase(protocol), config, faults)
      reference.addedTimers = ['flush']
      const nameOf = (state: typeof reference.initial): string => canonical(state, network.order === 'fifo')
      // The reference also fires the timers that would only resend what a repeating network holds.
      if (network.ignored === undefined)
        expect(breadthFirst(reference.initial, (state) => reference.successors(state), nameOf).distinct).toBe(distinct)
      expect(hasEndlessTimer(system)).toBe(false)
      for (const search of ['breadth-first', 'symbolic'] as const) {
        const result = await exhaust(suite(protocol, [isPlausible]), { config, faults, search, workers: 1 })
        expect(result.distinct, `${config}, ${search}`).toBe(distinct)
      }
    }
  })
})

/** Goes wrong only in the third flush. */
const lateBug = buffering((state) => next(state.highest === 2 ? written(state).set('highest', 9) : written(state)))
const lateBugSuite = suite(lateBug, [isPlausible])

describe('the bound on timeouts', () => {
  test('of the base does not hide a bug, whose trace replays and names the timer', async () => {
    const { verdict, traces, assumptions } = await exhaust(lateBugSuite, { workers: 1 })
    expect(verdict).toBe('invalid')
    expect(assumptions).toContainEqual({ kind: 'free-timers', of: ['flush'] })
    expect(assumptions).toContainEqual({ kind: 'no-timeouts', of: ['retry'] })
    expect(traces[0]).toMatchObject({ freeTimers: ['flush'], budgets: {} })
    expect((await replay(JSON.parse(JSON.stringify(traces[0])), { suite: lateBugSuite })).verdict).toBe('invalid')
  })

  test('of the base does not hide a bug from random runs, or from their shrinking', async () => {
    const { traces } = await check(lateBugSuite, { config: 'calm', runs: 300, states: 0, guided: 0 })
    expect(traces[0]!.steps).toHaveLength(4)
  })

  test('that the user gives counts every timer', async () => {
    const searchWith = (timeout: number) => exhaust(lateBugSuite, { bounds: { timeout }, workers: 1 })
    const [one, two] = [await searchWith(1), await searchWith(2)]
    expect([one.verdict, two.verdict]).toEqual(['valid', 'invalid'])
    expect(one.assumptions).toContainEqual({ kind: 'counted-timers', of: ['flush'] })
    expect(two.traces[0]).not.toHaveProperty('freeTimers')
  })

  test('that a derived protocol declares counts every timer, even if it equals that of the base', () => {
    const freeTimersWith = (options: object) =>
      new System(erase({ ...lateBug, definition: { ...lateBug.definition, ...options } })).freeTimers?.names
    expect(freeTimersWith({ configs: { other: { retries: 2 } } })).toEqual(['flush'])
    expect(freeTimersWith({ bounds: { timeout: 0 } })).toBeUndefined()
  })

  test('of a copy is inherited if it has the value of the original, and a role has more timers', () => {
    const freeTimersOf = (roles: object, timeout: number) => {
      const copy = erase({ ...base, definition: { ...base.definition, roles, bounds: { timeout } } })
      noteAddedTimers(copy.definition, erase(base).definition, 'copy')
      return new System(copy).freeTimers?.names
    }
    const { roles } = lateBug.definition
    const writerWith = (timeout: object) => words.role({ init: () => Record({})(), timeout: timeout as never })
    const renamed = writerWith({ again: next })
    expect(freeTimersOf(roles, 0)).toEqual(['flush'])
    expect(freeTimersOf(roles, 1)).toBeUndefined()
    expect(freeTimersOf({ ...roles, writer: renamed }, 0)).toEqual(['flush'])
    expect(freeTimersOf({ store, writer: renamed }, 0)).toBeUndefined()
    // Of two new timers, the renamed one is recognised by its code. Otherwise either may be the added one.
    const { retry } = writer.definition.timeout!
    expect(freeTimersOf({ store, writer: writerWith({ later: next, again: retry }) }, 0)).toEqual(['later'])
    expect(freeTimersOf({ store, writer: writerWith({ again: next, later: next }) }, 0)).toEqual(['again', 'later'])
  })

  test('counts every timer in the catalogue, whose recorded counts rest on that', () => {
    const protocols = catalogue.flatMap(({ protocol, variants }) => [protocol, ...variants.map((bug) => bug.protocol)])
    expect(protocols.filter(({ definition }) => addedTimersOf(definition).length > 0)).toEqual([])
  })
})

describe.each(Object.entries(ENDLESS))('a flush that is %s without end', (_, flush) => {
  const limits = { config: 'retrying', states: 2_000, workers: 1 }

  test('is proved with the shared bound, and the result says so', async () => {
    const endless = suite(buffering(flush), [isPlausible])
    expect(hasEndlessTimer(new System(endless.protocol))).toBe(true)
    const [fallen, shared] = [
      await exhaust(endless, limits),
      await exhaust(endless, { ...limits, bounds: { timeout: 1 } }),
    ]
    expect(fallen).toMatchObject({ verdict: 'valid', end: 'complete', distinct: shared.distinct })
    expect(fallen.assumptions).toContainEqual({ kind: 'counted-timers', of: ['flush'] })
  })

  test('has no required proof with the shared bound, unless that bound is stated', async () => {
    const required = suite(buffering(flush), [isPlausible], { proved: ['retrying'] })
    const options = { ...limits, config: 'retrying' }
    expect((await exhaust(required, options)).properties).toMatchObject([
      { verdict: 'unknown', cause: 'unproved', reason: expect.stringContaining('the added timers counted') },
    ])
    expect((await exhaust(required, { ...options, bounds: { timeout: 1 } })).verdict).toBe('valid')
  })

  test('is proved by a check as a smaller scope', async () => {
    const endless = suite(buffering(flush), [isPlausible])
    const { targets } = await check(endless, { ...limits, runs: 20, guided: 0 })
    expect(targets[0]).toMatchObject({ verdict: 'valid', provedScopes: [{ bounds: { timeout: 1 } }] })
  })

  test('still shows a bug that the shared bound would hide', async () => {
    const buggy = buffering((state) => flush(state.highest === 2 ? state.set('buffered', 9) : state))
    expect((await exhaust(suite(buggy, [isPlausible]), limits)).verdict).toBe('invalid')
  })
})

describe('a property that is vacuous with the shared bound', () => {
  const mayGoOn = buffering((state) => choose({ stops: next(written(state)), counts: ENDLESS.counting(state) }))
  const resultsOf = async (holds: (view: View) => boolean) => {
    const settles = eventuallyAlways<View>('settles', holds, { fairness: { weak: ['deliver'] } })
    const subject = suite(mayGoOn, suite(base, [settles]).properties as never)
    const options = { config: 'calm', states: 2_000, workers: 1 }
    const { targets } = await check(subject, { ...options, runs: 20, guided: 0 })
    return [await exhaust(subject, options), targets[0]!].map(({ properties }) => properties[0]!.verdict)
  }

  test('passes if the free timers test it', async () => {
    expect(await resultsOf((view) => highestOf(view) !== 1)).toEqual(['valid', 'valid'])
  })

  test('is unknown if nothing tests it', async () => {
    expect(await resultsOf((view) => highestOf(view) !== 9)).toEqual(['unknown', 'unknown'])
  })
})

test('a search that a limit cuts short falls back to the shared bound, and keeps its own violations', async () => {
  const isBelowThree = always<View>('below three', (view) => highestOf(view) < 3)
  const subject = suite(buffering(FINITE.once), [isPlausible, isBelowThree])
  const { distinct } = await exhaust(subject, { all: true, workers: 1 })
  const { properties, assumptions } = await exhaust(subject, { all: true, states: distinct - 5, workers: 1 })
  expect(assumptions).toContainEqual({ kind: 'counted-timers', of: ['flush'] })
  expect(properties[1]!.verdict).toBe('invalid')
})

describe('fairness', () => {
  const stored = () => eventually<View>('stored', (view) => highestOf(view) === 3, { fairness: { weak: ['deliver'] } })
  const inherited = suite(base, [stored()]).properties as never
  const verdictsOf = async (subject: ReturnType<typeof suite>): Promise<string[]> => [
    (await exhaust(subject, { workers: 1 })).verdict,
    (await check(subject, { config: 'calm', runs: 50, guided: 0 })).verdict,
  ]

  test('of an inherited property includes the added timer, and the report names it', async () => {
    const subject = suite(buffering(FINITE.once), inherited)
    expect(await verdictsOf(subject)).toEqual(['valid', 'valid'])
    const { assumptions } = await exhaust(subject, { workers: 1 })
    expect(assumptions).toContainEqual({ kind: 'weak-fairness', of: ['deliver', 'timeout flush'], property: 'stored' })
  })

  test('does not excuse a timer that fires and loses the work', async () => {
    const forgetful = buffering((state) => next(state.set('buffered', 0)))
    expect(await verdictsOf(suite(forgetful, inherited))).toEqual(['invalid', 'invalid'])
  })

  test('of a property that was written for the variant stays as declared', async () => {
    expect(await verdictsOf(suite(buffering(FINITE.once), [stored()]))).toEqual(['invalid', 'invalid'])
  })
})

describe("an added timer with the name of another role's", () => {
  const retrying = (retry: Flush) =>
    variant(base, 'retrying', {
      store: {
        receive: { put: (state, { value }) => next(state.set('buffered', value), setTimer('retry')) },
        timeout: { retry },
      },
    })
  const storedUnder = (fairness: { weak: string[]; strong?: string[] }) =>
    suite(base, [eventually<View>('stored', (view) => highestOf(view) > 0, { fairness })]).properties as never

  test("fires under the base's bound, while the other does not", async () => {
    const buggy = suite(
      retrying((state) => next(state.set('highest', 9))),
      [isPlausible],
    )
    const { verdict, traces, assumptions } = await exhaust(buggy, { workers: 1 })
    expect(verdict).toBe('invalid')
    expect(assumptions).toContainEqual({ kind: 'free-timers', of: ['store.retry'] })
    expect(assumptions).toContainEqual({ kind: 'no-timeouts', of: ['writer.retry'] })
    expect(budgetPhrases(traces[0]!).at(-1)!.text).toBe('added timer store.retry not counted')
    expect((await replay(JSON.parse(JSON.stringify(traces[0])), { suite: buggy })).verdict).toBe('invalid')
  })

  test('is weakly fair, while the other keeps the fairness that it had', async () => {
    const protocol = retrying(FINITE.once)
    const unnamed = await exhaust(suite(protocol, storedUnder({ weak: ['deliver'] })), { workers: 1 })
    expect(unnamed.verdict).toBe('valid')
    const weak = { kind: 'weak-fairness', of: ['deliver', 'timeout store.retry'], property: 'stored' }
    expect(unnamed.assumptions).toContainEqual(weak)
    const strong = storedUnder({ weak: ['deliver'], strong: ['timeout retry'] })
    const { assumptions } = await exhaust(suite(protocol, strong), { workers: 1 })
    expect(assumptions).toContainEqual(weak)
    expect(assumptions).toContainEqual({ kind: 'strong-fairness', of: ['timeout writer.retry'], property: 'stored' })
  })
})
