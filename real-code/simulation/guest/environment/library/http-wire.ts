/** What Node's HTTP parser makes of a message, for the clients and the servers alike. */
import type * as NodeHttp from 'node:http'
import { refuseUse, running, STANDING_NOTES } from '../core.js'
import {
  type HeaderLines,
  type HttpContent,
  type HttpRequestData,
  type HttpResponseData,
  valuesOfHeader,
} from '../http-message.js'
import { hostModule } from './bridge.js'
import { TextDecoder, TextEncoder } from './text.js'

export const MAX_HEADER_SIZE = 16_384
/** The most that Node reads from a socket at once. */
const READ_SIZE = 65_536
const METHODS_WITH_PAYLOAD = ['POST', 'PUT', 'PATCH', 'QUERY', 'PROPFIND', 'PROPPATCH']
const { METHODS } = hostModule<typeof NodeHttp>('http')

export function toWireBody(bytes: Uint8Array): string | Uint8Array {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    return new Uint8Array(bytes)
  }
}

export const fromWireBody = (body: HttpContent['body']): Uint8Array =>
  body === null || typeof body === 'string' ? new TextEncoder().encode(body ?? '') : body

export const readsOf = (bytes: Uint8Array): Uint8Array[] =>
  Array.from({ length: Math.ceil(bytes.length / READ_SIZE) }, (_, i) => bytes.slice(i * READ_SIZE, (i + 1) * READ_SIZE))

export const sortHeaders = (lines: HeaderLines): HeaderLines =>
  lines.toSorted(([a], [b]) => Number(a > b) - Number(a < b))

export const hasHeader = (lines: HeaderLines, wanted: string): boolean => lines.some(([name]) => name === wanted)

export const declaredLengthOf = (lines: HeaderLines): number | undefined =>
  valuesOfHeader(lines, 'content-length').map(Number)[0]

/** The receiver would wait for the rest until a timeout of the connection, which is not simulated. */
export function expectDeclaredLength(lines: HeaderLines, length: number): void {
  const declared = declaredLengthOf(lines) ?? 0
  if (declared > length) refuseUse(`an HTTP message ends after ${length} bytes, but its content-length is ${declared}`)
}

export const isSentByFetch = ({ headers, isOperation, omitsHost }: HttpRequestData): boolean =>
  !isOperation && !omitsHost && !hasHeader(headers, 'host')

/** A request travels whole, so a server could not act on its beginning, as it does in Node. */
export const refuseSlowRequest = (): never =>
  refuseUse(
    'an HTTP request whose body is not complete before a timer, a reply or an error is not simulated. Collect the body first, and send it at once',
  )

export type ParseError = Error & { readonly code: string }

const parseError = (code: string, reason: string): ParseError =>
  Object.assign(new Error(`Parse Error: ${reason}`), { code, reason })

/** `start` is the URL of a request, or the status text of a response. */
export function headErrorOf(start: string, lines: HeaderLines, maxSize = MAX_HEADER_SIZE): ParseError | undefined {
  const lengths = valuesOfHeader(lines, 'content-length')
  if (lines.reduce((size, [name, value]) => size + name.length + value.length, start.length) >= maxSize)
    return parseError('HPE_HEADER_OVERFLOW', 'Header overflow')
  if (lengths.length > 1) return parseError('HPE_UNEXPECTED_CONTENT_LENGTH', 'Duplicate Content-Length')
  if (lengths.some((text) => !/^\d+$/.test(text)))
    return parseError('HPE_INVALID_CONTENT_LENGTH', 'Invalid character in Content-Length')
  if (lengths.length > 0 && hasHeader(lines, 'transfer-encoding'))
    return parseError('HPE_INVALID_TRANSFER_ENCODING', "Transfer-Encoding can't be present with Content-Length")
  return undefined
}

/** Adds the headers that the client has left out of the message. */
function headersOf(request: HttpRequestData, host: string, length: number): HeaderLines {
  const { method, url, headers, isOperation, omitsHost } = request
  const defaults: Record<string, string> = {
    ...(!omitsHost && { host }),
    ...(!isOperation && { connection: 'keep-alive' }),
  }
  if (isSentByFetch(request)) {
    const codings = `${url.startsWith('https:') ? 'br, ' : ''}gzip, deflate`
    Object.assign(defaults, { accept: '*/*', 'accept-encoding': codings, 'accept-language': '*' })
    Object.assign(defaults, { 'sec-fetch-mode': 'cors', 'user-agent': 'node' })
    if (!hasHeader(headers, 'transfer-encoding') && (length > 0 || METHODS_WITH_PAYLOAD.includes(method)))
      defaults['content-length'] = String(length)
  }
  return [...Object.entries(defaults).filter(([name]) => !hasHeader(headers, name)), ...headers]
}

export interface ParsedRequest {
  readonly path: string
  readonly headers: HeaderLines
  readonly body: Uint8Array
  /** With this error, no handler gets the request. */
  readonly headError: ParseError | undefined
  /** Bytes that no header announces follow the request, and fail as the beginning of another. */
  readonly trailingError: ParseError | undefined
}

export function parseRequest(request: HttpRequestData, maxHeaderSize?: number): ParsedRequest {
  const [, host, target] = /^\w+:\/\/([^/]*)(.*)/s.exec(request.url)!
  const [path, bytes] = [target || '/', fromWireBody(request.body)]
  const headers = headersOf(request, host!, bytes.length)
  const codings = valuesOfHeader(headers, 'transfer-encoding')
  const invalidMethod = () => parseError('HPE_INVALID_METHOD', 'Invalid method encountered')
  let headError = METHODS.includes(request.method) ? headErrorOf(path, headers, maxHeaderSize) : invalidMethod()
  if (codings.length > 0 && !/(^|,)\s*chunked$/i.test(codings.join()))
    headError ??= parseError('HPE_INVALID_TRANSFER_ENCODING', 'Request has invalid `Transfer-Encoding`')
  if (headError !== undefined) return { path, headers, body: bytes, headError, trailingError: undefined }
  expectDeclaredLength(headers, bytes.length)
  if (bytes.length > 0) running.host.noteAssumption(STANDING_NOTES.HTTP)
  const length = codings.length > 0 ? bytes.length : (declaredLengthOf(headers) ?? 0)
  const rest = new TextDecoder().decode(bytes.subarray(length)).replace(/^[\r\n]+/, '')
  if (rest !== '' && METHODS.some((method) => `${method} `.startsWith(rest.slice(0, method.length + 1))))
    refuseUse('bytes after the end of an HTTP request that may begin another are not simulated. Set its content-length')
  const trailingError = rest === '' ? undefined : invalidMethod()
  return { path, headers, body: bytes.subarray(0, length), headError, trailingError }
}

/** Node's own reply to a request that it cannot parse. */
export function rejectionOf({ code }: ParseError): HttpResponseData {
  const [status, statusText] =
    code === 'HPE_HEADER_OVERFLOW' ? [431, 'Request Header Fields Too Large'] : [400, 'Bad Request']
  return { status, statusText, headers: [['connection', 'close']], body: null }
}

/** Whether a call failed because the server closed the connection in an orderly way, as a process that ends does. */
export const isOrderlyClose = (error: unknown): boolean =>
  Object(error).code === 'ECONNRESET' && !('syscall' in Object(error))

/** Node's servers send the header `date`. It is made on demand, because a step that reads the clock depends on the time. */
export const currentDateHeader = (): string => new Date().toUTCString()
