/** Serves a request with the method `fetch` of a role, as an adapter on top of Node's server does. */
import { atEndOfStep, refuseUse } from '../core.js'
import type { HttpRequestData, HttpResponseData } from '../http-message.js'
import type { HttpExchange } from '../port.js'
import { AbortController } from './abort.js'
import { CONTENT, readAll } from './body.js'
import { createRequest, NULL_BODY_STATUSES, type Request, Response, SIGNAL_OBSERVER } from './http-classes.js'
import { declaredLengthOf, expectDeclaredLength, parseRequest, rejectionOf, toWireBody } from './http-wire.js'

/** If the handler throws, the caller's `fetch` fails. */
export async function serveRequest(
  data: HttpRequestData,
  exchange: HttpExchange,
  handle: (request: Request) => unknown,
): Promise<HttpResponseData> {
  const { method, url } = data
  const { headers, body, headError, trailingError } = parseRequest(data)
  if (headError !== undefined) return rejectionOf(headError)
  const connection = new AbortController()
  exchange.onDisconnect = () => connection.abort()
  const hasBody = data.body !== null && method !== 'GET' && method !== 'HEAD'
  const request = createRequest(url, { method, headers, body: hasBody ? body : null, signal: connection.signal })
  if (exchange.isFromNode) request[SIGNAL_OBSERVER] = () => exchange.watch()
  const response = await handle(request)
  if (trailingError !== undefined) return rejectionOf(trailingError)
  if (!(response instanceof Response)) return refuseUse('expected the method fetch of a node to return a Response')
  if (response.type === 'error') throw new Error('the server closed the connection')
  const head = { status: response.status, statusText: response.statusText, headers: [...response.headers] }
  const replyWith = (bytes: Uint8Array | undefined): HttpResponseData => ({
    ...head,
    body: bytes === undefined ? null : toWireBody(bytes.subarray(0, declaredLengthOf(head.headers))),
  })
  const content = response[CONTENT]?.take()
  const bytes = await (content === undefined || content instanceof Uint8Array
    ? content
    : relay(content, exchange, connection, replyWith))
  if (method !== 'HEAD' && !NULL_BODY_STATUSES.includes(head.status) && !connection.signal.aborted)
    expectDeclaredLength(head.headers, bytes?.length ?? 0)
  return replyWith(bytes)
}

/** Reads a stream, and sends what it has given whenever it makes the client wait. */
function relay(
  stream: ReadableStream<Uint8Array>,
  exchange: HttpExchange,
  connection: AbortController,
  replyWith: (bytes: Uint8Array) => HttpResponseData,
): Promise<Uint8Array> {
  const reader = stream.getReader()
  const cancel = () => void reader.cancel().catch(() => {})
  if (connection.signal.aborted) cancel()
  else connection.signal.addEventListener('abort', cancel)
  let isScheduled = false
  const schedule = (chunks: readonly Uint8Array[]): void => {
    if (isScheduled || !exchange.isFromNode) return
    isScheduled = true
    atEndOfStep(() => {
      isScheduled = false
      exchange.flush(replyWith(Buffer.concat(chunks)))
    })
  }
  return readAll(reader, schedule)
}
