/** Formats client operations. A missing value is `nil`, as in the checkers' explanations. */
import { isTransaction } from '../../../checkers/history/internal.js'
import type { Json } from '../../../kernel/index.js'
import type { ClientEvent, TraceStep } from '../../trace.js'
import { clientName, type Scene } from '../scene.js'
import { escapeInvisible } from '../text.js'
import { type Phrase, phrase } from '../wrap.js'
import { completedTransactionWords, NIL_TEXT, valueWords } from './value.js'
import type { WidthLimit } from './width-limit.js'

/** `write x 1`, `read x`, `commit`, `txn r x, append y 1`. */
export function operationWords(
  { f, key, value }: Pick<ClientEvent, 'f' | 'key' | 'value'>,
  limit: WidthLimit,
  isCompleted = false,
): string {
  const argument = value === undefined || value === null ? [] : [argumentWords(value, limit, isCompleted)]
  return [escapeInvisible(f), ...(key === undefined ? [] : [valueWords(key, limit, NIL_TEXT)]), ...argument].join(' ')
}

/** Whether a value is a transaction's list of micro-operations. An empty list is ambiguous and does not count. */
export const isMicroOperationList = (value: Json | undefined): value is readonly (readonly [string, Json, Json])[] =>
  value !== undefined && isTransaction(value) && value.length > 0

/** Formats an argument or a result. A transaction's micro-operations are printed without brackets. */
function argumentWords(value: Json, limit: WidthLimit, isCompleted: boolean): string {
  if (!isMicroOperationList(value)) return valueWords(value, limit, NIL_TEXT)
  const withBrackets = limit.within(limit.width + 2)
  const text = isCompleted ? completedTransactionWords(value, withBrackets) : valueWords(value, withBrackets, NIL_TEXT)
  return text.replace(/^\[(.*)\]$/, '$1')
}

/** Formats an operation's outcome: `= 1`, `= r x → [1]`, `= ok`, `failed`, `unknown`. */
export function resultWords(scene: Scene, event: ClientEvent, limit: WidthLimit): string {
  if (event.type === 'fail') return 'failed'
  if (event.type === 'info') return 'unknown'
  const { value } = event
  const argument = scene.operations.get(event.operation)?.call.value
  // A transaction's writes were already shown at its invocation. If all its reads found nothing, it equals its argument.
  const reads = isMicroOperationList(value) ? value.filter(([f]) => /^r(p|ead)?$/.test(f)) : undefined
  if (reads !== undefined) return reads.length === 0 ? '= ok' : `= ${argumentWords(reads, limit, true)}`
  if (value === undefined || (value !== null && JSON.stringify(value) === JSON.stringify(argument))) return '= ok'
  return `= ${valueWords(value, limit, NIL_TEXT)}`
}

/** Describes the operations that complete in this step: `client1: read x → 0`. */
export function responsePhrases(scene: Scene, step: TraceStep, limit: WidthLimit): Phrase[] {
  return step.client.filter(({ type }) => type !== 'invoke').map((event) => responsePhrase(scene, event, limit))
}

export function responsePhrase(scene: Scene, event: ClientEvent, limit: WidthLimit): Phrase {
  const call = scene.operations.get(event.operation)?.call ?? event
  const client = clientName(scene.trace, event.client)
  const { type, value } = event
  if (type === 'ok' && isMicroOperationList(value))
    return phrase(`${client}: ${operationWords({ ...call, value }, limit, true)}: committed`, 'good')
  return phrase(
    `${client}: ${operationWords(call, limit)} → ${outcomeWords(scene, event, limit)}`,
    type === 'ok' ? 'good' : 'fault',
  )
}

/** `1`, `ok`, `failed (no quorum)`, `outcome unknown`. */
export function outcomeWords(scene: Scene, event: ClientEvent, limit: WidthLimit): string {
  const result = event.type === 'info' ? 'outcome unknown' : resultWords(scene, event, limit).replace(/^= /, '')
  return event.error === undefined ? result : `${result} (${escapeInvisible(event.error)})`
}
