/**
 * The kernel's form of real messages. It has the fields to show, and the message itself as JSON text, which traces store
 * but do not draw.
 */
import type { AdapterMessage } from '../wire.js'

export interface KernelMessage {
  readonly type: string
  readonly from?: string
  /** The real message, if the other fields are a message of the model. */
  readonly $wire?: string
  /** The real message, if the mapping says that the model has no such message. */
  readonly $foreign?: string
  /** The real message, if there is no mapping. */
  readonly $real?: string
}

export const isUnmappedMessage = ({ $real, $foreign }: KernelMessage): boolean => ($real ?? $foreign) !== undefined

/** Returns undefined for a message that a modelled node sent. */
export const wireTextOf = ({ $wire, $foreign, $real }: KernelMessage): string | undefined => $wire ?? $foreign ?? $real

export const mappedMessage = (message: object, real: AdapterMessage): KernelMessage =>
  ({ ...message, $wire: JSON.stringify(real) }) as KernelMessage

/** The network adds `from`, so the label may not have it. */
export function unmappedMessage(
  real: AdapterMessage,
  { from: _, ...label }: { readonly from?: unknown },
  isForeign: boolean,
): KernelMessage {
  const [{ type }, text] = [real, JSON.stringify(real)]
  return isForeign ? { ...label, type, $foreign: text } : { ...label, type, $real: text }
}
