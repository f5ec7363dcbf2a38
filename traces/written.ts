/** Traces as files and as pictures. The run of a plain machine is written and drawn as that of a machine. */
import { formatProtocolTrace, parseTrace } from './file/index.js'
import {
  formatMachineTrace,
  isMachineTrace,
  machineTraceOf,
  parseMachineTrace,
  renderMachineTrace,
  traceOfMachine,
} from './machine/index.js'
import { type Note, renderProtocolTrace } from './render/index.js'
import type { RenderOptions } from './render/render.js'
import type { Trace } from './trace.js'

/** The text of the trace's file; ends with a newline. */
export const formatTrace = (trace: Trace): string =>
  trace.machine ? formatMachineTrace(machineTraceOf(trace)) : formatProtocolTrace(trace)

/** Throws `TraceFileError`. */
export const parseTraceOfAny = (text: string, fileName: string): Trace =>
  isMachineTrace(text) ? traceOfMachine(parseMachineTrace(text, fileName)) : parseTrace(text, fileName)

/** Ends with a newline. */
export function renderTrace(trace: Trace, options: RenderOptions, notes: readonly Note[] = []): string {
  return trace.machine
    ? renderMachineTrace(machineTraceOf(trace), options, notes)
    : renderProtocolTrace(trace, options, notes)
}
