/**
 * The settings line of the native format, which names the history's object type and check.
 *
 *     {"process":"faultline","type":"info","f":"judge","value":{"model":"cas-register","initial":null}}
 *
 * It lets an excerpt from another format be checked like the original, without flags.
 */
import { isList, type Value } from '../../../kernel/base/index.js'
import type { FormatDefaults } from '../recorded.js'

export const WRITER = 'faultline'
const JUDGE = 'judge'
export const STOP_LINE = 'stop'

const validators: Readonly<Record<keyof FormatDefaults, (value: Value) => boolean>> = {
  check: (value) => typeof value === 'string',
  model: (value) => typeof value === 'string',
  initial: () => true,
  nil: (value) => value === 'wildcard' || value === 'absent',
  failedCas: (value) => value === 'constrains' || value === 'ignored',
  definition: (value) => value === 'adya' || value === 'biswas-enea',
  realTime: (value) => typeof value === 'boolean',
  unmodelled: (value) => typeof value === 'string',
  ambiguousOutcome: (value) => typeof value === 'string',
  splitClients: (value) => typeof value === 'boolean',
  unnamedClients: (value) => typeof value === 'boolean',
  recording: (value) => {
    const { notes } = Object(value) as { notes?: unknown }
    return Array.isArray(notes) && notes.every((note) => typeof note === 'string')
  },
  stopped: (value) => typeof value === 'string',
}

/** Formats the line that says why a recording is incomplete, including its newline. */
export function stoppedLine(reason: string): string {
  return `${JSON.stringify({ process: WRITER, type: 'info', f: STOP_LINE, value: reason })}\n`
}

/** Formats the settings line, including its newline. */
export function formatSettingsLine(defaults: FormatDefaults): string {
  return `${JSON.stringify({ process: WRITER, type: 'info', f: JUDGE, value: defaults })}\n`
}

const EXPECTED: Readonly<Record<keyof FormatDefaults, string>> = {
  check: '"check" to be the name of a checker',
  model: '"model" to be the name of a specification',
  initial: '"initial" to be a value',
  nil: '"nil" to be "wildcard" or "absent"',
  failedCas: '"failedCas" to be "constrains" or "ignored"',
  definition: '"definition" to be "adya" or "biswas-enea"',
  realTime: '"realTime" to be true or false',
  unmodelled: '"unmodelled" to be a text',
  ambiguousOutcome: '"ambiguousOutcome" to be a text',
  splitClients: '"splitClients" to be true or false',
  unnamedClients: '"unnamedClients" to be true or false',
  recording: '"recording" to be an object with a list of "notes"',
  stopped: '"stopped" to be a text',
}

/** Parses a settings line, or returns the invalid field and its expected value. */
export function parseSettingsLine(
  f: string,
  value: Value = null,
): FormatDefaults | { readonly field: 'f' | 'value'; readonly expected: string } {
  if (f !== JUDGE) return { field: 'f', expected: `the operation "${JUDGE}" of the process "${WRITER}"` }
  const names = Object.keys(validators).join(', ')
  if (value === null || typeof value !== 'object' || isList(value))
    return { field: 'value', expected: `an object with ${names}` }
  for (const [name, given] of Object.entries(value)) {
    if (!Object.hasOwn(validators, name)) return { field: 'value', expected: `only ${names}` }
    const known = name as keyof FormatDefaults
    if (!validators[known](given)) return { field: 'value', expected: EXPECTED[known] }
  }
  return value as FormatDefaults
}
