/** `faultline explain`: draws a counterexample with its code, and lists the lines to look at. */
import { type EXPLAIN_OPTIONS, runExplain } from '../../runner/explain/index.js'
import { readTraceSource } from '../../runner/loading/index.js'
import { createModelPool } from '../../runner/model-worker/index.js'
import type { FlagsOf, OutputFlags } from '../../runner/options/index.js'
import { EXIT } from '../../runner/platform/index.js'
import { renderTrace } from '../../traces/index.js'
import { print, printJson } from '../print.js'
import { styleOf } from '../text/style.js'
import { shownSuspects, suspectsText } from '../text/suspects-text.js'

export async function explainCommand(
  file: string,
  flags: FlagsOf<typeof EXPLAIN_OPTIONS> & OutputFlags,
): Promise<number> {
  const source = readTraceSource(file)
  const { output, code } = await createModelPool(1).use((pool) => runExplain(source, flags, pool))
  if (flags.json) printJson(output, flags)
  else {
    const style = styleOf(flags)
    // The list states the durable fields itself.
    const shown =
      code && output.reason === undefined
        ? { ...code, durable: undefined, cited: shownSuspects(output).map(({ step }) => step) }
        : code
    const diagram = flags.quiet ? '' : `${renderTrace({ ...source.trace, code: shown }, style.render)}\n`
    print(diagram + suspectsText(output, style), flags)
  }
  return output.reason === undefined ? 0 : EXIT.unknown
}
