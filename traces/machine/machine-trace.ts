/**
 * The trace format of plain machines: a sequence of states. It is separate because a machine has no nodes, messages or
 * clients; the protocol trace parser rejects it by its `format`. The JSON Schema is `machine-trace.schema.json`.
 */

import type { Json } from '../../kernel/index.js'
import type { ExplanationSentence } from '../explanation/index.js'
import { TraceFileError } from '../file/error.js'
import { briefJson, type FileProblem, locateProblems } from '../file/location.js'
import { machineShapeFindings } from '../file/shape.js'
import { parseJson } from '../file/syntax.js'
import type { TraceProperty } from '../property.js'
import type { TraceOrigin } from '../trace.js'

export const MACHINE_TRACE_FORMAT = 'faultline-machine-trace'
export const MACHINE_TRACE_VERSION = 1

export interface MachineTraceFile {
  readonly format: typeof MACHINE_TRACE_FORMAT
  readonly version: typeof MACHINE_TRACE_VERSION
  readonly machine: string
  readonly modelFile: string | null
  readonly config: { readonly name: string | null; readonly value: Json }
  readonly property: TraceProperty
  /** Present if the steps do not violate the property, as in a witness or a manual run. */
  readonly verdict?: 'holds'
  /** `shortest`: no shorter run violates the property. `1-minimal`: no single step can be removed. */
  readonly minimality: 'shortest' | '1-minimal' | 'unshrunk'
  readonly searched: { readonly states: number }
  /** Present for random and manual runs, absent for an exhaustive search. */
  readonly origin?: TraceOrigin
  /** The initial state, then each later state with the action that led to it. */
  readonly steps: readonly MachineTraceStep[]
  readonly why: readonly string[]
  /** The sentences of `why` with their citations as data. */
  readonly explanation?: readonly ExplanationSentence[]
  /** The states after index `start` repeat forever. If it is the last index, the run stays in that state. */
  readonly lasso?: { readonly start: number }
}

export interface MachineTraceStep {
  readonly action: string | null
  /** What `choose` returned in this step, in order. Absent if a search took the step, which `state` then identifies. */
  readonly choices?: readonly { readonly label: string; readonly option: Json; readonly repeat?: number }[]
  readonly state: { readonly [variable: string]: Json }
  /** What a refined machine does in this step. */
  readonly details?: readonly string[]
}

export function isMachineTrace(text: string): boolean {
  try {
    const value = JSON.parse(text) as { readonly format?: unknown } | null
    return value?.format === MACHINE_TRACE_FORMAT
  } catch {
    return false
  }
}

/** Throws `TraceFileError` for another version, a schema violation, or a step without an action. */
export function parseMachineTrace(text: string, fileName: string): MachineTraceFile {
  const value = parseJson(text, fileName)
  for (const findings of [versionFindings, machineShapeFindings, stepFindings]) {
    const found = findings(value)
    if (found.length > 0) throw new TraceFileError(fileName, locateProblems(text, found))
  }
  return value as MachineTraceFile
}

function versionFindings(value: unknown): FileProblem[] {
  const { version } = value as { readonly version?: unknown }
  if (version === MACHINE_TRACE_VERSION) return []
  const expected = `expected version ${MACHINE_TRACE_VERSION} of a machine's trace, the one this Faultline understands`
  return [{ path: ['version'], text: `${expected}, got ${briefJson(version)}` }]
}

function stepFindings(value: unknown): FileProblem[] {
  const { steps, lasso } = value as MachineTraceFile
  const odd = steps.flatMap(({ action }, i): FileProblem[] => {
    if ((action === null) === (i === 0)) return []
    const expected = i === 0 ? 'no action (null) for the initial state' : 'the name of an action'
    return [{ path: ['steps', i, 'action'], text: `expected ${expected}, got ${briefJson(action)}` }]
  })
  if (lasso === undefined || lasso.start < steps.length) return odd
  const states = `the number of a state (0 to ${steps.length - 1})`
  return [...odd, { path: ['lasso', 'start'], text: `expected ${states}, got ${lasso.start}` }]
}

/** Formats the trace with one state per line and a final newline. */
export function formatMachineTrace(trace: MachineTraceFile): string {
  const { format, version, machine, modelFile, config, property, verdict, minimality, searched, origin, ...run } = trace
  const { steps, why, explanation, lasso } = run
  const found = { property, verdict, minimality, searched, origin }
  const fields = { format, version, machine, modelFile, config, ...found, steps, why, explanation, lasso }
  const lines = Object.entries(fields).flatMap(([name, value]) => {
    if (value === undefined) return []
    const items = Array.isArray(value) ? value.map((item) => `    ${JSON.stringify(item)}`).join(',\n') : undefined
    const text = items === undefined ? JSON.stringify(value) : items === '' ? '[]' : `[\n${items}\n  ]`
    return [`  ${JSON.stringify(name)}: ${text}`]
  })
  return `{\n${lines.join(',\n')}\n}\n`
}
