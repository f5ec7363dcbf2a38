/** Finds connection strings in a file of any format. */
import { distance } from 'fastest-levenshtein'
import type { SettingLocation } from '../subject.js'
import { type ConfigEntry, PRECEDENCE } from './entry.js'
import { type ConfigText, createLineIndex, stripCommentLines } from './text.js'

export interface ConnectionString extends SettingLocation {
  readonly options: readonly ConfigEntry[]
}

/** Returns only the options in `names`, and their probable typos: any other text may be part of a password. */
export function findConnectionStrings(
  { file, text: written }: ConfigText,
  scheme: RegExp,
  names: readonly string[],
): ConnectionString[] {
  const text = stripCommentLines(written)
  const lineAt = createLineIndex(text)
  return [
    ...text.matchAll(new RegExp(`\\b(?:${scheme.source})://(?:\\{\\{[^{}\\n]*\\}\\}|(?<=-c) |[^\\s"'\`])+`, 'g')),
  ].map(({ 0: uri, index }) => {
    const line = lineAt(index)
    // The user information ends at the last `@` that is followed by a host and a path or query.
    const address = uri.replace(/^.*@(?=[^&=/?@]*[/?])/, '').replace(/^[^/]*\/\/[^/]*@/, '')
    const query = /\?([^<]*)/.exec(address)?.[1] ?? ''
    const options = [...new URLSearchParams(query.replace(/&amp;|;/g, '&'))].flatMap(([key, value]): ConfigEntry[] => {
      const name =
        names.find((each) => each.toLowerCase() === key.toLowerCase()) ??
        (names.some((each) => each.length > 8 && distance(each, key) <= 2) ? key : undefined)
      const bare = value.includes('{') ? value : value.replace(/[}),\\]+$/, '')
      return name === undefined
        ? []
        : [{ name, written: key, text: bare, file, line, syntax: 'uri', rank: PRECEDENCE.client }]
    })
    return { file, line, options }
  })
}
