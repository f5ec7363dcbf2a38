/** Tests that the kernel, random runs, explicit search and symbolic search agree with the reference about an event. */

import { beforeAll, expect, test } from 'vitest'
import { exhaustVerdictOf, type SearchReport, searchOf } from '../../explore/exhaustive/index.js'
import { Schedules } from '../../explore/index.js'
import type { EventDefinition } from '../../kernel/base/events/index.js'
import { drawValues } from '../../kernel/draws/index.js'
import { type AnyProtocol, type AnyView, kindOf, type State, System, viewOf } from '../../kernel/index.js'
import { isQuiescent } from '../../kernel/system/quiescence.js'
import { always, finallyHolds } from '../../properties/kinds/property.js'
import type { AnyProperty } from '../../properties/kinds/property-types.js'
import { formatTrace, parseTrace, recordTrace, replayTrace, type TraceContext } from '../../traces/index.js'
import { breadthFirst, decoded, sorted, successorsOf } from '../reference/breadth-first.js'
import { Reference } from '../reference/implementation.js'
import { canonical, precedence, written } from '../reference/state.js'
import { runSymbolic } from '../searches/symbolic.js'

export type Limits = Record<string, number>

/** Enumerates the kernel's states, under their names in the reference. */
function explore(protocol: AnyProtocol, faults: Limits) {
  const system = new System(protocol, { faults })
  const known = new Map<string, { state: State; name: string }>()
  const nameOf = (given: State): string => {
    const state = sorted(system, given)
    if (!known.has(state.join()))
      known.set(state.join(), { state, name: canonical(decoded(system, state), system.cluster.fifo) })
    return known.get(state.join())!.name
  }
  const { successors } = breadthFirst(system.initial, (state) => successorsOf(system, state), nameOf)
  return { system, nameOf, successors, states: [...known.values()].map(({ state }) => state) }
}

const describeView = (view: AnyView): string =>
  written([view.nodes, view.isUp('server'), view.inFlight, precedence(view.history as never), view.time])

type Search = (protocol: AnyProtocol, properties: AnyProperty[], faults: Limits) => SearchReport

const SEARCHES: Record<string, Search> = {
  explicit(protocol, properties, faults) {
    const search = searchOf(protocol, properties, { system: { faults }, untilDecided: true })
    const report = search.run()
    search.release()
    return report
  },
  symbolic: (protocol, properties, faults) =>
    runSymbolic(protocol, properties, { system: { faults }, untilDecided: true }).report,
}

const RUNS = 60
const DEPTH = 12
const TRACE_CONTEXT: TraceContext = {
  modelFile: null,
  property: { name: 'probe', kind: 'always' },
  minimality: 'unshrunk',
  origin: { seed: 1, run: 0, steps: DEPTH },
  why: [],
}

/** Declares the tests for a protocol in which the event can occur, and which has a node `server`. */
export function testAgreement(protocol: AnyProtocol, event: EventDefinition, faults: Limits): void {
  const isFifo = protocol.definition.network?.order === 'fifo'
  let kernel: ReturnType<typeof explore>
  beforeAll(() => {
    kernel = explore(protocol, faults)
  })

  test('changes more than its budget', () => {
    const { system, states } = kernel
    const contentOf = (state: State) => canonical({ ...decoded(system, state), budgets: {} }, isFifo)
    const hasEffectIn = (state: State): boolean => {
      const enabled: number[] = []
      system.enabled(state, enabled, enabled)
      return enabled.some(
        (each) => kindOf(each) === event.kind && contentOf(system.successor(state, each, 0)) !== contentOf(state),
      )
    }
    expect(states.some(hasEffectIn)).toBe(true)
  })

  test('the kernel has the states and steps of the reference', () => {
    const reference = new Reference(protocol, undefined, faults)
    const expected = breadthFirst(
      reference.initial,
      (state) => reference.successors(state),
      (state) => canonical(state, isFifo),
    )
    for (const [state, successors] of expected.successors)
      expect([...kernel.successors.get(state)!].sort(), state).toEqual([...successors].sort())
    expect(kernel.states.length).toBe(expected.distinct)
  })

  test('random runs take it, keep to those steps, and replay from a trace file', () => {
    const { system, nameOf, successors } = kernel
    const runs = drawValues(new Schedules(() => system, DEPTH), { seed: 1, count: RUNS }).filter(({ choices }) =>
      choices.some((choice) => kindOf(choice.event) === event.kind),
    )
    expect(runs.length).toBeGreaterThan(0)
    for (const names of runs.map(({ states }) => states.map(nameOf)))
      expect(names.slice(1).filter((name, i) => !successors.get(names[i]!)?.has(name))).toEqual([])
    const trace = recordTrace(runs[0]!, TRACE_CONTEXT)
    expect(replayTrace(parseTrace(formatTrace(trace), 'probe.json'), system).states).toEqual(runs[0]!.states)
  })

  test.each(Object.entries(SEARCHES))('%s search judges the same states, and finds the deepest', (_, search) => {
    const { system, states } = kernel
    const viewsOf = (some: State[]) => [...new Set(some.map((state) => describeView(viewOf(system, state))))]
    const views = viewsOf(states)
    const quiescent = states.filter((state) => isQuiescent(system, state))
    const quiescentViews = viewsOf(quiescent)
    const judged = new Set<string>()
    const properties = [
      always<AnyView>('avoids the deepest state', (view) => describeView(view) !== views.at(-1)),
      always<AnyView>('collects states', (view) => judged.add(describeView(view)).size > 0),
      finallyHolds<AnyView>('is quiescent for the kernel', (view) => quiescentViews.includes(describeView(view))),
    ]
    const report = search(protocol, properties, faults)
    expect(report).toMatchObject({ end: 'complete', distinct: states.length, quiescentStates: quiescent.length })
    expect([...judged].sort()).toEqual(views.toSorted())
    const isViolated = (property: AnyProperty) =>
      exhaustVerdictOf(property, report, null, undefined).verdict === 'invalid'
    // A network that repeats messages and delivers the ignored ones may never rest, which violates any `finally`.
    const mayRest = !system.cluster.repeats || system.cluster.keepsIgnored
    expect(properties.map(isViolated)).toEqual([true, false, mayRest ? false : expect.any(Boolean)])
  })
}
