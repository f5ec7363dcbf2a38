/**
 * Runs a check for the library functions `check` and `merge`, with or without `vary`. Their result is the JSON report
 * of the command line, with the traces of the counterexamples attached.
 */
import type { WithTraces } from '../loading/library-arguments.js'
import { attachTraces } from '../loading/library-arguments.js'
import type { RunProgress } from '../options/types.js'
import type { WorkerPool } from '../workers/pool.js'
import { checkJson } from './json.js'
import type { CheckFlags } from './options.js'
import type { CheckOutput } from './result.js'
import { runCheck } from './run.js'
import { varyJson } from './vary/json.js'
import { runVary } from './vary/run.js'

export async function checkResult(
  words: readonly string[],
  flags: CheckFlags,
  pool: WorkerPool,
  onProgress: (progress: RunProgress) => void,
): Promise<CheckOutput & WithTraces> {
  if (flags.vary) {
    const run = await runVary(words, flags, pool, { onProgress })
    const traces = run.outcomes.flatMap(({ failure }) => [...(failure?.outcome?.counterexamples.values() ?? [])])
    return attachTraces(varyJson(run), traces)
  }
  const { outcomes, context, summary } = await runCheck(words, flags, pool, { onProgress })
  const traces = outcomes.flatMap(({ counterexamples }) => [...counterexamples.values()])
  return attachTraces(checkJson(outcomes, context, summary), traces)
}
