/** Messages of PostgreSQL's frontend/backend protocol, version 3. */

export interface Frame {
  readonly type: string
  readonly body: Buffer
  /** The whole message. */
  readonly bytes: Buffer
}

const HEADER_BYTES = 5
const PROTOCOL_VERSION = 196_608

export function encodeFrame(type: string, content: string | Buffer = ''): Buffer {
  const body = typeof content === 'string' ? Buffer.from(content) : content
  const bytes = Buffer.allocUnsafe(HEADER_BYTES + body.length)
  bytes[0] = type.charCodeAt(0)
  bytes.writeInt32BE(body.length + 4, 1)
  body.copy(bytes, HEADER_BYTES)
  return bytes
}

export const encodeQuery = (sql: string): Buffer => encodeFrame('Q', `${sql}\0`)
export const SYNC = encodeFrame('S')
export const FLUSH = encodeFrame('H')

/** Binds the unnamed portal to a prepared statement with at most one parameter, all as text. */
export function encodeBind(statement: string, value?: string): Buffer {
  if (value === undefined) return encodeFrame('B', `\0${statement}\0\0\0\0\0\0\0`)
  const length = Buffer.alloc(4)
  length.writeInt32BE(Buffer.byteLength(value))
  const [head, tail] = [`\0${statement}\0\0\0\0\x01`, `${value}\0\0`]
  return encodeFrame('B', Buffer.concat([Buffer.from(head), length, Buffer.from(tail)]))
}

/** The complete messages at the start of `bytes`. */
export function decodeFrames(bytes: Buffer): Frame[] {
  const frames: Frame[] = []
  for (let at = 0; at + HEADER_BYTES <= bytes.length;) {
    const end = at + 1 + Math.max(4, bytes.readInt32BE(at + 1))
    if (end > bytes.length) break
    const type = String.fromCharCode(bytes[at]!)
    frames.push({ type, body: bytes.subarray(at + HEADER_BYTES, end), bytes: bytes.subarray(at, end) })
    at = end
  }
  return frames
}

export const makeFrame = (type: string, content: string | Buffer): Frame => decodeFrames(encodeFrame(type, content))[0]!
export const joinFrames = (frames: readonly Frame[]): Buffer => Buffer.concat(frames.map(({ bytes }) => bytes))

/** The first `count` zero-terminated strings of a message, and the offset after them. */
export function readStrings(body: Buffer, count: number, start = 0): { strings: string[]; end: number } {
  const strings: string[] = []
  let end = start
  while (strings.length < count) {
    const zero = body.indexOf(0, end)
    strings.push(body.toString('utf8', end, zero))
    end = zero + 1
  }
  return { strings, end }
}

/** A counted list of values, as in DataRow and Bind. */
export function readValues(body: Buffer, start = 0): (Buffer | null)[] {
  let at = start + 2
  return Array.from({ length: body.readUInt16BE(start) }, () => {
    const length = body.readInt32BE(at)
    at += 4 + Math.max(length, 0)
    return length < 0 ? null : body.subarray(at - length, at)
  })
}

export function readBind({ body }: Frame): { portal: string; statement: string; values: (Buffer | null)[] } {
  const { strings, end } = readStrings(body, 2)
  const values = readValues(body, end + 2 + 2 * body.readUInt16BE(end))
  return { portal: strings[0]!, statement: strings[1]!, values }
}

/** Each column of a RowDescription: its name, and the offset of the fields that follow the name. */
export function readColumns({ body }: Frame): { name: string; at: number }[] {
  let next = 2
  return Array.from({ length: body.readUInt16BE(0) }, () => {
    const { strings, end } = readStrings(body, 1, next)
    next = end + 18
    return { name: strings[0]!, at: end }
  })
}

/** The fields of an ErrorResponse or a NoticeResponse, by their code: `C` is the SQLSTATE and `M` the message. */
export type ErrorFields = Readonly<Record<string, string>>

export const readErrorFields = ({ body }: Frame): ErrorFields =>
  Object.fromEntries(
    body
      .toString()
      .split('\0')
      .filter(Boolean)
      .map((field) => [field[0], field.slice(1)]),
  )

export const makeErrorFrame = (fields: ErrorFields): Frame =>
  makeFrame('E', `${Object.entries(fields).reduce((text, [code, value]) => `${text}${code}${value}\0`, '')}\0`)

export function encodeStartup(parameters: Readonly<Record<string, string>>): Buffer {
  const body = Buffer.from(`\0\0\0\0${Object.entries(parameters).flat().join('\0')}\0\0`)
  body.writeInt32BE(PROTOCOL_VERSION)
  return encodeFrame(' ', body).subarray(1)
}

export function decodeStartup(bytes: Buffer): Record<string, string> {
  const words = bytes.subarray(8).toString().split('\0')
  return Object.fromEntries(words.flatMap((name, i) => (i % 2 === 0 && name !== '' ? [[name, words[i + 1]!]] : [])))
}
