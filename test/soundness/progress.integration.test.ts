/**
 * Compares the verdicts on protocols that may never finish with a brute-force oracle, and `check` with `exhaust`.
 * SOUNDNESS_CASES and SOUNDNESS_SEED select a longer or different run.
 */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { check, exhaust, replay } from '../../api/index.js'
import type { PropertyVerdict } from '../../explore/index.js'
import { suite } from '../../properties/kinds/suite.js'
import { tries } from '../harness/thorough.js'
import type { ReferenceState } from '../reference/state.js'
import { buildExchange, exchangeShapes, progressProperties } from './exchanges.js'
import { ProgressOracle } from './progress-oracle.js'

const CASES = Number(process.env.SOUNDNESS_CASES ?? tries(120, 1_500))
const SEED = Number(process.env.SOUNDNESS_SEED ?? 1)
const STATES_MAX = 150
/** The oracle knows only the declared bounds, so raising them would cost time and test nothing. */
const DECLARED_SCOPE = { worlds: false } as const

const outcomeOf = ({ verdict, cause }: PropertyVerdict): string => cause ?? verdict

/** Returns the outcomes that the oracle allows. Where its states are infinite, it allows more. */
function allowedForFinally(oracle: ProgressOracle, states: readonly ReferenceState[]): string[] {
  const { holds, isQuiescent } = oracle
  if (states.some((state) => isQuiescent(state) && !holds(state))) return ['invalid']
  const isFinished = (state: ReferenceState) => state.flight.length === 0 && holds(state)
  const stuck = states.map((state) => oracle.reach(state, isFinished))
  if (stuck.every((reach) => reach === 'found')) return ['valid', 'vacuous']
  if (!stuck.includes('closed')) return ['valid', 'vacuous', 'no-progress', 'invalid']
  const doomed = states.map((state) => oracle.reach(state, (later) => holds(later) || isQuiescent(later)))
  if (doomed.every((reach, i) => reach === 'closed' || stuck[i] === 'found')) return ['invalid']
  const isViolation = (state: ReferenceState) => !holds(state) && isQuiescent(state)
  const mayEndViolated = states.some(
    (state, i) => stuck[i] !== 'found' && oracle.reach(state, isViolation) !== 'closed',
  )
  return doomed.every((reach) => reach === 'found') && !stuck.includes('open') && !mayEndViolated
    ? ['no-progress']
    : ['no-progress', 'invalid']
}

/** The default fairness forces no recovery. A fair cycle may violate the property although its goal stays within reach. */
function allowedForEventually(oracle: ProgressOracle): string[] {
  const reaches = oracle.pendingStates().map((state) => oracle.reach(state, oracle.holds, { recoveries: 0 }))
  if (reaches.includes('closed')) return ['invalid', 'no-progress']
  return ['valid', 'vacuous', 'invalid', ...(reaches.includes('open') ? ['no-progress'] : [])]
}

test('progress is judged as by the oracle, and `check` never contradicts `exhaust`', { timeout: 0 }, async () => {
  const seen = new Set<string>()
  await fc.assert(
    fc.property(exchangeShapes, fc.constantFrom('depth-first', 'symbolic'), async (shape, search) => {
      const protocol = buildExchange(shape)
      const oracle = new ProgressOracle(shape, protocol, STATES_MAX)
      if (oracle.states === undefined) return
      for (const property of progressProperties(shape)) {
        const subject = suite(protocol as never, [property] as never, DECLARED_SCOPE)
        const isFinally = property.kind === 'finally'
        const allowed = isFinally ? allowedForFinally(oracle, oracle.states) : allowedForEventually(oracle)
        const exhausted = await exhaust(subject, { workers: 1 })
        const outcome = outcomeOf(exhausted.properties[0]!)
        expect(allowed, `${property.kind}: exhaust`).toContain(outcome)
        const [trace] = exhausted.traces
        if (trace !== undefined) expect((await replay(trace)).verdict, 'replay').toBe(exhausted.verdict)
        seen.add(`${property.kind} ${outcome}${trace?.lasso === undefined ? '' : ' lasso'}`)
        const others = [(await check(subject, { workers: 1, runs: 30, states: 5_000, guided: 0 })).targets[0]!]
        if (isFinally) others.push((await exhaust(subject, { workers: 1, search })) as never)
        for (const { properties } of others) {
          const other = outcomeOf(properties[0]!)
          // One of two searches may lack the proof of a stall, and 30 runs may lack a quiescent state.
          const isFailure = (each: string): boolean => each === 'invalid' || each === 'no-progress'
          expect(isFailure(other), `${property.kind}: ${other} beside ${outcome}`).toBe(isFailure(outcome))
          expect(allowed).toContain(other)
        }
      }
    }),
    { numRuns: CASES, seed: SEED, plugins: [fc.unbiased()], endOnFailure: true },
  )
  expect([...seen]).toEqual(
    expect.arrayContaining([
      ...['finally valid', 'finally invalid', 'finally invalid lasso', 'finally no-progress'],
      ...['eventually valid', 'eventually invalid lasso', 'eventually no-progress'],
    ]),
  )
})
