/** `fetch` between nodes. A request and its response each travel as one message, with the whole body. */
import { refuseUse, running } from '../core.js'
import type { HttpRequestData, HttpResponseData } from '../http-message.js'
import type { AbortSignal } from './abort.js'
import { CONTENT } from './body.js'
import { Headers } from './headers.js'
import {
  createRequest,
  NULL_BODY_STATUSES,
  PROVENANCE,
  REDIRECT_STATUSES,
  type Request,
  type RequestOptions,
  Response,
} from './http-classes.js'
import { httpTargetOf } from './http-hosts.js'
import { TextDecoder, TextEncoder } from './text.js'
import { URL } from './url.js'

const MAX_REDIRECTS = 20

function toWireBody(bytes: Uint8Array | undefined): string | Uint8Array | null {
  if (bytes === undefined) return null
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    return bytes
  }
}

/** Bytes, unlike a string, add no default `content-type`. */
const fromWireBody = (body: string | Uint8Array | null): Uint8Array | null =>
  typeof body === 'string' ? new TextEncoder().encode(body) : body

const networkError = (cause: unknown) => new TypeError('fetch failed', { cause })

/** An abort ends only the wait: the request may still take effect. */
function exchange(request: HttpRequestData, signal: AbortSignal): Promise<HttpResponseData> {
  signal.throwIfAborted()
  const reply = running.node.call(httpTargetOf(new URL(request.url), 'fetch of'), 'fetch', [
    request,
  ]) as Promise<HttpResponseData>
  return new Promise((resolve, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason))
    reply.then(resolve, (cause) => reject(networkError(cause)))
  })
}

function redirected(request: HttpRequestData, status: number, location: string): HttpRequestData {
  const url = URL.parse(location, request.url)
  if (url === null) throw networkError(new TypeError('Invalid URL'))
  const becomesGet = status === 303 ? request.method !== 'HEAD' : status < 303 && request.method === 'POST'
  const isSameOrigin = url.origin === new URL(request.url).origin
  const headers = request.headers.filter(
    ([name]) =>
      !(becomesGet && name.startsWith('content-')) && (isSameOrigin || !/^(cookie|(proxy-)?authorization)$/.test(name)),
  )
  return { ...request, url: withoutFragment(url.href), headers, ...(becomesGet && { method: 'GET', body: null }) }
}

const withoutFragment = (url: string): string => url.replace(/#.*/, '')

export async function fetch(input: unknown, options?: RequestOptions): Promise<Response> {
  const { url, method, headers, signal, redirect, [CONTENT]: content } = createRequest(input, options)
  // Awaiting only a stream keeps the caller on the stack, which gives the call its source line.
  const bytes = content?.read()
  const body = toWireBody(bytes instanceof Promise ? await bytes : bytes)
  let request: HttpRequestData = { method, url: withoutFragment(url), headers: [...headers], body }
  for (let hops = 0; hops <= MAX_REDIRECTS; hops++) {
    const reply = await exchange(request, signal)
    const location = reply.headers.find(([name]) => name === 'location')?.[1]
    const isRedirect = REDIRECT_STATUSES.includes(reply.status)
    if (isRedirect && redirect === 'error') throw networkError(new Error('unexpected redirect'))
    if (isRedirect && redirect === 'follow' && location !== undefined) {
      request = redirected(request, reply.status, location)
      continue
    }
    const hasBody = request.method !== 'HEAD' && !NULL_BODY_STATUSES.includes(reply.status)
    const response = new Response(hasBody ? fromWireBody(reply.body ?? '') : null, reply)
    response[PROVENANCE] = { type: 'basic', url: request.url, redirected: hops > 0 }
    return response
  }
  throw networkError(new Error('redirect count exceeded'))
}

/** Passes a request to the `fetch` method of the running node. If it throws, the caller's `fetch` fails. */
export async function serveRequest(data: HttpRequestData, handle: (request: Request) => unknown) {
  const body = fromWireBody(data.body)
  const headers = new Headers(data.headers)
  headers.set('host', new URL(data.url).host)
  if (body !== null) headers.set('content-length', String(body.length))
  const response = await handle(createRequest(data.url, { method: data.method, headers, body }))
  if (!(response instanceof Response)) return refuseUse('expected the method fetch of a node to return a Response')
  if (response.type === 'error') throw new Error('the server closed the connection')
  const { status, statusText } = response
  const reply = {
    status,
    statusText,
    headers: [...response.headers],
    body: toWireBody(await response[CONTENT]?.read()),
  }
  return reply satisfies HttpResponseData
}
