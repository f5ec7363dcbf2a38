/** Node symmetry: allowed and excluded permutations, and false declarations. */
import { expect, test } from 'vitest'
import { ModelError } from '../../../../kernel/index.js'
import type { RoleDefinition } from '../../../../kernel/vocabulary/vocabulary.js'
import { type AnyProperty, always, sometimes } from '../../../../properties/kinds/index.js'
import { erased, type Toy, type ToyOptions, type ToyState, toy, toyWords } from '../../../../test/protocols/minimal.js'
import { releaseAfterTest } from '../../../../test/searches/release.js'
import { replayTrace } from '../../../../traces/index.js'
import { type ProtocolSearchOptions, protocolChecker } from '../../model/protocol-instance.js'

const { next, send, setTimer } = toyWords

/** A node that handles `go` sends its name to all others. */
const broadcasting = (definition: Partial<RoleDefinition<Toy, ToyState>> = {}, options: ToyOptions = {}) =>
  erased(
    toy(
      {
        symmetric: true,
        invoke: {
          go: (state, _, { self, nodes }) =>
            next(state, ...nodes.node.filter((id) => id !== self).map((to) => send(to, { type: 'note', text: self }))),
        },
        receive: { note: (state, { text }) => next(state.set('seen', state.seen.add(text))) },
        ...definition,
      },
      { nodes: 3, workload: [[{ f: 'go' }], [{ f: 'go' }]], ...options },
    ),
  )

type View = { nodes: { node: readonly ToyState[] } }
const property = (holds: (view: View) => boolean) => always<View>('property', holds) as unknown as AnyProperty
const fewSeen = property(({ nodes }) => nodes.node.filter(({ seen }) => seen.size > 1).length < 1)

const search = (
  protocol: ReturnType<typeof broadcasting>,
  options: ProtocolSearchOptions = {},
  properties = [fewSeen],
) => releaseAfterTest(protocolChecker(protocol, properties, { untilDecided: true, ...options }))
const exchanging = { reductions: { symmetry: true } }

function errorOf(...given: Parameters<typeof search>): ModelError {
  try {
    search(...given).run()
  } catch (error) {
    if (error instanceof ModelError) return error
  }
  throw new Error('expected a ModelError')
}

test('the counterexample under symmetry is concrete and as short as without', () => {
  const plain = search(broadcasting()).run()
  const checker = search(broadcasting(), exchanging)
  const report = checker.run()
  expect(report.reductions.symmetry).toEqual({ roles: ['node'], permutations: 6, excluded: 0 })
  expect(report.distinct).toBeLessThan(plain.distinct / 4)
  expect([plain.findings[0]!.length, report.findings[0]!.length]).toEqual([4, 4])
  const trace = checker.counterexample('property', { modelFile: null })
  expect(trace).toMatchObject({ minimality: 'shortest' })
  expect(checker.model.judge.failsAt(replayTrace(trace, checker.model.space.system), fewSeen)).toBe(4)
})

test('a role that is not declared symmetric is not permuted', () => {
  const { symmetric: _, ...definition } = broadcasting().definition.roles.node!.definition
  const protocol = { ...broadcasting(), definition: { ...broadcasting().definition, roles: { node: { definition } } } }
  const report = search(protocol, exchanging).run()
  expect(report.distinct).toBe(search(broadcasting()).run().distinct)
  expect(report.reductions.symmetry).toEqual({ roles: [], permutations: 1, excluded: 0 })
})

test('a configuration that distinguishes nodes keeps the permutations that preserve it', () => {
  const asked = broadcasting({}, { workload: [[{ f: 'go', at: 'node2' }], [{ f: 'go', at: 'node2' }]] })
  expect(search(asked, exchanging).run().reductions.symmetry).toEqual({ roles: ['node'], permutations: 2, excluded: 4 })
  const begun = broadcasting({ init: ({ self, nodes }) => toyStart(self === nodes.node[0]) })
  expect(search(begun, exchanging).run().reductions.symmetry).toMatchObject({ permutations: 2, excluded: 4 })
})

const toyStart = (isFirst: boolean): ToyState => {
  const system = broadcasting().definition.roles.node!.definition.init as () => ToyState
  return system().set('count', isFirst ? 1 : 0)
}

test('the debug mode locates a role that compares names, and names the permutation', () => {
  const ordered = broadcasting({
    receive: { note: (state, { text }, { self }) => (text < self ? next(state) : next(state.set('kept', text))) },
  })
  const error = errorOf(ordered, { checkReductions: true })
  expect(error.place).toBe('toy: node.symmetric')
  expect(error.message).toContain('with node1 → node2, node2 → node1, {"type":"deliver"')
  expect(error.schedule.length).toBeGreaterThan(0)
  const first = broadcasting({
    receive: { note: (state, { text }, { nodes }) => next(state.set('kept', `${text === nodes.node[0]}`)) },
  })
  expect(errorOf(first, { checkReductions: true }).place).toBe('toy: node.symmetric')
  expect(search(broadcasting(), { checkReductions: true }).run().reductions.checked).toMatchObject({ permutations: 6 })
})

test('an observer that remembers the first node only is not symmetric', () => {
  const observers = {
    firstNode: {
      init: () => 0,
      observe: (n: number, { node }: { node: string }) => (node === 'node1' ? n + 1 : n),
    },
  }
  const watched = { ...broadcasting(), definition: { ...broadcasting().definition, observers } }
  expect(errorOf(watched, { checkReductions: true }).place).toBe('toy: observers.firstNode')
})

test.each([1, 2])('an observer that singles out a node only after step %i is not symmetric', (steps) => {
  // Each node has one step, which is possible from the start. So every reaction is first met while the observer is still symmetric.
  const ticking = broadcasting(
    {
      init: () => next(toyStart(false), setTimer('tick')),
      timeout: { tick: (state) => next(state.set('count', 1)) },
    },
    { workload: [] },
  )
  const watchedFor = (isSingledOut: (node: string) => boolean) => {
    // It counts the first steps, and then records whether the next one is at such a node.
    const observe = (count: number, { node }: { node: string }) =>
      count < steps ? count + 1 : count === steps ? (isSingledOut(node) ? 100 : 200) : count
    return { ...ticking, definition: { ...ticking.definition, observers: { late: { init: () => 0, observe } } } }
  }
  const options = { checkReductions: true }
  const holds = [property(() => true)]
  const asymmetric = watchedFor((node) => node === 'node3')
  const symmetric = watchedFor(() => true)
  expect(errorOf(asymmetric, options, holds).place).toBe('toy: observers.late')
  expect(search(symmetric, options, holds).run().reductions.checked).toMatchObject({ permutations: 6 })
})

test('the reduced search rejects an asymmetric property', () => {
  const ofFirst = property(({ nodes }) => nodes.node[0]!.seen.isEmpty())
  const error = errorOf(broadcasting(), exchanging, [ofFirst])
  expect(error.message).toContain("toy: property 'property': expected a property that is symmetric")
  const firstSees = sometimes<View>('first sees', ({ nodes }) => nodes.node[0]!.seen.size > 1) as unknown as AnyProperty
  expect(errorOf(broadcasting(), exchanging, [firstSees]).place).toBe("toy: property 'first sees'")
  expect(errorOf(broadcasting(), { checkReductions: true }, [ofFirst]).place).toBe("toy: property 'property'")
})

test('too many permutations are an error', () => {
  expect(() => search(broadcasting({}, { nodes: 8 }), exchanging)).toThrow(
    'expected at most 5040 permutations of the nodes of symmetric roles (node), got 40320',
  )
})
