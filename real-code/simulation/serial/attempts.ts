/** Reads the operations of a run from its history, and derives the serial orders that could explain them. */
import type { HistoryEvent } from '../../../checkers/history/index.js'
import { canonicalText, type System, toJson } from '../../../kernel/index.js'
import type { WorkloadOperation } from '../../../kernel/internal.js'
import { isRequestLine, type RequestDetails } from '../http/request.js'
import { placeholdersIn } from '../http/saved-values.js'
import { requestsOf } from './requests.js'
import type { EndedOperation, OrderPlan } from './serial-runs.js'

export interface RequestAttempt {
  readonly operation: WorkloadOperation
  /** Absent while the operation is pending. */
  readonly end: HistoryEvent | undefined
  /** Whether it has taken effect. A refused one has none, unless a serial run refuses it alike. */
  readonly status: 'certain' | 'refused' | 'indeterminate'
}

/** The attempts that together take effect at most once. */
export type LogicalRequest = readonly RequestAttempt[]

/** Conflict, Locked and Too Many Requests: the usual answers to a request that has lost a race. */
const REFUSING_STATUSES: readonly unknown[] = [409, 423, 429]

const LEAST_ERROR_STATUS = 400

export function statusOf(end: HistoryEvent | undefined): RequestAttempt['status'] {
  if (end === undefined || end.type === 'info') return 'indeterminate'
  const { status } = (end.value ?? {}) as { readonly status?: unknown }
  if (end.type === 'fail' || REFUSING_STATUSES.includes(status)) return 'refused'
  return typeof status === 'number' && status >= 500 && status < 600 ? 'indeterminate' : 'certain'
}

export const operationName = ({ client, position, f }: WorkloadOperation): string =>
  `client${client + 1}#${position + 1} (${f})`

export function attemptsOf(system: System, history: readonly HistoryEvent[]): RequestAttempt[] {
  const clients = requestsOf(system)
  return clients.flatMap((operations, client) => {
    // Within a process, invocations and their ends alternate. A client changes its process after `info`.
    const own = history
      .filter(({ process }) => process % clients.length === client)
      .sort((a, b) => a.process - b.process)
    return operations.slice(0, Math.ceil(own.length / 2)).map((operation, i) => {
      const end = own[2 * i + 1]
      return { operation, end, status: statusOf(end) }
    })
  })
}

/** Whether an operation began while another was pending. */
export const hasOverlap = (history: readonly HistoryEvent[]): boolean =>
  history.some(({ type }, i) => type === 'invoke' && history[i + 1]?.type === 'invoke')

const detailsOf = ({ f, value }: WorkloadOperation): RequestDetails =>
  isRequestLine(f) ? Object(toJson(value ?? {})) : {}

/** Equal for the operations that make the same call, at any node. What a client saves is no part of its request. */
export function requestTextOf(operation: WorkloadOperation): string {
  const { f, key = null, value = null } = operation
  const { body = null, headers = {} } = detailsOf(operation)
  return canonicalText([f, key, isRequestLine(f) ? { body, headers } : value])
}

/** For each placeholder of a request, the request that saved its value, and the value if the history shows it. */
function sourcesOf({ operation }: RequestAttempt, attempts: readonly RequestAttempt[]) {
  const { body, headers } = detailsOf(operation)
  const earlier = attempts.filter((each) => each.operation.client === operation.client).slice(0, operation.position)
  return placeholdersIn([operation.f, headers, body]).flatMap((name) => {
    const source = earlier.findLast((each) => detailsOf(each.operation).save?.[name] !== undefined)
    if (source === undefined) return []
    const path = detailsOf(source.operation).save![name]!.split('.')
    const reply: unknown = source.end?.type === 'ok' ? source.end.value : undefined
    const saved = path.reduce((value, key) => Object(value)[key], reply)
    return { request: requestTextOf(source.operation), value: JSON.stringify(saved) as string | undefined }
  })
}

/** A placeholder has the same meaning in two requests if it has the same value, or if equal requests saved it, as with two logins. */
export function groupRetries(attempts: readonly RequestAttempt[]): LogicalRequest[] {
  function isRetry(one: RequestAttempt, other: RequestAttempt): boolean {
    if (requestTextOf(one.operation) !== requestTextOf(other.operation)) return false
    const others = sourcesOf(other, attempts)
    return sourcesOf(one, attempts).every(
      ({ request, value }, i) => request === others[i]?.request || (value !== undefined && value === others[i]?.value),
    )
  }
  const groups: RequestAttempt[][] = []
  for (const attempt of attempts) {
    const group = groups.find((each) => each.some((other) => isRetry(attempt, other)))
    if (group === undefined) groups.push([attempt])
    else group.push(attempt)
  }
  return groups
}

export const requestOf = (requests: readonly LogicalRequest[], operation: WorkloadOperation): LogicalRequest =>
  requests.find((request) => request.some((attempt) => attempt.operation.id === operation.id))!

/** The attempts of which one must have the reply of the serial run. After a lost reply, a retry may be refused, but must not mislead. */
export const comparedAttemptsOf = (request: LogicalRequest): LogicalRequest =>
  request.some(({ status }) => status === 'indeterminate')
    ? request.filter(({ status }) => status === 'certain')
    : request

/** Whether a client may act on the reply. */
export const isSuccessfulAttempt = ({ status, end }: RequestAttempt): boolean =>
  status === 'certain' && !(Object(end!.value).status >= LEAST_ERROR_STATUS)

/**
 * Each request runs at most once, and at least once if an attempt is certain. It follows the certain requests that its
 * client had finished before. An indeterminate one may take effect after the client's later ones.
 */
export function planOfRequests(requests: readonly LogicalRequest[], accepts: OrderPlan['accepts']): OrderPlan {
  const isCertain = (request: LogicalRequest) => request.some(({ status }) => status === 'certain')
  const remaining = (done: readonly EndedOperation[]) =>
    requests.filter((request) => !done.some(({ operation }) => requestOf(requests, operation) === request))
  const precedes = (request: LogicalRequest, { client, position }: WorkloadOperation) =>
    isCertain(request) && request.every(({ operation }) => operation.client === client && operation.position < position)
  return {
    accepts,
    isComplete: (done) => !remaining(done).some(isCertain),
    candidates(done) {
      const open = remaining(done)
      const isReady = ({ operation }: RequestAttempt) => !open.some((earlier) => precedes(earlier, operation))
      return open.flatMap((request) => request.filter(isReady).map(({ operation }) => operation))
    },
  }
}
