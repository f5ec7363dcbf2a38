/** Converts a request of the workload to a message for a program, and the response to the outcome of the operation. */
import { isUtf8 } from 'node:buffer'
import * as zlib from 'node:zlib'
import { textOrJson } from '../../../kernel/base/index.js'
import { type ErasedEffect, type Json, toJson } from '../../../kernel/index.js'
import { decodeValue, type Encoded, encodeValue } from '../guest/environment/codec.js'
import { codingsOf, decodeContent } from '../guest/environment/content-coding.js'
import { type HttpRequestData, type HttpResponseData, valuesOfHeader } from '../guest/environment/http-message.js'
import type { WireResult } from '../wire.js'
import type { RequestDetails } from './request.js'

const LEAST_SERVER_ERROR = 500

export function encodeRequest(line: string, details: RequestDetails | undefined, host: string): Encoded {
  // A stored workload has the kernel's order of keys, and must give the same bytes.
  const { body, headers = {} } = toJson(details ?? {}) as RequestDetails
  const [method, path] = line.split(' ') as [string, string]
  const text = body === undefined ? null : textOrJson(body)
  const fields = new Map<string, string>()
  if (text !== null) fields.set('content-type', typeof body === 'string' ? 'text/plain' : 'application/json')
  if (text !== null || /^(POST|PUT|PATCH)$/.test(method))
    fields.set('content-length', String(Buffer.byteLength(text ?? '')))
  for (const [name, value] of Object.entries(headers)) fields.set(name.toLowerCase(), value)
  const url = `http://${host}${path.replace(/[^\0-\x7f]+/g, encodeURI)}`
  const sorted = [...fields].sort(([a], [b]) => (a < b ? -1 : 1))
  return encodeValue({ method, url, headers: sorted, body: text, isOperation: true } satisfies HttpRequestData, line)
}

export const headerValuesOf = ({ headers }: HttpResponseData, wanted: string): string[] =>
  valuesOfHeader(headers, wanted.toLowerCase())

/** A body that cannot be decompressed stays as it is. */
function decompressedBodyOf({ headers, body }: HttpResponseData): HttpResponseData['body'] {
  const codings = codingsOf(headers)
  if (body === null || codings.length === 0) return body
  try {
    const bytes = Buffer.from(decodeContent(zlib, codings, Buffer.from(body)))
    return isUtf8(bytes) ? bytes.toString() : bytes
  } catch {
    return body
  }
}

/** JSON is parsed, bytes that are not text become Base64, and no content is `null`. */
export function parsedBodyOf(response: HttpResponseData): Json {
  const body = decompressedBodyOf(response)
  if (body === null || body.length === 0) return null
  if (typeof body !== 'string') return Buffer.from(body).toString('base64')
  try {
    return /\bjson\b/i.test(headerValuesOf(response, 'content-type').join()) ? JSON.parse(body) : body
  } catch {
    return body
  }
}

export const responseIn = (result: WireResult): HttpResponseData | undefined =>
  'value' in result ? (decodeValue(result.value) as HttpResponseData) : undefined

/** Only a refused connection shows that the request had no effect. */
export function httpCompletionOf(operation: string, result: WireResult): ErasedEffect {
  if ('error' in result) {
    const error = decodeValue(result.error) as { message?: unknown; definite?: unknown } | undefined
    return { effect: error?.definite === true ? 'fail' : 'info', operation, error: String(error?.message ?? error) }
  }
  const response = responseIn(result)!
  const value = { status: response.status, body: parsedBodyOf(response) }
  if (value.status < LEAST_SERVER_ERROR) return { effect: 'ok', operation, value }
  const text = value.body === null ? '' : typeof value.body === 'string' ? value.body : JSON.stringify(value.body)
  return { effect: 'info', operation, error: `${value.status} ${text.replace(/\s+/g, ' ')}`.trim() }
}
