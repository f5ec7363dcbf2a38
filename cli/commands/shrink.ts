/** `faultline shrink`: finds a shorter trace that violates the same property, and writes it to a file. */

import { readTraceSource } from '../../runner/loading/index.js'
import { createModelPool } from '../../runner/model-worker/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { EXIT, exitCodeOf } from '../../runner/platform/index.js'
import { runShrink, type ShrinkFlags, type ShrinkOutput, shrunkFileName } from '../../runner/replay/index.js'
import { renderTrace } from '../../traces/index.js'
import { print, printJson } from '../print.js'
import { styleOf } from '../text/style.js'

export async function shrinkCommand(file: string, flags: ShrinkFlags & OutputFlags): Promise<number> {
  const { output, trace } = await createModelPool(1).use((pool) =>
    runShrink(readTraceSource(file), flags, shrunkFileName(file, flags), pool),
  )
  if (flags.json) printJson(output, flags)
  else {
    const style = styleOf(flags)
    const diagram = flags.quiet || trace === undefined ? '' : `\n${renderTrace(trace, style.render)}`
    print(`${style.mark(output.verdict)} ${summarise(output, trace?.property.title)}\n${diagram}`, flags)
  }
  return output.reason === undefined ? exitCodeOf(output.verdict) : EXIT.unknown
}

function summarise({ verdict, property, before, after, trace, reason }: ShrinkOutput, title = property): string {
  const stopped = reason === undefined ? '' : ` (${reason})`
  if (verdict === 'invalid') return `'${title}' is violated in ${after} of ${before} steps${stopped}: ${trace}`
  if (verdict === 'valid') return `'${title}' holds: the model has changed, or the property has; nothing was written`
  return `not shrunk${stopped}; nothing was written`
}
