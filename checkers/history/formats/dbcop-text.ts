/**
 * dbcop's text format (`.hist`), with transactions in brackets and `---` between sessions:
 *
 *     // session 1
 *     [x:=1 y:=2] [y==2 x==?]!
 *
 * `x:=1` writes a version, `x==1` reads one, `x==?` reads no version, and `!` marks an uncommitted transaction.
 * Source: dbcop (github.com/rnbguy/dbcop), docs/history-format.md.
 */
import { toExactValue } from '../bytes/binary.js'
import { eachLine, lineOf } from '../bytes/lines.js'
import type { HistoryFormat } from '../recorded.js'
import { malformedError, type Source, type SourceLine } from '../source.js'
import type { Access, RecordedTransactions } from '../transactions.js'
import { DbcopTransactions } from './dbcop-transactions.js'

export const dbcopText: HistoryFormat = {
  name: 'dbcop-text',
  description: 'dbcop: "[x:=1 y==2]", "---" between sessions',
  recognise: (head) => /^(\s|\/\/.*\n|-+\s*\n)*\[\s*\w+(:=|==)/.test(head),
  read,
}

function read(source: Source): RecordedTransactions {
  const transactions = new DbcopTransactions('dbcop-text', source)
  let session = 0
  eachLine(source, (bytes, start, end, number) => {
    const line = lineOf(source, bytes, start, end, number)
    if (/^\s*\/\//.test(line.text)) return
    if (/^\s*-+\s*$/.test(line.text)) session += 1
    else
      for (const { accesses, isCommitted } of parseTransactionLine(source, line))
        transactions.add(session, isCommitted, accesses, number)
  })
  return transactions.toRecorded()
}

const TRANSACTION = /\s*\[([^\]]*)\](!?)\s*/y

function* parseTransactionLine(source: Source, line: SourceLine) {
  for (let at = 0; at < line.text.length;) {
    TRANSACTION.lastIndex = at
    const found = TRANSACTION.exec(line.text)
    if (!found) throw malformedError(source, line, at, { expected: 'a transaction such as "[x:=1 y==2]"' })
    const begin = line.text.indexOf('[', at) + 1
    const accesses = Array.from(found[1]!.matchAll(/\S+/g), (event) =>
      accessOf(source, line, event[0], begin + event.index),
    )
    yield { accesses, isCommitted: found[2] === '' }
    at = TRANSACTION.lastIndex
  }
}

function accessOf(source: Source, line: SourceLine, event: string, at: number): Access {
  const [, key, sign, version] = /^(\w+)(:=|==)(\d+|\?)$/.exec(event) ?? []
  if (key === undefined || (sign === ':=' && version === '?'))
    throw malformedError(source, line, at, { expected: 'an event such as "x:=1", "x==1" or "x==?"' })
  return { type: sign === ':=' ? 'write' : 'read', key, value: version === '?' ? null : toExactValue(BigInt(version!)) }
}
