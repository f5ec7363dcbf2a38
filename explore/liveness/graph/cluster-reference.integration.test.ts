/**
 * Compares liveness verdicts on random protocols with a naive reference: a graph of serialised kernel states, and a
 * fixed-point computation on it (for weak fairness: Clarke, Grumberg & Peled, "Model Checking", section 6.3).
 */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { type AnyProtocol, describe as describeChoice, type State, System } from '../../../kernel/index.js'
import { type AnyProperty, eventuallyAlways, leadsTo } from '../../../properties/kinds/index.js'
import { tries } from '../../../test/harness/thorough.js'
import { randomProtocols } from '../../../test/protocols/random.js'
import { sorted } from '../../../test/reference/breadth-first.js'
import { protocolChecker } from '../../exhaustive/model/protocol-instance.js'

const STATES_MAX = 120
const FAIR = ['deliver', 'timeout', 'restart']
/** Timers are unlimited, so that no bound hides behaviour. Some faults are disabled to keep the graphs small. */
const faults = { timeout: Infinity, duplication: 0, partition: 0, heal: 0 }

interface Vertex {
  readonly state: State
  /** Labelled edges to other states. */
  readonly edges: (readonly [label: string, to: string])[]
  /** Labels that are disabled only by an exhausted budget. */
  readonly missed: readonly string[]
}

const textOf = (state: State): string => state.join()

/** Builds the reachable graph. Returns `undefined` if it is too large. */
function explored(system: System): Map<string, Vertex> | undefined {
  const vertices = new Map<string, Vertex>()
  const queue = [sorted(system, system.initial)]
  for (const state of queue) {
    if (vertices.size > STATES_MAX) return undefined
    if (vertices.has(textOf(state))) continue
    const events: number[] = []
    system.enabled(state, events, events)
    const edges: [string, string][] = []
    for (const event of events)
      for (let alternative = 0; alternative < system.alternativeCount(state, event); alternative++) {
        const { choice: _, ...named } = { choice: '', ...describeChoice(system, state, { event, alternative }) }
        const after = sorted(system, system.successor(state, event, alternative))
        if (textOf(after) !== textOf(state)) edges.push([JSON.stringify(named), textOf(after)])
        queue.push(after)
      }
    const isSpent = system.cluster.budgets.restart > 0 && system.budgetLeft(state, 'restart') === 0
    const down = system.cluster.nodes.filter((_, node) => isSpent && !system.isUp(state, node))
    vertices.set(textOf(state), {
      state,
      edges,
      missed: down.map(({ id }) => JSON.stringify({ type: 'restart', node: id })),
    })
  }
  return vertices
}

/** Whether a fair behaviour can stay in these states forever, while visiting a `comesBack` state infinitely often. */
function hasFairSuffix(
  vertices: ReadonlyMap<string, Vertex>,
  pending: ReadonlySet<string>,
  comesBack: (at: string) => boolean = () => true,
): boolean {
  const isFair = (label: string) => FAIR.includes((JSON.parse(label) as { type: string }).type)
  const possible = (at: string) => [...vertices.get(at)!.edges.map(([label]) => label), ...vertices.get(at)!.missed]
  const labels = new Set([...pending].flatMap(possible).filter(isFair))
  let left = new Set(pending)
  for (let before = -1; before !== left.size;) {
    before = left.size
    for (const label of [...labels, null]) {
      const inside = (at: string) => vertices.get(at)!.edges.filter(([, to]) => left.has(to))
      const isGood = (at: string) =>
        label === null ? comesBack(at) : !possible(at).includes(label) || inside(at).some(([taken]) => taken === label)
      const good = new Set([...left].filter(isGood))
      for (let size = -1; size !== good.size;) {
        size = good.size
        for (const at of left) if (inside(at).some(([, to]) => good.has(to))) good.add(at)
      }
      left = good
    }
  }
  return left.size > 0
}

/** Returns the states in which an obligation may be pending. */
function pendingIn(
  vertices: ReadonlyMap<string, Vertex>,
  begins: (at: State) => boolean,
  isFulfilled: (at: State) => boolean,
) {
  const stateOf = (at: string) => vertices.get(at)!.state
  const pending = new Set([...vertices.keys()].filter((at) => begins(stateOf(at)) && !isFulfilled(stateOf(at))))
  for (const at of pending) for (const [, to] of vertices.get(at)!.edges) if (!isFulfilled(stateOf(to))) pending.add(to)
  return pending
}

interface View {
  readonly nodes: {
    readonly left: readonly { readonly n: number }[]
    readonly right: readonly { readonly n: number }[]
  }
}

it('leadsTo agrees with the reference on random protocols, and every counterexample is valid', async () => {
  const seen = { invalid: 0, valid: 0 }
  await fc.assert(
    fc.property(randomProtocols, fc.nat(2), fc.nat(2), (protocol: AnyProtocol, first, last) => {
      const system = new System(protocol, { faults })
      const vertices = explored(system)
      if (vertices === undefined) return
      const property = leadsTo<View>(
        'goes on',
        ({ nodes }) => nodes.left[0]!.n === first,
        ({ nodes }) => nodes.right[0]!.n === last,
        { fairness: { weak: FAIR } },
      ) as unknown as AnyProperty
      const n = (state: State, role: string) => {
        const node = system.cluster.nodes.findIndex((candidate) => candidate.role === role)
        return (system.locals.stateOf(state[node]!) as { readonly n: number }).n
      }
      const pending = pendingIn(
        vertices,
        (at) => n(at, 'left') === first,
        (at) => n(at, 'right') === last,
      )
      const checker = protocolChecker(protocol, [property], { system: { faults } })
      const [finding] = checker.run().findings
      const isViolated = hasFairSuffix(vertices, pending)
      expect(finding!.length !== undefined).toBe(isViolated)
      seen[isViolated ? 'invalid' : 'valid']++
      // Building the trace validates the lasso against the definition.
      if (isViolated) checker.counterexample('goes on', { modelFile: null })
      checker.release()
    }),
    { numRuns: tries(400, 1_000), seed: 7 },
  )
  expect(Math.min(seen.invalid, seen.valid)).toBeGreaterThan(5)
})

it('eventuallyAlways agrees with the reference on random protocols', async () => {
  const seen = { invalid: 0, valid: 0 }
  await fc.assert(
    fc.property(randomProtocols, fc.nat(2), fc.boolean(), (protocol: AnyProtocol, n, isMeant) => {
      const system = new System(protocol, { faults })
      const vertices = explored(system)
      if (vertices === undefined) return
      const property = eventuallyAlways<View>('stays', ({ nodes }) => (nodes.right[0]!.n === n) === isMeant, {
        fairness: { weak: FAIR },
      }) as unknown as AnyProperty
      const right = system.cluster.nodes.findIndex(({ role }) => role === 'right')
      const isBroken = (at: string) =>
        ((system.locals.stateOf(vertices.get(at)!.state[right]!) as { readonly n: number }).n === n) !== isMeant
      const checker = protocolChecker(protocol, [property], { system: { faults } })
      const [finding] = checker.run().findings
      const isViolated = hasFairSuffix(vertices, new Set(vertices.keys()), isBroken)
      expect(finding!.length !== undefined).toBe(isViolated)
      seen[isViolated ? 'invalid' : 'valid']++
      if (isViolated) checker.counterexample('stays', { modelFile: null })
      checker.release()
    }),
    { numRuns: tries(500, 1_000), seed: 11 },
  )
  expect(Math.min(seen.invalid, seen.valid)).toBeGreaterThan(5)
})
