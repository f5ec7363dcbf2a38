/** `exhaust` as a library function. */

import { EXHAUST_MODES, EXHAUST_OPTIONS, type ExhaustOutput, exhaustJson, runExhaust } from '../runner/exhaust/index.js'
import { attachTraces, expandTargets, onlyTarget, resolveTarget } from '../runner/loading/index.js'
import { createModelPool } from '../runner/model-worker/index.js'
import { type CallOptions, libraryCall, type OptionsOf, parseCall, type SuiteOrName } from '../runner/options/index.js'
import { UsageError } from '../runner/platform/index.js'
import type { WithTraces } from '../runner/replay/index.js'

/** Options of `exhaust`. They match the flags of `faultline exhaust`. */
export interface ExhaustOptions extends CallOptions, OptionsOf<typeof EXHAUST_OPTIONS> {}

/**
 * Visits every reachable state of one configuration. A `valid` verdict covers all states only if `complete` is true.
 *
 *     const { verdict, complete, distinct } = await exhaust('two-phase-commit', { config: 'one-unwilling' })
 *
 * @throws UsageError for an unknown name or an invalid option
 * @throws ModelError if the model is broken and no violation was found first
 */
export async function exhaust(target: SuiteOrName, options: ExhaustOptions = {}): Promise<ExhaustOutput & WithTraces> {
  const call = parseCall('exhaust', options, EXHAUST_OPTIONS, EXHAUST_MODES)
  const { words, inMemory } = await resolveTarget('exhaust', target, call.given)
  if (words.length > 1) throw new UsageError(`expected one target of exhaust, got ${words.length}`)
  return libraryCall({ ...call, inMemory }, (flags, onProgress) =>
    createModelPool(1, flags.memoryLimit).use(async (pool) => {
      const expanded = await expandTargets(words, flags.modelFile)
      // The model runs before the search reports anything, and a caller may wait for progress to start its timer.
      onProgress({ done: 0, total: 1, states: 0 })
      const { outcome, context } = await runExhaust(
        onlyTarget(expanded.words, 'of exhaust'),
        flags,
        pool,
        ({ distinct, end }) => onProgress({ done: end === 'running' ? 0 : 1, total: 1, states: distinct }),
      )
      return attachTraces(exhaustJson(outcome, context), [...outcome.counterexamples.values()])
    }),
  )
}
