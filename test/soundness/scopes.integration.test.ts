/** Every smaller scope that a check reports is confirmed by the reference semantics. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { proveScopes } from '../../explore/bounded/index.js'
import { always } from '../../index.js'
import type { AnyView } from '../../kernel/index.js'
import { tries } from '../harness/thorough.js'
import { randomProtocols } from '../protocols/random.js'
import { searchNaively } from './oracle.js'

const STATES_MAX = 1_500
type Node = { n: number; kept: number }

test('a reported scope has exactly the reported states, and its properties hold in all of them', async () => {
  const seen = { scopes: 0, withFault: 0, violations: 0 }
  const law = fc.property(randomProtocols, fc.nat(2), fc.nat(2), (protocol, n, kept) => {
    const holds = (node: unknown) => (node as Node).n !== n || (node as Node).kept !== kept
    const property = always<AnyView>('avoids', ({ nodes }) => holds(nodes.right![0]))
    const { proved, facts } = proveScopes(
      protocol,
      [property],
      {},
      { states: 5_000, modelFile: null, shouldStop: () => false },
    )
    seen.violations += facts.length
    for (const { budgets, states } of proved.filter((each) => each.states <= tries(STATES_MAX, 20 * STATES_MAX))) {
      const reached = searchNaively(protocol, states, budgets).levels.flat()
      expect(reached).toHaveLength(states)
      expect(reached.every(({ nodes }) => holds(nodes.right!.state))).toBe(true)
      seen.scopes++
      seen.withFault += Number(budgets.crash + budgets.loss + budgets.duplication > 0)
    }
  })
  await fc.assert(law, { numRuns: tries(40, 400), seed: 1, endOnFailure: true })
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(3)
})
