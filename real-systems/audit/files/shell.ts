/** Splits command lines into words and options, keeping the line of each. */
import { parse } from 'shell-quote'
import type { SettingLocation } from '../subject.js'
import { type ConfigEntry, PRECEDENCE } from './entry.js'
import { locatePieces } from './text.js'
import type { ConfigNode } from './tree.js'

export interface ShellWord extends SettingLocation {
  /** `;` stands for any operator that ends a command. */
  readonly text: string
}

type CommandSource = Pick<ConfigNode, 'text' | 'raw' | 'file' | 'line'>

/** Maximum nesting of `sh -c`. Deeper scripts stay unread. */
const MAX_SHELL_DEPTH = 3
/** Stands for a space inside `${…}`, at which the parser would split. */
const SPACE = '\u2423'

function splitWords(command: string, previous = '', depth = 0): string[] {
  const script = command
    .replace(/(^|[ \t])#.*/gm, '')
    .replace(/\\(\n| (?=\s*-))/g, ' ')
    .replace(/\$\$/g, '$')
    .replace(/\$\((\w+)\)/g, '$${$1}')
    .replace(/\{\{[^{}]*\}\}/g, '$TEMPLATE')
    .replace(/(?<=\$\{[^{}\n]{0,200}) (?=[^{}\n]{0,200}\})/g, SPACE)
    .replace(/\n(?![ \t]*-)/g, ' ; ')
  try {
    const words = parse(script, (name) => `\${${name.replaceAll(SPACE, ' ')}}`).map((token) =>
      typeof token === 'string' ? token : 'pattern' in token ? token.pattern : ';',
    )
    return words.flatMap((word, i) =>
      isScript(word, words[i - 1] ?? previous) && depth < MAX_SHELL_DEPTH ? splitWords(word, '', depth + 1) : [word],
    )
  } catch {
    // An invalid substitution leaves the command as unknown as a variable does.
    return ['$COMMAND']
  }
}

/** Distinguishes the argument of `sh -c` from that of `postgres -c`. */
const isScript = (word: string, previous = ''): boolean =>
  /^-[a-z]{0,3}c[ex]{0,2}$/.test(previous) && /\s/.test(word) && !/^[a-z_.]+ ?=[^\n]*$/.test(word)

export function splitCommand(source: CommandSource, previousWord?: string): ShellWord[] {
  const { text = '', raw, file, line } = source
  const words = splitWords(text, previousWord)
  const code = (raw?.text ?? text).replace(/^[ \t]*#.*/gm, '')
  const lines = locatePieces(
    code,
    raw?.line ?? line,
    words.map((word) => (word === ';' ? '' : word)),
  )
  return words.map((word, i) => ({ text: word, file, line: lines[i]! }))
}

/** Joins parts of a command, such as entrypoint and arguments. Each is a string or a list of words. */
export function readCommand(...parts: (ConfigNode | undefined)[]): ShellWord[] {
  const words: ShellWord[] = []
  for (const part of parts)
    for (const item of part?.isList ? part.children : part ? [part] : []) {
      const { text = '', file, line } = item
      const needsSplit = item === part || isScript(text, words.at(-1)?.text) || /^-[\w-]+ |\n/.test(text)
      for (const word of needsSplit ? splitCommand(item, words.at(-1)?.text) : [{ text, file, line }]) words.push(word)
    }
  return words
}

/** Reads `--name=value`, `--name value` and `--name`. A value consists of at most `maxWords` words. */
export function readLongOptions(words: readonly ShellWord[], maxWords = 1): ConfigEntry[] {
  return words.flatMap((word, i): ConfigEntry[] => {
    const [, name, value] = /^--(\w[\w.-]*)(?:=(.*))?$/s.exec(word.text) ?? []
    if (name === undefined) return []
    const following = words.slice(i + 1, i + 1 + maxWords).map(({ text }) => text)
    const end = following.findIndex((text) => /^(-\D|;$)/.test(text))
    return [
      {
        ...word,
        name,
        text: value ?? following.slice(0, end < 0 ? maxWords : end).join(' '),
        syntax: 'flag',
        rank: PRECEDENCE.flag,
      },
    ]
  })
}

/** Reads the `name=value` arguments of an option such as `-c` or `--override`. */
export function readAssignmentOptions(words: readonly ShellWord[], option: string): ConfigEntry[] {
  return words.flatMap((word, i): ConfigEntry[] => {
    const argument =
      words[i - 1]?.text === option ? word.text : word.text.startsWith(option) ? word.text.slice(option.length) : ''
    const [, name, text] = /^=?(\w[\w.-]*) ?= ?(.*)$/s.exec(argument) ?? []
    return name === undefined ? [] : [{ ...word, name, text: text!, syntax: 'flag', rank: PRECEDENCE.flag }]
  })
}
