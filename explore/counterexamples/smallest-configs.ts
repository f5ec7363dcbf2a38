/**
 * Looks for a shorter counterexample in the smallest configurations below that of a run.
 *
 * Shrinking moves to a smaller configuration only if that can follow the run. But a run may use all that its
 * configuration offers, such as the last of five versions, while a configuration with two shows the bug by another run.
 */
import { canonicalText, type Run, toJson } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { type FailingSystem, type ScenarioChanges, withSmallerConfigs } from '../../traces/shrink/index.js'
import type { ProofOptions } from './proof-budget.js'
import { searchShorterIn } from './prove.js'

/** The most configurations that are listed, and how many of the smallest among those are searched. */
const LISTED_MAX = 200
const SEARCHED_MAX = 6
/** The state limit of each search. A configuration that needs more is not small. */
const STATES_MAX = 2_500

/** Yields at most one run for each configuration, the smallest configuration first. */
export function* shorterRunsInSmallestConfigs(
  run: Run,
  property: AnyProperty,
  { simplerConfigs, systemFor }: ScenarioChanges,
  { states, shouldStop }: ProofOptions,
): Generator<{ readonly run: Run; readonly failing: FailingSystem }> {
  const smallest = configsBelow(run.system.cluster.config, simplerConfigs).reverse().slice(0, SEARCHED_MAX)
  const limits = { states: Math.min(states, STATES_MAX), ...(shouldStop && { shouldStop }) }
  for (const scenario of withSmallerConfigs(run.system, smallest)) {
    const failing = systemFor(scenario)
    const shorter = failing && searchShorterIn(failing.system, run, property, limits)
    if (failing !== undefined && shorter !== undefined) yield { run: shorter, failing }
  }
}

/** In the order of their distance from `config`. */
function configsBelow(config: object, simplerConfigs: ScenarioChanges['simplerConfigs']): object[] {
  const keyOf = (each: object): string => canonicalText(toJson(each))
  const found = new Map([[keyOf(config), config]])
  for (const each of found.values()) {
    if (found.size >= LISTED_MAX) break
    for (const smaller of simplerConfigs(each)) if (!found.has(keyOf(smaller))) found.set(keyOf(smaller), smaller)
  }
  return [...found.values()].slice(1)
}
