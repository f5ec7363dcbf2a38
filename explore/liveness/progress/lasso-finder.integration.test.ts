import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type AnyProtocol, type AnyView, EVENT, kindOf, Run, System } from '../../../kernel/index.js'
import { eventually, eventuallyAlways, leadsTo } from '../../../properties/kinds/index.js'
import { tries } from '../../../test/harness/thorough.js'
import { erased, ToyState, toy, toyWords } from '../../../test/protocols/minimal.js'
import { randomProtocols } from '../../../test/protocols/random.js'
import { randomSource } from '../../../test/protocols/runs.js'
import { runAndRelease } from '../../../test/searches/release.js'
import { protocolChecker } from '../../exhaustive/model/protocol-instance.js'
import { walk } from '../../walks/walk.js'
import { extendedLassoTrace, LassoFinder } from './index.js'
import { fairEvents } from './lasso-repair.js'

const { next, send, setTimer, complete } = toyWords
const numberAt = (role: string, { nodes }: AnyView): number => (nodes[role]![0] as { n: number }).n

test('finds a lasso only where the exhaustive search finds one, and mostly does there', async () => {
  const faults = { timeout: Infinity, duplication: 0, partition: 0, heal: 0 }
  const options = { fairness: { weak: ['deliver', 'timeout', 'restart'] } }
  const seen = { found: 0, missed: 0, valid: 0 }
  await fc.assert(
    fc.property(randomProtocols, fc.nat(2), fc.nat(2), (protocol: AnyProtocol, n, kind) => {
      const isGoal = (view: AnyView) => numberAt('right', view) === n
      const property = [
        () => eventually('goal', isGoal, options),
        () => eventuallyAlways('goal', isGoal, options),
        () => leadsTo('goal', (view: AnyView) => numberAt('left', view) === 1, isGoal, options),
      ][kind]!()
      const report = runAndRelease(
        protocolChecker(protocol, [property], {
          system: { faults },
          limits: { states: 120 },
          skipsProgress: true,
        }),
      )
      if (report.end !== 'complete') return
      const system = new System(protocol, { faults })
      const finder = new LassoFinder(system, property)
      const stems = Array.from({ length: 8 }, (_, seed) => walk(system, randomSource(seed), seed))
      const stem = stems.find((each) => (finder.extend(each) ?? finder.repair(each)) !== undefined)
      const isViolated = report.findings[0]!.length !== undefined
      seen[!isViolated ? 'valid' : stem === undefined ? 'missed' : 'found']++
      if (stem === undefined) return
      expect(isViolated).toBe(true)
      // Recording the shrunk lasso validates it against the definition.
      expect(extendedLassoTrace(stem, property, { seed: 1, run: null, modelFile: null }).lasso).toBeDefined()
    }),
    { numRuns: tries(300, 1_000), seed: 3 },
  )
  expect(seen.valid).toBeGreaterThan(5)
  expect(seen.found).toBeGreaterThan(Math.max(5, seen.missed))
})

/** Counts its timeouts up to 3, and then alternates between 3 and 4 forever. */
const alternating = (timeout: number) =>
  new System(
    erased(
      toy(
        {
          init: () => next(ToyState(), setTimer('tick')),
          timeout: {
            tick: (state) => next(state.set('count', state.count === 4 ? 3 : state.count + 1), setTimer('tick')),
          },
        },
        { bounds: { timeout } },
      ),
    ),
  )
const reachesFive = eventually('five', ({ nodes }: AnyView) => (nodes.node![0] as ToyState).count === 5)

test('a lasso may exceed the bound on timeouts, unless that is zero', () => {
  const lassoWithin = (system: System) => new LassoFinder(system, reachesFive).extend(new Run(system))
  expect(lassoWithin(alternating(0))).toBeUndefined()
  const { run, start } = lassoWithin(alternating(2))!
  expect([start, run.choices.filter(({ event }) => kindOf(event) === EVENT.timeout).length]).toEqual([3, 5])
})

test('does not rely on a view that further steps refute', () => {
  const view = { name: 'nothing matters', base: () => 0, node: () => 0, message: () => 0 }
  const reachesFour = eventually('four', ({ nodes }: AnyView) => (nodes.node![0] as ToyState).count === 4, { view })
  const system = alternating(9)
  expect(new LassoFinder(system, reachesFour).extend(new Run(system))).toBeUndefined()
})

/**
 * After a tick, a message circulates until a request stops it. Requests before the tick have no effect, so a cycle is fair only if
 * the client has made all of its requests by then.
 */
function circulating(requestStops: (state: ToyState) => boolean): { stem: Run; finder: LassoFinder } {
  const protocol = toy(
    {
      init: () => next(ToyState(), setTimer('tick')),
      timeout: { tick: (state, { self }) => next(state.set('count', 1), send(self, { type: 'ping', n: 1 })) },
      receive: {
        ping: (state, _, { self }) =>
          state.kept === 'stopped' ? next(state) : next(state, send(self, { type: 'ping', n: 1 })),
      },
      invoke: { go: (state, { id }) => next(requestStops(state) ? state.set('kept', 'stopped') : state, complete(id)) },
    },
    { workload: [[{ f: 'go' }, { f: 'go' }, { f: 'go' }]] },
  )
  const stem = new Run(new System(erased(protocol)))
  for (const kind of [EVENT.timeout, EVENT.deliver])
    stem.take({ event: fairEvents(stem).find((event) => kindOf(event) === kind)!, alternative: 0 })
  return { stem, finder: new LassoFinder(stem.system, goesQuiet) }
}
const goesQuiet = eventuallyAlways('quiet', ({ inFlight }: AnyView) => inFlight.length === 0)

test('repairs an unfair cycle by moving the starved events before it', () => {
  const { stem, finder } = circulating(({ count }) => count === 1)
  expect(finder.extend(stem)).toBeUndefined()
  expect(finder.repair(stem)).toBeDefined()
  const { steps } = extendedLassoTrace(stem, goesQuiet, { seed: 1, run: null, modelFile: null })
  // The delivery changes nothing, so the shrunk lasso ends by stuttering.
  expect(steps.map(({ event }) => event.type)).toEqual(['invoke', 'invoke', 'invoke', 'timeout'])
})

test('does not report a cycle that no order of the starved events makes fair', () => {
  const { stem, finder } = circulating(() => true)
  expect(finder.repair(stem)).toBeUndefined()
})
