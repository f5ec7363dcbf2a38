/** A handler that writes outside the state, by a way that its source does not show, gets no proof from any search. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { vocabulary } from '../../kernel/index.js'
import { always, suite } from '../../properties/kinds/index.js'

const { role, next, setTimer, protocol } = vocabulary<{ role: 'counter'; timer: 'up' | 'reset' }>()
const Counter = Record({ count: 0 })
/** Random runs almost never count this far without a reset. */
const LAST = 24
type View = { nodes: { counter: readonly { count: number }[] } }

function emitter() {
  const events: string[] = []
  const listeners: ((event: string) => void)[] = []
  listeners.push((event) => events.push(event))
  const emit = (): void => {
    for (const listener of listeners) listener('charged')
  }
  return { emit, count: () => events.length }
}

/** The last count tells a listener, and leads back to the initial state. */
function counting(emit: () => void, last = LAST) {
  const start = () => next(Counter(), setTimer('up'), setTimer('reset'))
  const counter = role({
    init: start,
    timeout: {
      up(state) {
        if (state.count < last) return next(state.set('count', state.count + 1), setTimer('up'))
        emit()
        return start()
      },
      reset: start,
    },
  })
  const parts = { cluster: () => ({ counter: 1 }), configs: { default: {} }, workload: () => [] }
  return protocol({ name: 'counting', roles: { counter }, ...parts })
}

const SEARCHES = {
  exhaust: async (subject: never) => (await exhaust(subject, { workers: 1 })).properties[0],
  check: async (subject: never) =>
    (await check(subject, { workers: 1, runs: 10, depth: 10, states: 1_000 })).targets[0]!.properties[0],
}

function suiteWithListener(readsEvents: boolean): never {
  const { emit, count } = emitter()
  const isBounded = ({ nodes }: View): boolean => nodes.counter[0]!.count <= LAST
  const property = readsEvents
    ? always<View>('uncharged', (view) => isBounded(view) && count() === 0)
    : always<View>('bounded', isBounded)
  return suite(counting(emit) as never, [property] as never) as never
}

describe.each(Object.entries(SEARCHES))('%s', (_, search) => {
  test('does not prove a property that reads what a listener writes', async () => {
    expect(await search(suiteWithListener(true))).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining('changed during the search'),
    })
  })

  test('proves one that does not read it', async () => {
    expect(await search(suiteWithListener(false))).toMatchObject({ verdict: 'valid' })
  })
})

// It judges states in batches, so it may see the write before it has called the predicate.
test.each([true, false])('symbolic search proves a property unless it reads that: %s', async (readsEvents) => {
  const { verdict } = await exhaust(suiteWithListener(readsEvents), { workers: 1, search: 'symbolic' })
  expect(verdict === 'valid').toBe(!readsEvents)
})

describe('once a random run has made the write', () => {
  /** The direct runs, which come first, do not count this far, but some of the random runs do. */
  const REACHED = 9
  const checkOne = async (subject: never) =>
    (await check(subject, { workers: 1, runs: 1_000, states: 0 })).targets[0]!.properties[0]

  test('the property is unknown, with its line, and has no counterexample', async () => {
    const { emit, count } = emitter()
    const property = always<View>('uncharged', ({ nodes }) => nodes.counter[0]!.count >= 0 && count() === 0)
    expect(await checkOne(suite(counting(emit, REACHED) as never, [property] as never) as never)).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringMatching(/changed during the search.*changed-answers\.integration\.test\.ts:\d+/),
    })
  })

  test('a property that does not read it keeps its violation, even if it empties the arrays of its view', async () => {
    const property = always<View>('low', ({ nodes }) => (nodes.counter as { count: number }[]).pop()!.count < REACHED)
    const subject = suite(counting(emitter().emit, REACHED) as never, [property] as never) as never
    expect(await checkOne(subject)).toMatchObject({ verdict: 'invalid' })
  })
})
