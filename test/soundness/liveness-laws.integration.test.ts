/** Liveness means the same in every search. Generated machines are tables of transitions, so that a brute-force oracle can judge them. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { toModel } from '../../explore/exhaustive/model/index.js'
import { protocolChecker } from '../../explore/exhaustive/model/protocol-instance.js'
import { findLassoRuns, Sampler } from '../../explore/index.js'
import { extendedLassoTrace } from '../../explore/liveness/progress/index.js'
import { always, eventually, eventuallyAlways, leadsTo, type Suite, suite } from '../../index.js'
import type { AnyView } from '../../kernel/index.js'
import { oneOf, range, variables } from '../../kernel/machine/index.js'
import { machineSuite } from '../../properties/kinds/index.js'
import { suiteOf } from '../../properties/kinds/machine-protocol.js'
import { tries } from '../harness/thorough.js'
import { randomProtocols } from '../protocols/random.js'

const STATES = range(0, 6)
const ACTIONS = ['A', 'B', 'C']
const KINDS = ['eventually', 'leadsTo', 'eventuallyAlways'] as const
const OPTIONS = { workers: 1, database: false }
const runsOf = (count: number) => ({ numRuns: tries(count, 10 * count), seed: 1, endOnFailure: true })
const exactly = <T>(length: number, item: fc.Arbitrary<T>) => fc.array(item, { minLength: length, maxLength: length })
const someStates = (minLength: number, maxLength: number) => fc.subarray([...STATES], { minLength, maxLength })

const tables = fc.noBias(
  fc.record({
    initial: someStates(1, 2),
    /** By action and state. */
    targets: exactly(ACTIONS.length, exactly(STATES.length, someStates(0, 2))),
    strengths: exactly(ACTIONS.length, fc.constantFrom('none', 'weak', 'weak', 'strong', 'strong')),
    kind: fc.constantFrom(...KINDS),
    triggers: someStates(1, 3),
    goals: someStates(2, 6),
  }),
)
type Table = typeof tables extends fc.Arbitrary<infer T> ? T : never

function propertyOf<View>(
  kind: Table['kind'],
  from: (view: View) => boolean,
  to: (view: View) => boolean,
  options: object,
) {
  return kind === 'leadsTo'
    ? leadsTo('goal', from, to, options)
    : { eventually, eventuallyAlways }[kind]('goal', to, options)
}

function machineOf({ initial, targets, strengths, kind, triggers, goals }: Table, ...more: unknown[]) {
  type At = { at: number }
  const model = variables(() => ({ at: oneOf(...STATES) })).machine({
    name: 'table',
    configs: { only: {} },
    init: () => initial.map((at) => ({ at })),
    actions: () =>
      Object.fromEntries(ACTIONS.map((name, i) => [name, ({ at }: At) => targets[i]![at]!.map((to) => ({ at: to }))])),
  })
  const [weak, strong] = ['weak', 'strong'].map((strength) => ACTIONS.filter((_, i) => strengths[i] === strength))
  const property = propertyOf<At>(
    kind,
    ({ at }) => triggers.includes(at),
    ({ at }) => goals.includes(at),
    { fairness: { weak, strong } },
  )
  return machineSuite(model, [...more, property] as never)
}

/** Tries every set of states as the one that a run visits forever. */
function isViolated({ initial, targets, strengths, kind, triggers, goals }: Table): boolean {
  const reached = (from: readonly number[], within: readonly number[]) => {
    const seen = new Set(from.filter((at) => within.includes(at)))
    for (const at of seen)
      for (const to of targets.flatMap((action) => action[at]!)) if (within.includes(to)) seen.add(to)
    return [...seen]
  }
  const [all, waiting] = [reached(initial, STATES), STATES.filter((at) => !goals.includes(at))]
  const pending =
    kind === 'eventuallyAlways'
      ? all
      : reached(kind === 'eventually' ? initial : all.filter((at) => triggers.includes(at)), waiting)
  return range(1, 2 ** STATES.length - 1).some((bits) => {
    const set = STATES.filter((at) => (bits >> at) & 1)
    const isFair = (action: number[][], i: number) => {
      const moves = set.map((at) => action[at]!.filter((to) => to !== at))
      if (strengths[i] === 'none' || moves.flat().some((to) => set.includes(to))) return true
      return moves[strengths[i] === 'weak' ? 'some' : 'every'](({ length }) => length === 0)
    }
    return (
      set.every((at) => pending.includes(at) && reached([at], set).length === set.length) &&
      set.some((at) => waiting.includes(at)) &&
      targets.every(isFair)
    )
  })
}

/** Uses runs alone. What they find must shrink to a trace that replays. */
function isRefutedByRuns({ protocol, properties }: Suite): boolean {
  const [sampler, property] = [new Sampler(protocol, []), properties[0]!]
  const request = {
    seed: 1,
    start: 0,
    count: 40,
    depth: 12,
    continuations: 0,
    walkSteps: 600,
    unjudgedFrom: 0,
    untested: [],
  }
  const run = findLassoRuns(sampler, properties, request, () => false).findings[0]!.violatedIn
  if (run === undefined) return false
  const trace = extendedLassoTrace(sampler.runAt(1, run, request.depth), property as never, {
    seed: 1,
    run,
    modelFile: null,
  })
  expect(toModel(protocol).replay(trace, property)!.failsAt).toBeDefined()
  return true
}

test('on machines, a complete search agrees with the oracle, and runs find nearly all of its violations and no others', async () => {
  const seen = { holds: 0, found: 0, missed: 0 }
  const law = fc.property(tables, async (table) => {
    const [checked, expected] = [machineOf(table), isViolated(table)]
    expect((await exhaust(checked, OPTIONS)).verdict === 'invalid').toBe(expected)
    const isFound = isRefutedByRuns(suiteOf(checked))
    if (isFound) expect(expected).toBe(true)
    seen[isFound ? 'found' : expected ? 'missed' : 'holds']++
  })
  await fc.assert(law, runsOf(120))
  expect(seen.holds).toBeGreaterThan(20)
  expect(seen.found).toBeGreaterThan(Math.max(20, 15 * seen.missed))
})

const numberAt = (role: string, { nodes }: AnyView): number => (nodes[role]![0] as { n: number }).n
const protocolGoals = fc
  .tuple(fc.constantFrom(...KINDS), fc.nat(2), fc.subarray(['deliver', 'timeout']))
  .map(([kind, n, strong]) =>
    propertyOf<AnyView>(
      kind,
      (view) => numberAt('left', view) === 1,
      (view) => numberAt('right', view) !== n,
      {
        fairness: { weak: ['deliver', 'timeout', 'invoke', 'restart'], strong },
      },
    ),
  )

function isSmall(protocol: Suite['protocol']): boolean {
  const search = protocolChecker(protocol, [always('true', () => true)], { limits: { states: 2_000 } })
  const { end } = search.run()
  search.release()
  return end === 'complete'
}

test('whatever a run of a protocol refutes, a complete search refutes too', async () => {
  let compared = 0
  const law = fc.property(randomProtocols, protocolGoals, async (protocol, property) => {
    const checked = suite(protocol as never, [property] as never)
    if (!isSmall(protocol) || !isRefutedByRuns(checked)) return
    expect(await exhaust(checked, OPTIONS)).toMatchObject({ complete: true, verdict: 'invalid' })
    compared++
  })
  await fc.assert(law, runsOf(150))
  expect(compared).toBeGreaterThan(5)
})

test('adding a true property never removes a violation', async () => {
  const truths = fc.subarray(
    [
      always('true', () => true),
      leadsTo(
        'at once',
        () => true,
        () => true,
      ),
    ],
    { minLength: 1 },
  )
  const suites = fc.oneof(
    tables.map((table) => (more: unknown[]) => machineOf(table, ...more)),
    fc.tuple(randomProtocols, protocolGoals).map(
      ([protocol, goal]) =>
        (more: unknown[]) =>
          suite(protocol as never, [...more, goal] as never),
    ),
  )
  const budgets = fc.record({
    runs: fc.integer({ min: 1, max: 20 }),
    states: fc.constantFrom(2, 60),
    depth: fc.constant(12),
  })
  let violated = 0
  const law = fc.property(suites, truths, budgets, async (suiteWith, more, flags) => {
    const verdictWith = async (added: unknown[]) =>
      (await check(suiteWith(added), { ...OPTIONS, ...flags })).targets[0]!.properties.find(
        ({ name }) => name === 'goal',
      )!.verdict
    if ((await verdictWith([])) !== 'invalid') return
    violated++
    expect(await verdictWith(more)).toBe('invalid')
  })
  await fc.assert(law, runsOf(40))
  expect(violated).toBeGreaterThan(5)
})
