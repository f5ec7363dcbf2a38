/** Converts the replies of `watch` to the values that properties read. Different replies must stay different. */
import { isUtf8 } from 'node:buffer'
import type { Json } from '../../../../kernel/index.js'
import type { RespValue } from '../../guest/environment/resp.js'

function scalarOf(type: string, text: string): Json {
  if (type === ':' ? Number.isSafeInteger(Number(text)) : type === ',' && Number.isFinite(Number(text)))
    return Number(text)
  const bytes = Buffer.from(text, 'latin1')
  return isUtf8(bytes) ? bytes.toString() : `0x${bytes.toString('hex')}`
}

export function watchedReplyOf({ type, text, items }: RespValue): Json {
  if (items === undefined) return text === null ? null : scalarOf(type, text)
  const values = items.map(watchedReplyOf)
  return type === '%'
    ? Object.fromEntries(values.flatMap((key, i) => (i % 2 === 0 ? [[key, values[i + 1]]] : [])))
    : values
}
