/** `Request` and `Response`. Their fields are private, as in Node, so that spreading one copies nothing. */
import { callingPackage, runInContext, running } from '../core.js'
import type { HttpRequestLine } from '../http-message.js'
import { AbortSignal } from './abort.js'
import { BodyContent, BodyOwner, CONTENT } from './body.js'
import { Headers, type HeadersSource } from './headers.js'
import { URL } from './url.js'

export interface RequestOptions {
  readonly method?: string
  readonly headers?: HeadersSource
  readonly body?: unknown
  readonly signal?: AbortSignal | null
  readonly redirect?: string
}

interface ResponseOptions {
  readonly status?: number
  readonly statusText?: string
  readonly headers?: HeadersSource | undefined
}

export const REDIRECT_STATUSES: readonly number[] = [301, 302, 303, 307, 308]
export const NULL_BODY_STATUSES: readonly number[] = [101, 204, 205, 304]

/**
 * The key of the latest `Request` in an async context. A program may pass a request straight to its router, as Hono's
 * `app.request` does; the responses created in that context then answer it.
 */
const LATEST_REQUEST = {}

function setContent(message: Request | Response, content: BodyContent | null): void {
  message[CONTENT] = content
  if (content?.type && !message.headers.has('content-type')) message.headers.set('content-type', content.type)
}

function parseUrl(input: unknown): string {
  try {
    return new URL(input).href
  } catch (cause) {
    throw new TypeError(`Failed to parse URL from ${String(input)}`, { cause })
  }
}

export class Request extends BodyOwner {
  readonly #url: string
  readonly #method: string
  readonly #headers: Headers
  readonly #signal: AbortSignal
  readonly #redirect: string

  constructor(input: unknown, options?: RequestOptions | null) {
    super()
    const base = input instanceof Request ? input : undefined
    const {
      method = base?.method ?? 'GET',
      headers = base?.headers,
      signal = base?.signal,
      redirect = base?.redirect ?? 'follow',
      body,
    } = options ?? {}
    this.#url = base?.url ?? parseUrl(input)
    this.#method = /^(delete|get|head|options|post|put)$/i.test(method) ? method.toUpperCase() : method
    this.#headers = new Headers(headers)
    this.#signal = AbortSignal.any(signal ? [signal] : [])
    this.#redirect = redirect
    const content = BodyContent.from(body) ?? base?.[CONTENT]?.transfer() ?? null
    if (content !== null && (this.#method === 'GET' || this.#method === 'HEAD'))
      throw new TypeError('Request with GET/HEAD method cannot have body.')
    setContent(this, content)
    running.context = new Map(running.context).set(LATEST_REQUEST, { method: this.#method, url: this.#url })
  }

  get url(): string {
    return this.#url
  }

  get method(): string {
    return this.#method
  }

  get headers(): Headers {
    return this.#headers
  }

  get signal(): AbortSignal {
    return this.#signal
  }

  get redirect(): string {
    return this.#redirect
  }

  get [Symbol.toStringTag](): string {
    return 'Request'
  }

  clone(): Request {
    const { method, headers, signal, redirect } = this
    const copy = createRequest(this.#url, { method, headers, signal, redirect })
    copy[CONTENT] = this[CONTENT]?.clone() ?? null
    return copy
  }
}

/** Creates a request of the environment itself, which leaves the async context as it is. */
export const createRequest = (input: unknown, options?: RequestOptions): Request =>
  runInContext(running.context, () => new Request(input, options))

/** The key of the fields of a response that only `fetch` and `Response.error` set. */
export const PROVENANCE = Symbol('provenance')

export class Response extends BodyOwner {
  readonly #status: number
  readonly #statusText: string
  readonly #headers: Headers
  /** Cleared once the response has been reported. */
  #request = running.context?.get(LATEST_REQUEST) as HttpRequestLine | undefined;
  [PROVENANCE] = { type: 'default', url: '', redirected: false }

  constructor(body?: unknown, options?: ResponseOptions | null) {
    super()
    const { status = 200, statusText = '', headers } = options ?? {}
    if (!(status >= 200 && status <= 599))
      throw new RangeError('init["status"] must be in the range of 200 to 599, inclusive.')
    this.#status = Math.trunc(status)
    this.#statusText = statusText
    this.#headers = new Headers(headers)
    const content = BodyContent.from(body)
    if (content !== null && NULL_BODY_STATUSES.includes(this.#status))
      throw new TypeError(`Response constructor: Invalid response status code ${status}`)
    setContent(this, content)
  }

  static json(data: unknown, options?: ResponseOptions): Response {
    const text = JSON.stringify(data)
    if (text === undefined) throw new TypeError('Value is not JSON serializable')
    const headers = new Headers(options?.headers)
    if (!headers.has('content-type')) headers.set('content-type', 'application/json')
    return new Response(text, { status: options?.status ?? 200, statusText: options?.statusText ?? '', headers })
  }

  static redirect(url: unknown, status = 302): Response {
    if (!REDIRECT_STATUSES.includes(status)) throw new RangeError(`Invalid status code ${status}`)
    return new Response(null, { status, headers: { location: parseUrl(url) } })
  }

  static error(): Response {
    return Object.assign(new Response(), { [PROVENANCE]: { type: 'error', url: '', redirected: false } })
  }

  /** Routers also create responses that they never return, so only one that the user's code reads is a reply. */
  #reportRead(): void {
    if (this.#request === undefined || this.type !== 'default' || callingPackage() !== undefined) return
    running.node.reportReply(this.#request, this.#status, this[CONTENT]?.peek() ?? '')
    this.#request = undefined
  }

  override bytes(): Promise<Uint8Array> {
    this.#reportRead()
    return super.bytes()
  }

  get status(): number {
    this.#reportRead()
    return this.type === 'error' ? 0 : this.#status
  }

  get ok(): boolean {
    return this.status >= 200 && this.status <= 299
  }

  get statusText(): string {
    return this.#statusText
  }

  get headers(): Headers {
    return this.#headers
  }

  get type(): string {
    return this[PROVENANCE].type
  }

  get url(): string {
    return this[PROVENANCE].url
  }

  get redirected(): boolean {
    return this[PROVENANCE].redirected
  }

  get [Symbol.toStringTag](): string {
    return 'Response'
  }

  clone(): Response {
    const copy = new Response(null, { status: this.#status, statusText: this.#statusText, headers: this.#headers })
    return Object.assign(copy, { [CONTENT]: this[CONTENT]?.clone() ?? null, [PROVENANCE]: this[PROVENANCE] })
  }
}
