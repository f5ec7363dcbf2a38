/** Divides the bytes of a PostgreSQL client into requests, and answers its start-up (protocol 3.0). */
import { refuseUse } from '../core.js'
import type { ClientUnit, Dialect } from '../dialect.js'

const CANCEL_REQUEST = 80877102
const ENCRYPTION_REQUESTS = [80877103, 80877104]
/** Query, Sync, Flush, FunctionCall, CopyDone and CopyFail: the messages after which a client may wait. */
const REQUEST_ENDINGS = 'QSHFcf'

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
  private phase: 'new' | 'unencrypted' | 'started' = 'new'

  constructor(
    private readonly host: string,
    private readonly version: string,
  ) {}

  next(bytes: string): ClientUnit | undefined {
    if (this.phase !== 'started') return this.nextOfStartUp(bytes)
    for (let at = 0; at + 5 <= bytes.length; ) {
      const [type, end] = [bytes[at]!, at + 1 + readInt32(bytes, at + 1)]
      if (end > bytes.length) break
      if (type === 'X') return { length: end, isLast: true }
      if (REQUEST_ENDINGS.includes(type)) return { length: end, isRequest: true }
      at = end
    }
    return undefined
  }

  rejectionOf(): string {
    return message('E', 'SERROR\0VERROR\0CXX000\0Mrejected\0\0') + message('Z', 'I')
  }

  close(): void {
    if (this.phase === 'unencrypted')
      refuseUse(`TLS is not simulated, but the client of ${this.host} requires it. Turn off ssl in its settings`)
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
    const asksForEncryption = ENCRYPTION_REQUESTS.includes(code)
    this.phase = asksForEncryption ? 'unencrypted' : 'started'
    return asksForEncryption ? { length, reply: 'N' } : { length, reply: greeting(this.version), isForwarded: true }
  }
}
