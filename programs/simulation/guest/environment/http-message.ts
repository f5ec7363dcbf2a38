/**
 * HTTP between nodes. `fetch` calls the method `fetch` of the target with one `HttpRequestData`, and the result of that
 * call is an `HttpResponseData`.
 */

export interface HttpContent {
  /** Lower-case names, sorted. */
  readonly headers: readonly (readonly [string, string])[]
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
}

export interface HttpResponseData extends HttpContent {
  readonly status: number
  readonly statusText: string
}

const hasContent = (value: unknown): value is HttpContent =>
  typeof value === 'object' && value !== null && 'body' in value && Array.isArray((value as HttpContent).headers)

export const isHttpRequestData = (value: unknown): value is HttpRequestData => hasContent(value) && 'url' in value

/** Describes a decoded request or response, as in `POST /charge {"id":1}` or `200 ok`. Otherwise `undefined`. */
export function describeHttpMessage(value: unknown): string | undefined {
  if (!hasContent(value)) return undefined
  const head = isHttpRequestData(value)
    ? `${value.method} ${value.url.replace(/^\w+:\/\/[^/]*/, '')}`
    : (value as HttpResponseData).status?.toString()
  const { body } = value
  if (head === undefined || body === null || body.length === 0) return head
  return `${head} ${typeof body === 'string' ? body : `(${body.length} bytes)`}`
}
