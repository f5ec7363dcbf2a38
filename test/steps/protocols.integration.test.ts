/** Compares the verdicts of step properties on generated protocols with a walk over all transitions. */
import * as fc from 'fast-check'
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { searchOf, symbolicSearchOf } from '../../explore/exhaustive/sound-search.js'
import { replayPath } from '../../explore/random/guided/path.js'
import { guidedSearch } from '../../explore/random/guided/search.js'
import { Sampler } from '../../explore/random/sample/sampler.js'
import { type AnyProtocol, catchModelError, System, vocabulary } from '../../kernel/index.js'
import { oneOf, range, variables } from '../../kernel/machine/index.js'
import { ReductionError } from '../../kernel/system/index.js'
import { everyStep, forEachNodeStep, neverDecreases, refines, writtenOnce } from '../../properties/kinds/index.js'
import { createSearchWorkers } from '../../runner/search/threads.js'
import { tries } from '../harness/thorough.js'
import { erased } from '../protocols/minimal.js'
import { randomProtocols } from '../protocols/random.js'
import { runAndRelease } from '../searches/release.js'
import { type Graph, protocolGraph, shortestViolation, type Untyped } from './reference.js'

const STATES_MAX = 2500
const small = fc.nat(2)
const TYPES = ['deliver', 'timeout', 'invoke', 'crash', 'restart', 'lose', 'duplicate', 'giveUp', 'partition', 'heal']

/** A counter that starts at `start`, and may make any step but one. */
function counter(start: number, from: number, to: number) {
  const { machine, forSome } = variables(() => ({ n: oneOf(...range(0, 9)) }))
  const actions = () => ({
    Set: forSome(
      range(0, 9),
      (v) =>
        ({ n }) =>
          (n !== from || v !== to) && { n: v },
    ),
  })
  return machine({ name: 'counter', configs: { only: {} }, init: () => ({ n: start }), actions })
}

/** Each property with the length of its shortest violation. None of them names a node of `role`, except the last. */
function casesOf(
  graph: Graph<Untyped>,
  role: string,
  [a, b, c]: number[],
  type: string,
): [Untyped, number | undefined][] {
  const sum = (view: Untyped) => view.nodes[role].reduce((total: number, { n }: Untyped) => total + n, 0)
  const general = (
    name: string,
    holds: (before: Untyped, after: Untyped, event: Untyped) => boolean,
  ): [Untyped, number | undefined] => [everyStep<Untyped>(name, holds), shortestViolation(graph, holds)]
  const perNode = (
    rule: Untyped,
    name: string,
    holds: (x: Untyped, y: Untyped, event: Untyped) => boolean,
  ): [Untyped, number | undefined] => [
    everyStep(name, rule),
    shortestViolation(graph, (before, after, event) =>
      before.nodes[role].every(
        (x: Untyped, i: number) => x.equals(after.nodes[role][i]) || holds(x, after.nodes[role][i], event),
      ),
    ),
  ]
  const refinement = (name: string, map: (view: Untyped) => number, start: number): [Untyped, number | undefined] => [
    refines(counter(start, a!, b!), (view: Untyped) => ({ n: map(view) }), { name }),
    map(graph.initial[0]) !== start ? 0 : shortestViolation(graph, (x, y) => a === b || map(x) !== a || map(y) !== b),
  ]
  const custom = (x: Untyped, y: Untyped, event: Untyped) => !(x.n === a && y.n === b && event.type === type)
  return [
    general('change', (x, y) => sum(x) !== a || sum(y) !== b),
    general('event', (x, y, event) => event.type !== type || sum(x) !== c || sum(y) === a),
    general('message', (x, _, { message }) => message?.v !== a! % 2 || sum(x) !== b),
    general('network', (x, y) => x.inFlight.length !== a! + 1 || y.inFlight.length !== a! + 2),
    general('history', (x, y) => x.history.length === y.history.length || sum(y) !== c),
    general('operation', (x, _, { operation }) => operation?.value !== 7 || sum(x) !== a),
    perNode(neverDecreases<Untyped, Untyped>(role, 'kept'), 'grows', (x, y) => x.kept <= y.kept),
    perNode(
      writtenOnce<Untyped, Untyped>(role, 'kept', { unset: 0 }),
      'once',
      (x, y) => x.kept === 0 || x.kept === y.kept,
    ),
    perNode(
      neverDecreases<Untyped, Untyped>(role, 'n', { volatile: true }),
      'volatile',
      (x, y, event) => x.n <= y.n || ['crash', 'restart'].includes(event.type),
    ),
    perNode(forEachNodeStep<Untyped, Untyped>(role, custom), 'custom', custom),
    refinement('refines', sum, c === 2 ? 9 : sum(graph.initial[0])),
    refinement('refines by history', (view) => view.history.length, 0),
    general(
      'one node',
      (x, y, event) => event.node !== x.ids[role][0] || x.nodes[role][0].n !== a || y.nodes[role][0].n !== b,
    ),
  ]
}

const forced = () => ({ ...createSearchWorkers(2)!, from: 0, isForced: true })

function expectAgreement(
  protocol: AnyProtocol,
  role: string,
  numbers: number[],
  type: string,
  seen: Set<string>,
): void {
  const graph = protocolGraph(new System(protocol), STATES_MAX)
  fc.pre(graph !== undefined)
  const cases = casesOf(graph, role, numbers, type)
  const lengths = Object.fromEntries(cases.map(([{ name }, length]) => [name, length]))
  for (const [name, length] of Object.entries(lengths)) seen.add(`${name} ${length === undefined}`)
  const all = cases.map(([property]) => property)
  const search = (properties: Untyped[], options: object, isShortest = true) => {
    const searched = searchOf(protocol, properties, { untilDecided: true, skipsProgress: true, ...options })
    const report = searched.run()
    for (const { property, length } of report.findings) {
      expect([property, isShortest ? length : length === undefined]).toEqual([
        property,
        isShortest ? lengths[property] : lengths[property] === undefined,
      ])
      if (length !== undefined)
        expect(searched.counterexample(property, { modelFile: null }).steps.length).toBeGreaterThanOrEqual(
          lengths[property]!,
        )
    }
    searched.release()
    return report
  }
  const alone = search(all, {})
  if (alone.end === 'complete') expect(alone.distinct).toBe(graph.states)
  expect(search(all, { searchWorkers: forced() }).findings).toEqual(alone.findings)
  search(all, { order: 'depth-first' }, false)
  // One at a time, so that a property that rules out a reduction does not hide it from the others.
  for (const property of all) {
    const attempt = () =>
      [false, true].map((obsolete) =>
        runAndRelease(searchOf(protocol, [property], { reductions: { symmetry: true, obsolete } })),
      )
    // An asymmetric property is refused wherever symmetry could hide its violation.
    if (property.name === 'one node' && catchModelError(attempt) instanceof ReductionError) continue
    const { reductions } = search([property], { reductions: { symmetry: true } }, property.name !== 'one node')
    if (reductions.symmetry !== null) seen.add('renamed')
    if (!('obsolete' in protocol.definition.roles[role]!.definition)) continue
    const dropping = search([property], { reductions: { symmetry: true, obsolete: true } }, false)
    seen.add(`dropped ${dropping.reductions.obsolete !== null}`)
  }
  const symbolic = symbolicSearchOf(protocol, all, { untilDecided: true, skipsProgress: true })
  for (const [i, { property, length, undecided }] of symbolic.run().findings.entries()) {
    if (all[i].step.form === 'node') expect(length !== undefined || undecided === undefined).toBe(true)
    if (length !== undefined || undecided === undefined) {
      expect([property, length === undefined]).toEqual([property, lengths[property] === undefined])
      seen.add(`symbolic ${property} ${length === undefined}`)
    }
  }
  symbolic.release()
  const open = Object.keys(lengths)
  const request = { strategy: 'phases', seed: 1, steps: 300, depth: 30, open, until: [] } as const
  const sampler = new Sampler(protocol, all)
  for (const { property, path } of guidedSearch(sampler, request).findings) {
    expect(sampler.judge.failsAt(replayPath(sampler.system, path), all[open.indexOf(property)])).toBe(path.length)
    expect(path.length).toBeGreaterThanOrEqual(lengths[property]!)
    seen.add(`guided ${property}`)
  }
  for (const { property, run } of new Sampler(protocol, all).batch({ seed: 1, start: 0, count: 20, depth: 30, open })
    .findings)
    if (run !== undefined) {
      expect(lengths[property]).toBeDefined()
      seen.add(`sampled ${property}`)
    }
}

const parameters = [fc.tuple(small, small, small), fc.constantFrom(...TYPES)] as const

test('random protocols', async () => {
  const seen = new Set<string>()
  const agrees = fc.property(randomProtocols, ...parameters, (protocol, numbers, type) =>
    expectAgreement(protocol, 'left', numbers, type, seen),
  )
  await fc.assert(agrees, { seed: 1, numRuns: tries(40, 1500), endOnFailure: true })
  for (const name of ['change', 'event', 'message', 'network', 'history', 'grows', 'once', 'volatile', 'refines'])
    expect([...seen]).toEqual(
      expect.arrayContaining([`${name} true`, `${name} false`, `sampled ${name}`, `guided ${name}`]),
    )
  for (const name of ['grows', 'refines by history'])
    expect([...seen]).toEqual(expect.arrayContaining([`symbolic ${name} true`, `symbolic ${name} false`]))
})

const { role, next, send, setTimer, protocol } = vocabulary<{
  role: 'peer'
  message: { type: 'x'; v: number }
  timer: 't'
}>()
const Peer = Record({ n: 0, kept: 0 })

/** Three interchangeable peers. One that has `kept` 2 ignores all messages, which are then obsolete. */
const symmetricProtocols = fc
  .record({
    table: fc.array(fc.tuple(small, small), { minLength: 6, maxLength: 6 }),
    order: fc.constantFrom('unordered' as const, 'fifo' as const),
    faults: fc.constantFrom({}, { crash: 1, restart: 1 }, { loss: 1 }, { duplication: 1 }),
  })
  .map(({ table, order, faults }) => {
    const peer = role({
      init: () => next(Peer(), setTimer('t')),
      durable: ['kept'],
      symmetric: true,
      obsolete: (state) => state.kept === 2,
      timeout: {
        t: (state, { self, nodes }) =>
          next(state, ...nodes.peer.filter((id) => id !== self).map((id) => send(id, { type: 'x', v: state.n % 2 }))),
      },
      receive: {
        x: (state, { v }) => {
          const [n, kept] = table[2 * state.n + v]!
          return next(state.kept === 2 ? state : state.merge({ n, kept }))
        },
      },
    })
    const rest = { configs: { only: {} }, workload: () => [], network: { order }, faults, bounds: { timeout: 2 } }
    return erased(protocol({ name: 'peers', roles: { peer }, cluster: () => ({ peer: 3 }), ...rest }))
  })

test('protocols with symmetry and obsolete messages', async () => {
  const seen = new Set<string>()
  const types = fc.constantFrom('deliver', 'timeout', 'crash', 'lose')
  const agrees = fc.property(symmetricProtocols, parameters[0], types, (each, numbers, type) =>
    expectAgreement(each, 'peer', numbers, type, seen),
  )
  await fc.assert(agrees, { seed: 1, numRuns: tries(25, 500), endOnFailure: true })
  expect([...seen]).toEqual(expect.arrayContaining(['renamed', 'dropped true', 'dropped false', 'one node false']))
})
