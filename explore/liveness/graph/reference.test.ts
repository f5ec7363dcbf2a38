import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { tries } from '../../../test/harness/thorough.js'
import { canStutter } from './fair-components.js'
import { STRENGTH } from './fairness.js'
import { BEYOND_BOUND, GraphBuilder, type TransitionGraph } from './graph.js'
import { fairLasso, isFairCycle } from './lasso.js'
import { type Obligation, ProductGraph } from './product-graph.js'
import { hasFairLasso } from './reference.js'

const LABELS = 4

interface Sample {
  readonly graph: TransitionGraph
  readonly obligation: Obligation
  readonly strengths: Uint8Array
}

const sample: fc.Arbitrary<Sample> = fc.integer({ min: 1, max: 7 }).chain((size) => {
  const vertex = fc.nat(size - 1)
  const edge = fc.tuple(
    vertex,
    fc.nat(LABELS - 1),
    fc.oneof({ weight: 12, arbitrary: vertex }, fc.constant(BEYOND_BOUND)),
  )
  const some = fc.array(fc.boolean(), { minLength: size, maxLength: size })
  return fc
    .record({
      edges: fc.array(edge, { minLength: size, maxLength: 5 * size }),
      isExplored: fc.array(fc.nat(9), { minLength: size, maxLength: size }),
      initial: fc.uniqueArray(vertex, { minLength: 1, maxLength: 2 }),
      begins: fc.option(some, { nil: undefined }),
      kept: fc.array(fc.nat(5), { minLength: size, maxLength: size }),
      strengths: fc.array(fc.nat(2), { minLength: LABELS, maxLength: LABELS }),
    })
    .map(({ edges, isExplored, initial, begins, kept, strengths }) => {
      const builder = new GraphBuilder()
      for (const [at, dice] of isExplored.entries()) if (dice > 0) builder.markExpanded(at)
      for (const [from, label, to] of edges) if (isExplored[from]! > 0) builder.add(from, label, to)
      return {
        graph: builder.build(size, initial),
        obligation: {
          isFulfilled: (at: number) => kept[at] === 0,
          ...(begins === undefined ? {} : { begins: (at: number) => begins[at]! }),
        },
        strengths: Uint8Array.from(strengths),
      }
    })
})

describe('fair lasso detection', () => {
  it('finds a valid lasso exactly if the reference does', async () => {
    const seen = { cycles: 0, stays: 0, none: 0 }
    await fc.assert(
      fc.property(sample, ({ graph, obligation, strengths }) => {
        const product = new ProductGraph(graph, obligation)
        const found = fairLasso(graph, product, strengths)
        expect(found !== undefined).toBe(hasFairLasso(graph, obligation, strengths))
        if (found === undefined) {
          seen.none++
          return
        }
        const { start, stem, cycle } = found
        expect(graph.initial).toContain(start)
        const way = [start, ...stem.map(({ target }) => target)]
        const end = way.at(-1)!
        for (const [i, { label, target }] of [...stem, ...cycle].entries())
          expect(hasEdge(graph, [...way, ...cycle.map((step) => step.target)][i]!, label, target)).toBe(true)
        const since = way.findLastIndex((at) => obligation.isFulfilled(at)) + 1
        const begins = obligation.begins ?? ((at: number) => at === start)
        expect(
          way.slice(since).some((at, i) => begins(at) && (obligation.begins !== undefined || since + i === 0)),
        ).toBe(true)
        if (cycle.length === 0) {
          seen.stays++
          expect(canStutter(graph, end, strengths)).toBe(true)
        } else {
          seen.cycles++
          expect(cycle.at(-1)!.target).toBe(end)
          expect(cycle.some(({ target }) => obligation.isFulfilled(target))).toBe(false)
          expect(isFairCycle(graph, cycle, strengths)).toBe(true)
        }
      }),
      { numRuns: tries(3_000, 6_000), seed: 1 },
    )
    expect(Math.min(...Object.values(seen))).toBeGreaterThan(300)
  })

  it('takes every strongly fair label if no short cycle is fair', () => {
    // Two loops through vertex 0, with labels 0 and 1. Both labels are enabled infinitely often.
    const graph = graphOf(3, [
      [0, 0, 1],
      [1, 2, 0],
      [0, 1, 2],
      [2, 2, 0],
    ])
    const product = new ProductGraph(graph, { isFulfilled: () => false })
    const lengthUnder = (...strengths: number[]) => fairLasso(graph, product, Uint8Array.from(strengths))?.cycle.length
    expect(lengthUnder(STRENGTH.strong, STRENGTH.strong, STRENGTH.weak)).toBe(4)
    expect(lengthUnder(STRENGTH.weak, STRENGTH.weak, STRENGTH.weak)).toBe(2)
    expect(lengthUnder(STRENGTH.none, STRENGTH.none, STRENGTH.none)).toBe(0)
  })

  it('removes the states that enable an untaken strongly fair label, and searches the rest', () => {
    const ways: Edge[] = [
      [0, 0, 1],
      [1, 0, 2],
      [2, 0, 1],
      [2, 0, 0],
      [0, 1, 3],
    ]
    const obligation = { isFulfilled: (at: number) => at === 3 }
    const under = (graph: TransitionGraph, away: number) =>
      fairLasso(graph, new ProductGraph(graph, obligation), Uint8Array.of(STRENGTH.weak, away))
    expect(under(graphOf(4, ways), STRENGTH.strong)).toMatchObject({ stem: [{ target: 1 }], cycle: { length: 2 } })
    const withAllNodes: Edge[] = [...ways, [1, 1, 3], [2, 1, 3]]
    expect(under(graphOf(4, withAllNodes), STRENGTH.weak)).toBeUndefined()
    expect(under(graphOf(4, [...ways, [1, 1, 3]]), STRENGTH.weak)).toBeDefined()
  })
})

type Edge = readonly [from: number, label: number, to: number]

function graphOf(size: number, edges: readonly Edge[]): TransitionGraph {
  const builder = new GraphBuilder()
  for (let at = 0; at < size; at++) builder.markExpanded(at)
  for (const edge of edges) builder.add(...edge)
  return builder.build(size, [0])
}

function hasEdge({ offsets, labels, targets }: TransitionGraph, from: number, label: number, to: number): boolean {
  for (let edge = offsets[from]!; edge < offsets[from + 1]!; edge++)
    if (labels[edge] === label && targets[edge] === to) return true
  return false
}
