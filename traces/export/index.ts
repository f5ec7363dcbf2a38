/** Exports traces in other tools' formats, with a list of what each omits. */
import type { MachineTraceFile } from '../machine/machine-trace.js'
import { pictureOf } from '../picture/index.js'
import { inAscii } from '../render/text.js'
import { reportOf } from '../report/index.js'
import type { Trace } from '../trace.js'
import { ExportError, type Exported, type ExportName, type ExportOptions } from './formats.js'
import { machineToItf, toItfTrace } from './itf.js'
import { toJepsenEdn } from './jepsen.js'
import { toMarkdown } from './markdown.js'
import { toMermaid } from './mermaid.js'
import { toShiViz } from './shiviz.js'

export { ExportError, type Exported, type ExportName, exportFormats, exportNames, type PageExport } from './formats.js'
export { fenceCode, markdownText } from './markdown.js'

const WRITERS: Readonly<Record<ExportName, (trace: Trace, options?: ExportOptions) => Exported>> = {
  mermaid: (trace) => toMermaid(reportOf(trace)),
  itf: toItfTrace,
  shiviz: (trace) => toShiViz(reportOf(trace)),
  'jepsen-edn': toJepsenEdn,
  svg: (trace, { notes = [] } = {}) => pictureOf({ ...reportOf(trace), notes }),
  markdown: toMarkdown,
}

/**
 * Throws `ExportError` if the format cannot represent the trace, and `HistoryError` if it cannot represent a number.
 */
export const exportTrace = (trace: Trace, to: ExportName, options?: ExportOptions): Exported =>
  WRITERS[to](trace, options)

/** Throws `ExportError` for every format but ITF, since a machine has only states. */
export function exportMachineTrace(trace: MachineTraceFile, to: ExportName): Exported {
  if (to === 'itf') return machineToItf(trace)
  throw new ExportError(
    `expected itf, the format of states, for the trace of a machine, got ${to}: a machine has no nodes, messages or clients`,
  )
}

/**
 * Escapes an export to 7-bit text with the same meaning. ShiViz has no escapes, so its descriptions are transliterated.
 */
export function exportInAscii(text: string, to: ExportName): string {
  const code = (unit: string) => unit.charCodeAt(0).toString(16).padStart(4, '0')
  switch (to) {
    case 'itf':
    case 'jepsen-edn':
      return text.replace(/[^\0-\x7f]/g, (unit) => `\\u${code(unit)}`)
    case 'mermaid':
      return text.replace(/[^\0-\x7f]/gu, (character) => `#${character.codePointAt(0)};`)
    case 'svg':
    case 'markdown':
      return text.replace(/[^\0-\x7f]/gu, (character) => `&#${character.codePointAt(0)};`)
    case 'shiviz':
      return text.split('\n').map(inAscii).join('\n')
  }
}
