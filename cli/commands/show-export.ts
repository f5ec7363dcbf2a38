/** `faultline show --export`: converts a trace to another tool's format, and reports the information that is lost. */

import { basename } from 'node:path'
import { maskData, maskText } from '../../kernel/base/secrets/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { EXIT, UsageError, unknownName, writeText } from '../../runner/platform/index.js'
import {
  ExportError,
  type Exported,
  exportInAscii,
  exportMachineTrace,
  exportNames,
  exportTrace,
} from '../../traces/export/index.js'
import { maskTrace, type Trace } from '../../traces/index.js'
import type { ItfTrace } from '../../traces/itf/index.js'
import { parseMachineTrace } from '../../traces/machine/index.js'
import { print, printError, printJson } from '../print.js'

export interface ExportFlags {
  readonly export: string
  readonly out?: string
}

export async function showExport(
  trace: Trace | ItfTrace,
  text: string,
  file: string,
  flags: ExportFlags & OutputFlags,
): Promise<number> {
  const to = exportNames.find((name) => name === flags.export)
  if (flags.export === 'png')
    throw new UsageError(
      'expected a text format, got png: rendering it needs a browser; write a page (`faultline show <trace> --html page.html`) ' +
        'and save a PNG with its Export menu, or write svg',
    )
  if (to === undefined) throw unknownName('format', flags.export, exportNames, { where: 'for --export' })
  if (flags.json && flags.out === undefined)
    throw new UsageError('expected --out <file> with --json: the report uses standard output')
  const { text: written, losses } = await convertTrace(trace, text, file, to)
  const result = flags.ascii ? exportInAscii(written, to) : written
  if (flags.out === undefined) print(maskText(result), { isExact: true })
  else writeText(flags.out, result)
  if (flags.json) printJson({ in: file, to, out: flags.out, lost: losses }, flags)
  else if (!flags.quiet) {
    printError(`${file}: as ${to}${flags.out === undefined ? '' : ` to ${flags.out}`}`)
    for (const loss of losses) printError(`  lost: ${loss}`)
  }
  return EXIT.valid
}

async function convertTrace(
  trace: Trace | ItfTrace,
  text: string,
  file: string,
  to: (typeof exportNames)[number],
): Promise<Exported> {
  if ('states' in trace) {
    if (to === 'itf') {
      // Without the mark, the export could not be told from the other tool's own file, which must never be replaced.
      const { '#meta': meta, ...rest } = maskData(trace)
      const marked = { '#meta': { exportedBy: 'faultline', ...meta }, ...rest }
      return { text: `${JSON.stringify(marked, null, 1)}\n`, losses: [] }
    }
    const hint = 'write itf, or a page (`--html page.html`)'
    throw new UsageError(
      `expected itf, the format of states, for ${file}, got ${to}: a trace from another tool contains only states; ${hint}`,
    )
  }
  try {
    const masked = maskTrace(trace)
    if (trace.machine) return exportMachineTrace(maskData(parseMachineTrace(text, file)), to)
    if (to !== 'markdown' && to !== 'svg') return exportTrace(masked, to)
    const { notesOfFile } = await import('../pages/trace-report.js')
    // Loading the model can reveal further secrets.
    const notes = maskData(await notesOfFile(trace, file))
    return exportTrace(maskData(masked), to, { notes, file: basename(file) })
  } catch (error) {
    throw error instanceof ExportError ? new UsageError(`cannot export ${file} as ${to}: ${error.message}`) : error
  }
}
