/** `faultline show`: draws a trace in the terminal, writes it as a page, or exports it for another tool. */
import { basename, dirname, resolve } from 'node:path'
import { maskData, rememberSecretsIn } from '../../kernel/base/secrets/index.js'
import { rememberSecretsOfModel } from '../../runner/loading/index.js'
import type { FlagsOf, OutputFlags } from '../../runner/options/index.js'
import { readText, UsageError, writeText } from '../../runner/platform/index.js'
import { parseForeignTrace } from '../../runner/replay/index.js'
import { parseTraceOfAny, rememberSecretsInTrace, renderTrace, type Trace, traceKind } from '../../traces/index.js'
import { type ItfTrace, renderItfTrace } from '../../traces/itf/index.js'
import type { RenderOptions } from '../../traces/render/index.js'
import type { SHOW_OPTIONS } from '../options.js'
import type { SourceFlags } from '../pages/source-flags.js'
import { print, printJson } from '../print.js'
import { styleOf } from '../text/style.js'
import { showExport } from './show-export.js'

export async function showCommand(
  file: string,
  { export: to, html, ...flags }: FlagsOf<typeof SHOW_OPTIONS> & OutputFlags,
): Promise<number> {
  const text = readText(file)
  const trace = await parseShownTrace(text, file)
  if (to !== undefined) return showExport(trace, text, file, { ...flags, export: to })
  if (html !== undefined) writeText(html, await pageOfTrace(trace, file, flags))
  if (flags.json) printJson('states' in trace ? trace : traceKind(trace).toFile(trace), { ...flags, isExact: true })
  else if (html === undefined) {
    const { render } = styleOf(flags)
    print('states' in trace ? renderItfTrace(maskData(trace), render) : await traceText(trace, file, render), flags)
  } else if (!flags.quiet) print(`${html}\n`, flags)
  return 0
}

/** Also makes the secrets of the trace and of its model's files known. */
async function parseShownTrace(text: string, file: string): Promise<Trace | ItfTrace> {
  const states = parseForeignTrace(text, file)
  if (states !== undefined) {
    rememberSecretsIn(states)
    return states
  }
  const trace = parseTraceOfAny(text, file)
  rememberSecretsInTrace(trace)
  if (trace.modelFile !== null) await rememberSecretsOfModel(resolve(dirname(file), trace.modelFile))
  return trace
}

/** Drawing must not run a model file that the trace names, so only built-in protocols get notes and code. */
async function traceText(trace: Trace, file: string, options: RenderOptions): Promise<string> {
  if (trace.modelFile !== null) return renderTrace(trace, options)
  const { annotationsOfFile } = await import('../pages/trace-report.js')
  const { notes, code } = await annotationsOfFile(trace, file)
  return renderTrace({ ...trace, code }, options, notes)
}

/** `file` is the path from which the trace names its model. */
export async function pageOfTrace(trace: Trace | ItfTrace, file: string, flags: SourceFlags): Promise<string> {
  if ('states' in trace) return statesPage(trace, file)
  const [{ tracePage }, { partsOfFile, sourcesOfFile }] = await Promise.all([
    import('../pages/trace-page.js'),
    import('../pages/trace-report.js'),
  ])
  const load = {
    hasSource: flags.hasSource ?? true,
    parts: () => partsOfFile(trace, file, flags),
    sources: () => sourcesOfFile(trace, file),
  }
  return tracePage(trace, load)
}

async function statesPage(trace: ItfTrace, file: string): Promise<string> {
  const { itfTracePage } = await import('../pages/trace-page.js')
  if (trace.states.length === 0) throw new UsageError(`expected states to show in ${file}, got a trace without any`)
  return itfTracePage(trace, basename(file))
}
