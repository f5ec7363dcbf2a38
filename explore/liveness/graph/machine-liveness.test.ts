/** Liveness of plain machines: fairness by action name, and cycles without views. */
import { expect, test } from 'vitest'
import { oneOf, range, variables } from '../../../kernel/machine/index.js'
import { eventually, eventuallyAlways, leadsTo, machineSuite, type Property } from '../../../properties/kinds/index.js'
import type { Fairness } from '../../../properties/kinds/property-types.js'
import { terminationDetectionSpecSuite } from '../../../properties/suites/specs/termination-detection.js'
import { exhaustMachine, type MachineSearchOptions } from '../../../test/searches/machines.js'

const { machine, forSome } = variables(() => ({ at: oneOf(...range(0, 5)), ticks: oneOf(0, 1) }))

/** A walker on six cells, and an independent ticking clock. `Go` is disabled in cell 5. */
const walker = machine({
  name: 'walker',
  configs: { only: {} },
  init: () => ({ at: 2, ticks: 0 }),
  actions: () => ({
    Tick: ({ ticks }) => ({ ticks: ticks === 0 ? 1 : 0 }),
    Go: forSome(['left', 'right'], (way) => ({ at }) => {
      if (at === 5) return false
      return way === 'left' ? at > 0 && { at: at - 1 } : { at: at + 1 }
    }),
    Idle: () => ({ at: 2 }),
  }),
})
interface View {
  readonly at: number
  readonly ticks: number
}

function verdictOf(property: Property<View>, options: MachineSearchOptions = {}) {
  return exhaustMachine(machineSuite(walker, [property as never]), options).properties[0]!
}
const goesTo = (position: number, fairness?: Fairness): Property<View> =>
  eventually('goes there', ({ at }) => at === position, fairness === undefined ? {} : { fairness })

test('without fairness a machine may stutter, and an unrelated fair action may repeat forever', () => {
  expect(verdictOf(goesTo(0, {}))).toMatchObject({
    verdict: 'invalid',
    reason:
      "In the last state, at = 2 (from the start). It stays in the last state forever. Always possible here, but left out of the property's fairness: 'Go(left)', 'Go(right)', 'Tick'.",
  })
  const ticking = verdictOf(goesTo(0, { weak: ['Tick'] }))
  expect(ticking).toMatchObject({
    verdict: 'invalid',
    reason:
      "In the last state, at = 2 (from the start). What follows state 0 repeats forever. Always possible here, but left out of the property's fairness: 'Go(left)', 'Go(right)'.",
    lasso: { start: 0 },
  })
  const counterexample = 'counterexample' in ticking ? ticking.counterexample! : []
  expect(counterexample.map(({ action }) => action)).toEqual([null, 'Tick', 'Tick'])
  expect(counterexample.at(-1)!.state).toEqual(counterexample[0]!.state)
})

test('each action instance is fair separately, and can be named in a fairness assumption', () => {
  // Alternating right and left is fair to both instances.
  expect(verdictOf(goesTo(0))).toMatchObject({ verdict: 'invalid' })
  const shuttle = verdictOf(goesTo(0, { weak: ['Go(left)'] }))
  expect(shuttle).toMatchObject({ verdict: 'invalid' })
  expect(() => verdictOf(goesTo(0, { weak: ['Go(up)'] }))).toThrow(
    "walker: property 'goes there': expected fairness of actions (Tick, Go, Idle), got Go(up)",
  )
})

test('weak fairness forces an action to run, but does not prevent a cycle', () => {
  const leaves = (fairness: Fairness): Property<View> =>
    leadsTo(
      'leaves',
      ({ at }) => at < 5,
      ({ at }) => at === 5,
      { fairness },
    )
  expect(verdictOf(leaves({ weak: ['Tick', 'Go', 'Idle'] }))).toMatchObject({ verdict: 'invalid' })
  expect(verdictOf(eventually('moves', ({ at }) => at !== 2, { fairness: { weak: ['Go'] } }))).toEqual({
    name: 'moves',
    kind: 'eventually',
    verdict: 'valid',
  })
})

test('a bounded search reports its unexpanded states, and its limit if no obligation is fulfilled', () => {
  expect(verdictOf(goesTo(5, { weak: ['Go(right)'], strong: ['Go(right)'] }), { limits: { depth: 1 } })).toMatchObject({
    verdict: 'unknown',
    cause: 'limit',
    reason: 'the search reached its limit before any run tested it: up to 1 step',
  })
  const some = eventually<View>('moves', ({ at }) => at === 3 || at === 0, { fairness: { weak: ['Go(left)'] } })
  expect(verdictOf(some, { limits: { depth: 1 } })).toMatchObject({
    verdict: 'valid',
    upTo: expect.stringMatching(/cut off while still waiting in \d+ states?/),
  })
  expect(verdictOf(goesTo(5), { pulse: () => 'enough' })).toMatchObject({
    verdict: 'unknown',
    reason: expect.stringMatching(/^enough; /),
  })
})

test.each([
  ['three', 302],
  ['four', 1_566],
])('EWD840, %s nodes: termination is eventually detected, but only under fairness', (config, distinct) => {
  const { report, properties } = exhaustMachine(terminationDetectionSpecSuite, { config })
  expect(report.distinct).toBe(distinct)
  expect(properties.at(-1)).toEqual({
    name: 'termination is detected in the end',
    title: 'termination is eventually detected',
    kind: 'leadsTo',
    verdict: 'valid',
  })
  const detected = terminationDetectionSpecSuite.properties.at(-1)!
  for (const weak of [[], ['PassToken'], ['InitiateProbe'], ['Deactivate', 'PassToken']]) {
    const unfair = { ...terminationDetectionSpecSuite, properties: [{ ...detected, fairness: { weak } } as never] }
    expect(exhaustMachine(unfair, { config }).properties[0], weak.join()).toMatchObject({ verdict: 'invalid' })
  }
})

test('eventuallyAlways is violated by a cycle that leaves the predicate, and by stuttering outside it', () => {
  const settles = (position: number, fairness: Fairness): Property<View> =>
    eventuallyAlways('settles', ({ at }) => at === position, { fairness })
  const right = { weak: ['Go(right)'], strong: ['Go(right)'] }
  // Other actions can move the walker back from 5 forever.
  const left = verdictOf(settles(5, right))
  expect(left).toMatchObject({ verdict: 'invalid', lasso: { start: expect.any(Number) } })
  const trace = 'counterexample' in left ? left.counterexample! : []
  const start = 'lasso' in left ? left.lasso!.start : 0
  expect(trace.slice(start).some(({ state }) => state.at !== 5)).toBe(true)
  expect(trace.at(-1)!.state).toEqual(trace[start]!.state)
  // This predicate holds in every state.
  const trapped = eventuallyAlways<View>('trapped', ({ at }) => at <= 5 && at >= 0)
  expect(verdictOf(trapped)).toMatchObject({
    verdict: 'unknown',
    reason: 'vacuous: it holds in every state, from the start',
  })
  expect(verdictOf(eventuallyAlways('ticks', ({ ticks }) => ticks === 0, { fairness: {} }))).toMatchObject({
    verdict: 'invalid',
  })
  // Fairness for `Idle` leads back to 2, but the walker may return to 5 infinitely often.
  const idle = eventuallyAlways<View>('not trapped', ({ at }) => at !== 5, { fairness: { weak: ['Idle'] } })
  expect(verdictOf(idle).verdict).toBe('invalid')
})

test('a view is rejected for a machine', () => {
  const view = { name: 'any', base: () => 0, node: () => 0, message: () => 0 }
  expect(() => verdictOf(eventually('goes there', ({ at }) => at === 5, { view }))).toThrow(
    "walker: expected no view for 'goes there': the domains of a machine are already finite",
  )
})
