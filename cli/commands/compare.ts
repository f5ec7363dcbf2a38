/** `faultline check <base> --against <variant>`: searches for the first step at which two protocols differ. */
import { join } from 'node:path'
import { compareConfigs, comparisonPlan } from '../../runner/check/compare/index.js'
import { DEFAULT_TRACE_FOLDER, writeTrace } from '../../runner/check/counterexamples/index.js'
import type { CheckFlags } from '../../runner/check/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { exitCodeOf, outputNamer, traceName } from '../../runner/platform/index.js'
import { type WorkerPool, withinLimit } from '../../runner/workers/index.js'
import { print, printJson } from '../print.js'
import { comparisonJson, comparisonText } from '../text/divergence.js'
import { styleOf } from '../text/style.js'

export async function compareCommand(
  words: readonly string[],
  against: string,
  flags: CheckFlags & OutputFlags,
  pool: WorkerPool,
): Promise<number> {
  const begin = performance.now()
  const planned = () => comparisonPlan(words, against, flags)
  return withinLimit(pool, [...words, against], flags, planned, async (plan, stop) => {
    const result = await compareConfigs(pool, plan, stop)
    const { divergence, config, verdict } = result.decisive
    const name = traceName(plan.names.base, 'against', plan.names.variant, config)
    const folder = flags.out ?? DEFAULT_TRACE_FOLDER
    // Save the trace of the side that generated the schedule.
    const file =
      divergence && writeTrace(join(folder, outputNamer('trace')(folder, name)), divergence[divergence.foundIn])
    const context = { file, seconds: Math.round(performance.now() - begin) / 1000 }
    if (flags.json) printJson(comparisonJson(result, plan, context), flags)
    else print(comparisonText(result, plan, context, styleOf(flags), flags), flags)
    return exitCodeOf(verdict)
  })
}
