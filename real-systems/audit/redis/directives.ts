/** The directives of redis.conf and sentinel.conf, and of what redis-cli prints for `CONFIG GET *`. */
import type { SettingLine } from '../files/entry.js'
import { SettingsError } from '../files/limits.js'

interface Item {
  readonly text: string
  readonly line: number
}

const NAME = /^[a-z][\w.-]*$/i
const QUOTED = /"((?:[^"\\]|\\.)*)"/g
const WORD = /"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|\S+/g
/** `1) "save"` or `1# "save" => ""` in a terminal; a quote or bracket first with --csv and --json. */
const REPLY = /^(\d+[)#]\s+|[[{]\s*)?"/

export function parseDirectives(text: string, file: string): SettingLine[] {
  const lines = text.split('\n').map((each, i): Item => ({ text: each.trim(), line: i + 1 }))
  const written = lines.filter((each) => each.text !== '' && !each.text.startsWith('#'))
  const replies = written.filter((each) => REPLY.test(each.text))
  if (replies.length * 2 >= written.length)
    return pairItems(
      replies.flatMap(({ text, line }) => [...text.matchAll(QUOTED)].map((match) => ({ text: match[1]!, line }))),
      file,
    )
  // Into a pipe, names and values are printed on alternate lines, and an empty value is an empty line.
  const isAlternating =
    NAME.test(written[0]!.text) && written.filter((each) => !/\s/.test(each.text)).length * 2 >= written.length
  if (!isAlternating) return written.map((each) => parseDirective(each, file))
  const items = lines.slice(written[0]!.line - 1, written.at(-1)!.line)
  return pairItems(items.length % 2 === 0 ? items : [...items, { text: '', line: 0 }], file)
}

function pairItems(items: readonly Item[], file: string): SettingLine[] {
  return items.flatMap(({ text, line }, i) => {
    if (i % 2 === 1) return []
    if (!NAME.test(text) || i + 1 === items.length)
      throw new SettingsError(
        `expected names and values in turn, as CONFIG GET prints them, got one without the other (${file}:${line})`,
      )
    return [{ name: text.toLowerCase(), text: items[i + 1]!.text, line, syntax: 'output' as const }]
  })
}

/** Messages do not repeat the line: it may hold a password. */
function parseDirective({ text, line }: Item, file: string): SettingLine {
  const [name, ...words] = [...text.matchAll(WORD)].map(([bare, double, single]) => double ?? single ?? bare)
  if (!NAME.test(name!) || words[0] === '=')
    throw new SettingsError(
      `expected a name and its value with a space between them, as in redis.conf, got ${text.includes('=') ? "a line with '='" : 'another kind of line'} (${file}:${line})`,
    )
  return { name: name!.toLowerCase(), text: words.join(' '), line }
}
