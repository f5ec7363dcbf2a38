import { expect, test } from 'vitest'
import type { History, Value } from '../history/index.js'
import type { TallyEvidence } from '../tally/findings.js'
import type { TestRandom } from '../testing/random.js'
import type { HistoryChecker } from '../verdict.js'
import { deliveryCheckers } from './index.js'
import { citedSubhistories } from './testing/cited.js'
import * as definition from './testing/definitions.js'
import { type RandomCall, randomEvents } from './testing/random.js'

/** Set `FAULTLINE_TWIN_SEEDS` for a larger sample. */
const SEEDS = Number(process.env.FAULTLINE_TWIN_SEEDS ?? 1_500)

interface Kind {
  readonly checker: HistoryChecker
  readonly holds: (history: History) => boolean
  readonly call: (rng: TestRandom) => RandomCall
  readonly result: (rng: TestRandom, called: RandomCall) => Value
  readonly operationsMax?: number
  /** Whether indeterminate operations can account for missing elements. */
  readonly excuses?: boolean
}

/** Simulates a set whose adds apply on invocation, with occasional faults. */
function sets(holds: (history: History) => boolean, checker: HistoryChecker): Kind {
  const there = new Set<number>()
  let care = 0
  return {
    checker,
    holds,
    call: (rng) => {
      care ||= rng.pick([0.6, 1, 1])
      if (rng.chance(0.5)) return { f: 'read' }
      const value = rng.below(3)
      there.add(value)
      return { f: 'add', value }
    },
    result: (rng, { f, value }) => {
      if (f === 'add') return value!
      const found = rng.some([...there], care)
      if (rng.chance(0.03)) found.push(rng.below(4))
      return found
    },
  }
}

/** Messages are numbered as they are sent, by a counter for each history. */
function messages(
  holds: (history: History) => boolean,
  name: 'at-most-once' | 'at-least-once' | 'ordered-delivery' | 'no-gaps',
): Kind {
  let [last, left]: [number, number[]] = [0, []]
  return {
    checker: deliveryCheckers[name](),
    holds,
    operationsMax: 9,
    excuses: true,
    call: (rng) => {
      if (rng.chance(0.5)) return { f: 'receive' }
      last += 1
      left.push(last)
      return { f: 'send', value: last, key: rng.pick(['x', 'y']) }
    },
    result: (rng, { f, value }) => {
      if (f === 'send') return value!
      if (rng.chance(0.05)) return rng.pick([null, last + 1, 1])
      if (left.length === 0) return null
      const at = rng.chance(0.7) ? 0 : rng.below(left.length)
      const got = left[at]!
      if (rng.chance(0.9)) left = left.toSpliced(at, 1)
      return got
    },
  }
}

const keys = ['a', 'b', 'c', 'd']
const kinds: Readonly<Record<string, () => Kind>> = {
  set: () => sets(definition.isSet, deliveryCheckers.set()),
  'set-full': () => sets((history) => definition.isSetFull(history, false), deliveryCheckers['set-full']()),
  'linearizable set-full': () =>
    sets((history) => definition.isSetFull(history, true), deliveryCheckers['set-full']({ linearizable: true })),
  queue: () => ({
    checker: deliveryCheckers.queue(),
    holds: definition.isQueue,
    operationsMax: 10,
    call: (rng) => (rng.chance(0.6) ? { f: 'enqueue', value: rng.below(3) } : { f: 'dequeue' }),
    result: (rng, { f, value }) => (f === 'enqueue' ? value! : rng.chance(0.4) ? null : rng.below(3)),
  }),
  counter: () => ({
    checker: deliveryCheckers.counter(),
    holds: definition.isCounter,
    call: (rng) => (rng.chance(0.6) ? { f: 'add', value: rng.pick([1, 2, -1]) } : { f: 'read' }),
    result: (rng, { f, value }) => (f === 'add' ? value! : rng.below(4)),
  }),
  'long-fork': () => {
    let left = [...keys]
    return {
      checker: deliveryCheckers['long-fork'](),
      holds: definition.hasNoLongFork,
      operationsMax: 9,
      call: (rng) => {
        if (left.length === 0 || rng.chance(0.4)) {
          const some = [rng.pick(keys), ...rng.some(keys, 0.5)]
          return { f: 'txn', value: [...new Set(some)].map((key) => ['r', key, null]) }
        }
        const [key, ...rest] = left
        left = rest
        return { f: 'txn', value: [['w', key!, 1]] }
      },
      result: (rng, { value }) => {
        const steps = value as readonly (readonly [string, string, Value])[]
        const reached = rng.below(keys.length + 1)
        return steps.map(([f, key, written]) => {
          if (f === 'w') return [f, key, written]
          const isThere = keys.indexOf(key) < reached !== rng.chance(0.06)
          return [f, key, isThere ? 1 : null]
        })
      },
    }
  },
  'at-most-once': () => messages(definition.isAtMostOnce, 'at-most-once'),
  'at-least-once': () => messages(definition.isAtLeastOnce, 'at-least-once'),
  'ordered-delivery': () => messages(definition.isOrdered, 'ordered-delivery'),
  'no-gaps': () => messages(definition.hasNoGaps, 'no-gaps'),
}

test.each(Object.keys(kinds))('%s agrees with its definition', (name) => {
  const counts = { valid: 0, invalid: 0, unknown: 0 }
  for (let i = 0; i < SEEDS; i += 1) {
    const { checker, holds, call, result, operationsMax = 8, excuses = false } = kinds[name]!()
    const history = randomEvents(`${name} ${i}`, operationsMax, call, result)
    const expected = holds(history) ? 'valid' : 'invalid'
    const { verdict, evidence } = checker.check(history)
    counts[verdict] += 1
    // A counter's bounds depend on all its adds.
    if (verdict === 'invalid' && name !== 'counter') {
      for (const alone of citedSubhistories(history, evidence as TallyEvidence)) {
        expect(holds(alone), `${name} ${i}\n${JSON.stringify(alone)}`).toBe(false)
      }
    }
    const isExcused =
      verdict === 'unknown' && excuses && expected === 'invalid' && definition.countUnknownDeliveries(history) > 0
    if (!isExcused) expect(verdict, `${name} ${i}\n${JSON.stringify(history)}`).toBe(expected)
  }
  expect(counts.valid).toBeGreaterThan(SEEDS / 10)
  expect(counts.invalid).toBeGreaterThan(SEEDS / 10)
})
