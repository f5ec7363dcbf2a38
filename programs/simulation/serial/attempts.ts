/** Reads the operations of a run from its history, and derives the serial orders that could explain them. */
import type { HistoryEvent } from '../../../checkers/history/index.js'
import { canonicalText, type System } from '../../../kernel/index.js'
import type { WorkloadOperation } from '../../../kernel/internal.js'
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

function statusOf(end: HistoryEvent | undefined): RequestAttempt['status'] {
  if (end === undefined || end.type === 'info') return 'indeterminate'
  const { status } = (end.value ?? {}) as { readonly status?: unknown }
  if (end.type === 'fail' || REFUSING_STATUSES.includes(status)) return 'refused'
  return typeof status === 'number' && status >= 500 && status < 600 ? 'indeterminate' : 'certain'
}

export function attemptsOf({ cluster: { clients } }: System, history: readonly HistoryEvent[]): RequestAttempt[] {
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

/** Equal for the operations that make the same call, at any node. */
export const requestTextOf = ({ f, key = null, value = null }: WorkloadOperation): string =>
  canonicalText([f, key, value])

export function groupRetries(attempts: readonly RequestAttempt[]): LogicalRequest[] {
  const texts = attempts.map(({ operation }) => {
    const text = requestTextOf(operation)
    // A placeholder stands for what the client has saved, so the requests that saved it must be equal too.
    const earlier = attempts
      .map((each) => each.operation)
      .filter(({ client, position }) => client === operation.client && position < operation.position)
    const sources = earlier.filter(({ value }) => Object(value).save !== undefined).map(requestTextOf)
    return text.includes('{{') ? [text, ...new Set(sources)].join() : text
  })
  return [...new Set(texts)].map((text) => attempts.filter((_, i) => texts[i] === text))
}

export const requestOf = (requests: readonly LogicalRequest[], operation: WorkloadOperation): LogicalRequest =>
  requests.find((request) => request.some((attempt) => attempt.operation.id === operation.id))!

/** The attempts of which one must have the reply of the serial run. None, if the true reply may have been lost. */
export const comparedAttemptsOf = (request: LogicalRequest): LogicalRequest =>
  request.some(({ status }) => status === 'indeterminate') ? [] : request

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
