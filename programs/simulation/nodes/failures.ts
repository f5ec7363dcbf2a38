/** Tells the results of operations and the HTTP replies that report a failure from the others. */
import type { Reaction } from '../../../kernel/system/index.js'
import { decodeValue, type Encoded } from '../guest/environment/codec.js'
import type { WireHttpReply } from '../wire.js'
import { isPrimitive, shownText } from './values.js'

export type RouteResult = NonNullable<Reaction['results']>['routes'][number]

const LEAST_ERROR_STATUS = 400
const GREATEST_ERROR_STATUS = 599
const QUOTED_LENGTH_MAX = 200

const isErrorStatus = (status: unknown): boolean =>
  typeof status === 'number'
    ? status >= LEAST_ERROR_STATUS && status <= GREATEST_ERROR_STATUS
    : typeof status === 'string' && /^(error|fail(ed|ure)?)$/i.test(status)

/** A bare number, `false` or `null` is as likely to be data, so it does not count. */
function reportsFailure(value: unknown): boolean {
  if (value instanceof Error) return true
  if (Array.isArray(value)) return value.length > 0 && value.every(reportsFailure)
  const { ok, success, error, errors, status, statusCode } = Object(value) as Record<string, unknown>
  if (ok === false || success === false || error) return true
  // A partial success may list errors too.
  const hasOnlyErrors = Array.isArray(errors) && errors.length > 0 && isEmptyBesidesErrors(value as object)
  return hasOnlyErrors || isErrorStatus(status) || isErrorStatus(statusCode)
}

const isEmptyBesidesErrors = (value: object): boolean =>
  Object.entries(value).every(([key, field]) => key === 'errors' || !field)

function shorten(text: string): string {
  const line = text.replace(/\s+/g, ' ').trim()
  return line.length > QUOTED_LENGTH_MAX ? `${line.slice(0, QUOTED_LENGTH_MAX)}…` : line
}

/** Quotes a result if it is an `Error`, or has one of the usual forms of a failure. */
export const returnedFailureOf = (value: Encoded): string | undefined =>
  !isPrimitive(value) && reportsFailure(decodeValue(value)) ? shorten(shownText(value)) : undefined

function bodyReportsFailure(text: string): boolean {
  try {
    return text.startsWith('{') && reportsFailure(JSON.parse(text))
  } catch {
    return false
  }
}

/** Replaces the parameters of a path with `:id`, for a handler that does not list its routes. */
function guessPattern({ method, path }: WireHttpReply, workloadStrings: ReadonlySet<string>): string {
  const segments = path.split('/').slice(1)
  const guessed: string[] = []
  for (const [i, segment] of segments.entries()) {
    const isGenerated = /[\d%@]/.test(segment) && !/^v\d+$/.test(segment)
    const isArgument = i > 0 && workloadStrings.has(segment)
    // `alice` names a member in `/accounts/alice/close`, but `close` an action in `POST /accounts/close`.
    const isMember = /[^su]s$/.test(guessed.at(-1) ?? '') && (method !== 'POST' || i < segments.length - 1)
    guessed.push(isGenerated || isArgument || isMember ? ':id' : segment)
  }
  return `/${guessed.join('/')}`
}

export function routeResultOf(reply: WireHttpReply, workloadStrings: ReadonlySet<string>): RouteResult {
  const { method, pattern = guessPattern(reply, workloadStrings), status, text } = reply
  const route = `${method} ${pattern}`
  if (status === undefined) return { route, failure: `threw ${shorten(text)}` }
  const isFailure = isErrorStatus(status) || bodyReportsFailure(text)
  return isFailure ? { route, failure: `answered "${shorten(`${status} ${text}`)}"` } : { route }
}
