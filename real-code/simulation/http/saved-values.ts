/** The values that a client saves from its replies, and the placeholders, such as `{{id}}`, that they fill. */

import { textOrJson } from '../../../kernel/base/index.js'
import type { Json } from '../../../kernel/index.js'
import type { HttpResponseData } from '../guest/environment/http-message.js'
import { headerValuesOf, parsedBodyOf } from './exchange.js'
import type { RequestDetails } from './request.js'

const PLACEHOLDER = /\{\{(\w+)\}\}/g

/** The names of the placeholders in the strings of a value. */
export function placeholdersIn(value: unknown): string[] {
  if (typeof value === 'string') return Array.from(value.matchAll(PLACEHOLDER), ([, name]) => name!)
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(placeholdersIn) : []
}

/** Returns `undefined` if the response has no such part. */
export function partOfResponse(response: HttpResponseData, part: string): Json | undefined {
  const [first, ...keys] = part.split('.')
  if (first === 'status') return response.status
  if (first === 'headers') return headerValuesOf(response, keys.join('.')).join(', ') || undefined
  if (first === 'cookies')
    return (
      headerValuesOf(response, 'set-cookie')
        .map((cookie) => cookie.split(';')[0])
        .join('; ') || undefined
    )
  const fieldOf = (value: unknown, key: string) =>
    typeof value === 'object' && value !== null && Object.hasOwn(value, key) ? Reflect.get(value, key) : undefined
  return keys.reduce<Json | undefined>(fieldOf, parsedBodyOf(response)) ?? undefined
}

/** Quotes are doubled, so that a value stays inside its literal. Other braces remain, since an array literal has them too. */
export const fillSql = (sql: string, saved: ReadonlyMap<string, Json>): string =>
  sql.replace(PLACEHOLDER, (whole, name) =>
    saved.has(name) ? textOrJson(saved.get(name)!).replaceAll("'", "''") : whole,
  )

/** A string of the body that is one placeholder takes the type of its value. Values are not searched for placeholders. */
export function fillPlaceholders(
  line: string,
  { body, headers = {} }: RequestDetails,
  lookUp: (name: string) => Json,
): [line: string, details: RequestDetails] {
  const fillText = (text: string, encode = (plain: string) => plain) =>
    text.replace(PLACEHOLDER, (_, name) => encode(textOrJson(lookUp(name))))
  function fill(value: Json): Json {
    if (typeof value === 'string') return /^\{\{\w+\}\}$/.test(value) ? lookUp(value.slice(2, -2)) : fillText(value)
    if (typeof value !== 'object' || value === null) return value
    return Array.isArray(value) ? value.map(fill) : mapValues(value as Record<string, Json>, fill)
  }
  // As the whole path, a value is a path itself, such as the header `location`.
  const whole = /^(\S+) \/\{\{(\w+)\}\}$/.exec(line)
  const location = whole && /^(?:https?:\/\/[^/]*)?(\/\S*)$/.exec(textOrJson(lookUp(whole[2]!)))
  return [
    location ? `${whole[1]} ${location[1]}` : fillText(line, encodeURIComponent),
    { headers: mapValues(headers, (text) => fillText(text)), ...(body !== undefined && { body: fill(body) }) },
  ]
}

const mapValues = <T>(fields: Readonly<Record<string, T>>, change: (value: T) => T): Record<string, T> =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, change(value)]))
