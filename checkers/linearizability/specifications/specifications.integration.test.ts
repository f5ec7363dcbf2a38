import { describe, expect, test } from 'vitest'
import { tries } from '../../../test/harness/thorough.js'
import { type History, type HistoryEvent, pairOperations } from '../../history/index.js'
import { linearizabilityOutcome } from '../linearizable.js'
import { holds } from '../testing/definition.js'
import { disagreement, fingerprint } from '../testing/disagreement.js'
import { Histories } from '../testing/histories.js'
import { referenceObjects } from '../testing/objects.js'
import { specificationFor } from '../testing/specification-for.js'
import { specificationNames } from './named.js'

/**
 * Random histories per specification. FAULTLINE_THOROUGH uses forty times as many. For longer runs:
 * `FAULTLINE_HISTORIES=2000000 npx vitest run checkers/linearizability/specifications`.
 */
const samples = Number(process.env.FAULTLINE_HISTORIES ?? tries(1_000, 100_000))

/** One entry per reference object. Objects with the same specification share its sample budget. */
const specificationsTried = referenceObjects.map(({ name }) => specificationFor(name).name)

test('every specification is covered by a reference test', () => {
  // The random histories of etcd are in etcd.integration.test.ts.
  expect([...new Set(specificationsTried), 'etcd'].sort()).toEqual([...specificationNames].sort())
})

describe.each(referenceObjects)('$name', (naive) => {
  const specification = specificationFor(naive.name)
  const verdict = (history: History) => linearizabilityOutcome(specification, pairOperations(history)).type
  const share = Math.ceil(samples / specificationsTried.filter((name) => name === specification.name).length)

  test(`agrees with the definition on ${share} random histories, many of them invalid`, () => {
    const counts = { legal: 0, illegal: 0 }
    const judged = new Set<number>()
    let made = 0
    for (const unique of [false, true]) {
      const histories = new Histories(naive, { operationsMax: unique ? 6 : 5, unique }, `${naive.name} ${unique}`)
      for (let i = 0; i < share / 2; i += 1) {
        const history = histories.next()
        made += 1
        // Skip duplicates: small histories recur often, and the checker is deterministic.
        if (judged.size === judged.add(fingerprint(history)).size) continue
        const expected = holds(history, naive) ? 'legal' : 'illegal'
        const got = verdict(history)
        if (got !== expected) throw disagreement(history, expected, got)
        counts[expected] += 1
      }
    }
    expect(made).toBeGreaterThanOrEqual(share)
    expect(judged.size).toBeGreaterThan(made ** 0.8)
    expect(counts.legal / judged.size).toBeGreaterThan(0.2)
    expect(counts.illegal / judged.size).toBeGreaterThan(0.2)
  })

  test('keeps its verdict under equivalent rewrites, and stays valid if the history is cut or results become unknown', () => {
    const histories = new Histories(naive, { operationsMax: 8, unique: false }, `${naive.name} again`)
    for (let i = 0; i < tries(200, 600); i += 1) {
      const history = histories.next()
      const before = verdict(history)
      for (const [what, other] of Object.entries(same(history))) {
        if (verdict(other) !== before) throw disagreement(other, `${before} (${what})`, verdict(other))
      }
      // A legal history stays legal when it is truncated or an operation's result becomes unknown.
      if (before === 'illegal') continue
      const cut = history.slice(0, Math.floor(history.length / 2))
      if (verdict(cut) !== 'legal') throw disagreement(cut, 'legal', 'illegal')
      const vague = history.map((event) => (event.type === 'ok' && isLast(history, event) ? unknown(event) : event))
      if (verdict(vague) !== 'legal') throw disagreement(vague, 'legal', 'illegal')
    }
  })
})

/** Equivalent variants of a history. */
function same(history: History): { readonly [what: string]: History } {
  return {
    renamed: history.map((event) => ({ ...event, process: 1000 - event.process })),
    keyed: history.map((event) => ({ ...event, ...(event.key === undefined ? { key: 'k' } : {}) })),
    'neighbours exchanged': exchanged(history),
    'lost reads added': [...lost(history), ...history],
  }
}

/** Swaps adjacent invocations or adjacent completions, which preserves real-time order. */
function exchanged(history: History): History {
  const events = [...history]
  for (let at = 0; at + 1 < events.length; at += 1) {
    const [a, b] = [events[at]!, events[at + 1]!]
    if ((a.type === 'invoke') !== (b.type === 'invoke') || a.process === b.process) continue
    ;[events[at], events[at + 1]] = [b, a]
    at += 1
  }
  return events
}

function lost(history: History): History {
  const read = history.find(({ f }) => ['read', 'get', 'peek', 'contains'].includes(f))
  if (read === undefined) return []
  const call: HistoryEvent = { ...read, process: 500, type: 'invoke', value: read.f === 'contains' ? 1 : null }
  return [call, { ...call, type: 'info' }]
}

function isLast(history: History, event: HistoryEvent): boolean {
  return !history.slice(history.indexOf(event) + 1).some(({ process }) => process === event.process)
}

function unknown(event: HistoryEvent): HistoryEvent {
  return { ...event, type: 'info' }
}
