/** Step properties: vacuous passes, mistakes in the property, explanations and checkpoints. */
import { is, List, Map, Set } from 'immutable'
import { describe, expect, test } from 'vitest'
import type { Checkpoint } from '../../explore/exhaustive/explicit/breadth-first.js'
import { exhaustVerdictOf } from '../../explore/exhaustive/explicit/conclude.js'
import { searchOf } from '../../explore/exhaustive/sound-search.js'
import { PropertyFindings } from '../../explore/random/sample/conclude.js'
import { Sampler } from '../../explore/random/sample/sampler.js'
import { factsOfRuns, Ledger } from '../../explore/verdicts/ledger/index.js'
import { findUnexercised } from '../../explore/verdicts/unexercised/index.js'
import { everyStep, forEachNodeStep, neverDecreases, refines, writtenOnce } from '../../properties/kinds/index.js'
import { erased } from '../protocols/minimal.js'
import { releaseAfterTest, runAndRelease } from '../searches/release.js'
import { counter, counting, type View } from './counter.js'
import type { Untyped } from './reference.js'

const protocol = erased(counting)
const countOf = ({ nodes }: View): number => nodes.replica[0]!.count
const counts = refines(counter, (view: View) => ({ n: countOf(view) }))

function search(property: Untyped, config: string) {
  const searched = releaseAfterTest(searchOf(protocol, [property], { system: { config } }))
  const report = searched.run()
  const verdict = exhaustVerdictOf(property, report, 'holds', undefined)
  const trace = verdict.verdict === 'invalid' ? searched.counterexample(property.name, { modelFile: null }) : undefined
  return { ...verdict, report, why: trace?.why, details: trace?.steps.map(({ details }) => details) }
}

function sample(property: Untyped, config: string) {
  const findings = new PropertyFindings([property])
  findings.add(
    new Sampler(protocol, [property], { config }).batch({
      seed: 1,
      start: 0,
      count: 50,
      depth: 20,
      open: [property.name],
    }),
  )
  return new Ledger().add(...factsOfRuns(findings)).verdict(property, 'holds')
}

test.each([
  [
    'a constant mapping',
    refines(counter, (view: View) => ({ n: view.nodes.replica[0]!.spare })),
    /mapping never changes/,
  ],
  [
    'a role that never changes',
    everyStep<View>(
      'p',
      forEachNodeStep('source', () => false),
    ),
    /no source ever changed/,
  ],
  [
    'a node that never changes',
    everyStep<View>('p', (x, y) => x.nodes.source[0] === y.nodes.source[0]),
    /ever changed/,
  ],
  ['a constant', everyStep<View>('p', () => true), /ever changed/],
  [
    'a guard that never holds',
    everyStep<View>('p', (x, y, event) => event.type !== 'crash' || countOf(x) === countOf(y)),
    /ever changed/,
  ],
  [
    'a guard of a per-node rule that never holds',
    everyStep<View>(
      'p',
      forEachNodeStep('replica', (x, y, event) => event.type !== 'crash' || x.count === y.count),
    ),
    /no replica ever changed at an event for which/,
  ],
  [
    'a guard after destructured states',
    everyStep<View>(
      'p',
      ({ nodes }, { nodes: next }, event) => event.type !== 'crash' || nodes.replica[0] === next.replica[0],
    ),
    /ever changed/,
  ],
  [
    'an early return after destructured states',
    everyStep<View>(
      'p',
      forEachNodeStep('replica', ({ count }, { count: next }, event) => {
        if (event.type !== 'crash') return true
        return count === next
      }),
    ),
    /ever changed/,
  ],
])('a pass on %s is unknown', (_, property, reason) => {
  for (const found of [search(property, 'calm'), sample(property, 'calm')])
    expect(found).toMatchObject({ verdict: 'unknown', cause: 'vacuous', reason: expect.stringMatching(reason) })
})

test('a rule about events alone can pass, and can fail', () => {
  const property = everyStep<View>('p', (_, __, event) => event.type !== 'crash')
  expect(
    [search, sample].flatMap((judge) => ['calm', 'crash'].map((config) => judge(property, config).verdict)),
  ).toEqual(['valid', 'invalid', 'valid', 'invalid'])
})

test('a per-node rule with a guard passes once the guard has held', () => {
  const property = everyStep<View>(
    'p',
    forEachNodeStep('replica', (x, y, event) => event.type !== 'deliver' || x.count <= y.count),
  )
  expect([search, sample].map((judge) => judge(property, 'calm').verdict)).toEqual(['valid', 'valid'])
})

test.each([
  [everyStep<View>('p', (x, y) => x.nodes.replica !== y.nodes.replica), /compares nodes.replica .* by identity/],
  [everyStep<View>('p', ({ inFlight }, { inFlight: next }) => is(inFlight, next)), /compares inFlight .* by identity/],
  [
    everyStep('p', writtenOnce<Untyped, Untyped>('replicas', 'count')),
    /expected a role \(source, replica\), got replicas/,
  ],
  [everyStep('p', writtenOnce<Untyped, Untyped>('replica', 'cuont')), /expected a field of replica .*got cuont/],
  [everyStep<View>('p', neverDecreases('replica', 'phase')), /expected values with an order in neverDecreases/],
  [
    everyStep<View>(
      'p',
      neverDecreases('replica', (state: Untyped) => state.cuont),
    ),
    /cuont/,
  ],
  [everyStep<Untyped>('p', (_, __, event: Untyped) => event.type !== 'receive'), /expected an event type.*got receive/],
  [everyStep<Untyped>('p', (_, __, event: Untyped) => event.mesage === undefined), /mesage/],
  [everyStep<Untyped>('p', (x, y) => !(y.nodes.replica[0].cuont < x.nodes.replica[0].count)), /cuont/],
  [
    everyStep<View>(
      'p',
      neverDecreases('replica', (state) => state),
    ),
    /got a Record and a Record/,
  ],
  [refines(counter, (): Untyped => ({ m: 0 })), /expected the variables of counter \(n\), got m/],
  [refines(counter, (): Untyped => ({})), /expected a value of n, got none/],
])('a slip is an error: %#', (property, message) => {
  expect(() => search(property, 'calm')).toThrow(message)
  expect(() => sample(property, 'calm')).toThrow(message)
})

describe('WHY', () => {
  const CRASHED = 'replica is down: it crashed @2, which reset replica.count to its initial value.'
  const DOWN = [
    CRASHED,
    "Properties also see nodes that are down. If this one is about running nodes only, test isUp('replica').",
  ]

  test('shows the values before and after', () => {
    expect(
      search(
        everyStep<View>('p', (x, y) => countOf(x) <= countOf(y)),
        'crash',
      ).why,
    ).toEqual(['replica.count changed from 1 to 0 @2.', ...DOWN])
    expect(search(everyStep<View>('p', neverDecreases('replica', 'count')), 'crash').why).toEqual([
      'replica.count changed from 1 to 0 @2, but it must never decrease.',
      'It became 1 @1.',
      CRASHED,
      'A rule about one node also sees its crashes, and has no isUp. Make the field durable, or exempt crashes with { volatile: true }.',
    ])
  })

  test("is the property's own, if it has one", () => {
    const explain = (x: View, y: View, event: { type: string }) => `${countOf(x)} ${event.type} ${countOf(y)}`
    expect(
      search(
        everyStep<View>('p', (x, y) => countOf(x) <= countOf(y), { explain }),
        'crash',
      ).why,
    ).toEqual(['1 crash 0', ...DOWN])
  })

  test('of a refinement says what the machine allowed, beside its run', () => {
    expect(search(counts, 'crash')).toMatchObject({
      why: [
        'Step @2 maps to n 1→0, which no action of counter does.',
        'Before it, counter had n 1.',
        'It allowed Add: n 1→2.',
        ...DOWN,
      ],
      details: [['abstract Add: n 0→1'], ['abstract: no action allows this']],
    })
    expect(search(counts, 'twice').why![0]).toMatch(/gives a state that counter does not have: .*got 3/)
    expect(
      search(
        refines(counter, (view: View) => ({ n: 2 - countOf(view) })),
        'calm',
      ),
    ).toMatchObject({
      length: 0,
      why: ['The initial state maps to n 2, in which counter cannot start.', 'It may start with n 0.'],
    })
  })
})

test('a refinement ignores the constraint, says that it covers safety only, and lists the actions that never happen', () => {
  const { report, ...found } = search(counts, 'calm')
  expect(found).toMatchObject({ verdict: 'valid', title: 'refines counter (safety only)' })
  const observed = { activity: report.activity!, isComplete: true, runs: 0 }
  expect(findUnexercised(protocol, { config: 'calm' }, observed)).toContainEqual(
    expect.objectContaining({ kind: 'action', names: ['Halve'], status: 'impossible', severity: 'warning' }),
  )
})

test('a `via` that returns nothing is a mistake in the property', () => {
  const property = refines(counter, (view: View) => ({ n: 2 * Math.sign(countOf(view)) }), { via: (() => {}) as never })
  expect(() => search(property, 'calm')).toThrow('expected `via` to return a list of states, or [], got undefined')
})

test('a violated refinement lists no actions as never happening', () => {
  const sampler = new Sampler(protocol, [counts as Untyped], { config: 'crash' })
  const { findings, activity } = sampler.batch({ seed: 1, start: 0, count: 50, depth: 20, open: [counts.name] })
  expect(findings[0]!.run).toBeDefined()
  expect(activity!.refinements).toMatchObject([{ actionsNever: [] }])
})

test.each([
  [neverDecreases, [null, 0, 0, 2], [1, 0]],
  [neverDecreases, [false, true], [1, null]],
  [neverDecreases, [Set([1]), Set([1, 2])], [Set([1]), Set([2, 3])]],
  [neverDecreases, [List([1]), List([1, 0])], [List([1]), List([2])]],
  [neverDecreases, [Map({ a: 1 }), Map({ a: 2, b: 0 })], [Map({ a: 1 }), Map({ b: 2 })]],
  [
    neverDecreases,
    [
      [1, 'b'],
      [1, 'c'],
      [2, 'a'],
    ],
    [
      [1, 'b'],
      [1, 'a'],
    ],
  ],
  [
    neverDecreases,
    [
      [[1], 1],
      [[1], 2],
    ],
    [
      [[1], 2],
      [[1], 1],
    ],
  ],
  [writtenOnce, [{ a: [1] }, { a: [1] }], [{ a: [1] }, { a: [2] }]],
  [neverDecreases, [0, 1], [0, Number.NaN]],
  [writtenOnce, [undefined, null, 0, 0], [0, 1]],
  [writtenOnce, [Map({ a: null }), Map({ a: 1, b: 2 })], [Map({ a: 1 }), Map({ a: 2 })]],
  [writtenOnce, [List([1]), List([1, 2])], [List([1, 2]), List([1])]],
  [
    writtenOnce,
    [Map(), Map({ a: List([1]) }), Map({ a: List([1]) })],
    [Map({ a: List([1]) }), Map({ a: List([1, 2]) })],
  ],
  [writtenOnce, [List([null]), List([Map({ a: 1 })])], [List([Map({ a: 1 })]), List([Map({ a: 1, b: 2 })])]],
] as const)('the order of values: %#', (form, allowed, [from, to]) => {
  const holds = (x: unknown, y: unknown) =>
    form<Untyped, Untyped>('r', 'v').holds({ v: x } as never, { v: y } as never, { type: 'heal' })
  expect(allowed.slice(1).filter((value, i) => !holds(allowed[i], value))).toEqual([])
  expect(holds(from, to)).toBe(false)
})

test('a search resumes from each checkpoint with the same findings', () => {
  const properties: Untyped[] = [
    counts,
    everyStep<View>('general', (x, y, event) => event.type !== 'restart' || countOf(x) === countOf(y)),
    everyStep<View>('late', (x, y) => countOf(x) < 2 || countOf(y) > 0),
    everyStep<View>('node', neverDecreases('replica', 'count')),
  ]
  const options = { system: { config: 'crash' }, untilDecided: true }
  const saved: Checkpoint[] = []
  const offer = (take: () => Checkpoint) => {
    const { image, ...rest } = take()
    saved.push({
      ...structuredClone(rest),
      image: { ...image, tables: image.tables.slice(), states: image.states.slice() },
    })
  }
  const { findings } = runAndRelease(searchOf(protocol, properties, { ...options, checkpoints: { offer } }))
  expect(findings.map(({ length }) => length)).toEqual([2, undefined, 3, 2])
  expect(saved.length).toBeGreaterThan(5)
  for (const last of saved)
    expect(
      runAndRelease(searchOf(protocol, properties, { ...options, checkpoints: { last, offer: () => {} } })).findings,
    ).toEqual(findings)
})
