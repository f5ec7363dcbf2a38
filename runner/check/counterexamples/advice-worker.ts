/** Rechecks remedies synchronously, under a watchdog: a patch may enable a handler that never returns. */

import {
  advise,
  type FailingScenario,
  type RecheckBudget,
  Rechecker,
  type RemedyAdvice,
  uncheckedAdvice,
} from '../../../explore/analyses/advice/index.js'
import { BUDGETS, ModelError, System } from '../../../kernel/index.js'
import type { Suite } from '../../../properties/kinds/index.js'
import { systemOf, type Trace } from '../../../traces/index.js'
import { runWithWatchdog } from '../../workers/watchdog.js'

const WATCHDOG_SECONDS = 300

/** Returns advice by property name. All traces must be counterexamples of the unmodified protocol in `setting`. */
export function adviseAll(
  suite: Suite,
  setting: FailingScenario,
  traces: readonly Trace[],
  shouldStop: () => boolean = () => false,
  budget?: RecheckBudget,
): Map<string, RemedyAdvice> {
  const violated = traces.map((trace) => suite.properties.find(({ name }) => name === trace.property.name)!)
  const rechecker = new Rechecker(suite, setting, violated, { shouldStop, budget })
  const timedOut = uncheckedAdvice(`they took longer than ${WATCHDOG_SECONDS} s`)
  const results = new Map(violated.map(({ name }) => [name, timedOut]))
  const run = (): void => {
    for (const [i, property] of violated.entries()) {
      const advice = advise(rechecker, property, traces[i]!)
      if (advice === undefined) results.delete(property.name)
      else results.set(property.name, advice)
    }
  }
  try {
    runWithWatchdog(run, WATCHDOG_SECONDS * 1000)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error
  }
  return results
}

/** Restores the setting that a saved trace had before shrinking. Returns `undefined` if the model no longer accepts it. */
export function restoreSetting({ protocol }: Suite, trace: Trace): FailingScenario | undefined {
  const { workload: _, ...rest } = trace
  const { name, value, instead } = trace.config
  try {
    const { cluster } = systemOf({ ...rest, config: { name, value: { ...Object(value), ...instead } } }, protocol)
    const config = cluster.configName ?? cluster.config
    const own = new System(protocol, { config }).cluster.budgets
    const overridden = BUDGETS.filter((budget) => cluster.budgets[budget] !== own[budget])
    const faults = Object.fromEntries(overridden.map((budget) => [budget, cluster.budgets[budget]]))
    return { config, faults }
  } catch (error) {
    if (error instanceof ModelError) return undefined
    throw error
  }
}
