/** Compares the verdicts of step properties on generated machines with a walk over all transitions. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { buildCounterexample } from '../../explore/counterexamples/counterexample.js'
import { toModel } from '../../explore/exhaustive/model/index.js'
import { searchOf } from '../../explore/exhaustive/sound-search.js'
import { Sampler } from '../../explore/random/sample/sampler.js'
import { ANY, anyValue, each, oneOf, range, variables } from '../../kernel/machine/index.js'
import { twoPhaseCommitSpec } from '../../models/specs/index.js'
import { suiteOf } from '../../properties/internal.js'
import { everyStep, machineSuite, refines } from '../../properties/kinds/index.js'
import { createSearchWorkers } from '../../runner/search/threads.js'
import { tries } from '../harness/thorough.js'
import { machineGraph, shortestViolation, type Untyped } from './reference.js'

const KEYS = ['p1', 'p2', 'p3']
const small = fc.nat(2)
const rule = fc.record({ when: small, shared: fc.option(small), becomes: small, sets: fc.option(small) })

/** `isWide` keeps the engine off its fast path for states that fit in a key. */
const machines = fc
  .record({ rules: fc.array(rule, { minLength: 3, maxLength: 6 }), isWide: fc.boolean(), isOpen: fc.boolean() })
  .map(({ rules, isWide, isOpen }) => {
    const { machine, forSome } = variables(() => ({
      own: each(KEYS, isWide ? anyValue<number>() : oneOf(0, 1, 2)),
      shared: oneOf(0, 1, 2),
    }))
    const actionOf = ({ when, shared: wanted, becomes, sets }: (typeof rules)[number]) =>
      forSome(
        KEYS,
        (key) =>
          ({ own, shared }: Untyped) =>
            own.get(key) === when &&
            (wanted ?? shared) === shared && { own: own.set(key, becomes), shared: sets ?? shared },
      )
    return machine({
      name: 'random',
      configs: { only: {} },
      symmetric: () => [KEYS],
      init: () => ({ own: 0, shared: isOpen ? ANY : 0 }),
      actions: () => Object.fromEntries(rules.map((each, i) => [`A${i}`, actionOf(each)])),
    })
  })

const sum = ({ own }: Untyped): number => KEYS.reduce((total, key) => total + own.get(key), 0)

/** Moves by one. `via` fills in the larger steps. */
const { machine: abstractMachine } = variables(() => ({ n: oneOf(...range(0, 8)) }))
const ladder = (forbidden: number) =>
  abstractMachine({
    name: 'ladder',
    configs: { only: {} },
    init: () => [{ n: 0 }, { n: 1 }],
    actions: () => ({
      Up: ({ n }) => n < 8 && { n: (n + 1) as never },
      Down: ({ n }) => n > 0 && n !== forbidden && { n: (n - 1) as never },
    }),
  })
const via = ({ n: from }: Untyped, { n: to }: Untyped) =>
  (from < to ? range(from + 1, to - 1) : range(to + 1, from - 1).reverse()).map((n) => ({ n }))

test('random machines', async () => {
  const seen = new Set<string>()
  const agrees = fc.property(machines, small, small, (machine, a, b) => {
    const graph = machineGraph(machine)
    const predicates: Record<string, (before: Untyped, after: Untyped, event: Untyped) => boolean> = {
      change: (x, y) => sum(x) !== a || sum(y) !== b,
      'self-loop': (x, y, event) => event.action !== 'A1' || sum(x) !== sum(y) || x.shared !== y.shared,
      parameter: (x, y, { parameters: [key] }) => x.own.get(key) !== a || y.shared !== b,
      'one key': (x, y) => x.own.get('p3') !== a || y.own.get('p3') !== (a + 1) % 3,
    }
    const total = (view: Untyped) => sum(view) + view.shared
    const refinement = (allows: (from: number, to: number) => boolean) =>
      graph.initial.some((view) => total(view) > 1) ? 0 : shortestViolation(graph, (x, y) => allows(total(x), total(y)))
    const avoids = (from: number, to: number) => !(to < a + 2 && a + 2 <= from)
    const lengths: Record<string, number | undefined> = {
      ...Object.fromEntries(Object.entries(predicates).map(([name, holds]) => [name, shortestViolation(graph, holds)])),
      single: refinement((from, to) => Math.abs(from - to) <= 1 && avoids(from, to)),
      several: refinement(avoids),
    }
    const map = (view: Untyped) => ({ n: total(view) as never })
    const { protocol, properties } = suiteOf(
      machineSuite(machine, [
        ...Object.entries(predicates).map(([name, holds]) => everyStep<Untyped>(name, holds)),
        refines(ladder(a + 2), map, { name: 'single' }),
        refines(ladder(a + 2), map, { name: 'several', via: via as never }),
      ]),
    )
    const sampler = new Sampler(protocol, properties)
    const { findings } = sampler.batch({ seed: 1, start: 0, count: 20, depth: 20, open: Object.keys(lengths) })
    for (const [i, { property, run }] of findings.entries()) {
      if (run === undefined) continue
      const options = { seed: 1, run, modelFile: null, proofStates: 1000 }
      const trace = buildCounterexample(sampler.runAt(1, run, 20), properties[i]!, sampler.judge, options)
      expect(toModel(protocol).replay(trace, properties[i]!)?.failsAt).toBe(trace.steps.length)
      expect(trace.steps.length - lengths[property]!).toBeLessThanOrEqual(trace.minimality === 'shortest' ? 0 : 1)
      seen.add(`sampled ${property}`)
    }
    const workers = () => ({ searchWorkers: { ...createSearchWorkers(2)!, from: 0, isForced: true } })
    const searches = [
      [properties, {}],
      [properties, workers()],
      [properties.slice(-2), {}],
      [properties.slice(-2), { ...workers(), reductions: { symmetry: true } }],
      ...properties.map((property) => [[property], { reductions: { symmetry: true } }] as const),
    ] as const
    for (const [judged, options] of searches) {
      const searched = searchOf(protocol, judged, { untilDecided: true, ...options })
      const report = searched.run()
      if (report.end === 'complete' && !('reductions' in options)) expect(report.distinct).toBe(graph.states)
      for (const [i, { property, length }] of report.findings.entries()) {
        seen.add(`${property} ${length === undefined}`)
        // A violation that is found before a reduction is dropped need not be the shortest.
        if (property === 'one key' && 'reductions' in options)
          expect(length === undefined).toBe(lengths[property] === undefined)
        else expect([property, length]).toEqual([property, lengths[property]])
        if (length === undefined) continue
        const trace = searched.counterexample(property, { modelFile: null })
        expect(toModel(protocol).replay(trace, judged[i]!)?.failsAt).toBe(trace.steps.length)
      }
      searched.release()
    }
  })
  await fc.assert(agrees, { seed: 1, numRuns: tries(50, 1500), endOnFailure: true })
  expect(seen.size).toBe(18)
})

test('a large machine has the same findings through the action index and its cache as without them', () => {
  const { definition } = twoPhaseCommitSpec
  // A constraint keeps the engine off that path.
  const constrained = { ...twoPhaseCommitSpec, definition: { ...definition, constraint: () => () => true } }
  const count = ({ rmState }: Untyped, state: string) =>
    rmState.keys.filter((rm: string) => rmState.get(rm) === state).length
  const properties = [
    ...range(3, 6).flatMap((n) => [
      everyStep<Untyped>(`commit ${n}`, (x, y) => count(x, 'committed') !== n || count(y, 'committed') === n),
      everyStep<Untyped>(
        `loop ${n}`,
        (x, _, event: Untyped) => event.action !== 'RMRcvAbortMsg' || x.tmPrepared.size < n || count(x, 'aborted') < 6,
      ),
      refines(
        ladder(9),
        (view: Untyped) => ({ n: (count(view, 'committed') + (count(view, 'committed') > n ? 1 : 0)) as never }),
        { name: `jump ${n}` },
      ),
    ]),
  ]
  const [indexed, together, plain] = [
    [twoPhaseCommitSpec, undefined],
    [twoPhaseCommitSpec, { ...createSearchWorkers(2)!, from: 0, isForced: true }],
    [constrained, undefined],
  ].map(([machine, searchWorkers]: Untyped[]) => {
    const suite = suiteOf(machineSuite(machine, properties))
    return searchOf(suite.protocol, suite.properties, {
      untilDecided: true,
      system: { config: 'six' },
      searchWorkers,
    }).run().findings
  })
  expect(indexed).toEqual(plain)
  expect(together).toEqual(plain)
  expect(plain!.filter(({ index }) => index === undefined).map(({ property }) => property)).toEqual([
    'commit 6',
    'jump 6',
  ])
  expect(Math.min(...plain!.flatMap(({ index }) => index ?? []))).toBeGreaterThan(10_000)
})
