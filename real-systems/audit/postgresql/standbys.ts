/** Parses `synchronous_standby_names`: `FIRST 1 (a, b)`, `ANY 1 (*)`, `2 (a, b, c)`, `a, b`, `*`, or nothing. */
import type { SettingType } from '../setting.js'

export interface Standbys {
  readonly method: 'FIRST' | 'ANY'
  readonly count: number
  /** `*`: any standby. */
  readonly names: readonly string[]
}

const NAME = /"(?:[^"]|"")+"|[\p{L}_][\p{L}\w$]*|\d+|\*/gu

/** Returns null for an empty list, and undefined for invalid syntax. */
export function parseStandbys(text: string): Standbys | null | undefined {
  if (text.trim() === '') return null
  const [, word = 'FIRST', count = '1', list = text] = /^\s*(?:(FIRST|ANY)\s+)?(\d+)\s*\((.*)\)\s*$/i.exec(text) ?? []
  if (!/^\s*n(\s*,\s*n)*\s*$/.test(list.replace(NAME, 'n')) || Number(count) < 1) return undefined
  const names = list.match(NAME)!.map((name) => name.replace(/^"(.*)"$/, '$1'))
  return { method: word.toUpperCase() as Standbys['method'], count: Number(count), names }
}

export const standbyNames: SettingType<string> = {
  expected:
    "empty, '*', names with commas, or a list such as 'ANY 1 (standby1, standby2)' (a name with - or . needs double quotes)",
  read: (text) => (parseStandbys(text) === undefined ? undefined : text.trim()),
}
