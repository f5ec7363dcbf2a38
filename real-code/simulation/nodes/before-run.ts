/** Performs the steps of the option `before` on a cluster that has started, one at a time and without faults. */
import type { Json } from '../../../kernel/index.js'
import type { AddressedStep } from '../http/before.js'
import { BEFORE } from '../http/client-role.js'
import { encodeRequest, httpCompletionOf, responseIn } from '../http/exchange.js'
import type { HttpOperation } from '../http/request.js'
import { fillPlaceholders, fillSql, partOfResponse } from '../http/saved-values.js'
import { InconclusiveError } from '../sandbox/errors.js'
import { decodeFrames, encodeQuery, encodeStartup, readErrorFields } from '../servers/postgres/wire.js'
import { callMessageOf, type ReplyMessage, resultOf } from './messages.js'
import type { RequestSegment, ResponseSegment } from './segments.js'

/** Sends a message from `BEFORE`, runs the cluster until it is at rest, and returns the answers. */
type Exchange = (to: string, message: { readonly type: string }) => readonly object[]

type SavedValues = Map<string, Json>

const LEAST_ERROR_STATUS = 400
const QUOTE_LENGTH_MAX = 300
/** The superuser, and the name of the one database. */
const OPENING = encodeStartup({ user: 'postgres', database: 'faultline' }).toString('latin1')
/** The status in ReadyForQuery while no transaction is open. */
const IDLE = 'I'

const abridge = (text: string): string =>
  text.length > QUOTE_LENGTH_MAX ? `${text.slice(0, QUOTE_LENGTH_MAX)}…` : text

/**
 * Returns the values that the steps save.
 * @throws InconclusiveError if a step fails, since the clients would then begin in another state than the intended one
 */
export function runBeforeSteps(steps: readonly AddressedStep[], exchange: Exchange): ReadonlyMap<string, Json> {
  const saved: SavedValues = new Map()
  for (const [i, step] of steps.entries()) {
    const send = (message: { readonly type: string }) => exchange(step.to, message)
    const problem = 'sql' in step ? runSql(fillSql(step.sql, saved), i, send) : runRequest(step, i, saved, send)
    if (problem !== undefined)
      throw new InconclusiveError(`${BEFORE}[${i}] (${'sql' in step ? 'SQL' : step.f}) ${abridge(problem)}`)
  }
  return saved
}

type Send = (message: { readonly type: string }) => readonly object[]

/** Returns what went wrong, if anything did. */
function runRequest(
  step: HttpOperation & AddressedStep,
  i: number,
  saved: SavedValues,
  send: Send,
): string | undefined {
  const { f, to, value = {} } = step
  const id = `${BEFORE}#${i + 1}`
  // A body may be a template of the service's own.
  const filled = fillPlaceholders(f, value, (name) => saved.get(name) ?? `{{${name}}}`)
  const call = callMessageOf({ kind: 'request', to, id, method: 'fetch', args: [encodeRequest(...filled, to)] })
  const [reply] = send(Object.assign(call, { $operation: f })) as ReplyMessage[]
  if (reply === undefined) return 'gets no reply'
  const response = responseIn(resultOf(reply))
  const end: { readonly effect: string; readonly value?: unknown; readonly error?: unknown } = httpCompletionOf(
    id,
    resultOf(reply),
  )
  const text = String(end.error ?? JSON.stringify(end.value))
  if (response === undefined || response.status >= LEAST_ERROR_STATUS) return `fails: ${text}`
  for (const [name, part] of Object.entries(value.save ?? {})) {
    const found = partOfResponse(response, part)
    if (found === undefined) return `cannot save ${name}, since its reply has no ${part}: ${text}`
    saved.set(name, found)
  }
  return undefined
}

/** Returns what went wrong, if anything did. */
function runSql(sql: string, i: number, send: Send): string | undefined {
  const request: RequestSegment = {
    type: 'request',
    $connection: `0.${i + 1}`,
    $sequence: 0,
    $opening: OPENING,
    $requests: [encodeQuery(sql).toString('latin1')],
  }
  const bytes = (send(request) as ResponseSegment[]).map(({ $bytes }) => $bytes).join('')
  send({ ...request, $sequence: 1, $requests: [], $end: true } as RequestSegment)
  const frames = decodeFrames(Buffer.from(bytes, 'latin1'))
  const error = frames.find(({ type }) => type === 'E')
  if (error !== undefined) return `fails: ${readErrorFields(error).M}`
  const status = frames.findLast(({ type }) => type === 'Z')?.body.toString()
  if (status === undefined) return 'never ends'
  return status === IDLE ? undefined : 'leaves a transaction open; end it with commit'
}
