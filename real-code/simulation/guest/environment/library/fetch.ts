/** `fetch` between nodes. Source: undici, the implementation in Node. */
import { atEndOfStep, refuseUse, running } from '../core.js'
import { type HeaderLines, type HttpRequestData, type HttpResponseData, valuesOfHeader } from '../http-message.js'
import type { AbortSignal } from './abort.js'
import { CONTENT } from './body.js'
import { closedSocketError, FetchedBody } from './fetch-body.js'
import { Headers, seal } from './headers.js'
import {
  createRequest,
  createResponse,
  NULL_BODY_STATUSES,
  REDIRECT_STATUSES,
  type Request,
  type RequestOptions,
  type Response,
} from './http-classes.js'
import { httpTargetOf } from './http-hosts.js'
import { currentDateHeader, headErrorOf, isOrderlyClose, refuseSlowRequest, toWireBody } from './http-wire.js'
import { URL } from './url.js'

const MAX_REDIRECTS = 20
const PROXY_AUTHENTICATION_REQUIRED = 407
const MISDIRECTED_REQUEST = 421
const BODY_HEADER = /^content-(encoding|language|length|location|type)$/
const CONDITIONAL_HEADER = /^if-(match|modified-since|none-match|range|unmodified-since)$/
/** The ports of other protocols, which the Fetch standard blocks. */
const BAD_PORTS =
  `1 7 9 11 13 15 17 19 20 21 22 23 25 37 42 43 53 69 77 79 87 95 101 102 103 104 109 110 111 113 115 117 119 123
  135 137 139 143 161 179 389 427 465 512 513 514 515 526 530 531 532 540 548 554 556 563 587 601 636 989 990 993 995 1719 1720
  1723 2049 3659 4045 4190 5060 5061 6000 6566 6665 6666 6667 6668 6669 6679 6697 10080`.split(/\s+/)

const networkError = (cause: unknown): TypeError => new TypeError('fetch failed', { cause })

const undiciError = (name: string, code: string, message: string): TypeError =>
  networkError(Object.assign(new Error(message), { name, code }))

const withoutFragment = (url: string): string => url.replace(/#.*/, '')

function expectSendable(headers: Headers, length: number): void {
  const invalid = ['transfer-encoding', 'keep-alive', 'upgrade'].find((name) => headers.has(name))
  if (invalid !== undefined || !/^(close|keep-alive)$/i.test(headers.get('connection') ?? 'close'))
    throw undiciError('InvalidArgumentError', 'UND_ERR_INVALID_ARG', `invalid ${invalid ?? 'connection'} header`)
  if (headers.has('expect'))
    throw undiciError('NotSupportedError', 'UND_ERR_NOT_SUPPORTED', 'expect header not supported')
  const declared = Number.parseInt(headers.get('content-length') ?? String(length), 10)
  if (Number.isNaN(declared))
    throw undiciError('InvalidArgumentError', 'UND_ERR_INVALID_ARG', 'invalid content-length header')
  if (length > 0 && declared !== length)
    throw undiciError(
      'RequestContentLengthMismatchError',
      'UND_ERR_REQ_CONTENT_LENGTH_MISMATCH',
      'Request body length does not match content-length header',
    )
}

/** Leaves out the headers that every `fetch` sends: the receiver adds them. */
function headersOf(request: Request, length: number): HeaderLines {
  const headers = new Headers(request.headers)
  expectSendable(headers, length)
  headers.delete('host')
  if (length === 0) headers.delete('content-length')
  else if (headers.has('content-length')) headers.set('content-length', String(length))
  else if (request[CONTENT]?.isStream) headers.set('transfer-encoding', 'chunked')
  const addDefault = (name: string, value: string) => headers.has(name) || headers.set(name, value)
  const isConditional = request.cache === 'default' && [...headers.keys()].some((name) => CONDITIONAL_HEADER.test(name))
  if (request.cache === 'no-cache') addDefault('cache-control', 'max-age=0')
  if (isConditional || request.cache === 'no-store' || request.cache === 'reload')
    for (const name of ['cache-control', 'pragma']) addDefault(name, 'no-cache')
  if (headers.has('range')) headers.append('accept-encoding', 'identity')
  if (request.mode !== 'cors') headers.set('sec-fetch-mode', request.mode)
  return [...headers]
}

interface Reply {
  readonly head: HttpResponseData
  readonly body: FetchedBody
}

/** Resolves with the headers. After an abort, the request may still take effect. */
function exchange(request: HttpRequestData, signal: AbortSignal): Promise<Reply> {
  signal.throwIfAborted()
  const url = new URL(request.url)
  const target = httpTargetOf(url, 'fetch of')
  if (BAD_PORTS.includes(url.port)) throw networkError(new Error('bad port'))
  let body: FetchedBody | undefined
  let settle: { resolve(reply: Reply): void; reject(error: unknown): void }
  const receive = (head: HttpResponseData, isFinal: boolean): void => {
    if (body !== undefined) {
      body.update(head, isFinal)
      return
    }
    const error = headErrorOf(head.statusText, head.headers)
    if (error !== undefined) {
      const isOverflow = error.code === 'HPE_HEADER_OVERFLOW'
      settle.reject(
        isOverflow
          ? undiciError('HeadersOverflowError', 'UND_ERR_HEADERS_OVERFLOW', 'Headers Overflow Error')
          : networkError(error),
      )
      call.abandon()
      return
    }
    if (signal.aborted) return
    body = new FetchedBody(head, isFinal, call.abandon)
    settle.resolve({ head, body })
  }
  const call = running.node.request(target, request, (head) => receive(head, false))
  return new Promise((resolve, reject) => {
    settle = { resolve, reject }
    signal.addEventListener('abort', () => {
      call.abandon()
      body?.abort(signal.reason)
      reject(signal.reason)
    })
    call.reply.then(
      (head) => receive(head, true),
      (error) => {
        const cause = isOrderlyClose(error) ? closedSocketError() : error
        if (body === undefined) reject(networkError(cause))
        else body.terminate(cause)
      },
    )
  })
}

function redirected(request: HttpRequestData, status: number, location: string): HttpRequestData {
  const url = URL.parse(location, request.url)
  if (url === null) throw networkError(new TypeError('Invalid URL'))
  if (!/^https?:$/.test(url.protocol)) throw networkError(new Error('URL scheme must be a HTTP(S) scheme'))
  if (url.username || url.password) throw networkError(new Error('cross origin not allowed for request mode "cors"'))
  const becomesGet = status === 303 ? request.method !== 'HEAD' : status < 303 && request.method === 'POST'
  const isSameOrigin = url.origin === new URL(request.url).origin
  const headers = request.headers.filter(
    ([name]) =>
      !(becomesGet && (BODY_HEADER.test(name) || name === 'transfer-encoding')) &&
      (isSameOrigin || !/^(cookie|(proxy-)?authorization)$/.test(name)),
  )
  return { ...request, url: withoutFragment(url.href), headers, ...(becomesGet && { method: 'GET', body: null }) }
}

function expectSimulated({ integrity, referrer }: Request, options: RequestOptions | undefined): void {
  const unknown = { dispatcher: options?.dispatcher, integrity, referrer: referrer.replace('about:client', '') }
  for (const [name, value] of Object.entries(unknown))
    if (value) refuseUse(`the option ${name} of fetch is not simulated. Leave it out`)
}

async function readWithinStep(bytes: Promise<Uint8Array>): Promise<Uint8Array> {
  let isRead = false
  atEndOfStep(() => isRead || refuseSlowRequest())
  const result = await bytes
  isRead = true
  return result
}

export async function fetch(input: unknown, options?: RequestOptions): Promise<Response> {
  const given = createRequest(input, options)
  const { url, method, signal, redirect, [CONTENT]: content } = given
  expectSimulated(given, options)
  signal.throwIfAborted()
  // Awaiting only a stream keeps the caller on the stack, which gives the call its source line.
  const read = content?.read()
  const bytes = read instanceof Promise ? await readWithinStep(read) : read
  const headers = headersOf(given, bytes?.length ?? 0)
  let request: HttpRequestData = { method, url: withoutFragment(url), headers, body: bytes ? toWireBody(bytes) : null }
  for (let hops = 0; hops <= MAX_REDIRECTS; hops++) {
    const isRepeatable = request.body === null || !content!.isStream
    let { head, body } = await exchange(request, signal)
    if (head.status === MISDIRECTED_REQUEST && isRepeatable) ({ head, body } = await exchange(request, signal))
    const { status, statusText } = head
    if (status === PROXY_AUTHENTICATION_REQUIRED) throw networkError(new Error())
    const [location] = valuesOfHeader(head.headers, 'location')
    const isRedirect = REDIRECT_STATUSES.includes(status)
    if (isRedirect && redirect === 'error') throw networkError(new Error('unexpected redirect'))
    if (isRedirect && redirect === 'follow' && location !== undefined) {
      if (status !== 303 && !isRepeatable) throw networkError(new Error())
      request = redirected(request, status, location)
      continue
    }
    const hasBody = request.method !== 'HEAD' && !NULL_BODY_STATUSES.includes(status)
    const fields = { status, statusText, type: 'basic', url: request.url, redirected: hops > 0 }
    return createResponse(fields, seal(new Headers(head.headers), currentDateHeader), hasBody ? body.content : null)
  }
  throw networkError(new Error('redirect count exceeded'))
}
