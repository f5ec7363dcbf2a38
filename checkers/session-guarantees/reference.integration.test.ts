import { describe, expect, test } from 'vitest'
import { tries } from '../../test/harness/thorough.js'
import type { SessionGuarantee } from './evidence.js'
import { type SessionOptions, sessionGuarantees } from './index.js'
import { type SmallHistory, satisfiesGuarantees } from './testing/definition.js'
import {
  eventsOf,
  randomSessions,
  randomTimes,
  recordedOf,
  type Shape,
  transactionEventsOf,
  untilUnknown,
} from './testing/histories.js'

const four = ['read-your-writes', 'monotonic-reads', 'monotonic-writes', 'writes-follow-reads'] as const
const sets: readonly (readonly SessionGuarantee[])[] = [...four.map((each) => [each]), four]

const shapes: Readonly<Record<string, Shape>> = {
  'one register': { sessionsMax: 3, accessesMax: 9, keys: ['x'] },
  'two registers': { sessionsMax: 3, accessesMax: 9, keys: ['x', 'y'] },
  'three registers': { sessionsMax: 4, accessesMax: 9, keys: ['x', 'y', 'z'] },
  'repeated values': { sessionsMax: 3, accessesMax: 7, keys: ['x', 'y'], repeats: true },
  transactions: { sessionsMax: 3, accessesMax: 9, keys: ['x', 'y'], transactions: true },
  'transactions with repeated values': {
    sessionsMax: 3,
    accessesMax: 7,
    keys: ['x'],
    transactions: true,
    repeats: true,
  },
  'a list': { sessionsMax: 3, accessesMax: 8, keys: ['x'], isLists: true, transactions: true },
  'two lists': { sessionsMax: 3, accessesMax: 9, keys: ['x', 'y'], isLists: true, transactions: true },
}
/** Set `FAULTLINE_TWIN_SEEDS` for a larger sample. */
const SEEDS = Number(process.env.FAULTLINE_TWIN_SEEDS ?? tries(100, 1_000))

/** Compares each guarantee with its reference, and counts valid and invalid histories. */
function compare(
  name: string,
  expected: (history: SmallHistory, set: readonly SessionGuarantee[], seed: string) => boolean,
  actual: (history: SmallHistory, set: readonly SessionGuarantee[], seed: string) => string,
): Readonly<Record<string, { valid: number; invalid: number }>> {
  const counts = Object.fromEntries(sets.map((set) => [set.join(), { valid: 0, invalid: 0 }]))
  for (let i = 0; i < SEEDS; i += 1) {
    const seed = `${name} ${i}`
    const history = randomSessions(seed, shapes[name]!)
    for (const set of sets) {
      const verdict = expected(history, set, seed) ? 'valid' : 'invalid'
      expect(actual(history, set, seed), `${seed}: ${set.join()}\n${JSON.stringify(history)}`).toBe(verdict)
      counts[set.join()]![verdict] += 1
    }
  }
  return counts
}

describe.each(Object.keys(shapes))('with %s, the checkers agree with the definitions', (name) => {
  test('for sessions without real time', () => {
    const isLists = shapes[name]!.isLists === true
    const expected = (history: SmallHistory, set: readonly SessionGuarantee[]) => satisfiesGuarantees(history, set)
    const counts = compare(name, expected, (history, set) => {
      return sessionGuarantees(set).checkTransactions(recordedOf(history, isLists)).verdict
    })
    for (const [set, { valid, invalid }] of Object.entries(counts)) {
      expect(valid, set).toBeGreaterThan(SEEDS / 10)
      expect(invalid, set).toBeGreaterThan(SEEDS / 60)
    }
  })
})

const byOrder: readonly SessionOptions['order'][] = ['any', 'issued', 'real-time']

/** Returns the event positions that the evidence references. */
function namedIn(evidence: object): ReadonlySet<number> {
  const positions = new Set<number>()
  JSON.stringify(evidence, (_, part: { readonly invoked?: number; readonly completed?: number } | null) => {
    if (typeof part?.invoked === 'number') positions.add(part.invoked)
    if (typeof part?.completed === 'number') positions.add(part.completed)
    return part
  })
  return positions
}

test.each(byOrder)('for events, with the write order %s', (order) => {
  const cut = (history: SmallHistory) => history.map(untilUnknown)
  compare(
    'two registers',
    (history, set, seed) => {
      const sessions = cut(history)
      const times = randomTimes(seed, sessions)
      const sessionOf = new Map(sessions.flatMap((units, session) => units.map((unit) => [unit, session] as const)))
      return satisfiesGuarantees(sessions, set, (a, b) => {
        const isEarlier = times.get(a)![1] < times.get(b)![0]
        if (order === 'any' || !isEarlier) return false
        return sessionOf.get(a) === sessionOf.get(b) || (order === 'real-time' && a.status === 'committed')
      })
    },
    (history, set, seed) => {
      const sessions = cut(history)
      const events = eventsOf(sessions, randomTimes(seed, sessions))
      const checker = sessionGuarantees(set, { order: order! })
      const { verdict, evidence } = checker.check(events)
      if (verdict !== 'invalid') return verdict
      // The referenced operations must violate the guarantee by themselves.
      const positions = namedIn(evidence!)
      return checker.check(events.filter((_, at) => positions.has(at))).verdict
    },
  )
})

test('for events that are transactions', () => {
  const cut = (history: SmallHistory) => history.map(untilUnknown)
  for (const name of ['transactions', 'a list']) {
    compare(
      name,
      (history, set) => satisfiesGuarantees(cut(history), set),
      (history, set) => sessionGuarantees(set).check(transactionEventsOf(cut(history))).verdict,
    )
  }
})
