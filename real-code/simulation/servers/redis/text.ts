/** Commands and replies as a trace shows them. */
import type { RespValue } from '../../guest/environment/resp.js'
import { digestOfScript } from './scripts.js'

const WORD_LENGTH_MAX = 60
const ITEMS_MAX = 8
const DIGEST_LENGTH = 7

export const toLatin1 = (text: string): string => Buffer.from(text).toString('latin1')
export const fromLatin1 = (bytes: string): string => Buffer.from(bytes, 'latin1').toString()

export function describeWord(bytes: string, lengthMax = WORD_LENGTH_MAX): string {
  const text = fromLatin1(bytes)
  if (/\uFFFD|[^\P{Cc}\t\r\n]/u.test(text))
    return bytes.length > lengthMax / 4
      ? `<${bytes.length} bytes>`
      : `0x${Buffer.from(bytes, 'latin1').toString('hex')}`
  const brief = text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text
  return /^\S+$/.test(brief) ? brief : JSON.stringify(brief)
}

export const describeKey = (database: string, key: string): string =>
  `${describeWord(key, Infinity)}${database === '0' ? '' : ` in database ${database}`}`

/** A script is named by the start of its digest, unless it is short. Passwords are left out. */
export function describeCommand([first = '', ...args]: readonly string[]): string {
  const name = first.toUpperCase()
  if (name === 'AUTH' || name === 'HELLO') return name
  const scriptAt = /^EVAL(_RO)?$/.test(name) ? 0 : name === 'SCRIPT' && /^load$/i.test(args[0] ?? '') ? 1 : -1
  const words = args.map((word, i) => {
    if (i === scriptAt && word.length > WORD_LENGTH_MAX)
      return `<script ${digestOfScript(word).slice(0, DIGEST_LENGTH)}>`
    return i === 0 && name.startsWith('EVALSHA') ? `<script ${word.slice(0, DIGEST_LENGTH)}>` : describeWord(word)
  })
  return [describeWord(name), ...words].join(' ')
}

export function describeReply({ type, text, items }: RespValue): string {
  if (items === undefined) {
    if (text === null) return 'nil'
    return type === '-' || type === '!' ? `error: ${fromLatin1(text)}` : describeWord(text)
  }
  const texts = items.map((item) => describeReply(item))
  const members = type === '%' ? texts.flatMap((each, i) => (i % 2 === 0 ? `${each}: ${texts[i + 1]}` : [])) : texts
  const shown =
    members.length > ITEMS_MAX ? [...members.slice(0, ITEMS_MAX), `… ${members.length - ITEMS_MAX} more`] : members
  return type === '%' ? `{${shown.join(', ')}}` : `[${shown.join(', ')}]`
}
