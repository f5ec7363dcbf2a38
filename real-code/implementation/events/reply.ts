/** Parses and validates the replies of an adapter. */
import { suggestName } from '../../../kernel/base/index.js'
import { ALTERNATIVES_MAX } from '../../../kernel/internal.js'
import type { AdapterReply } from '../wire.js'

/** The message continues a sentence whose subject is the adapter. */
export class InvalidReply extends Error {}

type Fields = Record<string, unknown>

const REPLY_FIELDS = ['state', 'sent', 'done', 'disk', 'actions', 'log', 'fingerprint', 'exception']
const SENT_FIELDS = ['to', 'message']
const DONE_FIELDS = ['id', 'value', 'error', 'indefinite']
const ACTION_FIELDS = ['label', 'args']
const NULLABLE_FIELDS = ['state', 'value', 'disk', 'args']
const EXCERPT_MAX = 200
const LONG_INTEGER = /[:,[]\s*-?\d{16,}\s*[,}\]]/

export const shortened = (text: string): string => (text.length > EXCERPT_MAX ? `${text.slice(0, EXCERPT_MAX)}…` : text)

const isObject = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Fields that are null, except those that hold any JSON, are removed, since many languages write an empty list that way. Throws `InvalidReply`. */
export function parseReply(text: string): AdapterReply {
  const reply = parseObject(text)
  const expect = (isValid: boolean, expected: string): void => {
    if (!isValid) throw new InvalidReply(`gave an invalid reply: expected ${expected}, got ${shortened(text)}`)
  }
  const expectFields = (value: Fields, known: readonly string[], owner: string): void => {
    for (const field in value) {
      if (!known.includes(field))
        throw new InvalidReply(
          `wrote ${owner} with the unknown field '${field}' (${suggestName(field, known)}): ${shortened(text)}`,
        )
      if (value[field] === null && !NULLABLE_FIELDS.includes(field)) value[field] = undefined
    }
  }
  expectFields(reply, [...REPLY_FIELDS, 'drawsRandom'], 'a reply')
  const { sent = [], done = [], actions = [], log = [], fingerprint = '', exception = '' } = reply
  expect(Array.isArray(sent) && sent.every(isObject), 'sent to be a list of { to, message }')
  for (const each of sent as Fields[]) {
    expectFields(each, SENT_FIELDS, 'an entry of sent')
    const { to, message } = each
    expect(typeof to === 'string', 'the name of a node as to')
    expect(
      isObject(message) && typeof message.type === 'string' && message.type !== '',
      'a message with a string as type',
    )
  }
  expect(Array.isArray(done) && done.every(isObject), 'done to be a list of { id, value } or { id, error }')
  for (const each of done as Fields[]) {
    expectFields(each, DONE_FIELDS, 'an entry of done')
    const { id, error = '', indefinite = false } = each
    expect(typeof id === 'string', 'the id of an operation in done')
    expect(
      typeof error === 'string' && typeof indefinite === 'boolean',
      'a string as error, and a boolean as indefinite',
    )
  }
  expect(Array.isArray(actions), 'actions to be a list')
  const labels = (actions as unknown[]).map((action) => {
    if (isObject(action)) expectFields(action, ACTION_FIELDS, 'an entry of actions')
    const label = isObject(action) ? action.label : action
    expect(typeof label === 'string' && label !== '', 'each action to be a label or { label, args }')
    return label
  })
  expect(new Set(labels).size === labels.length, 'actions with distinct labels')
  expect(labels.length <= ALTERNATIVES_MAX, `at most ${ALTERNATIVES_MAX} actions at a time`)
  expect(Array.isArray(log) && log.every((line) => typeof line === 'string'), 'log to be a list of strings')
  expect(typeof fingerprint === 'string' && typeof exception === 'string', 'a string as fingerprint and as exception')
  if (LONG_INTEGER.test(text)) expect(!hasUnsafeInteger(reply), 'integers below 2^53 (write larger ones as strings)')
  return reply
}

function parseObject(text: string): Fields {
  try {
    const value: unknown = JSON.parse(text)
    if (isObject(value)) return value
  } catch {} // Reported below.
  throw new InvalidReply(
    `wrote something other than a reply on standard output: ${shortened(text)}\nA reply is a JSON object on one line. Write all else to standard error, or to the reply's log`,
  )
}

function hasUnsafeInteger(value: unknown): boolean {
  if (typeof value === 'number') return Math.abs(value) > Number.MAX_SAFE_INTEGER
  return typeof value === 'object' && value !== null && Object.values(value).some(hasUnsafeInteger)
}

export interface ReplyDifference {
  readonly field: string
  readonly first: string
  readonly second: string
}

/** Returns the first field in which two replies differ. Log lines may hold times and addresses, so they do not count. */
export function differenceOf(firstText: string, secondText: string): ReplyDifference | undefined {
  if (firstText === secondText) return undefined
  const replies = [firstText, secondText].map(parseReply) as Fields[]
  for (const field of REPLY_FIELDS) {
    const [first, second] = replies.map(
      (reply) => JSON.stringify(field === 'disk' ? (reply.disk ?? undefined) : reply[field]) ?? 'absent',
    ) as [string, string]
    if (field === 'log' || first === second) continue
    let common = 0
    while (first[common] === second[common]) common++
    const start = Math.max(0, common - EXCERPT_MAX / 2)
    const shown = (text: string) => `${start > 0 ? '…' : ''}${shortened(text.slice(start))}`
    return { field, first: shown(first), second: shown(second) }
  }
  return undefined
}
