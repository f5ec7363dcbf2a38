/** Tells the results of operations and the HTTP replies that report a failure from the others. */
import type { Reaction } from '../../../kernel/system/index.js'
import { decodeValue, type Encoded } from '../guest/environment/codec.js'
import type { WireHttpReply } from '../wire.js'
import { isPrimitive, shownText } from './values.js'

export type RouteResult = NonNullable<Reaction['results']>['routes'][number]

const LEAST_ERROR_STATUS = 400
const GREATEST_ERROR_STATUS = 599
const QUOTED_LENGTH_MAX = 200

/** Field names are compared in this form, so `status_code` and `StatusCode` are one name. */
const plainName = (name: string): string => name.toLowerCase().replace(/(?!^)[_-]/g, '')

/** The fields that name the outcome, in HTTP replies and in tagged unions such as `Either` and `Promise.allSettled`. */
const STATUS_FIELDS = ['status', 'statuscode', 'httpstatus']
const TAG_FIELDS = [...STATUS_FIELDS, 'type', 'kind', 'tag', '_tag', 'result', 'outcome']
const FAILURE_TAG = /^(err(or)?|fail(ed|ure)?|rejected|left)$/i
const SUCCESS_FLAGS = ['ok', 'success', 'isok', 'issuccess', 'succeeded']
const ERROR_FIELDS = ['error', 'err', 'iserror', 'haserror', 'errorcode', 'errormessage', 'errormsg', 'errmsg']
/** The fields in which a reply wraps its payload. */
const PAYLOAD_FIELDS = ['body', 'result']

const isErrorStatus = (status: unknown): boolean =>
  (typeof status === 'number' || typeof status === 'string') &&
  Number(status) >= LEAST_ERROR_STATUS &&
  Number(status) <= GREATEST_ERROR_STATUS

/** Some APIs fill their error fields on success too, as in `{ errcode: 0, errmsg: 'ok' }`. */
const isNoError = (field: unknown): boolean => typeof field === 'string' && /^(0|ok|success|none)$/i.test(field)

/** A bare number, `false` or `null` is as likely to be data, so it does not count. */
function reportsFailure(value: unknown): boolean {
  if (value instanceof Error) return true
  if (typeof value === 'string') return bodyReportsFailure(value)
  if (Array.isArray(value)) {
    // Skipping the gaps covers the pair `[error, null]`.
    const items = value.filter((item) => item !== null && item !== undefined)
    return items.length > 0 && items.every(reportsFailure)
  }
  if (typeof value !== 'object' || value === null) return false
  const fields = Object.fromEntries(Object.entries(value).map(([name, field]) => [plainName(name), field]))
  const { errors, code, message } = fields
  return (
    SUCCESS_FLAGS.some((key) => fields[key] === false) ||
    fields.failed === true ||
    ERROR_FIELDS.some((key) => fields[key] && !isNoError(fields[key])) ||
    STATUS_FIELDS.some((key) => isErrorStatus(fields[key])) ||
    (isErrorStatus(code) && typeof message === 'string') ||
    // Beside `ok: true`, a tag describes the data, as when a job's status is read.
    (!SUCCESS_FLAGS.some((key) => fields[key] === true) && TAG_FIELDS.some((key) => isFailureTag(key, fields[key]))) ||
    PAYLOAD_FIELDS.some((key) => reportsFailure(fields[key])) ||
    // A partial success may list errors too.
    (Array.isArray(errors) && errors.length > 0 && isEmptyBesidesErrors(fields))
  )
}

/** Outside a `_tag`, `left` is more often a direction or the end of a membership. */
const isFailureTag = (key: string, tag: unknown): boolean =>
  typeof tag === 'string' && FAILURE_TAG.test(tag) && (key === '_tag' || tag.toLowerCase() !== 'left')

/** GraphQL answers a failed field with `{ data: { field: null }, errors }`. */
const isEmptyBesidesErrors = (value: object): boolean =>
  Object.entries(value).every(([key, field]) => key === 'errors' || !field || (key === 'data' && hasOnlyNulls(field)))

const hasOnlyNulls = (data: unknown): boolean =>
  typeof data === 'object' && data !== null && Object.values(data).every((field) => field === null)

function shorten(text: string): string {
  const line = text.replace(/\s+/g, ' ').trim()
  return line.length > QUOTED_LENGTH_MAX ? `${line.slice(0, QUOTED_LENGTH_MAX)}…` : line
}

/** Quotes a result if it is an `Error`, or has one of the usual forms of a failure. */
export const returnedFailureOf = (value: Encoded): string | undefined =>
  (typeof value === 'string' || !isPrimitive(value)) && reportsFailure(decodeValue(value))
    ? shorten(shownText(value))
    : undefined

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
