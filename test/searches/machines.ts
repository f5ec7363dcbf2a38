/** Searches plain machines in tests. By default the search visits all states, even after a violation. */

import { type ExhaustVerdict, exhaustVerdictOf } from '../../explore/exhaustive/explicit/conclude.js'
import { type MachineCheckerOptions, machineChecker } from '../../explore/exhaustive/model/machine-instance.js'
import { markShipped } from '../../kernel/base/shipped.js'
import type { AnyProperty, MachineProperty, MachineSuite } from '../../properties/kinds/index.js'
import { machinePropertiesFor } from '../../properties/kinds/machine-suite.js'
import { type MachineTraceFile, machineTraceOf } from '../../traces/machine/index.js'
import { releaseAfterTest } from './release.js'

/** A property that is never decided, so that the search runs to completion. */
const END: MachineProperty<never> = { kind: 'sometimes', name: 'the end', holds: () => false }
// A constant is symmetric, so searches need not verify it.
markShipped(END.holds)

export interface MachineSearchOptions extends Omit<MachineCheckerOptions, 'system'> {
  readonly config?: string | object
  readonly pulse?: () => string | undefined
}

interface Judged extends Pick<ExhaustVerdict, 'name' | 'kind' | 'verdict' | 'reason' | 'upTo'> {
  readonly counterexample?: MachineTraceFile['steps']
  readonly lasso?: { readonly start: number }
}

function runSearch(suite: MachineSuite, { config, pulse, ...options }: MachineSearchOptions) {
  const { machine } = suite
  const name = typeof config === 'object' ? null : (config ?? Object.keys(machine.definition.configs)[0]!)
  const judged = machinePropertiesFor(suite, name)
  const system = config === undefined ? {} : { config }
  const search = machineChecker(machine, [...judged, END], { untilDecided: true, ...options, system })
  const report = search.run(pulse)
  const properties = judged.map((property): Judged => {
    const { expected: _, length, ...found } = exhaustVerdictOf(property as AnyProperty, report, null, undefined)
    if (found.verdict !== 'invalid' || length === undefined) return found
    const trace = machineTraceOf(search.counterexample(found.name, { modelFile: null }))
    const { steps: counterexample, why, lasso } = trace
    return { ...found, reason: why.join(' '), counterexample, ...(lasso === undefined ? {} : { lasso }) }
  })
  return { search, system: search.model.rows.system, set: search.search.set, report, properties }
}

export function exhaustMachine(suite: MachineSuite, options: MachineSearchOptions = {}) {
  const { search, report, properties } = runSearch(suite, options)
  search.release()
  return { report, properties }
}

/** Like `exhaustMachine`, and also returns the search and its states, which are readable until the test ends. */
export function inspectMachine(suite: MachineSuite, options: MachineSearchOptions = {}) {
  const result = runSearch(suite, options)
  releaseAfterTest(result.search)
  return result
}
