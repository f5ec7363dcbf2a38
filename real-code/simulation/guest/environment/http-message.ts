/**
 * HTTP between nodes. `fetch` calls the method `fetch` of the target with one `HttpRequestData`, and the result of that
 * call is an `HttpResponseData`. Stored traces hold these values, so the usual headers of a client are not in them: the
 * receiver adds those.
 */

export type HeaderLines = readonly (readonly [name: string, value: string])[]

export interface HttpContent {
  /** Lower-case names, sorted. */
  readonly headers: HeaderLines
  /** Text if the bytes are valid UTF-8. */
  readonly body: string | Uint8Array | null
}

export interface HttpRequestLine {
  readonly method: string
  readonly url: string
}

export interface HttpRequestData extends HttpRequestLine, HttpContent {
  /** Set if it is an operation of the workload, whose failures are counted under that name and not as those of a route. */
  readonly isOperation?: true
  /** Set if `node:http` sent it without the header `host`. Otherwise, only its requests have that header here. */
  readonly omitsHost?: true
}

export interface HttpResponseData extends HttpContent {
  readonly status: number
  readonly statusText: string
  /** Set if the connection ended within the body. */
  readonly isTruncated?: true
}

/**
 * A provisional result of the call, which stays pending. It repeats everything that the server has sent, as the final
 * result does, so the network may reorder, lose or duplicate it: the client only sees the bytes in larger pieces.
 */
export interface HttpProgress {
  readonly kind: 'http progress'
  /** The node that serves the request, which wants to know if the client disconnects. */
  readonly server: string
  readonly sequence: number
  /** Absent until the headers are sent. */
  readonly response?: HttpResponseData
}

/** The argument of a message `fetch`, without a reply, with which a client closes the connection of a call. */
export interface HttpDisconnect {
  readonly kind: 'http disconnect'
  readonly call: string
}

const kindOf = (value: unknown): unknown => (value as { kind?: unknown } | null | undefined)?.kind

/** These two also recognise the encoded value. */
export const isHttpProgress = (value: unknown): value is HttpProgress => kindOf(value) === 'http progress'
export const isHttpDisconnect = (value: unknown): value is HttpDisconnect => kindOf(value) === 'http disconnect'

export const isProvisional = (result: object): boolean => 'value' in result && isHttpProgress(result.value)

const hasContent = (value: unknown): value is HttpContent =>
  typeof value === 'object' && value !== null && 'body' in value && Array.isArray((value as HttpContent).headers)

export const isHttpRequestData = (value: unknown): value is HttpRequestData => hasContent(value) && 'url' in value

export const valuesOfHeader = (headers: HeaderLines, wanted: string): string[] =>
  headers.flatMap(([name, value]) => (name === wanted ? value : []))

/** Describes a decoded request or response, as in `POST /charge {"id":1}` or `200 ok`. Otherwise `undefined`. */
export function describeHttpMessage(value: unknown): string | undefined {
  if (isHttpDisconnect(value)) return '(the client disconnects)'
  if (isHttpProgress(value)) return `${describeHttpMessage(value.response) ?? 'nothing'} (so far)`
  if (!hasContent(value)) return undefined
  const { status, isTruncated, body } = value as HttpResponseData
  const head = isHttpRequestData(value)
    ? `${value.method} ${value.url.replace(/^\w+:\/\/[^/]*/, '')}`
    : status?.toString()
  if (head === undefined) return undefined
  const text =
    body === null || body.length === 0 ? '' : ` ${typeof body === 'string' ? body : `(${body.length} bytes)`}`
  return `${head}${text}${isTruncated ? ' (truncated)' : ''}`
}
