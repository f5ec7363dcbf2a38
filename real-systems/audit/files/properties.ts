/** Flat key-value formats: Java properties, `.env`, and the assignments of TOML and INI files. */
import { Pair, parseLines } from 'dot-properties'
import type { ConfigEntry, SettingLine } from './entry.js'
import { blankOut, type ConfigText, createLineIndex, parseText } from './text.js'

/** Quoted multi-line values and PEM blocks, whose lines would otherwise parse as keys. */
const MULTILINE =
  /(?<==[ \t]{0,8})("""[\s\S]*?"""|"[^"\n]*\n[^"]*"(?=[ \t]*$)|'[^'\n]*\n[^']*'(?=[ \t]*$))|-----BEGIN [A-Z ]+-----[^-]*-----END [A-Z ]+-----/gm

export function parseProperties(written: string): SettingLine[] {
  const text = written.replace(/^[ \t]*#.*/gm, '#').replace(MULTILINE, blankOut)
  const lineAt = createLineIndex(text)
  return parseLines(text, true).flatMap((node) =>
    node instanceof Pair ? [{ name: node.key, text: node.value.trim(), line: lineAt(node.range[0]) }] : [],
  )
}

/** Removes enclosing quotes and a trailing comment. */
export const unquoteValue = (text: string): string =>
  /^(["'])(.*?)\1,?\s*(#.*)?$/.exec(text)?.[2] ?? text.replace(/\s#.*$/, '').trim()

/** Reads any of the flat formats. Keys below a `[section]` get its name as a prefix; repeated sections are numbered. */
export function readFlatSettings(source: ConfigText): ConfigEntry[] {
  const counts = new Map<string, number>()
  let prefix = ''
  return parseText(source, source.name.endsWith('.toml') ? 'toml' : 'properties', (text) =>
    parseProperties(text.replace(/^[ \t]*export[ \t]+/gm, '')).flatMap((entry): SettingLine[] => {
      const section = /^\[+([^\]]*)/.exec(entry.name)?.[1]
      if (section !== undefined) {
        const count = (counts.get(section) ?? 0) + 1
        counts.set(section, count)
        prefix = `${section}${count > 1 ? count : ''}.`
        return []
      }
      const written = entry.name.replace(/["']/g, '')
      return [
        {
          ...entry,
          name: prefix + written,
          written,
          text: unquoteValue(entry.text.replace(/^> /, '')),
          ...(/^[A-Z][A-Z\d_]+$/.test(written) && { syntax: 'env' }),
        },
      ]
    }),
  )
}
