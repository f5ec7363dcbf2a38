/**
 * dbcop's JSON format: a list of sessions, each a list of transactions of events:
 *
 *     [[{"events":[{"Write":{"variable":0,"version":1}},{"Read":{"variable":1,"version":null}}],"committed":true}]]
 *
 * The list may be the `data` field of a metadata object. Events may be abbreviated as `["w",0,1]`.
 *
 * Semantics: a read without a version returns the initial value, as does a read of version 0 if no transaction wrote
 * it. Only session order is known.
 * Source: dbcop (github.com/rnbguy/dbcop), docs/history-format.md; the older fields are those of
 * github.com/amnore/dbcop.
 */

import { isList, showValue, type Value } from '../../../kernel/base/index.js'
import { decodeUtf8 } from '../bytes/encoding.js'
import { tooLong } from '../bytes/lines.js'
import { HistoryError } from '../error.js'
import type { HistoryFormat } from '../recorded.js'
import { allBytes, malformedError, type Source, sourceLocation, UNIT_BYTES_MAX } from '../source.js'
import type { Access, RecordedTransactions } from '../transactions.js'
import { DbcopTransactions } from './dbcop-transactions.js'
import { duplicateKeyProblem, findDuplicateKeys } from './duplicate-keys.js'
import { isTooDeep } from './json-object.js'
import { describeConflict } from './outcome-conflicts.js'

const TRANSACTION = /[\s[\],]*\{\s*"(events|committed|success)"\s*:/.source

export const dbcopJson: HistoryFormat = {
  name: 'dbcop-json',
  description: 'dbcop: JSON, [[{"events":[{"Write":{"variable":0,"version":1}}],"committed":true}]]',
  recognise: (head) =>
    new RegExp(`^\\s*\\[${TRANSACTION}`).test(head) ||
    (/^\s*\{/.test(head) && new RegExp(`"data"\\s*:\\s*\\[${TRANSACTION}`).test(head)),
  read,
}

function read(source: Source): RecordedTransactions {
  const text = decodeUtf8(allBytes({ ...source, chunks: limitSize(source) }), source.file)
  const lines = transactionLines(text)
  const transactions = new DbcopTransactions('dbcop-json', source)
  for (const [session, given] of parseSessions(source, text).entries()) {
    for (const transaction of items(given)) {
      const line = lines[transactions.length] ?? 1
      const fail = (expected: string, got: Value) => {
        throw new HistoryError({ place: sourceLocation(source, line, 1), expected, got: showValue(got) })
      }
      const { events, committed, success = committed } = fieldsOf(transaction)
      if (typeof success !== 'boolean') fail('a transaction with "events" and "committed"', transaction)
      const completion = { f: 'the transaction', type: success ? 'ok' : 'fail', result: null, line } as const
      if (describeConflict(Object.entries(fieldsOf(transaction)), completion) !== undefined)
        fail('a transaction whose other fields agree with "committed"', { ...fieldsOf(transaction), events: '…' })
      const accesses = items(events ?? null).flatMap((event) => accessOf(event) ?? fail(EVENT, event))
      transactions.add(session, success === true, accesses, line)
    }
  }
  return transactions.toRecorded()
}

/** Limits the size, because the JSON must fit in one string. */
function* limitSize(source: Source): Generator<Uint8Array> {
  let bytes = 0
  for (const chunk of source.chunks) {
    bytes += chunk.length
    if (bytes > UNIT_BYTES_MAX) throw tooLong(source, 1, 'a JSON text')
    yield chunk
  }
}

/** Integers this long can lose precision, so all of them are compared as strings. */
const LONG_INTEGER = /([[:,]\s*)(-?\d{16,})(?=\s*[\],}])/g

function parseSessions(source: Source, text: string): readonly Value[] {
  let value: Value
  try {
    value = JSON.parse(text.replace(LONG_INTEGER, '$1"$2"')) as Value
  } catch (error) {
    const place = sourceLocation(source, text.split('\n').length, 1)
    throw new HistoryError({ place, expected: 'valid JSON', got: (error as Error).message, hint: CUT_OFF })
  }
  const duplicate = isTooDeep(text) ? undefined : findDuplicateKeys(text, value)?.ambiguous[0]
  if (duplicate !== undefined)
    throw malformedError(source, { text, number: 1 }, duplicate.offset, duplicateKeyProblem(duplicate))
  return items(isList(value) ? value : (fieldsOf(value).data ?? null))
}

const CUT_OFF = 'the file may be cut off'
const EVENT = 'an event such as {"Write":{"variable":0,"version":1}} or ["r",0,1]'

/** The line of each transaction's `"events":` key. That sequence cannot occur inside a JSON string. */
function transactionLines(text: string): readonly number[] {
  let [line, at] = [1, 0]
  return Array.from(text.matchAll(/"events"\s*:/g), ({ index }) => {
    for (; at < index; at += 1) if (text[at] === '\n') line += 1
    return line
  })
}

function accessOf(event: Value): readonly Access[] | undefined {
  if (isList(event)) {
    const [type, key, value = null] = event
    return type === 'r' || type === 'w' ? access(type === 'w', key, value) : undefined
  }
  const { Read, Write, write, variable, value, success } = fieldsOf(event)
  const version = fieldsOf(Read ?? Write ?? null)
  if (Read !== undefined || Write !== undefined)
    return access(Write !== undefined, version.variable, version.version ?? null)
  // An unsuccessful event had no effect or returned no information.
  return typeof write !== 'boolean' ? undefined : success === false ? [] : access(write, variable, value ?? null)
}

function access(isWrite: boolean, key: Value | undefined, value: Value): readonly Access[] | undefined {
  if (key === undefined || (isWrite && value === null)) return undefined
  return [{ type: isWrite ? 'write' : 'read', key, value }]
}

const items = (value: Value): readonly Value[] => (isList(value) ? value : [])

function fieldsOf(value: Value): { readonly [field: string]: Value } {
  return value === null || typeof value !== 'object' || isList(value) ? {} : value
}
