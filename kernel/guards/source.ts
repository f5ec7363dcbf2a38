/**
 * Lexical checks on the user's source. They separate a certain mistake, which is refused, from a legitimate idiom with the
 * same runtime behaviour. An unreadable file counts as empty.
 */
import type { SourceLocation } from './location.js'
import { sourceHost } from './source-host.js'

const STRING_OR_COMMENT = /'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"|`(?:[^`\\]|\\.)*`|\/\/.*|\/\*[\s\S]*?\*\//g

/** The version of a file is its modification time, or its text if a host supplies it. */
const cache = new Map<string, { readonly version: number | string; readonly code: string }>()

/** Returns a file's text with comments blanked out, which preserves positions. */
export function readCode(file: string): string {
  try {
    // A static import would break the browser bundle.
    const fs = globalThis.process?.getBuiltinModule('node:fs')
    const version = sourceHost ? sourceHost.readText(file) : fs.statSync(file).mtimeMs
    if (version === undefined) return ''
    if (cache.get(file)?.version !== version) {
      const text = typeof version === 'string' ? version : fs.readFileSync(file, 'utf8')
      const blank = (token: string): string => (token.startsWith('/') ? token.replace(/./g, ' ') : token)
      cache.set(file, { version, code: text.replace(STRING_OR_COMMENT, blank) })
    }
    return cache.get(file)!.code
  } catch {
    return ''
  }
}

/** Blanks out the contents of strings, and comments, which preserves positions. */
export const blankStrings = (code: string): string =>
  code.replace(STRING_OR_COMMENT, (token) =>
    token.startsWith('/') ? token.replace(/./g, ' ') : token.replace(/[^'"`\n]/g, ' '),
  )

/** As stack traces count lines. */
const LINE_BREAK = /[\n\u2028\u2029]/

export function splitCode({ file, line, column }: SourceLocation): readonly [before: string, after: string] {
  const code = readCode(file)
  const offset = code.split(LINE_BREAK, line - 1).reduce((sum, text) => sum + text.length + 1, column - 1)
  return [code.slice(0, offset), code.slice(offset)]
}

export function locateOffset(file: string, offset: number): SourceLocation {
  const lines = readCode(file).slice(0, offset).split(LINE_BREAK)
  return { file, line: lines.length, column: lines.at(-1)!.length + 1 }
}

/** Returns the call at the start of `code`, up to its closing parenthesis. */
export function leadingCall(code: string): string {
  let depth = 0
  for (const { 0: token, index } of code.matchAll(new RegExp(`${STRING_OR_COMMENT.source}|[()]`, 'g'))) {
    if (token === '(') depth++
    else if (token === ')' && --depth <= 0) return code.slice(0, index + 1)
  }
  return ''
}

const keyPattern = (key: string, end: string): RegExp =>
  new RegExp(`(?<=(?:[{,;\\n]|readonly)\\s*['"]?)${key.replace(/\W/g, '\\$&')}['"]?\\s*${end}`)

export function findKeyInCall(call: SourceLocation, key: string): SourceLocation | undefined {
  const [before, after] = splitCode(call)
  const index = leadingCall(after).search(keyPattern(key, '[:,}(]'))
  return index < 0 ? undefined : locateOffset(call.file, before.length + index)
}

export function findKeyInFile(file: string, key: string): SourceLocation | undefined {
  const index = readCode(file).search(keyPattern(key, '\\??:'))
  return index < 0 ? undefined : locateOffset(file, index)
}

export function isDiscardedCall(call: SourceLocation, names: readonly string[]): boolean {
  const [before, after] = splitCode(call)
  return names.some((name) => after.startsWith(`${name}(`)) && startsStatement(before.slice(-400))
}

/** Checks whether the value of an expression that follows `before` is unused. */
export function startsStatement(before: string): boolean {
  const lead = before.replace(/([\w$]+\.)+$/, '').trimEnd()
  if (/\.forEach\(\s*(\([^()]*\)|[\w$]+)\s*=>$/.test(lead)) return true
  // No operand can directly follow these tokens, so the call starts a statement.
  return /[;{})\]'"`\w]$/.test(lead) && !/(\b(return|yield|await|void|typeof|of|in|case)|\$\{)$/.test(lead)
}
