/** The types of option values. Each parses both a value of the library and a word of the command line. */
import { fileURLToPath } from 'node:url'
import type { Value } from '../../checkers/history/index.js'
import type { OutputKind } from '../platform/output-kinds.js'
import { parseShard, SHARD_SYNTAX, type Shard } from './shard.js'
import type { Duration, FaultLimits, MemoryLimit, PathOrUrl } from './types.js'

export interface OptionParser<Value> {
  /** Completes "expected option x to be …". */
  readonly expected: string
  /** Returns undefined for an invalid value. */
  readonly parse: (value: unknown) => Value | undefined
}

export interface WordParser<Value> {
  /** Stands for the word in help, such as `n` in `--runs <n>`. */
  readonly placeholder: string
  /** Returns undefined for an invalid word. `earlier` is the value so far, for a flag that may be repeated. */
  parse(text: string, earlier?: Value): Value | undefined
  /** The message for an invalid word. */
  readonly error?: string
}

/** What a command writes at the path that an option names. `destinations.ts` guards it. */
export type Destination =
  | {
      readonly kind: OutputKind
      /** Only its content can tell whether an existing file is this output, so the command calls `expectReplaceable`. */
      readonly isJudgedByCommand?: boolean
    }
  /** A folder, and those of its files that have fixed names. The others are named by an `OutputNamer`. */
  | { readonly files: Readonly<Record<string, OutputKind>> }

/** Planners get a `Value`. Callers of the library pass an `Input`. */
export interface OptionType<Value, Input = Value> extends OptionParser<Value> {
  /** Absent if the flag takes no value. */
  readonly word?: WordParser<Value>
  /** Parses the value that a shard recorded. Default: the library's parser. */
  readonly recorded?: OptionParser<Value>
  /** Converts a value back, for a job on Spark. Default: the value is also an input. */
  toInput?(value: Value): Input
  /** Present if the value is a path to write to. */
  readonly destination?: Destination
}

const DURATION_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 }
const SIZE_BYTES: Readonly<Record<string, number>> = { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 }
/** A worker cannot start with less. */
const MEMORY_MIN_BYTES = 16 * 2 ** 20

export const isNonEmptyText = (value: unknown): value is string => typeof value === 'string' && value !== ''

export const isPlainObject = (value: unknown): value is Record<string, unknown> =>
  Object.prototype.toString.call(value) === '[object Object]' && !(Symbol.iterator in (value as object))

export function isLosslessJson(value: unknown): boolean {
  if (Array.isArray(value)) return value.every(isLosslessJson)
  if (isPlainObject(value)) return Object.values(value).every((field) => field === undefined || isLosslessJson(field))
  return value === null || typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value)
}

/** Parses JSON, and falls back to treating the input as an unquoted string. */
export function parseJsonOrText<T = Value>(text: string): T {
  try {
    return JSON.parse(text) as T
  } catch {
    return text as T
  }
}

export const accepting = <T>(expected: string, isValid: (value: unknown) => boolean): OptionParser<T> => ({
  expected,
  parse: (value) => (isValid(value) ? (value as T) : undefined),
})

function toPath(value: unknown): string | undefined {
  if (value instanceof URL) return value.protocol === 'file:' ? fileURLToPath(value) : undefined
  if (!isNonEmptyText(value)) return undefined
  return value.startsWith('file://') ? fileURLToPath(value) : value
}

function toPaths(value: unknown): readonly string[] | undefined {
  const paths = [value].flat().map(toPath)
  return paths.length > 0 && paths.every(isNonEmptyText) ? paths : undefined
}

/** Takes a number, or a text that `syntax` splits into an amount and a unit. */
function toQuantity(value: unknown, syntax: RegExp, units: typeof DURATION_MS, least: number): number | undefined {
  const [, amount, unit = ''] = typeof value === 'string' ? (syntax.exec(value) ?? []) : []
  const total = amount === undefined ? value : Number(amount) * units[unit.toLowerCase()]!
  return typeof total === 'number' && Number.isFinite(total) && total >= least ? total : undefined
}

const toMilliseconds = (value: unknown) => toQuantity(value, /^(\d+(?:\.\d+)?)(ms|s|m|h)$/, DURATION_MS, 0)
const toBytes = (value: unknown) => toQuantity(value, /^(\d+(?:\.\d+)?)([kmg])b?$/i, SIZE_BYTES, MEMORY_MIN_BYTES)

function toBudgets(value: unknown): Readonly<Record<string, number>> | undefined {
  if (!isPlainObject(value)) return undefined
  const limits = Object.entries(value).filter(([, limit]) => limit !== undefined)
  if (!limits.every(([, limit]) => limit === null || typeof limit === 'number')) return undefined
  return Object.fromEntries(limits.map(([name, limit]) => [name, (limit as number | null) ?? Infinity]))
}

/** Any text. Its meaning is validated where it is used, so `Input` only guides the caller. */
const textAs = <Input = string>(placeholder: string): OptionType<string, Input> => ({
  ...accepting('a non-empty string', isNonEmptyText),
  word: { placeholder, parse: (text) => text },
})

const pathAs = (placeholder: string): OptionType<string, PathOrUrl> => ({
  expected: 'a path or a file URL',
  parse: toPath,
  word: { placeholder, parse: (text) => text || undefined, error: 'Expected a path, got nothing.' },
})

const outputFile = (kind: OutputKind, { isJudgedByCommand = false } = {}): OptionType<string, PathOrUrl> => ({
  ...pathAs('file'),
  destination: { kind, isJudgedByCommand },
})

const folderWith = (files: Readonly<Record<string, OutputKind>>): OptionType<string, PathOrUrl> => ({
  ...pathAs('dir'),
  destination: { files },
})

/** An array in the library, and a flag that may be repeated on the command line. */
const listOf = ({ word }: OptionType<string, unknown>): OptionType<readonly string[]> => ({
  ...accepting('an array of strings', (value) => Array.isArray(value) && value.every(isNonEmptyText)),
  word: { ...word!, parse: (text, earlier = []) => (word!.parse(text) === undefined ? undefined : [...earlier, text]) },
})

/** Planners get the JSON text. */
const jsonAs = <Input>(placeholder: string): OptionType<string, Input> => ({
  ...textAs(placeholder),
  expected: 'a JSON value',
  parse: (value) => (isLosslessJson(value) ? JSON.stringify(value) : undefined),
  recorded: textAs(placeholder),
  toInput: parseJsonOrText,
})

/** The limits are inclusive. */
function integer(least: number, most: number): OptionType<number> {
  const isValid = (value: unknown) => Number.isInteger(value) && Number(value) >= least && Number(value) <= most
  const expected = `a whole number from ${least} to ${most}`
  const parse = (text: string) => (/^-?\d+$/.test(text) && isValid(Number(text)) ? Number(text) : undefined)
  return { ...accepting(expected, isValid), word: { placeholder: 'n', parse, error: `Expected ${expected}.` } }
}

function oneOf<const Choice extends string>(choices: readonly Choice[], placeholder = 'name'): OptionType<Choice> {
  const parser = accepting<Choice>(`one of ${choices.join(', ')}`, (value) => choices.includes(value as Choice))
  return { ...parser, word: { placeholder, parse: parser.parse, error: `Allowed choices are ${choices.join(', ')}.` } }
}

const boolean: OptionType<boolean> = accepting('true or false', (value) => typeof value === 'boolean')

/** In milliseconds. */
const duration: OptionType<number, Duration> = {
  expected: "milliseconds or a duration such as '30s'",
  parse: toMilliseconds,
  word: { placeholder: 'duration', parse: toMilliseconds, error: 'Expected a duration such as 30s, 5m or 1h.' },
}

/** In bytes. */
const memory: OptionType<number, MemoryLimit> = {
  expected: "at least 16 MB, in bytes or as a size such as '512m'",
  parse: toBytes,
  word: { placeholder: 'size', parse: toBytes, error: 'Expected a size of at least 16m, such as 512m or 2g.' },
}

const faults: OptionType<Readonly<Record<string, number>>, FaultLimits> = {
  expected: 'budgets such as { crash: 1, loss: null }',
  parse: toBudgets,
  word: {
    placeholder: 'json',
    parse: (text) => toBudgets(parseJsonOrText(text)),
    error: 'Expected a JSON object of budgets such as {"crash":1,"loss":2}; null lifts a limit.',
  },
}

function toBounds(value: unknown): Readonly<Record<string, number>> | undefined {
  const budgets = toBudgets(value)
  return budgets && Object.keys(budgets).every((name) => name === 'timeout' || name === 'giveUp') ? budgets : undefined
}

const bounds: OptionType<Readonly<Record<string, number>>, Partial<Pick<FaultLimits, 'timeout' | 'giveUp'>>> = {
  expected: 'bounds such as { timeout: 1, giveUp: 0 }',
  parse: toBounds,
  word: {
    placeholder: 'json',
    parse: (text) => toBounds(parseJsonOrText(text)),
    error:
      'Expected a JSON object with the bounds timeout or giveUp, such as {"timeout":1}; faults belong in --faults.',
  },
}

/** One word of the command line, or several. */
const words: OptionType<readonly string[], PathOrUrl | readonly PathOrUrl[]> = {
  ...listOf(pathAs('path')),
  expected: 'a name or a path, or a non-empty array of them',
  parse: toPaths,
}

/** Its input is declared by `ShardOptions`, which selects an overload. */
const shard: OptionType<Shard, never> = {
  expected: SHARD_SYNTAX,
  parse: parseShard,
  word: { placeholder: 'index/count', parse: parseShard, error: `Expected ${SHARD_SYNTAX}.` },
}

export const optionTypes = {
  ...{ boolean, integer, oneOf, duration, memory, faults, bounds, words, shard, textAs, pathAs, jsonAs, listOf },
  text: textAs('name'),
  /** A path to read. */
  path: pathAs('path'),
  /** Paths to write. */
  ...{ outputFile, folderWith, folder: folderWith({}) },
  object: accepting<Record<string, unknown>>('an object', isPlainObject),
}
