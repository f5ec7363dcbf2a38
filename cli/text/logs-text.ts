/** Draws a trace together with what its handlers log. */
import { maskText } from '../../kernel/base/secrets/index.js'
import { renderTrace, type Trace } from '../../traces/index.js'
import { type LoggedLine, withLogs } from '../../traces/logs/index.js'
import { escapeInvisible, type Note, type RenderOptions } from '../../traces/render/index.js'

/** For lines that have no row of a diagram to stand under. */
export const logLinesText = (logs: readonly LoggedLine[]): string =>
  logs
    .map(({ step, text }) => `${step === 0 ? 'init' : `step ${step}`} logs: ${escapeInvisible(maskText(text))}\n`)
    .join('')

export const loggedTraceText = (
  trace: Trace,
  logs: readonly LoggedLine[],
  options: RenderOptions,
  notes: readonly Note[] = [],
): string => logLinesText(logs.filter(({ step }) => step === 0)) + renderTrace(withLogs(trace, logs), options, notes)
