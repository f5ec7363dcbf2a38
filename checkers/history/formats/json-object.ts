/** Parses JSON objects from logs without losing integer precision, and locates syntax errors. */
import { findNodeAtLocation, type ParseError, parse, parseTree, printParseErrorCode } from 'jsonc-parser'
import { isList, type Value } from '../../../kernel/base/index.js'
import { DEPTH_MAX } from '../edn.js'
import type { HistoryError } from '../error.js'
import { malformedError, type Source, type SourceLine } from '../source.js'
import { type DuplicateKey, duplicateKeyProblem, findDuplicateKeys } from './duplicate-keys.js'

export type JsonObject = { readonly [field: string]: Value }

const token = /"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g

export interface ParsedJson {
  readonly value: Value
  /** The repeated keys of which `value` has only the last. */
  readonly ambiguous: readonly DuplicateKey[]
}

/**
 * Parses JSON. Integers that a double cannot hold, such as 64-bit ids, become decimal strings. The rows of a query
 * become pairs if their map repeats a key.
 */
export const parseHistoryJson = (text: string): ParsedJson => withAllRows(text, JSON.parse(exact(text)) as Value)

/** Like `parseHistoryJson`, for a text whose repeated keys are checked elsewhere. */
export const parseExact = (text: string): Value => parseHistoryJson(text).value

function withAllRows(text: string, value: Value): ParsedJson {
  const duplicates = findDuplicateKeys(text, value)
  if (duplicates === undefined) return { value, ambiguous: [] }
  return { value: JSON.parse(exact(duplicates.withPairs)) as Value, ambiguous: duplicates.ambiguous }
}

function exact(text: string): string {
  return /\d{16}/.test(text) ? text.replace(token, (found) => (isTooLarge(found) ? `"${found}"` : found)) : text
}

function isTooLarge(found: string): boolean {
  return /^-?[1-9]\d{15,}$/.test(found) && !Number.isSafeInteger(Number(found))
}

/** Whether the text ends inside a bracket or string, which indicates truncation. */
export function isOpenAtEnd(text: string): boolean {
  const { deep, isOpen } = measureNesting(text)
  return isOpen && deep === undefined
}

export function isTooDeep(text: string): boolean {
  return measureNesting(text).deep !== undefined
}

/** `deep` is the offset at which nesting exceeds the limit. A recursive parser would overflow the stack there. */
function measureNesting(text: string): { readonly deep?: number; readonly isOpen: boolean } {
  let depth = 0
  for (let at = 0; at < text.length; at += 1) {
    const character = text[at]
    if (character === '"') {
      for (at += 1; at < text.length && text[at] !== '"'; at += 1) if (text[at] === '\\') at += 1
      if (at >= text.length) return { isOpen: true }
    } else if (character === '[' || character === '{') {
      depth += 1
      if (depth > DEPTH_MAX + 1) return { deep: at, isOpen: true }
    } else if (character === ']' || character === '}') depth -= 1
  }
  return { isOpen: depth > 0 }
}

/**
 * @param matters whether a repeated key could change the history. Loggers repeat fields of their own
 * @throws HistoryError for a non-object, excessive nesting or a repeated key that matters
 */
export function parseObject(
  source: Source,
  line: SourceLine,
  matters: (duplicate: DuplicateKey, object: JsonObject) => boolean,
): JsonObject {
  const { deep } = measureNesting(line.text)
  if (deep !== undefined)
    throw malformedError(source, line, deep, { expected: `values nested at most ${DEPTH_MAX} deep` })
  const { value, ambiguous } = parseLine(source, line)
  if (value === null || typeof value !== 'object' || isList(value)) {
    throw malformedError(source, line, line.text.search(/\S/), { expected: 'an object {…}' })
  }
  const duplicate = ambiguous.find((each) => matters(each, value))
  if (duplicate !== undefined) throw malformedError(source, line, duplicate.offset, duplicateKeyProblem(duplicate))
  return value
}

function parseLine(source: Source, line: SourceLine): ParsedJson {
  try {
    return parseHistoryJson(line.text)
  } catch {
    // A trailing comma is the only syntax error that is unambiguous.
    const options = { disallowComments: true, allowTrailingComma: true }
    const errors: ParseError[] = []
    parse(line.text, errors, options)
    const [first] = errors
    if (first === undefined) return withAllRows(line.text, parse(exact(line.text), [], options) as Value)
    const expected = `valid JSON (${errorCodeToWords(printParseErrorCode(first.error))})`
    throw malformedError(source, line, first.offset, { expected })
  }
}

function errorCodeToWords(code: string): string {
  return code.replace(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter}`).toLowerCase()
}

export function offsetOf(line: SourceLine, name: string): number {
  const root = parseTree(line.text)
  return (root && findNodeAtLocation(root, [name])?.offset) ?? 0
}

export function wrongField(
  source: Source,
  line: SourceLine,
  name: string,
  problem: { readonly expected: string; readonly got?: string; readonly hint?: string },
): HistoryError {
  return malformedError(source, line, offsetOf(line, name), problem)
}
