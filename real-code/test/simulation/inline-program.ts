/** Builds simulations from source text, and searches them completely. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { exhaustVerdictOf } from '../../../explore/exhaustive/explicit/conclude.js'
import { searchOf } from '../../../explore/exhaustive/index.js'
import { type AnyProtocol, type AnyView, type State, System, viewOf } from '../../../kernel/index.js'
import { resolveWarnings } from '../../../kernel/user-code/diagnostics.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { suite } from '../../../properties/kinds/suite.js'
import { simulation } from '../../simulation/index.js'
import type { ErasedOptions } from '../../simulation/scenario.js'

/** The program is `program.js` in a folder that is removed after the test. */
export function simulateSource(source: string, options: Omit<ErasedOptions, 'name' | 'file'>): AnyProtocol {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-simulation-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'program.js')
  writeFileSync(file, source)
  return simulation({ name: 'inline', file, ...options }) as unknown as AnyProtocol
}

/** Searches all states for the given properties and the built-in ones. */
export function searchSimulation(protocol: AnyProtocol, given: readonly AnyProperty[] = [], states = 50_000) {
  const { properties } = suite(protocol as never, given as never)
  const search = searchOf(protocol, properties, { untilDecided: true, limits: { states } })
  const report = search.run(() => undefined)
  const verdicts = properties.map((property) => exhaustVerdictOf(property, report, null, undefined))
  const violated = verdicts.filter(({ verdict, length }) => verdict === 'invalid' && length !== undefined)
  const traces = Object.fromEntries(
    violated.map(({ name }) => [name, search.counterexample(name, { modelFile: null })]),
  )
  search.release()
  return {
    states: report.distinct,
    isComplete: report.end === 'complete',
    verdicts: Object.fromEntries(verdicts.map(({ name, verdict }) => [name, verdict])),
    traces,
    notes: resolveWarnings([report.diagnostics]).map(({ code }) => code),
  }
}

/** A field of a node's state, as plain JavaScript. */
export const fieldIn = <T = Record<string, unknown>>(view: AnyView, node: string, field = 'show'): T =>
  (view.stateOf(node) as Record<string, { toJS(): T }>)[field]!.toJS()

/** A plain search with the kernel alone. */
export function reachableStates(system: System): State[] {
  const keyOf = (state: readonly number[]) =>
    `${state.slice(0, system.at.network)} ${system.inFlight(state).toSorted()}`
  const states = new Map([[keyOf(system.initial), system.initial]])
  for (const state of states.values()) {
    const events: number[] = []
    system.enabled(state, events, events)
    for (const event of events)
      for (let alternative = 0; alternative < system.alternativeCount(state, event); alternative++) {
        const after = system.successor(state, event, alternative)
        if (!states.has(keyOf(after))) states.set(keyOf(after), after)
      }
  }
  return [...states.values()]
}

/** The distinct values of `observe` in all reachable states, sorted. `undefined` is left out. */
export function observedValues(protocol: AnyProtocol, observe: (view: AnyView) => unknown): string[] {
  const system = new System(protocol)
  const values = reachableStates(system).map((state) => observe(viewOf(system, state)))
  const texts = values.flatMap((value) =>
    value === undefined ? [] : typeof value === 'string' ? value : JSON.stringify(value),
  )
  return [...new Set(texts)].sort()
}

/** The outcomes of the clients' operations, once all `count` have ended: `ok 1, info timed out`. */
export const outcomesAfter =
  (count: number) =>
  ({ history }: AnyView): string | undefined => {
    const ends = history.filter(({ type }) => type !== 'invoke')
    const texts = ends.map(({ type, value, error }) => `${type} ${error ?? JSON.stringify(value)}`)
    return ends.length === count ? texts.join(', ') : undefined
  }
