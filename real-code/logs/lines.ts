/** Applies a mapping to the records of a log, and refuses a line that would match more than its author meant. */
import { isImmutable } from 'immutable'
import { hasPlainPrototype, stringifyThrown, suggestName, UsageError } from '../../kernel/base/index.js'
import { rememberSecretsIn } from '../../kernel/base/secrets/index.js'
import { describeValue } from '../../kernel/value/index.js'
import type { LogLine, LogOptions, MachineLogLine } from '../../properties/kinds/logs/index.js'
import type { LogFile } from './records.js'
import { isObject } from './values.js'

/** The fields of a line, or of a pattern in `unlogged`, for either kind of model. */
export type StepFields = Partial<LogLine> & MachineLogLine

export interface Line {
  readonly fields: StepFields
  readonly file: string
  readonly number: number
  readonly text: string
  /** Whether the file may have ended before the further records of this step. */
  readonly mayBeIncomplete: boolean
}

export interface Log {
  /** Each is in order. Nothing is known about the order of lines in different ones, except from their times. */
  readonly sequences: readonly (readonly Line[])[]
  /** The number of records that the mapping skipped, by reason. */
  readonly skipped: ReadonlyMap<string, number>
}

export const locationOf = ({ file, number }: Pick<Line, 'file' | 'number'>): string => `${file}:${number}`

const EVENT_FIELDS = ['node', 'type', 'from', 'message', 'timer', 'operation', 'choice', 'unsynced', 'by']
const ACTION_FIELDS = ['action', 'parameters', 'choices']
const SHARED_FIELDS = ['state', 'sameStep', 'order']

export const FIELD_NAMES = {
  protocol: {
    unlogged: EVENT_FIELDS,
    line: [...EVENT_FIELDS, 'client', 'time', 'sent', 'completed', ...SHARED_FIELDS],
  },
  machine: { unlogged: ACTION_FIELDS, line: [...ACTION_FIELDS, 'node', ...SHARED_FIELDS] },
}

type Shape = readonly [expected: string, test: (value: unknown) => boolean]

const OBJECT: Shape = ['an object', (value) => isObject(value) && !Array.isArray(value)]
const OBJECTS: Shape = ['an array of objects', (value) => Array.isArray(value) && value.every(OBJECT[1])]
const TEXT: Shape = ['a string', (value) => typeof value === 'string']
const FLAG: Shape = ['true or false', (value) => typeof value === 'boolean']

const SHAPES: Readonly<Record<string, Shape>> = {
  ...{ message: OBJECT, operation: OBJECT, state: OBJECT, choices: OBJECT, sent: OBJECTS, completed: OBJECTS },
  ...{ node: TEXT, from: TEXT, client: TEXT, action: TEXT, choice: TEXT, sameStep: FLAG, unsynced: FLAG },
  parameters: ['an array', Array.isArray],
  order: ['a number', Number.isFinite],
  time: ['a whole number of ticks', (value) => Number.isInteger(value) && (value as number) >= 0],
}

/** Returns what is wrong with a line or a pattern, if anything. */
export function findFieldProblem(given: object, names: readonly string[]): string | undefined {
  for (const [name, value] of Object.entries(given)) {
    if (!names.includes(name)) return `expected the fields of a step, got ${name}; ${suggestName(name, names)}`
    const flaw = name === 'order' ? undefined : findWildcard(value)
    if (flaw !== undefined) return `expected a value for ${name}${flaw.path}, got ${flaw.got}`
    const shape = SHAPES[name]
    if (shape !== undefined && !shape[1](value))
      return `expected ${name} to be ${shape[0]}, got ${describeValue(value)}`
  }
  return undefined
}

/** Finds a part of a value that cannot be compared exactly. */
function findWildcard(value: unknown): { readonly path: string; readonly got: string } | undefined {
  if (value === undefined || Number.isNaN(value))
    return { path: '', got: `${value}; does the record lack that field? Leave a field out to let it match anything` }
  if (Number.isInteger(value) && !Number.isSafeInteger(value))
    return { path: '', got: 'a number beyond 2^53, whose last digits are lost; log it as a string' }
  if (!isObject(value) || isImmutable(value)) return undefined
  if (!Array.isArray(value) && !hasPlainPrototype(value))
    return { path: '', got: `${describeValue(value)}, which has no fields to compare; give an array or a plain object` }
  for (const key in value) {
    const flaw = findWildcard(value[key])
    if (flaw !== undefined) return { ...flaw, path: `.${key}${flaw.path}` }
  }
  return undefined
}

export function mapLog(
  files: readonly LogFile[],
  { line: translate = (record) => record, ordered }: Pick<LogOptions, 'line' | 'ordered'>,
  names: readonly string[],
): Log {
  const [sequences, skipped] = [new Map<unknown, Line[]>(), new Map<string, number>()]
  for (const { name: file, texts, numbers } of files)
    for (const [i, text] of texts.entries()) {
      const number = numbers[i]!
      const fields = mapRecord(text, (record) => translate(record, file), names, { file, number })
      if (typeof fields === 'string') skipped.set(fields, (skipped.get(fields) ?? 0) + 1)
      else
        sequences
          .getOrInsertComputed(ordered === 'node' ? fields.node : file, () => [])
          .push({ fields, file, number, text, mayBeIncomplete: false })
    }
  return { sequences: [...sequences.values()].map((lines) => joinSteps(sorted(lines))), skipped }
}

function mapRecord(
  text: string,
  translate: (record: unknown) => unknown,
  names: readonly string[],
  location: Pick<Line, 'file' | 'number'>,
): StepFields | string {
  let [record, given]: unknown[] = []
  const refuse = (problem: string): UsageError => {
    rememberSecretsIn(record)
    return new UsageError(`${locationOf(location)}: ${problem}`)
  }
  try {
    record = JSON.parse(text)
  } catch (error) {
    // The parser's message quotes the line, in which no secret can be recognised.
    const position = /at position (\d+)/.exec((error as Error).message)?.[1]
    const where = position === undefined ? '' : ` at column ${Number(position) + 1}`
    throw refuse(`expected one JSON value in each line, got a line that is damaged${where}`)
  }
  try {
    given = translate(record)
  } catch (error) {
    throw refuse(`the mapping threw: ${stringifyThrown(error)}`)
  }
  if (typeof given === 'string') return given
  if (!isObject(given) || !hasPlainPrototype(given))
    throw refuse(
      `expected the mapping to return a line, or a string with the reason to skip it, got ${describeValue(given)}`,
    )
  const problem = findFieldProblem(given, names)
  if (problem !== undefined) throw refuse(problem)
  // The search knows an operation by its identity, and a mapping may return one object for many lines.
  return isObject(given.operation) ? { ...given, operation: { ...given.operation } } : given
}

function sorted(lines: Line[]): Line[] {
  if (lines.every(({ fields }) => fields.order === undefined)) return lines
  const without = lines.find(({ fields }) => fields.order === undefined)
  if (without !== undefined)
    throw new UsageError(`${locationOf(without)}: expected an order, as in other lines, got none`)
  return lines.sort((a, b) => a.fields.order! - b.fields.order!)
}

const JOINED_FIELDS = ['node', 'sameStep', 'order', 'time', 'state', 'sent', 'completed']

function joinSteps(lines: Line[]): Line[] {
  if (!lines.some(({ fields }) => fields.sameStep)) return lines
  const [steps, latest] = [[] as Line[], new Map<unknown, number>()]
  for (const line of lines) {
    const { node, sameStep, state, sent, completed } = line.fields
    if (!sameStep) {
      latest.set(node, steps.push(line) - 1)
      continue
    }
    const [at, other] = [latest.get(node), Object.keys(line.fields).find((name) => !JOINED_FIELDS.includes(name))]
    if (at === undefined)
      throw new UsageError(`${locationOf(line)}: expected an earlier line of its node for sameStep, got none`)
    if (other !== undefined)
      throw new UsageError(`${locationOf(line)}: expected only state, sent or completed with sameStep, got ${other}`)
    const { fields } = steps[at]!
    const added = {
      ...(state && { state: { ...fields.state, ...state } }),
      ...(sent && { sent: [...(fields.sent ?? []), ...sent] }),
      ...(completed && { completed: [...(fields.completed ?? []), ...completed] }),
    }
    steps[at] = { ...steps[at]!, fields: { ...fields, ...added } }
  }
  for (const at of latest.values()) steps[at] = { ...steps[at]!, mayBeIncomplete: true }
  return steps
}

/** Throws `UsageError` unless the name is known. `where` is a line, or an option of the mapping. */
export function expectKnownName(where: Line | string, what: string, name: unknown, known: readonly string[]): void {
  if (known.includes(name as string)) return
  if (typeof where !== 'string') rememberSecretsIn(JSON.parse(where.text))
  const got = name === undefined ? 'none' : `${name}; ${suggestName(String(name), known)}`
  throw lineError(where, `expected ${what}, got ${got}`)
}

export const lineError = (where: Line | string, problem: string): UsageError =>
  new UsageError(`${typeof where === 'string' ? where : locationOf(where)}: ${problem}`)
