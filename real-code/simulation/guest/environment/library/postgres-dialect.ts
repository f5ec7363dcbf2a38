/** Divides the bytes of a PostgreSQL client into requests, and answers its start-up (protocol 3.0). */
import { refuseUse, running } from '../core.js'
import type { ClientUnit, Dialect } from '../dialect.js'

const CANCEL_REQUEST = 80877102
const SSL_REQUEST = 80877103
const GSS_REQUEST = 80877104
/** Query, Sync, Flush, FunctionCall, CopyDone and CopyFail: the messages after which a client may wait. */
const REQUEST_ENDINGS = 'QSHFcf'
const CREATE_DATABASE = /^\s*create\s+database\s+[^;]*;?\s*\0$/i
const READY = 'Z\0\0\0\x05'

const readInt32 = (bytes: string, at: number): number =>
  [0, 1, 2, 3].reduce((sum, i) => sum * 256 + bytes.charCodeAt(at + i), 0)

const int32 = (value: number): string => String.fromCharCode(...[24, 16, 8, 0].map((shift) => (value >>> shift) & 255))

const message = (type: string, body: string): string => type + int32(body.length + 4) + body

function greeting(version: string): string {
  const parameters = {
    client_encoding: 'UTF8',
    DateStyle: 'ISO, MDY',
    default_transaction_read_only: 'off',
    in_hot_standby: 'off',
    integer_datetimes: 'on',
    IntervalStyle: 'postgres',
    server_encoding: 'UTF8',
    server_version: version,
    standard_conforming_strings: 'on',
    TimeZone: 'UTC',
  }
  const statuses = Object.entries(parameters).map(([name, value]) => message('S', `${name}\0${value}\0`))
  return [message('R', int32(0)), ...statuses, message('K', int32(1) + int32(1)), message('Z', 'I')].join('')
}

export class PostgresDialect implements Dialect {
  private isStarted = false
  /** The number of ReadyForQuery messages that are due. The first ends the start-up. */
  private pendingCount = 1
  private isInTransaction = false

  constructor(
    private readonly host: string,
    private readonly version: string,
  ) {}

  next(bytes: string): ClientUnit | undefined {
    if (!this.isStarted) return this.nextOfStartUp(bytes)
    for (let at = 0; at + 5 <= bytes.length;) {
      const [type, end] = [bytes[at]!, at + 1 + readInt32(bytes, at + 1)]
      if (end > bytes.length) break
      if (type === 'X') return { length: end, isLast: true }
      const isIdle = this.pendingCount === 0 && !this.isInTransaction && at === 0
      if ('QSF'.includes(type)) this.pendingCount++
      if (type === 'Q' && isIdle && CREATE_DATABASE.test(bytes.slice(5, end))) return this.skipCreation(end)
      if (REQUEST_ENDINGS.includes(type)) return { length: end, isRequest: true }
      at = end
    }
    return undefined
  }

  /** An error before BindComplete would make postgres.js prepare the statement again, and not reject it. */
  rejectionOf(request: string): string {
    let bound = ''
    for (let at = 0; at < request.length; at += 1 + readInt32(request, at + 1))
      if (request[at] === 'B') bound = message('2', '')
    return bound + message('E', 'SERROR\0VERROR\0CXX000\0Mrejected\0\0') + message('Z', 'I')
  }

  observe(bytes: string): void {
    const replies = bytes.split(READY).slice(1)
    this.pendingCount -= replies.length
    if (replies.length > 0) this.isInTransaction = replies.at(-1)![0] !== 'I'
  }

  /** Every database name connects, but the catalog lists only one. Libraries that look there create their own. */
  private skipCreation(length: number): ClientUnit {
    running.host.noteAssumption(
      `CREATE DATABASE succeeds and does nothing, since every name leads to the one database of ${this.host}; races between its callers are not explored`,
    )
    return { length, reply: message('C', 'CREATE DATABASE\0') + message('Z', 'I') }
  }

  private nextOfStartUp(bytes: string): ClientUnit | undefined {
    if (bytes[0] !== '\0')
      refuseUse(
        `${this.host} is a PostgreSQL server, but the program speaks another protocol to it. Check the host in the settings of this client`,
      )
    const length = readInt32(bytes, 0)
    if (bytes.length < 8 || bytes.length < length) return undefined
    const code = readInt32(bytes, 4)
    if (code === CANCEL_REQUEST) refuseUse(`cancelling a statement of ${this.host} (CancelRequest) is not simulated`)
    if (code === SSL_REQUEST || code === GSS_REQUEST) return { length, reply: code === SSL_REQUEST ? 'S' : 'N' }
    this.isStarted = true
    return { length, reply: greeting(this.version), isForwarded: true }
  }
}
