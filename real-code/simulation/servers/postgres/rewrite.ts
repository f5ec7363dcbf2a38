/** Rewrites requests, so that `DO` blocks have preemption points and ids are equal in every replay. */
import { hash } from 'node:crypto'
import { OWN_SCHEMA } from './instrumentation.js'
import { instrumentPlpgsql } from './routines.js'
import { type PostgresStatement, splitQuery, tokensOf } from './statements.js'
import { decodeFrames, encodeFrame, readStrings } from './wire.js'

export const DO_BLOCK = 'do'
const NEEDS_REWRITE = /^do\b|\b(xmin|pg_backend_pid)\b/
const PLPGSQL_BLOCK = /^do ?(language (plpgsql|'') ?)?\$.*\$( ?language (plpgsql|''))?$/

export const isInstrumentedBlock = ({ code }: PostgresStatement): boolean => PLPGSQL_BLOCK.test(code)

/**
 * The value of `pg_backend_pid()` on a connection. The real process differs between replays, so the value comes from the
 * connection's name. It is never 1, which is the id that the handshake and notifications show to every driver.
 */
export const processIdOf = (connection: string): number =>
  2 + Number.parseInt(hash('sha256', connection).slice(0, 7), 16)

function rewriteStatement(statement: PostgresStatement, connection: string, callees: ReadonlySet<string>): string {
  const { sql } = statement
  let [result, start, previous] = ['', 0, '']
  /** The offset in `result` of the current qualified name, and the token before that name. */
  let name = { at: 0, follows: '' }
  for (const [token, end] of tokensOf(sql)) {
    const [code, text] = [token.trim(), sql.slice(start, end)]
    start = end
    if (code !== '' && code !== '.' && previous !== '.') name = { at: result.length, follows: previous }
    const [before, qualified] = [result.slice(0, name.at), result.slice(name.at) + text]
    if (code === 'xmin' && name.follows !== 'as') result = `${before} ${OWN_SCHEMA}.xmin(${qualified})`
    else if (code === '(' && previous === 'pg_backend_pid') result += `(${processIdOf(connection)}`
    else if (/^\$.*\$$/s.test(code) && isInstrumentedBlock(statement)) {
      const quote = text.slice(0, text.indexOf('$', 1) + 1)
      const body = text.slice(quote.length, -quote.length)
      const precedesCommit = /\b(commit|rollback)\b/.test(code)
      result += quote + instrumentPlpgsql({ name: DO_BLOCK, body, precedesCommit }, callees) + quote
    } else result += text
    if (code !== '') previous = code
  }
  return result
}

/** `callees` are the names of the functions that may read or write. */
export function rewriteRequest(bytes: Buffer, connection: string, callees: ReadonlySet<string>): Buffer {
  const frames = decodeFrames(bytes).map(({ type, body, bytes }) => {
    if (type !== 'Q' && type !== 'P') return bytes
    const start = type === 'Q' ? 0 : body.indexOf(0) + 1
    const { strings, end } = readStrings(body, 1, start)
    const statements = splitQuery(strings[0]!)
    if (!statements.some(({ code }) => NEEDS_REWRITE.test(code))) return bytes
    const text = statements.map((statement) => rewriteStatement(statement, connection, callees))
    return encodeFrame(
      type,
      Buffer.concat([body.subarray(0, start), Buffer.from(text.join(';')), body.subarray(end - 1)]),
    )
  })
  return Buffer.concat(frames)
}
