/** Parses and validates a trace file. */
import { TRACE_FORMAT, TRACE_VERSION, type Trace } from '../trace.js'
import { TraceFileError } from './error.js'
import { briefJson, type FileProblem, locateProblems } from './location.js'
import { referenceFindings } from './references.js'
import { shapeFindings } from './shape.js'
import { parseJson } from './syntax.js'

/**
 * Parses a trace; `fileName` is used only in messages. Throws `TraceFileError` if the text is invalid or truncated
 * JSON, has another format or version, violates `trace.schema.json`, or refers to unknown messages, nodes or clients.
 */
export function parseTrace(text: string, fileName: string): Trace {
  const value = parseJson(text, fileName)
  // Each check relies on the previous one, so stop at the first that fails.
  for (const findings of [formatFindings, versionFindings, shapeFindings]) reject(text, fileName, findings(value))
  const trace = value as Trace
  reject(text, fileName, referenceFindings(trace))
  return trace
}

function reject(text: string, fileName: string, findings: readonly FileProblem[]): void {
  if (findings.length > 0) throw new TraceFileError(fileName, locateProblems(text, findings))
}

function formatFindings(value: unknown): FileProblem[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    return [{ path: [], text: `expected a trace, which is an object, got ${briefJson(value)}` }]
  }
  const format: unknown = (value as Readonly<Record<string, unknown>>).format
  if (format === TRACE_FORMAT) return []
  const hint = 'this is not a trace; `faultline check --out <dir>` writes traces, `faultline history` reads histories'
  return [{ path: ['format'], text: `expected "format": "${TRACE_FORMAT}", got ${briefJson(format)} — ${hint}` }]
}

function versionFindings(value: unknown): FileProblem[] {
  const version: unknown = (value as Readonly<Record<string, unknown>>).version
  if (version === TRACE_VERSION) return []
  const expected = `expected version ${TRACE_VERSION} of the trace format, the one this Faultline understands`
  return [{ path: ['version'], text: `${expected}, got ${briefJson(version)} — ${versionHint(version)}` }]
}

function versionHint(version: unknown): string {
  if (typeof version !== 'number') return 'the file was not written by Faultline'
  return version > TRACE_VERSION
    ? 'a newer Faultline wrote the file: upgrade, or find the counterexample again with `faultline check`'
    : 'an older Faultline wrote the file: find the counterexample again with `faultline check`'
}
