/**
 * dbcop's binary format (bincode). The header has little-endian 64-bit integers (id, nodes, variables, transactions,
 * events) and three strings (information, start, end). Sessions of transactions follow. Each event is
 * `write?, key, value, ok?`, and each transaction ends in `committed?`.
 *
 * Semantics: 0 is the initial value. An event that is not ok had no effect or returned no information. Only session
 * order is known.
 * Source: dbcop (github.com/amnore/dbcop), its bincode layout.
 */
import { BinaryCursor } from '../bytes/binary.js'
import type { HistoryFormat } from '../recorded.js'
import { allBytes, type Source } from '../source.js'
import type { Access, RecordedTransactions, Transaction } from '../transactions.js'

export const dbcop: HistoryFormat = {
  name: 'dbcop',
  description: 'dbcop: binary (bincode)',
  recognise: (_, bytes) => looksLikeDbcop(bytes),
  read,
}

const HEADER_INTEGERS = ['the id', 'the number of nodes', 'the number of variables', 'of transactions', 'of events']

function looksLikeDbcop(bytes: Uint8Array): boolean {
  const cursor = new BinaryCursor({}, bytes, true)
  try {
    for (const what of HEADER_INTEGERS) {
      const value = cursor.integer(what)
      if (value < 0n || value > 2n ** 40n) return false
    }
    for (const what of ['information', 'start', 'end']) if (hasControlCharacter(cursor.text(what))) return false
    return true
  } catch {
    return false
  }
}

function hasControlCharacter(text: string): boolean {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: what must not be there
  return /[\u0000-\u0008\u000e-\u001f\ufffd]/.test(text)
}

function read(source: Source): RecordedTransactions {
  const cursor = new BinaryCursor(source, allBytes(source), true)
  for (const what of HEADER_INTEGERS) cursor.integer(what)
  for (const what of ['the information', 'the start', 'the end']) cursor.text(what)
  const transactions: Transaction[] = []
  const locations: number[] = []
  const sessions = cursor.count('the number of sessions', 8)
  for (let session = 0; session < sessions; session += 1) {
    const count = cursor.count('the number of transactions of a session', 9)
    for (let i = 0; i < count; i += 1) {
      locations.push(cursor.at)
      transactions.push(readTransaction(cursor, session, transactions.length))
    }
  }
  if (!cursor.isAtEnd)
    throw cursor.unexpected(
      'the end of the file',
      `${cursor.bytes.length - cursor.at} ${cursor.bytes.length - cursor.at === 1 ? 'byte' : 'bytes'} more`,
    )
  if (transactions.length === 0) throw cursor.unexpected('a history with transactions', 'none')
  return {
    kind: 'transactions',
    format: 'dbcop',
    ...(source.file === undefined ? {} : { file: source.file }),
    transactions,
    type: 'register',
    initial: 0,
    realTime: false,
    lines: locations,
    defaults: { definition: 'biswas-enea' },
  }
}

function readTransaction(cursor: BinaryCursor, session: number, index: number): Transaction {
  const events = cursor.count('the number of events of a transaction', 18)
  const accesses: Access[] = []
  for (let i = 0; i < events; i += 1) {
    const isWrite = flag(cursor, 'whether it is a write')
    const [key, value] = [cursor.value('a key'), cursor.value('a value')]
    const isOk = flag(cursor, 'whether it went well')
    if (isOk) accesses.push({ type: isWrite ? 'write' : 'read', key, value })
  }
  const status = flag(cursor, 'whether it committed') ? 'committed' : 'aborted'
  return { index, session, status, accesses }
}

function flag(cursor: BinaryCursor, what: string): boolean {
  const byte = cursor.byte(`${what} (0 or 1)`)
  if (byte > 1) throw cursor.unexpected(`${what} (0 or 1)`, String(byte), cursor.at - 1)
  return byte === 1
}
