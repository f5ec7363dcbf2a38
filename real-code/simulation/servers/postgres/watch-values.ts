/** Converts the JSON text of a query of `watch` into the value that properties read. */
import type { Json } from '../../../../kernel/index.js'

const STRING_OR_NUMBER = /"(?:[^"\\]|\\.)*"|-?[\d.]+(?:e[+-]?\d+)?/gi

const significantDigits = (number: string): string => number.replace(/e.*|\D/gi, '').replace(/^0+|0+$/g, '')

const isExact = (number: string): boolean => significantDigits(number) === significantDigits(String(Number(number)))

/** For comparisons: every number that a double cannot hold stays exact as text. */
export const parseExactly = (text: string): Json =>
  JSON.parse(
    text.replace(STRING_OR_NUMBER, (token) => (token.startsWith('"') || isExact(token) ? token : `"${token}"`)),
  )

/**
 * An integer that a double cannot hold stays exact as text. A decimal stays a number even if that rounds it, since properties
 * calculate with averages and quotients. Without rounding, different decimals give different doubles.
 */
export function parseWatchedRows(text: string): { readonly rows: Json; readonly isRounded: boolean } {
  let isRounded = false
  const json = text.replace(STRING_OR_NUMBER, (token) => {
    if (token.startsWith('"')) return token
    if (/^-?\d+$/.test(token)) return Number.isSafeInteger(Number(token)) ? token : `"${token}"`
    isRounded ||= !isExact(token)
    return token
  })
  return { rows: JSON.parse(json), isRounded }
}
