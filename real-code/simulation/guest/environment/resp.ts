/** RESP2 and RESP3, the protocols of Redis, on bytes held as Latin-1 text. Used inside the sandbox and outside it. */

export interface RespValue {
  /** The first byte, such as `$` or `*`. */
  readonly type: string
  /** The content of a scalar; `null` for a null or an aggregate. */
  readonly text: string | null
  /** The members of an aggregate. In a map, keys and values alternate. */
  readonly items?: readonly RespValue[]
  /** The offsets of its first byte, and after its last. */
  readonly start: number
  readonly end: number
}

/** Returns `undefined` if the value is incomplete. */
export function parseResp(bytes: string, start = 0): RespValue | undefined {
  const lineEnd = bytes.indexOf('\r\n', start)
  if (lineEnd < 0) return undefined
  const [type, line] = [bytes[start]!, bytes.slice(start + 1, lineEnd)]
  let end = lineEnd + 2
  const [isBulk, isAggregate] = ['$=!'.includes(type), '*~>%'.includes(type)]
  if (!isBulk && !isAggregate) return { type, text: type === '_' ? null : line, start, end }
  const length = Number(line)
  if (length < 0) return { type, text: null, start, end }
  if (isBulk)
    return end + length + 2 > bytes.length
      ? undefined
      : { type, text: bytes.slice(end, end + length), start, end: end + length + 2 }
  const items: RespValue[] = []
  while (items.length < (type === '%' ? 2 * length : length)) {
    const item = parseResp(bytes, end)
    if (item === undefined) return undefined
    items.push(item)
    end = item.end
  }
  return { type, text: null, items, start, end }
}

/** The complete values at the start of `bytes`. */
export function parseRespValues(bytes: string): RespValue[] {
  const values: RespValue[] = []
  for (let value = parseResp(bytes); value !== undefined; value = parseResp(bytes, value.end)) values.push(value)
  return values
}

export const wordsOfCommand = ({ items = [] }: RespValue): string[] => items.map(({ text }) => text ?? '')

export const encodeBulk = (text: string): string => `$${text.length}\r\n${text}\r\n`

export const encodeCommand = (words: readonly string[]): string =>
  `*${words.length}\r\n${words.map(encodeBulk).join('')}`
