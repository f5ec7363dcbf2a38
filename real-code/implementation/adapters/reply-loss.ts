/** Finds the part of an adapter's reply that would not survive as JSON. */
import { describeValue, findLostPart, isTime, type LossRule, lostByStringify } from '../../../kernel/value/index.js'
import type { AdapterReply } from '../wire.js'

/** The adapter gets its messages and its disk back, and would find text in place of a time, or a plain object in place of bytes. */
const lostInTransit: LossRule = (part) =>
  isTime(part) || ArrayBuffer.isView(part) ? describeValue(part) : lostByStringify(part)

/** `JSON.stringify` would turn a Map or a Set into `{}`, and so make different states look equal. */
export function findReplyLoss({ disk, sent, ...shown }: AdapterReply): string | undefined {
  const loss = findLostPart({ disk, sent }, 'reply', lostInTransit) ?? findLostPart(shown, 'reply', lostByStringify)
  return loss && `gave a reply that is not JSON: ${loss}. Convert it to plain data`
}
