import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { History } from '../../checkers/history/index.js'
import { Judge } from '../../explore/judging/judge.js'
import { runGuarded } from '../../kernel/guards/index.js'
import { type AnyView, System, viewOf } from '../../kernel/index.js'
import { counters } from '../../test/protocols/minimal.js'
import { randomRun } from '../../test/protocols/runs.js'
import { type AnyProperty, always } from '../kinds/index.js'
import { derivedFromHistory } from './derived.js'
import { operationSpans } from './operations.js'

type HistoryEvent = History[number]

const EVENTS = (['invoke', 'ok', 'fail', 'info'] as const).flatMap((type) =>
  [0, 1].flatMap((process): HistoryEvent[] => [
    { type, process, f: 'read', key: 'x', value: type === 'ok' ? process : null },
    { type, process, f: 'write', value: `${type} ${process}` },
  ]),
)
const histories = fc.array(fc.array(fc.constantFrom(...EVENTS), { maxLength: 8 }), { minLength: 30, maxLength: 30 })

test('a cached result is that of the given history, whichever were given before', async () => {
  const cached = derivedFromHistory((history) => JSON.stringify(history))
  const agree = (all: HistoryEvent[][]): void => {
    for (const history of all) expect(cached(history)).toBe(JSON.stringify(history))
    // The caller may change its array afterwards.
    for (const history of all)
      expect(cached(history.sort((a, b) => a.process - b.process))).toBe(JSON.stringify(history))
  }
  await fc.assert(fc.property(histories, agree), { numRuns: 20, seed: 1 })
})

test('an operation ends at the next event of its process, even if a caller has changed an earlier result', async () => {
  const referenceSpans = (history: History) =>
    history.flatMap(({ type, f, key, process, value }, begin) => {
      if (type !== 'invoke') return []
      const after = history.findIndex((event, i) => i > begin && event.process === process)
      const isOk = after >= 0 && history[after]!.type === 'ok'
      const end = isOk ? after : Number.POSITIVE_INFINITY
      return [{ f, process, key, begin, end, isOk, value: f === 'read' && isOk ? history[after]!.value : value }]
    })
  const agree = (all: HistoryEvent[][]): void => {
    for (const history of all) {
      operationSpans({ history }).reverse().pop()
      expect(operationSpans({ history })).toEqual(referenceSpans(history))
    }
  }
  await fc.assert(fc.property(histories, agree), { numRuns: 20, seed: 1 })
})

/** A system, and a state in which all three operations have ended. */
function finishedRun() {
  const system = new System(counters())
  const state = randomRun(system, 1).last
  expect(viewOf(system, state).history).toHaveLength(6)
  return { system, state }
}

describe.each([
  ["a user's property", false],
  ['a shipped property', true],
])('in %s', (_, isShipped) => {
  const evaluator = () => {
    const { system, state } = finishedRun()
    const scope = system.cluster.guards.propertyScope('tested', isShipped)
    return <T>(read: (view: AnyView) => T): T => runGuarded(scope, read, [viewOf(system, state)]) as T
  }

  test('two reads of the history share a result', () => {
    const evaluate = evaluator()
    let calls = 0
    const cached = derivedFromHistory(() => ++calls)
    expect([evaluate(({ history }) => cached(history)), evaluate(({ history }) => cached(history))]).toEqual([1, 1])
  })

  test.each<[string, (history: HistoryEvent[]) => unknown]>([
    ['sort', (history) => history.sort((a, b) => b.type.localeCompare(a.type))],
    ['reverse', (history) => history.reverse()],
    ['pop', (history) => history.pop()],
    ['an assignment', (history) => Object.assign(history, { 0: history.at(-1) })],
  ])('%s changes only that read of the history', (_, change) => {
    const evaluate = evaluator()
    const typesOf = derivedFromHistory((history) => Array.from(history, ({ type }) => type))
    const original = evaluate((view) => typesOf(view.history))
    const [earlier, changed, later] = evaluate((view) => {
      const [first, second] = [view.history, view.history]
      change(second as HistoryEvent[])
      return [typesOf(first), typesOf(second), typesOf(view.history)]
    })
    expect(changed).not.toEqual(original)
    expect([earlier, later, evaluate((view) => typesOf(view.history))]).toEqual([original, original, original])
  })
})

test('the cache hides no slip, although an earlier call was not affected by it', () => {
  const { system, state } = finishedRun()
  const judge = new Judge(system)
  const countProcesses = derivedFromHistory((history) => new Set(history.map(({ process }) => [process])).size)
  const answer = (name: string, holds: (count: number) => boolean) =>
    judge.answer(always<AnyView>(name, ({ history }) => holds(countProcesses(history))) as AnyProperty, state)
  expect(answer('unaffected', (count) => count > 0)).toBe(true)
  expect(() => answer('affected', (count) => count > 2)).toThrow('an array as a key')
})
