/** Reads a history in any supported format. */

import { checkOptionNames, nearestName } from '../../kernel/base/index.js'
import { asUtf8, previewText } from './bytes/encoding.js'
import { withNewlines } from './bytes/lines.js'
import { HistoryError } from './error.js'
import { awdit } from './formats/awdit.js'
import { cobra, readCobra } from './formats/cobra.js'
import { csv } from './formats/csv.js'
import { dbcop } from './formats/dbcop.js'
import { dbcopJson } from './formats/dbcop-json.js'
import { dbcopText } from './formats/dbcop-text.js'
import { ETCD_CLIENT_FILE, etcdReport, readEtcdReport } from './formats/etcd-report.js'
import { fastlin, fptlin } from './formats/intervals.js'
import { jepsenEdn } from './formats/jepsen.js'
import { jepsenLog } from './formats/jepsen-log.js'
import { json, jsonLinesFormat } from './formats/json-lines.js'
import { jsonOperations, readJsonOperations } from './formats/json-operations.js'
import { polysi } from './formats/polysi.js'
import { porcupineKv } from './formats/porcupine-kv.js'
import { rememberOrigin, rememberOriginOfTransactions } from './origins.js'
import type { HistoryFormat, ReaderOptions, Recorded, RecordedHistory } from './recorded.js'
import { peek, type Source, sourceLocation } from './source.js'
import { expectSpecification } from './specification.js'
import { type RecordedTransactions, transactionsOf } from './transactions.js'

/** In detection order, with the more specific formats first. */
export const historyFormats: readonly HistoryFormat[] = [
  dbcopJson,
  dbcopText,
  dbcop,
  jepsenLog,
  porcupineKv,
  jepsenEdn,
  etcdReport,
  jsonOperations,
  jsonLinesFormat,
  json,
  fastlin,
  fptlin,
  awdit,
  polysi,
  cobra,
  csv,
]

const binary: readonly HistoryFormat[] = [cobra, dbcop]

export interface ReadOptions extends ReaderOptions {
  /** Used in messages only; the file is not opened. */
  readonly file?: string
  /** The format name. Default: detected from the content. */
  readonly format?: string
}

const READ_OPTIONS = { file: 0, format: 0, specification: 0, ties: ['concurrent', 'sequential'] } as const

/** A string, bytes, byte chunks (each valid only until the next is requested), or the files of a folder. */
export type Input = string | Uint8Array | Iterable<Uint8Array> | { readonly folder: readonly FolderEntry[] }

export interface FolderEntry {
  readonly file: string
  readonly chunks: Iterable<Uint8Array>
}

/** Detects the format from a text or the start of a file. Returns its name, or `undefined`. */
export function recogniseFormat(text: string | Uint8Array): string | undefined {
  const head = typeof text === 'string' ? new TextEncoder().encode(text) : text
  try {
    return openSource({ chunks: [head] }, undefined).format?.name
  } catch (error) {
    // The error is reported when the file is read.
    if (error instanceof HistoryError) return undefined
    throw error
  }
}

/** Returns the source, rewound and converted to UTF-8, with its named or detected format. */
function openSource(given: Source, named: HistoryFormat | undefined) {
  const { head, source } = peek(given)
  const format = named ?? recognise(head)
  if (format !== undefined && binary.includes(format)) return { head, source, format }
  const text = peek(openText(source))
  return { ...text, format: named ?? recognise(text.head) }
}

/** Returns the source as UTF-8 without a byte order mark, in which each line ends with LF or CRLF. */
export function openText(given: Source): Source {
  const { head, source } = peek(given)
  return { ...source, chunks: withNewlines(asUtf8(source.chunks, head, source.file)) }
}

function recognise(bytes: Uint8Array): HistoryFormat | undefined {
  const head = previewText(bytes)
  return historyFormats.find((format) => format.recognise(head, bytes))
}

/**
 * Reads a history of operations in chunks. O(length) time and about 30 bytes per event.
 * @throws HistoryError with file, line and column (or byte) for malformed or truncated input, an event that contradicts
 * an earlier one, an unknown or unrecognised format, input without events, or a transaction-only format
 */
export function readHistory(input: Input, options: ReadOptions = {}): RecordedHistory {
  checkOptionNames('readHistory', options, READ_OPTIONS)
  if (options.specification !== undefined) expectSpecification('readHistory', options.specification)
  const recorded = operationsOf(readRecorded(input, options), options)
  const mayBeReadAgain =
    options.specification === undefined && (recorded.isInterpreted || recorded.defaults.unmodelled !== undefined)
  if (mayBeReadAgain && (typeof input === 'string' || input instanceof Uint8Array)) {
    // The caller may reuse its buffer and its options.
    const [text, given] = [typeof input === 'string' ? input : new Uint8Array(input), { ...options }]
    rememberOrigin({
      recorded,
      read: (specification) => operationsOf(readRecorded(text, { ...given, specification }), given),
    })
  } else rememberOrigin({ recorded })
  return recorded
}

/** @throws HistoryError for transaction formats, which have no real-time operations */
function operationsOf(recorded: Recorded, options: Pick<ReadOptions, 'file'>): RecordedHistory {
  if (recorded.kind === 'events') return recorded
  throw new HistoryError({
    place: sourceLocation(options, 1, 1),
    expected: 'a history of operations in real time',
    got: `transactions (${recorded.format}), of which only the order in each session is known`,
    hint: 'they can be judged for isolation, not for linearizability',
  })
}

/**
 * Reads a history of transactions. In an operation format, every operation must be a transaction.
 * @throws HistoryError like `readHistory`
 */
export function readTransactions(input: Input, options: ReadOptions = {}): RecordedTransactions {
  checkOptionNames('readTransactions', options, READ_OPTIONS)
  const recorded = readRecorded(input, options)
  if (recorded.kind !== 'events') return recorded
  const transactions = transactionsOf(recorded)
  rememberOriginOfTransactions(transactions, recorded)
  return transactions
}

/** Reads either operations or transactions, depending on the format. */
export function readRecorded(input: Input, options: ReadOptions = {}): Recorded {
  const named = namedFormat(options)
  if (typeof input === 'object' && 'folder' in input) return readFolder(input.folder, options, named)
  const { head, source, format } = openSource(sourceOf(input, options), named)
  const place = sourceLocation(options, 1, 1)
  if (isBlank(head)) throw new HistoryError({ place, expected: 'a history', got: 'an empty text' })
  if (format) return format.read(source, options)
  const expected = `a history in a known format (${names()})`
  // A zero byte indicates a binary file, for which naming a format would not help.
  const got = head.includes(0) ? 'a binary file' : previewOf(head)
  throw new HistoryError({ place, expected, got, ...(head.includes(0) ? {} : { hint: 'name it with --format' }) })
}

function namedFormat({ format: name }: ReadOptions): HistoryFormat | undefined {
  if (name === undefined) return undefined
  const format = historyFormats.find((candidate) => candidate.name === name)
  if (format) return format
  const suggestion = nearestName(
    name,
    historyFormats.map((known) => known.name),
  )
  const hint = suggestion === undefined ? {} : { hint: `did you mean ${suggestion}?` }
  throw new HistoryError({ expected: `a format (${names()})`, got: JSON.stringify(name), ...hint })
}

const names = () => historyFormats.map(({ name }) => name).join(', ')

function sourceOf(input: Exclude<Input, { folder: unknown }>, { file }: ReadOptions): Source {
  const chunks =
    typeof input === 'string' ? [new TextEncoder().encode(input)] : input instanceof Uint8Array ? [input] : input
  return { chunks, ...(file === undefined ? {} : { file }) }
}

/** A folder is one history: the timed operations of several clients, or Cobra's logs. */
function readFolder(entries: readonly FolderEntry[], options: ReadOptions, named: HistoryFormat | undefined): Recorded {
  const clients = entries.filter(({ file }) => ETCD_CLIENT_FILE.test(file))
  if (clients.length > 0 && (named === undefined || named === etcdReport || named === jsonOperations)) {
    const files = clients.map((entry) => openSource(entry, named)).filter(({ head }) => !isBlank(head))
    const read = files.some(({ format }) => format === etcdReport) ? readEtcdReport : readJsonOperations
    return read(
      files.map(({ source }) => source),
      sourceOf([], options),
      options,
    )
  }
  if (named && named !== cobra) {
    throw new HistoryError({
      place: sourceLocation(options, 1, 1),
      expected: `a file in the format ${named.name}`,
      got: 'a folder',
    })
  }
  const logs = entries.filter(({ file }) => /(^|[/\\])T\d+\.log$/.test(file))
  if (logs.length > 0) return readCobra(logs, options.file)
  const got =
    entries.length === 0
      ? 'an empty folder'
      : `a folder with ${entries.length} other file${entries.length === 1 ? '' : 's'}`
  throw new HistoryError({
    place: sourceLocation(options, 1, 1),
    expected: "a file, or a folder with Cobra's logs T*.log",
    got,
  })
}

function isBlank(head: Uint8Array): boolean {
  return head.every((byte) => byte <= 32 && byte > 0)
}

function previewOf(head: Uint8Array): string {
  const text = previewText(head.subarray(0, 256))
  return JSON.stringify(text.trimStart().split('\n', 1)[0]!.trimEnd().slice(0, 60))
}
