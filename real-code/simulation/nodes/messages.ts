/**
 * The kernel messages that carry calls and replies. Their visible fields are for traces and properties. The kernel sorts
 * the keys of objects, so `$exact` holds the encoded value as text wherever showing it loses something.
 */
import type { Json } from '../../../kernel/index.js'
import type { Encoded } from '../guest/environment/codec.js'
import type { WireRequest, WireResult } from '../wire.js'
import { isPrimitive, isUndefined, shownValue, UNDEFINED } from './values.js'

export interface CallMessage {
  readonly type: string
  readonly $args: readonly Json[]
  /** Absent if the sender expects no reply. */
  readonly $call?: string
  /** The line of the request, if the call is an operation of the workload. */
  readonly $operation?: string
  readonly $exact?: string
}

export interface ReplyMessage {
  readonly type: 'reply'
  readonly $call: string
  readonly $method: string
  readonly value?: Json
  readonly error?: Json
  /** Set if the request was never sent. The caller then sends this reply to itself. */
  readonly $refused?: true
  readonly $exact?: string
}

export const isCallMessage = (message: object): message is CallMessage => '$args' in message
export const isReplyMessage = (message: object): message is ReplyMessage => '$method' in message

export const callMessageOf = ({ method, args, id }: WireRequest): CallMessage => ({
  type: method,
  $args: args.map(shownValue),
  ...(id !== undefined && { $call: id }),
  ...(!args.every(isPrimitive) && { $exact: JSON.stringify(args) }),
})

export const argumentsOf = ({ $args, $exact }: CallMessage): readonly Encoded[] =>
  $exact === undefined ? $args : JSON.parse($exact)

export function replyMessageOf($call: string, $method: string, result: WireResult): ReplyMessage {
  const [field, value] = 'error' in result ? ['error', result.error] : ['value', result.value]
  if (field === 'value' && isUndefined(value)) return { type: 'reply', $call, $method }
  const exact = !isPrimitive(value) && { $exact: JSON.stringify(value) }
  return { type: 'reply', $call, $method, [field]: shownValue(value), ...exact }
}

export function resultOf({ value, error, $exact }: ReplyMessage): WireResult {
  const exact = (shown: Json): Encoded => ($exact === undefined ? shown : JSON.parse($exact))
  if (error !== undefined) return { error: exact(error) }
  return { value: value === undefined ? UNDEFINED : exact(value) }
}
