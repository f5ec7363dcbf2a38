/** `Request` and `Response`. Their fields are private, as in Node, so that spreading one copies nothing. */
import { callingPackage, enterStore, isCalledByUser, runInContext, running } from '../core.js'
import type { HttpRequestLine } from '../http-message.js'
import { AbortController, AbortSignal } from './abort.js'
import { BodyContent, BodyOwner, CONTENT } from './body.js'
import { Headers, type HeadersSource, seal } from './headers.js'
import { URL } from './url.js'

/** The options that `Request` only reports, unless `fetch` reads them. */
const DEFAULT_SETTINGS = {
  cache: 'default',
  credentials: 'same-origin',
  integrity: '',
  keepalive: false,
  mode: 'cors',
  redirect: 'follow',
  referrer: 'about:client',
  referrerPolicy: '',
}
type RequestSettings = typeof DEFAULT_SETTINGS

const ALLOWED_SETTINGS: Readonly<Record<string, readonly unknown[]>> = {
  cache: ['default', 'no-store', 'reload', 'no-cache', 'force-cache', 'only-if-cached'],
  credentials: ['omit', 'same-origin', 'include'],
  duplex: ['half'],
  mode: ['same-origin', 'no-cors', 'cors'],
  redirect: ['follow', 'manual', 'error'],
}

export interface RequestOptions extends Partial<RequestSettings> {
  readonly method?: string
  readonly headers?: HeadersSource
  readonly body?: unknown
  readonly signal?: AbortSignal | null
  readonly duplex?: string
  readonly dispatcher?: unknown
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

function toMethod(given: unknown): string {
  const method = String(given)
  if (!/^[\w!#$%&'*+.^`|~-]+$/.test(method)) throw new TypeError(`'${method}' is not a valid HTTP method.`)
  if (/^(connect|trace|track)$/i.test(method)) throw new TypeError(`'${method}' HTTP method is unsupported.`)
  return /^(delete|get|head|options|post|put)$/i.test(method) ? method.toUpperCase() : method
}

function settingsOf(options: RequestOptions, base: RequestSettings): RequestSettings {
  for (const [name, allowed] of Object.entries(ALLOWED_SETTINGS)) {
    const value = Reflect.get(options, name)
    if (value !== undefined && !allowed.includes(value))
      throw new TypeError(
        `Request constructor: ${value} is not an accepted type. Expected one of ${allowed.join(', ')}.`,
      )
  }
  const entries = Object.entries(base).map(([name, value]) => [name, Reflect.get(options, name) ?? value])
  return Object.fromEntries(entries)
}

/** Node also accepts the signal of a polyfill. */
function followSignal(signal: AbortSignal | null | undefined): AbortSignal {
  if (!signal || signal instanceof AbortSignal) return AbortSignal.any(signal ? [signal] : [])
  const [source, controller] = [signal as AbortSignal, new AbortController()]
  if (source.aborted) controller.abort(source.reason)
  else source.addEventListener('abort', () => controller.abort(source.reason))
  return controller.signal
}

/** The key of a function that is called when the user's own code reads the signal of a request. */
export const SIGNAL_OBSERVER = Symbol('signal observer')

export class Request extends BodyOwner {
  declare [SIGNAL_OBSERVER]: (() => void) | undefined
  declare readonly cache: string
  declare readonly integrity: string
  declare readonly mode: string
  declare readonly redirect: string
  declare readonly referrer: string
  readonly #url: string
  readonly #method: string
  readonly #headers: Headers
  readonly #signal: AbortSignal
  readonly #settings: RequestSettings

  static {
    for (const name of Object.keys(DEFAULT_SETTINGS))
      Object.defineProperty(Request.prototype, name, {
        configurable: true,
        get(this: Request) {
          return Reflect.get(this.#settings, name)
        },
      })
  }

  constructor(input: unknown, options?: RequestOptions | null) {
    super()
    const base = input instanceof Request ? input : undefined
    const {
      method = base?.method ?? 'GET',
      headers = base?.headers,
      signal = base?.signal,
      body,
      duplex,
    } = options ?? {}
    this.#url = base?.url ?? parseUrl(input)
    if (/^\w+:\/\/[^/]*@/.test(this.#url))
      throw new TypeError(`Request cannot be constructed from a URL that includes credentials: ${String(input)}`)
    this.#settings = settingsOf(options ?? {}, base ? settingsOf(base as never, DEFAULT_SETTINGS) : DEFAULT_SETTINGS)
    this.#method = toMethod(method)
    this.#headers = new Headers(headers)
    this.#signal = followSignal(signal)
    const given = BodyContent.from(body)
    if ((given ?? base?.[CONTENT]) && (this.#method === 'GET' || this.#method === 'HEAD'))
      throw new TypeError('Request with GET/HEAD method cannot have body.')
    if (given?.isStream && duplex === undefined)
      throw new TypeError('RequestInit: duplex option is required when sending a body.')
    setContent(this, given ?? base?.[CONTENT]?.transfer() ?? null)
    enterStore(LATEST_REQUEST, { method: this.#method, url: this.#url })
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
    const read = Object.getOwnPropertyDescriptor(Request.prototype, 'signal')!.get!
    if (this[SIGNAL_OBSERVER] !== undefined && isCalledByUser(read)) this[SIGNAL_OBSERVER]()
    return this.#signal
  }

  get isHistoryNavigation(): boolean {
    return false
  }

  get isReloadNavigation(): boolean {
    return false
  }

  get attribute(): undefined {
    return undefined
  }

  get duplex(): string {
    return 'half'
  }

  get destination(): string {
    return ''
  }

  get [Symbol.toStringTag](): string {
    return 'Request'
  }

  clone(): Request {
    const { method, headers, signal } = this
    const copy = createRequest(this.#url, { ...this.#settings, method, headers, signal })
    copy[CONTENT] = this[CONTENT]?.clone() ?? null
    return copy
  }
}

/** Creates a request of the environment itself, which leaves the async context as it is. */
export const createRequest = (input: unknown, options?: RequestOptions): Request =>
  runInContext(running.context, () => new Request(input, options))

interface ResponseFields {
  readonly status: number
  readonly statusText: string
  readonly type: string
  readonly url: string
  readonly redirected: boolean
}

const DEFAULT_FIELDS: ResponseFields = { status: 200, statusText: '', type: 'default', url: '', redirected: false }

let fillResponse: (response: Response, fields: ResponseFields, headers: Headers) => void

/** Creates a response that the constructor would reject, or that has fields which it cannot set. */
export function createResponse(
  fields: Partial<ResponseFields>,
  headers: Headers,
  content: BodyContent | null,
): Response {
  const response = Object.assign(new Response(), { [CONTENT]: content })
  fillResponse(response, { ...DEFAULT_FIELDS, ...fields }, headers)
  return response
}

export class Response extends BodyOwner {
  #fields: ResponseFields
  #headers: Headers
  /** Cleared once the response has been reported. */
  #request = running.context?.get(LATEST_REQUEST) as HttpRequestLine | undefined

  static {
    fillResponse = (response, fields, headers) => {
      response.#fields = fields
      response.#headers = headers
    }
  }

  constructor(body?: unknown, options?: ResponseOptions | null) {
    super()
    const { status = 200, statusText = '', headers } = options ?? {}
    if (!(status >= 200 && status <= 599))
      throw new RangeError('init["status"] must be in the range of 200 to 599, inclusive.')
    if (/[^\t\x20-\x7e\x80-\xff]/.test(statusText)) throw new TypeError('Invalid statusText')
    this.#fields = { ...DEFAULT_FIELDS, status: Math.trunc(status), statusText: String(statusText) }
    this.#headers = new Headers(headers)
    const content = BodyContent.from(body)
    if (content !== null && NULL_BODY_STATUSES.includes(this.#fields.status))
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
    return createResponse({ status }, seal(new Headers({ location: parseUrl(url) })), null)
  }

  static error(): Response {
    return createResponse({ status: 0, type: 'error' }, seal(new Headers()), null)
  }

  /** Routers also create responses that they never return, so only one that the user's code reads is a reply. */
  #reportRead(): void {
    if (this.#request === undefined || this.type !== 'default' || callingPackage() !== undefined) return
    running.node.reportReply(this.#request, this.#fields.status, this[CONTENT]?.peek() ?? '')
    this.#request = undefined
  }

  override bytes(): Promise<Uint8Array> {
    this.#reportRead()
    return super.bytes()
  }

  get status(): number {
    this.#reportRead()
    return this.#fields.status
  }

  get ok(): boolean {
    return this.status >= 200 && this.status <= 299
  }

  get statusText(): string {
    return this.#fields.statusText
  }

  get headers(): Headers {
    return this.#headers
  }

  get type(): string {
    return this.#fields.type
  }

  get url(): string {
    return this.#fields.url
  }

  get redirected(): boolean {
    return this.#fields.redirected
  }

  get [Symbol.toStringTag](): string {
    return 'Response'
  }

  clone(): Response {
    const headers = new Headers(this.#headers)
    const isSealed = this.type !== 'default'
    return createResponse(this.#fields, isSealed ? seal(headers) : headers, this[CONTENT]?.clone() ?? null)
  }
}
