/** Outlines of searched state spaces. */
import { expect, test } from 'vitest'
import { oneOf, range, variables } from '../../../../kernel/machine/index.js'
import { twoPhaseCommit } from '../../../../models/two-phase-commit/index.js'
import { type AnyProperty, always, machineSuite } from '../../../../properties/kinds/index.js'
import { counters, erased } from '../../../../test/protocols/minimal.js'
import { inspectMachine } from '../../../../test/searches/machines.js'
import { releaseAfterTest } from '../../../../test/searches/release.js'
import { type ProtocolSearchOptions, protocolChecker } from '../../model/protocol-instance.js'
import { outlineOf } from './outline.js'

const none = { loss: 0, duplication: 0, timeout: 0, crash: 0, restart: 0 }

function searched(faults: Record<string, number>, options: ProtocolSearchOptions = {}, properties: AnyProperty[] = []) {
  const checker = releaseAfterTest(
    protocolChecker(erased(twoPhaseCommit), properties, {
      system: { faults },
      untilDecided: true,
      ...options,
    }),
  )
  const report = checker.run()
  return { checker, report, outline: outlineOf(checker.outlineSource()!)! }
}

test.each(['breadth-first', 'depth-first'] as const)('every step of every state is counted, %s', (order) => {
  const { checker, report, outline } = searched({ ...none, timeout: 1, crash: 1 }, { order })
  expect(report.end).toBe('complete')
  const { steps } = outline
  expect(steps).toMatchObject({ states: report.distinct, isAll: true })
  const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0)
  expect(sum(steps.perDepth.map((depth) => depth.states))).toBe(report.distinct)
  // `generated` also counts the initial state.
  expect(sum(steps.perDepth.map((depth) => depth.steps))).toBe(report.generated - 1)
  expect(sum(steps.actions.map((action) => action.steps))).toBe(report.generated - 1)
  expect(Math.max(...steps.perDepth.map(({ max }) => max))).toBe(report.branching.max)
  const perState = Array.from({ length: report.distinct }, (_, i) => checker.model.rows.engine.successors(i).length)
  expect(perState.filter((steps) => steps === 0)).toHaveLength(report.deadEnds)
  if (order === 'breadth-first') expect(steps.perDepth.map(({ states }) => states)).toEqual(report.statesPerDepth)
  expect(steps.actions.map(({ name }) => name)).toEqual(expect.arrayContaining(['crash', 'deliver vote']))
})

test('under reductions, every step leads to a stored representative', () => {
  const { checker, report, outline } = searched(
    { ...none, loss: 1 },
    { reductions: { symmetry: true, obsolete: true } },
  )
  expect(outline.graph!.states).toHaveLength(report.distinct)
  const steps = outline.steps.perDepth.reduce((total, depth) => total + depth.steps, 0)
  expect(steps).toBe(report.generated - 1)
  expect(report.reductions.symmetry!.permutations).toBeGreaterThan(1)
  const { states, edges } = outline.graph!
  for (const i of states.keys()) {
    const targets = new Set(checker.model.rows.engine.successors(i))
    const drawn = new Set(edges.flatMap(({ from, to }) => (from === i ? [to] : [])))
    expect([i, [...drawn].sort()]).toEqual([i, [...targets].sort()])
  }
})

test('each alternative of a handler is a separate, labelled step', () => {
  const checker = releaseAfterTest(protocolChecker(counters(), [], {}))
  const report = checker.run()
  const { steps, graph } = outlineOf(checker.outlineSource()!)!
  expect(steps.perDepth.reduce((total, depth) => total + depth.steps, 0)).toBe(report.generated - 1)
  const first = graph!.edges.filter(({ from }) => from === 0).map(({ action }) => action)
  expect(first).toContain('client1 invokes add at replica1 (accept)')
  expect(first).toContain('client1 invokes add at replica1 (refuse)')
})

const early = always<{ readonly inFlight: readonly object[] }>(
  'never two in flight',
  ({ inFlight }) => inFlight.length < 2,
)

test('a small state space has a graph, with the path to the nearest violation', () => {
  const { report, outline } = searched(none, {}, [early as unknown as AnyProperty])
  const { states, edges, paths } = outline.graph!
  expect(states).toHaveLength(report.distinct)
  for (const { from, to } of edges) expect(states[to]!.depth).toBeLessThanOrEqual(states[from]!.depth + 1)
  const [{ property, states: path }] = paths as [(typeof paths)[number]]
  expect(property).toBe('never two in flight')
  expect(path[0]).toBe(0)
  expect(states[path.at(-1)!]!.violates).toEqual([property])
  expect(path.slice(0, -1).every((state) => states[state]!.violates.length === 0)).toBe(true)
  for (const [i, state] of path.slice(1).entries())
    expect(edges.some(({ from, to }) => from === path[i] && to === state)).toBe(true)
  expect(states[0]!.fields.map(({ name }) => name)).toEqual(expect.arrayContaining(['coordinator', 'participant1']))
})

test('a large state space has no graph, and a stop request cancels the outline', () => {
  const checker = releaseAfterTest(protocolChecker(erased(twoPhaseCommit), [], {}))
  checker.run()
  expect(checker.report().distinct).toBeGreaterThan(20_000)
  const outline = outlineOf(checker.outlineSource()!)!
  expect(outline.graph).toBeUndefined()
  expect(outline.steps).toMatchObject({ states: 20_000, isAll: false })
  expect(outlineOf(checker.outlineSource()!, () => true)).toBeUndefined()
})

const { machine } = variables(() => ({ n: oneOf(...range(0, 5)) }))
const counter = machine({
  name: 'counter',
  configs: { only: {} },
  init: () => ({ n: 0 }),
  actions: () => ({ One: ({ n }) => n < 5 && { n: n + 1 }, Again: () => ({ n: 0 }) }),
})

test('the outline of a machine has its variables, actions and violations', () => {
  const suite = machineSuite(counter, [always<{ n: number }>('below 4', ({ n }) => n < 4) as never])
  const { steps, graph } = outlineOf(inspectMachine(suite).search.outlineSource()!)!
  expect(steps.actions).toEqual([
    { name: 'Again', steps: 6 },
    { name: 'One', steps: 5 },
  ])
  expect(graph!.states.map(({ fields, violates }) => [fields[0], violates.length])).toEqual(
    range(0, 5).map((n) => [{ name: 'n', value: n }, n < 4 ? 0 : 1]),
  )
  expect(graph!.paths).toEqual([{ property: 'below 4', states: [0, 1, 2, 3, 4] }])
})
