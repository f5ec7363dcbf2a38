/** Compares the proof that every state leads to a quiescent one with a brute-force search, on repeating networks. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { alwaysSettles } from '../../explore/liveness/progress/draining.js'
import { EVENT, isQuiescent, kindOf, type State, System } from '../../kernel/index.js'
import { tries } from '../harness/thorough.js'
import { buildExchange, exchangeShapes } from './exchanges.js'

const STATES_MAX = 400
const RECOVERIES = [EVENT.restart, EVENT.heal]

/** Returns the reactions of all transitions, and whether every state reaches quiescence without a further fault. */
function explore(system: System) {
  const keyOf = (state: State) => `${state.slice(0, system.at.network)} ${system.inFlight(state).toSorted()}`
  const states = new Map([[keyOf(system.initial), system.initial]])
  const edges: [string, string][] = []
  const taken = new Set<number>()
  for (const [key, state] of states) {
    if (states.size > STATES_MAX) return undefined
    const [steps, faults]: [number[], number[]] = [[], []]
    system.enabled(state, steps, faults)
    for (const event of [...steps, ...faults]) {
      const after = system.successor(state, event, 0)
      if (system.lastReaction >= 0) taken.add(system.lastReaction)
      if (!states.has(keyOf(after))) states.set(keyOf(after), after)
      if (steps.includes(event) || RECOVERIES.includes(kindOf(event))) edges.push([key, keyOf(after)])
    }
  }
  const settling = new Set([...states].flatMap(([key, state]) => (isQuiescent(system, state) ? [key] : [])))
  for (const key of settling) for (const [from, to] of edges) if (to === key) settling.add(from)
  return { taken, settles: settling.size === states.size }
}

test('a protocol that is proved to settle reaches a quiescent state from every state', async () => {
  const seen = new Set<string>()
  await fc.assert(
    fc.property(exchangeShapes, fc.constantFrom(1, Infinity, Infinity), (shape, timeout) => {
      // The caller of `alwaysSettles` rules out a recovery budget that runs out.
      if (shape.faults.crash === 2) return
      const base = buildExchange({ ...shape, timeout, countsTicks: false })
      const network = { delivery: 'repeated', ignored: 'kept' } as const
      const system = new System({ ...base, definition: { ...base.definition, network } })
      const explored = explore(system)
      if (explored === undefined) return
      const isProved = alwaysSettles(system, explored.taken, [])
      if (isProved) expect(explored.settles).toBe(true)
      seen.add(isProved ? 'proved' : explored.settles ? 'left to probes' : 'does not settle')
    }),
    { numRuns: tries(300, 5_000), seed: 1, plugins: [fc.unbiased()], endOnFailure: true },
  )
  expect([...seen].sort()).toEqual(['does not settle', 'left to probes', 'proved'])
})
