/**
 * Fast path for typical events: known fields, plain strings and short values. It works on bytes and allocates no event
 * objects. It never throws or guesses: unexpected input falls back to the format's text reader, which reports any
 * error.
 */

import type { Value } from '../../../kernel/base/index.js'
import { ABSENT, type EventTable } from '../table.js'
import { digitsOf, Times } from '../time.js'
import { decodeUtf8, previewText } from './encoding.js'
import type { Notation } from './forms.js'
import { NO_CODE, TokenCodes } from './tokens.js'

const code = (text: string) => text.charCodeAt(0)
const [BLANK, QUOTE, COLON, COMMA, MINUS] = [32, code('"'), code(':'), code(','), code('-')]
const [OPEN_MAP, CLOSE_MAP, OPEN_LIST, CLOSE_LIST] = [code('{'), code('}'), code('['), code(']')]
const [ESCAPE, COMMENT, TAG, OPEN_ROUND, CLOSE_ROUND] = [code('\\'), code(';'), code('#'), code('('), code(')')]
const [ZERO, NINE, NIL_FIRST] = [code('0'), code('9'), code('n')]
const bytesOf = (text: string) => new TextEncoder().encode(text)

const FIELDS = ['process', 'type', 'f', 'value', 'key', 'time', 'index', 'node', 'error'] as const
const FIELD_BYTES = FIELDS.map(bytesOf)
const [PROCESS, TYPE, F, VALUE, KEY, TIME, INDEX, NODE, ERROR] = [0, 1, 2, 3, 4, 5, 6, 7, 8]
const REQUIRED = (1 << PROCESS) | (1 << TYPE) | (1 << F)
/** Fields in which nil means absent. In JSON this also applies to the key. */
const OPTIONAL = (1 << TIME) | (1 << INDEX) | (1 << NODE) | (1 << ERROR)
const TYPE_BYTES = ['invoke', 'ok', 'fail', 'info'].map(bytesOf)
const OK = 1
/** Maximum token length in bytes. Longer values fall back to the text reader. */
const TOKEN_MAX = 256

interface ScannerOptions {
  readonly notation: Notation
  /** Parses a short token as a value or a name. May throw. */
  readonly parse: (text: string, isName: boolean) => Value
  /** Whether a field is unrelated to events, so that its content can be ignored. Default: no field is. */
  readonly isForeign?: (name: string) => boolean
}

export class EventScanner {
  type = 0
  process = 0
  name = 0
  value = ABSENT
  key = ABSENT
  time = Number.NaN
  index = -1
  node = ABSENT
  error = ABSENT
  /** Shared with the text reader. */
  readonly times = new Times()
  readonly #isEdn: boolean
  readonly #nil: Uint8Array
  readonly #nilMeansAbsent: number
  readonly #parse: ScannerOptions['parse']
  readonly #isForeign: (name: string) => boolean
  readonly #otherFields = new TokenCodes()
  /** Named clients, by spelling. */
  readonly #clients = new TokenCodes()
  /** Equal names must always share a code. For values, sharing is best effort. */
  readonly #names = new TokenCodes()
  readonly #values = new TokenCodes()

  constructor(
    readonly table: EventTable,
    { notation, parse, isForeign = () => false }: ScannerOptions,
  ) {
    this.#isEdn = notation === 'edn'
    this.#nil = bytesOf(this.#isEdn ? 'nil' : 'null')
    this.#nilMeansAbsent = this.#isEdn ? OPTIONAL : OPTIONAL | (1 << KEY)
    this.#parse = parse
    this.#isForeign = isForeign
  }

  /** Returns whether the bytes are one regular event. If so, the scanner's fields hold it. */
  scan(bytes: Uint8Array, start: number, end: number): boolean {
    this.value = ABSENT
    this.key = ABSENT
    this.time = Number.NaN
    this.index = -1
    this.node = ABSENT
    this.error = ABSENT
    let seen = 0
    let hasOtherFields = false
    let at = this.#blank(bytes, start, end)
    if (bytes[at] !== OPEN_MAP) return false
    at = this.#blank(bytes, at + 1, end)
    while (at < end && bytes[at] !== CLOSE_MAP) {
      const nameEnd = this.#nameEnd(bytes, at, end)
      if (nameEnd === -1) return false
      const field = fieldOf(bytes, at + 1, nameEnd)
      if (field === -1 ? !this.#isOther(bytes, at + 1, nameEnd) : seen & (1 << field)) return false
      if (field === -1) hasOtherFields = true
      else seen |= 1 << field
      at = this.#isEdn ? nameEnd : this.#blank(bytes, nameEnd + 1, end)
      if (!this.#isEdn) {
        if (bytes[at] !== COLON) return false
        at += 1
      }
      at = this.#blank(bytes, at, end)
      const valueEnd = tokenEnd(bytes, at, end)
      if (valueEnd === -1 || !this.#take(field, bytes, at, valueEnd)) return false
      at = this.#blank(bytes, valueEnd, end)
      if (this.#isEdn || bytes[at] === CLOSE_MAP) continue
      if (bytes[at] !== COMMA) return false
      at = this.#blank(bytes, at + 1, end)
      if (bytes[at] === CLOSE_MAP) return false
    }
    if (at >= end || (seen & REQUIRED) !== REQUIRED) return false
    // The text reader decides whether the error contradicts the type.
    if (this.type === OK && this.error !== ABSENT) return false
    // It also looks for the reason of a failure in the other fields.
    if (this.type > OK && hasOtherFields) return false
    return this.#blank(bytes, at + 1, end) === end
  }

  /** Registers a name that the table already has as a client, so that its later events can be scanned. */
  registerClient(spelled: string, name: string): void {
    const token = bytesOf(spelled)
    if (this.#clients.codeOf(token, 0, token.length) === NO_CODE) this.#clients.learn(token, this.table.codeOf(name))
  }

  push(line: number): void {
    this.table.push(this.type, this.process, this.name, this.value, this.key, this.node, this.error, line)
    // Passing a double boxes it, so skip the call when there is no time.
    if (!Number.isNaN(this.time)) this.table.setTime(this.time)
  }

  #blank(bytes: Uint8Array, from: number, end: number): number {
    let at = from
    while (at < end && (bytes[at]! <= BLANK ? bytes[at] !== 0 : this.#isEdn && bytes[at] === COMMA)) at += 1
    return at
  }

  #nameEnd(bytes: Uint8Array, from: number, end: number): number {
    if (bytes[from] !== (this.#isEdn ? COLON : QUOTE)) return -1
    let at = from + 1
    while (at < end && bytes[at]! >= 97 && bytes[at]! <= 122) at += 1
    while (at < end && bytes[at]! > BLANK && bytes[at] !== QUOTE && bytes[at] !== ESCAPE) at += 1
    if (at >= end) return -1
    return this.#isEdn ? (bytes[at]! <= BLANK ? at : -1) : bytes[at] === QUOTE ? at : -1
  }

  #isOther(bytes: Uint8Array, start: number, end: number): boolean {
    const known = this.#otherFields.codeOf(bytes, start, end)
    if (known !== NO_CODE) return known === 1
    const name = bytes.slice(start, end)
    const isForeign = this.#isForeign(previewText(name))
    this.#otherFields.learn(name, isForeign ? 1 : 0)
    return isForeign
  }

  #take(field: number, bytes: Uint8Array, start: number, end: number): boolean {
    const mayBeNil = bytes[start] === NIL_FIRST && this.#nilMeansAbsent & (1 << field)
    if (mayBeNil && bytesEqual(this.#nil, bytes, start, end)) return true
    switch (field) {
      case -1:
        return bytes[start] === QUOTE || this.#isValue(bytes.subarray(start, end))
      case TYPE:
        return this.#takeType(bytes, start, end)
      case PROCESS: {
        const process = smallInteger(bytes, start, end)
        this.process = Number.isNaN(process) ? this.#clients.codeOf(bytes, start, end) : process * 2 + 1
        return this.process >= 0
      }
      case INDEX:
        this.index = digitsOf(bytes, start, end)
        return this.index >= 0 && (bytes[start] !== ZERO || end - start === 1)
      case TIME:
        this.time = this.times.ofBytes(bytes, start, end)
        return !Number.isNaN(this.time)
      case VALUE:
        this.value = this.#code(bytes, start, end)
        return this.value !== ABSENT
      case KEY:
        this.key = this.#code(bytes, start, end)
        return this.key !== ABSENT
      case F:
        this.name = this.#textCode(bytes, start, end)
        return this.name !== ABSENT && end - start > (this.#isEdn && bytes[start] === COLON ? 1 : 2)
      case NODE:
        this.node = this.#textCode(bytes, start, end)
        return this.node !== ABSENT
      case ERROR:
        this.error = this.#textCode(bytes, start, end)
        return this.error !== ABSENT
      default:
        return false
    }
  }

  #takeType(bytes: Uint8Array, start: number, end: number): boolean {
    const isText = bytes[start] === QUOTE
    if (this.#isEdn ? bytes[start] !== COLON : !isText) return false
    this.type = TYPE_BYTES.findIndex((type) => bytesEqual(type, bytes, start + 1, isText ? end - 1 : end))
    return this.type !== -1
  }

  #textCode(bytes: Uint8Array, start: number, end: number): number {
    if (bytes[start] !== QUOTE && (!this.#isEdn || bytes[start] !== COLON)) return ABSENT
    if (end - start > TOKEN_MAX) return ABSENT
    const known = this.#names.codeOf(bytes, start, end)
    return known === NO_CODE ? this.#learn(this.#names, bytes.subarray(start, end)) : known
  }

  #code(bytes: Uint8Array, start: number, end: number): number {
    const integer = smallInteger(bytes, start, end)
    if (!Number.isNaN(integer)) return integer * 2 + 1
    if (end - start > TOKEN_MAX) return ABSENT
    const known = this.#values.codeOf(bytes, start, end)
    return known === NO_CODE ? this.#learn(this.#values, bytes.subarray(start, end)) : known
  }

  #learn(codes: TokenCodes, token: Uint8Array): number {
    const code = this.#newCode(token, codes === this.#names)
    codes.learn(token, code)
    return code
  }

  #isValue(token: Uint8Array): boolean {
    try {
      this.#parse(decodeUtf8(token), false)
      return true
    } catch {
      return false
    }
  }

  #newCode(token: Uint8Array, isName: boolean): number {
    try {
      const value = this.#parse(decodeUtf8(token), isName)
      return isName || typeof value !== 'string' ? this.table.codeOf(value) : this.table.fresh(value)
    } catch {
      return ABSENT
    }
  }
}

/** Field index by first letter. Two fields start with `t`. */
const FIELD_BY_LETTER = new Int8Array(128).fill(-1)
for (const [field, name] of FIELDS.entries()) FIELD_BY_LETTER[name.charCodeAt(0)] = field

function fieldOf(bytes: Uint8Array, start: number, end: number): number {
  const first = FIELD_BY_LETTER[bytes[start]!] ?? -1
  if (first === -1) return -1
  const field = first === TIME && bytes[start + 1] === FIELD_BYTES[TYPE]![1] ? TYPE : first
  return bytesEqual(FIELD_BYTES[field]!, bytes, start, end) ? field : -1
}

function bytesEqual(expected: Uint8Array, bytes: Uint8Array, start: number, end: number): boolean {
  if (expected.length !== end - start) return false
  for (let i = 0; i < expected.length; i += 1) if (expected[i] !== bytes[start + i]) return false
  return true
}

/** Returns the end of the value at `start`, or −1 if that requires the full parser. */
function tokenEnd(bytes: Uint8Array, start: number, end: number): number {
  let depth = 0
  for (let at = start; at < end; at += 1) {
    const byte = bytes[at]!
    if (byte === QUOTE) {
      at = textEnd(bytes, at, end)
      if (at === -1) return -1
      if (depth === 0) return at + 1
    } else if (byte === OPEN_LIST || byte === OPEN_MAP || byte === OPEN_ROUND) depth += 1
    else if (byte === CLOSE_LIST || byte === CLOSE_MAP || byte === CLOSE_ROUND) {
      if (depth === 0) return at === start ? -1 : at
      depth -= 1
      if (depth === 0) return at + 1
    } else if (depth === 0 && (byte <= BLANK || byte === COMMA)) return at === start ? -1 : at
    else if (byte === COMMENT || byte === ESCAPE || byte === TAG) return -1
  }
  return -1
}

/** Finds the closing quote of a string without escapes. */
function textEnd(bytes: Uint8Array, start: number, end: number): number {
  let at = start + 1
  while (at < end && bytes[at] !== QUOTE && bytes[at] !== ESCAPE && bytes[at]! >= BLANK) at += 1
  return at < end && bytes[at] === QUOTE ? at : -1
}

/** Parses an integer of at most nine digits that is valid in both notations; otherwise NaN. */
function smallInteger(bytes: Uint8Array, start: number, end: number): number {
  const isNegative = bytes[start] === MINUS
  const first = isNegative ? start + 1 : start
  const digits = end - first
  if (digits < 1 || digits > 9 || (bytes[first] === ZERO && (digits > 1 || isNegative))) return Number.NaN
  let value = 0
  for (let at = first; at < end; at += 1) {
    const byte = bytes[at]!
    if (byte < ZERO || byte > NINE) return Number.NaN
    value = value * 10 + byte - ZERO
  }
  return isNegative ? -value : value
}
