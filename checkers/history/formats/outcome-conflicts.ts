/**
 * The rule that all formats share: a field that contradicts the outcome of its operation, such as `"success": false` on an
 * `ok`, leaves the history undecided. Ignoring either of the two could hide a violation.
 */

import { type EventType, isRecord, showValue, type Value } from '../../../kernel/base/index.js'
import { isNotFoundError } from '../error-texts.js'

/** Names, in lower case and without separators, from which the outcome of a timed operation is read. */
export const OUTCOME_NAMES = {
  ok: ['ok', 'success', 'succeeded', 'successful', 'committed', 'acknowledged', 'acked'],
  failed: ['failed', 'failure', 'aborted'],
  exists: ['exists', 'found'],
  error: ['error', 'err', 'errormessage', 'errormsg', 'errorcode', 'errno', 'exception'],
  unknown: ['unknown', 'timeout', 'timedout'],
  code: ['statuscode', 'httpstatus', 'responsecode'],
} as const

/** Names that are too vague to decide an outcome, but can contradict one. */
const VAGUE_NAMES = {
  ok: ['ack', 'applied', 'accepted'],
  swapped: ['swapped'],
  affected: ['rowsaffected', 'affectedrows'],
  failed: ['fail', 'abort', 'rolledback', 'rollback', 'rejected', 'refused'],
  error: ['errors', 'errmsg', 'errortype'],
  unknown: ['indeterminate', 'cancelled', 'canceled'],
  code: ['httpcode', 'httpstatuscode', 'grpccode', 'exitcode', 'returncode', 'sqlstate'],
  status: ['status', 'outcome'],
  /** These may hold anything, so only a recognisable failure counts. */
  report: ['result', 'response', 'reply', 'output', 'body', 'state', 'code', 'meta', 'metadata', 'details', 'extra'],
} as const

type Meaning = keyof typeof OUTCOME_NAMES | keyof typeof VAGUE_NAMES

const MEANINGS: ReadonlyMap<string, Meaning> = /* @__PURE__ */ (() =>
  new Map(
    [...Object.entries(OUTCOME_NAMES), ...Object.entries(VAGUE_NAMES)].flatMap(([meaning, names]) =>
      names.map((name): [string, Meaning] => [name, meaning as Meaning]),
    ),
  ))()

const QUALIFIED_NAME =
  /^(txn?|transaction|op|operation|commit|write|request|response|rpc|grpc)(status|outcome|result|state)$/

/** Ignores case and separators. */
export const plainName = (name: string): string => name.toLowerCase().replace(/[\s_?-]/g, '')

/** Also ignores the verb of a predicate, as in `isSuccess` or `has_error`. */
const stemOf = (name: string): string => plainName(name).replace(/^(is|has|was)/, '')

/** A qualified name, such as `txn_status`, may be about something else, so it is read as a free-form report. */
function meaningOf(name: string): Meaning | undefined {
  const stem = stemOf(name)
  return MEANINGS.get(stem) ?? (QUALIFIED_NAME.test(stem) ? 'report' : undefined)
}

export const isOutcomeField = (name: string): boolean => meaningOf(name) !== undefined

const NO_ERROR = /^"(ok|success|false|no|no error|none|null|nil|<nil>|n\/a|na|nan|-|0|\s*)"$|^2\d\d$/i
const SUCCESS =
  /^:?(0+|2\d\d( \w+)*|ok|true|succe(ss(ful)?|eded)|commit(ted)?|done|complete(d)?|ack(ed|nowledged)?|applied|created|stored|written|inserted|updated)$/i
const FAILURE =
  /^:?([45]\d\d \w.*|err(or)?\b.*|fail(ed|ure)?|abort(ed)?|roll(ed)?[ _-]?back|rejected|refused|time(d)?[ _-]?out|unknown|unavailable|cancell?ed)$/i

/** Whether a value is absent or a zero value, which Go writes for unused fields. */
export function isZeroValue(value: Value | undefined): boolean {
  return !value || (typeof value === 'object' && Object.values(value).every(isZeroValue))
}

export const isError = (value: Value | undefined): boolean => !isZeroValue(value) && !NO_ERROR.test(showValue(value!))

export const errorText = (error: Value): string =>
  typeof error === 'string' ? error : showValue(error, Number.POSITIVE_INFINITY)

/** The text of the first field that holds an error or a failing status code, under any of the usual names. */
export function findErrorText(fields: readonly NamedField[]): string | undefined {
  const found =
    fields.find(([name, value]) => meaningOf(name) === 'error' && isError(value)) ??
    fields.find(([name, value]) => meaningOf(name) === 'code' && isError(value))
  return found && errorText(found[1])
}

export const isSuccess = (value: Value): boolean => typeof value !== 'object' && SUCCESS.test(String(value).trim())

/** Databases and spreadsheets export booleans in all of these spellings. */
export function parseBoolean(value: Value | undefined): boolean | undefined {
  const text = typeof value === 'object' ? '' : String(value)
  return /^(true|t|yes|y|1)$/i.test(text) ? true : /^(false|f|no|n|0)$/i.test(text) ? false : undefined
}

/** Whether a free-form result says that its operation failed. */
export function reportsFailure(value: Value): boolean {
  if (isRecord(value)) return Object.entries(value).some(([name, each]) => deniesSuccess(name, each))
  return value === false || (typeof value === 'string' && FAILURE.test(value))
}

/** The fields in which drivers count the rows that a statement changed. */
const CHANGE_FIELD =
  /^(rowcount|rowsaffected|affectedrows|changes|count|modifiedcount|matchedcount|numupdatedrows|swapped)$/

/** Whether a driver's answer says that no row changed. It may be an instance of a class, or a list of just the count. */
export const countsNoChange = (answer: object): boolean =>
  (Array.isArray(answer) && answer.length === 1 && answer[0] === 0) ||
  Object.entries(answer).some(([name, value]) => CHANGE_FIELD.test(plainName(name)) && [0, 0n, false].includes(value))

/** Like `reportsFailure`, except that a status counts only if it is known to mean a failure, as 409 does and `queued` does not. */
export function reportsKnownFailure(fields: Readonly<Record<string, Value>>): boolean {
  const isStatus = (name: string): boolean => meaningOf(name) === 'status' || meaningOf(name) === 'code'
  return Object.entries(fields).some(([name, value]) => deniesSuccess(isStatus(name) ? 'code' : name, value))
}

function deniesSuccess(name: string, value: Value): boolean {
  if (value === null || value === '') return false
  switch (meaningOf(name)) {
    case 'ok':
      return parseBoolean(value) === false || reportsFailure(value)
    case 'failed':
      return parseBoolean(value) !== false && isError(value)
    case 'error':
      return isError(value)
    case 'unknown':
      return parseBoolean(value) === true
    case 'code':
    case 'status':
      return isRecord(value) ? reportsFailure(value) : !isSuccess(value)
    case 'report':
      return reportsFailure(value) || (stemOf(name) === 'code' && /^[45]\d\d$/.test(String(value)))
    default:
      return false
  }
}

/** An acknowledgement may be that of a refusal, so only these names claim an effect. */
const EFFECTS: readonly string[] = ['success', 'succeeded', 'successful', 'committed', 'applied', 'ok']

function claimsSuccess(name: string, value: Value): boolean {
  if (EFFECTS.includes(stemOf(name))) return parseBoolean(value) === true
  return meaningOf(name) === 'status' && typeof value === 'string' && /^\D/.test(value) && isSuccess(value)
}

/** Operations that cannot succeed without a row. A plain write may change none: MySQL does not count an equal value. */
const CHANGES: readonly string[] = ['cas', 'append', 'enqueue']

export type NamedField = readonly [name: string, value: Value]

export const isFailure = (type: EventType | undefined): boolean => type === 'fail' || type === 'info'

/** How an operation was read. */
export interface ReadOutcome {
  readonly f: string
  readonly type: EventType
  readonly result: Value | undefined
  readonly error?: string | undefined
  readonly line: number
}

/** Describes the first field that contradicts the completion, with the way to resolve it. */
export function describeConflict(
  fields: Iterable<NamedField>,
  completion: ReadOutcome,
  isRead = false,
): string | undefined {
  const { f, type, line } = completion
  if (type === 'invoke') return undefined
  const all = [...fields]
  const conflict =
    type === 'ok' ? findDenial(all, completion, isRead) : all.find(([name, value]) => claimsSuccess(name, value))
  if (conflict === undefined) return undefined
  const field = `${showValue(conflict[1])} under ${showValue(conflict[0])}`
  return `${f} (line ${line}) counts as ${type}, but has ${field}; mark it as ok, fail or info, and remove what contradicts that`
}

function findDenial(
  fields: readonly NamedField[],
  { f, result = null }: ReadOutcome,
  isRead: boolean,
): NamedField | undefined {
  // A compare-and-set that did not swap, and a read that found nothing, are often reported as errors too.
  if (f === 'cas' && result === false) return undefined
  const existence = fields.find(([name]) => meaningOf(name) === 'exists')
  if (isRead && parseBoolean(existence?.[1]) === false) return isZeroValue(result) ? undefined : existence
  const saysNotFound = ([, value]: NamedField) => value !== null && isNotFoundError(errorText(value))
  if (isRead && isZeroValue(result) && fields.some(saysNotFound)) return undefined
  // Porcupine's struct, which has `exists`, uses `ok` for compare-and-set only.
  const isUnused = (field: NamedField) => existence !== undefined && f !== 'cas' && stemOf(field[0]) === 'ok'
  const repeatsResult = (field: NamedField) => meaningOf(field[0]) === 'report' && field[1] === result
  const deniesResult = ([name, value]: NamedField): boolean => {
    if (meaningOf(name) === 'swapped') return f === 'cas' && parseBoolean(value) === false
    if (meaningOf(name) === 'affected') return CHANGES.includes(f) && String(value) === '0'
    // Text may be a remark, and 0 or 200 a code. Any other number is what the read returned.
    const isReturnValue = /^(result|output)$/.test(stemOf(name)) && typeof value === 'number' && !isSuccess(value)
    return isRead && isReturnValue && typeof (result ?? 0) === 'number' && value !== result
  }
  return fields.find(
    (field) => deniesResult(field) || (deniesSuccess(...field) && !isUnused(field) && !repeatsResult(field)),
  )
}
