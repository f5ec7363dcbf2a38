/** HTTP requests as operations of a workload. */
import { type Json, ModelError } from '../../../kernel/index.js'
import { describeValue, findLostPart, lostByStringify } from '../../../kernel/value/index.js'
import { expectKnownOptions } from './options.js'

export interface HttpRequestOptions {
  /** A string is sent as it is, and anything else as JSON. */
  readonly body?: unknown
  readonly headers?: Readonly<Record<string, string>>
  /**
   * Names parts of the reply, as in `{ id: 'body.order.id', next: 'headers.location' }`. Later requests of the same client
   * use them as `{{id}}`, in the path, a header or the body. What a request of `before` saves, every client can use.
   */
  readonly save?: Readonly<Record<string, string>>
  /** The role or node that receives it. Default: the only role that serves HTTP. */
  readonly at?: string
}

/** A type, not an interface, so that it counts as JSON. */
export type RequestDetails = {
  readonly body?: Json
  readonly headers?: Readonly<Record<string, string>>
  readonly save?: Readonly<Record<string, string>>
}

export interface HttpOperation {
  /** The method and the path, as in `POST /deposit`. */
  readonly f: `${Uppercase<string>} /${string}`
  readonly value?: RequestDetails
}

const REQUEST_LINE = /^[A-Z][A-Z-]* \/\S*$/
const HEADER_NAME = /^[\w!#$%&'*+.^`|~-]+$/
const REPLY_PART = /^(status|body(\..+)?|headers\..+|cookies)$/

export const isRequestLine = (f: unknown): f is HttpOperation['f'] => typeof f === 'string' && REQUEST_LINE.test(f)

function expectEntries(
  line: string,
  option: string,
  given: unknown,
  example: string,
  isValid: (name: string, text: string) => boolean,
) {
  if (given === undefined) return
  const isObject = typeof given === 'object' && given !== null && Object.getPrototypeOf(given) === Object.prototype
  // The values stay out of the message, because a header may hold a secret.
  const wrong = isObject
    ? Object.entries(given).find(([name, text]) => typeof text !== 'string' || !isValid(name, text))
    : []
  if (wrong !== undefined)
    throw new ModelError(
      line,
      `expected ${option} such as ${example}, got ${wrong[0] === undefined ? 'no plain object' : `an invalid entry ${wrong[0]}`}`,
    )
}

/**
 * An operation that sends an HTTP request. Its result is `{ status, body }`, with a JSON body parsed. A status of 500 or
 * more, or a broken connection, leaves it indeterminate (`info`).
 *
 *     [request('POST /orders', { body: { n: 1 }, save: { id: 'body.id' } }), request('POST /orders/{{id}}/pay')]
 * @throws ModelError for a malformed line or option
 */
export function request(line: string, options: HttpRequestOptions = {}): HttpOperation {
  if (!isRequestLine(line))
    throw new ModelError('request', `expected a method and a path, such as 'POST /orders', got ${describeValue(line)}`)
  expectKnownOptions(line, options, ['body', 'headers', 'save', 'at'])
  const { body, headers, save, at } = options
  expectEntries(
    line,
    'headers',
    headers,
    "{ 'idempotency-key': 'k1' }",
    (name, text) => HEADER_NAME.test(name) && !/[\r\n\0]/.test(text),
  )
  expectEntries(
    line,
    'save',
    save,
    "{ id: 'body.id', next: 'headers.location' }",
    (name, part) => /^\w+$/.test(name) && REPLY_PART.test(part),
  )
  if (line.startsWith('CONNECT') || Object.keys(headers ?? {}).some((name) => /^upgrade$/i.test(name)))
    throw new ModelError(line, 'HTTP upgrades and tunnels, such as WebSocket, are not simulated. Use plain requests')
  const loss = findLostPart(body, 'body', lostByStringify)
  if (loss !== undefined)
    throw new ModelError(line, `${loss}, which JSON cannot hold. Convert it to plain data or to text`)
  const value: RequestDetails = JSON.parse(JSON.stringify({ body, headers, save }))
  return { f: line, ...(Object.keys(value).length > 0 && { value }), ...(at !== undefined && { at }) }
}
