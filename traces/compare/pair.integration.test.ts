import { describe, expect, it } from 'vitest'
import { canonicalText, type Json, Run, replayExactly, System, toJson, viewOf } from '../../kernel/index.js'
import { catalogue } from '../../properties/catalogue.js'
import { raftSuite } from '../../properties/suites/raft/suite.js'
import { oneIn, splitCases } from '../../test/harness/long-cases.js'
import { tries } from '../../test/harness/thorough.js'
import { counters, erased, ToyState, toy, toyWords } from '../../test/protocols/minimal.js'
import { randomRun } from '../../test/protocols/runs.js'
import { ProtocolPair } from './index.js'

const { next, send } = toyWords
const suites = [...catalogue.filter(({ protocol }) => protocol.name !== 'raft'), raftSuite]
const variants = suites.flatMap(({ protocol, variants: bugs }) =>
  bugs.map(({ protocol: variant, config }) => ({
    name: `${protocol.name}/${variant.variant}`,
    protocol,
    variant,
    config,
  })),
)

/** The reference implementation: serialises everything that a property can observe, and every timer. */
function seen(run: Run, index: number): string {
  const { system } = run
  const view = viewOf(system, run.states[index]!)
  const { nodes, observers, history, inFlight } = view
  const timers = system.cluster.nodes.map((_, i) =>
    system.cluster.timers.labelsIn(system.locals.timersOf(run.states[index]![i]!)),
  )
  const up = system.cluster.nodes.map(({ id }) => view.isUp(id))
  const sent = inFlight.map((envelope) => canonicalText(toJson(envelope) as Json)).sort()
  return canonicalText(toJson({ nodes, observers: { ...observers }, history, sent, timers, up }) as Json)
}

function referenceDivergence(run: Run, to: System): number | undefined {
  const { run: other, stuckAt } = replayExactly(to, run.schedule())
  for (let i = 0; i < other.states.length; i++) if (seen(run, i) !== seen(other, i)) return i
  return stuckAt === undefined ? undefined : stuckAt + 1
}

describe('Pair', () => {
  const parted = new Set<string>()
  let compared = 0
  splitCases(variants, oneIn(5), (cases) => {
    it.each(cases)(
      '$name diverges from its base exactly where the observable state does',
      ({ name, protocol, variant, config }) => {
        const pair = new ProtocolPair(new System(protocol, { config }), new System(variant, { config }))
        const partings: (number | undefined)[] = Array.from({ length: tries(4, 12) }, (_, seed) => {
          const run = randomRun(seed % 2 === 0 ? pair.base : pair.variant, seed)
          const step = pair.findDivergence(run)?.step
          // A message to a permanently crashed node is unobservable, so the reference may diverge later.
          const reference = referenceDivergence(run, seed % 2 === 0 ? pair.variant : pair.base)
          expect(step ?? Infinity).toBeLessThanOrEqual(reference ?? Infinity)
          if (reference !== undefined && pair.base.cluster.budgets.restart > 0) expect(step).toBe(reference)
          return step
        })
        compared++
        if (partings.some((step) => step !== undefined)) parted.add(name)
      },
    )
  })

  it('the cases above include runs that diverge', () => {
    expect(parted.size).toBeGreaterThan(compared / 2)
  })

  it.each(suites.map(({ protocol }) => [protocol.name, protocol] as const))(
    '%s never diverges from itself',
    (_, protocol) => {
      const pair = new ProtocolPair(new System(protocol), new System(protocol))
      // Ids are assigned in order of first use, so give the two systems different histories.
      for (let seed = 100; seed < 104; seed++) randomRun(pair.variant, seed)
      for (let seed = 0; seed < 8; seed++) {
        expect(pair.findDivergence(randomRun(pair.base, seed))).toBeUndefined()
        expect(pair.findDivergence(randomRun(pair.variant, seed))).toBeUndefined()
      }
    },
  )

  const sender = (texts: readonly string[], order: 'fifo' | 'unordered') =>
    erased(
      toy(
        {
          init: () => next(ToyState(), ...texts.map((text) => send('node1', { type: 'note', text }))),
          receive: { note: (state) => next(state), ping: (state) => next(state) },
        },
        { nodes: 2, network: { order } },
      ),
    )

  it('treats message order as a difference on FIFO links only', () => {
    const startsAlike = (order: 'fifo' | 'unordered', a: string[], b: string[]) => {
      const pair = new ProtocolPair(new System(sender(a, order)), new System(sender(b, order)))
      return pair.findDivergence(new Run(pair.base))?.step
    }
    expect(startsAlike('fifo', ['x', 'y'], ['y', 'x'])).toBe(0)
    expect(startsAlike('unordered', ['x', 'y'], ['y', 'x'])).toBeUndefined()
    expect(startsAlike('unordered', ['x', 'y'], ['x', 'z'])).toBe(0)
    expect(startsAlike('unordered', ['x', 'y'], ['x', 'y', 'y'])).toBe(0)
  })

  it('detects differences in timers and observers', () => {
    const startsWith = (...effects: ReturnType<typeof toyWords.setTimer>[]) =>
      new System(erased(toy({ init: () => next(ToyState(), ...effects), timeout: { tick: (state) => next(state) } })))
    const timed = new ProtocolPair(startsWith(), startsWith(toyWords.setTimer('tick')))
    expect(timed.findDivergence(new Run(timed.base))?.step).toBe(0)

    const observedBy = (by: number) =>
      new System(
        erased(
          toyWords.protocol({
            name: 'observed',
            roles: {
              node: toyWords.role({
                init: () => next(ToyState(), toyWords.setTimer('tick')),
                timeout: { tick: (state) => next(state, toyWords.setTimer('tick')) },
              }),
            },
            cluster: () => ({ node: 1 }),
            configs: { only: { nodes: 1 } },
            workload: () => [],
            observers: { ticks: { init: () => ToyState(), observe: (state) => state.set('count', state.count + by) } },
          }),
        ),
      )
    const observed = new ProtocolPair(observedBy(1), observedBy(2))
    expect(observed.findDivergence(randomRun(observed.base, 1, 3))?.step).toBe(1)
  })

  it('refuses systems with different nodes or configurations', () => {
    const [two, three] = ['two', 'three'].map((config) => new System(counters(), { config }))
    expect(() => new ProtocolPair(two!, three!)).toThrow(/expected the nodes of counters, with which it is compared/)
  })
})
