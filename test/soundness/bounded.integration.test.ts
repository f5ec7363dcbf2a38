/**
 * Compares the automatic choice of search, and the restrictions, with a complete naive search. The state limits are so small
 * that breadth-first search rarely finishes. SOUNDNESS_CASES and SOUNDNESS_SEED select a longer or different run.
 */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { searchBounded } from '../../explore/bounded/index.js'
import { AutomaticSearch } from '../../explore/exhaustive/index.js'
import { Judge } from '../../explore/index.js'
import { Ledger } from '../../explore/verdicts/ledger/index.js'
import { suite } from '../../properties/kinds/suite.js'
import { replayTrace, systemOf } from '../../traces/index.js'
import { tries } from '../harness/thorough.js'
import { deriveProperties } from './derived-properties.js'
import { mutate, mutations } from './mutations.js'
import { searchNaively } from './oracle.js'
import { buildGenerated, generatedShapes } from './protocols.js'

const CASES = Number(process.env.SOUNDNESS_CASES ?? tries(60, 1_500))
const SEED = Number(process.env.SOUNDNESS_SEED ?? 1)
const NAIVE_STATES = 400

const cases = fc.record({
  shape: generatedShapes.map((shape) => ({
    ...shape,
    peers: shape.peers === 1 ? 2 : shape.peers,
    timeout: shape.timeout - 1,
  })),
  changes: fc.array(mutations, { maxLength: 1 }),
  projection: fc.constantFrom('anonymous', 'anonymous', 'ordered', 'network', 'final'),
})

test('the automatic choice and the restrictions agree with the naive search', { timeout: 0 }, async () => {
  const seen = new Set<string>()
  await fc.assert(
    fc.property(cases, ({ shape, changes, projection }) => {
      const protocol = changes.reduce(mutate, buildGenerated(shape))
      const naive = searchNaively(protocol, NAIVE_STATES)
      if (!naive.isComplete) return
      const expected = deriveProperties(naive.levels, projection, 2)
      const properties = expected.map(({ property }) => property)

      const unbounded = new AutomaticSearch(protocol, properties, { states: 3, hasBudget: false, untilDecided: true })
      const { findings, end, order, distinct } = unbounded.run()
      unbounded.release()
      expect(findings.map(({ length }) => length !== undefined)).toEqual(
        expected.map(({ distance }) => distance !== undefined),
      )
      expect([end, distinct]).toEqual(['complete', naive.levels.flat().length])
      seen.add(`unbounded ${order}`)

      for (const { property, distance, takeMissed } of expected) {
        takeMissed?.()
        const subject = suite(protocol as never, [property] as never)
        const limits = { states: 50, modelFile: null }
        const { requested, restricted, facts } = searchBounded(
          subject,
          protocol,
          [property],
          { config: 'only' },
          limits,
        )!
        const trace = new Ledger().add(...facts).finding(property)?.trace
        if (distance === undefined) expect(trace, 'a violation that the oracle lacks').toBeUndefined()
        if (trace !== undefined) {
          const system = systemOf(trace, protocol)
          expect(new Judge(system).failsAt(replayTrace(trace, system), property)).toBeDefined()
          seen.add(`violated ${restricted.length > 0 ? 'restricted' : requested.order}`)
        } else if (requested.isComplete) {
          expect(distance, 'a proof of a property that the oracle violates').toBeUndefined()
          expect(takeMissed!(), 'states that a proof missed').toEqual([])
          seen.add(`proved ${requested.order}`)
        } else if (restricted.some(({ isComplete }) => isComplete)) seen.add('only a restriction is complete')
      }
    }),
    { numRuns: CASES, seed: SEED, plugins: [fc.unbiased()], endOnFailure: true },
  )
  expect([...seen]).toEqual(
    expect.arrayContaining([
      ...['unbounded symbolic', 'proved breadth-first', 'proved symbolic', 'only a restriction is complete'],
      ...['violated breadth-first', 'violated symbolic', 'violated restricted'],
    ]),
  )
})
