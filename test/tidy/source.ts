/** Reads and tokenizes source files for the guards. */
import { readdirSync, readFileSync } from 'node:fs'

export interface Source {
  /** Relative to the top of the tree, with `/`. */
  readonly path: string
  readonly text: string
}

const IGNORED = /^(node_modules|dist.*|\.git|\.faultline|faultline-traces)$/

/** Returns all files below `top` whose path matches `ending`, sorted. */
export function filesBelow(top: URL, ending: RegExp, under = ''): Source[] {
  const entries = readdirSync(new URL(under || '.', top), { withFileTypes: true }).sort((a, b) =>
    a.name < b.name ? -1 : 1,
  )
  return entries.flatMap((entry): Source[] => {
    const path = `${under}${entry.name}`
    if (entry.isDirectory()) return IGNORED.test(entry.name) ? [] : filesBelow(top, ending, `${path}/`)
    return ending.test(path) ? [{ path, text: readFileSync(new URL(path, top), 'utf8') }] : []
  })
}

/** The core has a folder `test/`, and so has each leaf. */
export const isInTestFolder = (path: string): boolean => /^([^/]+\/)?test\//.test(path)

/** Whether a path is a test or test support. */
export const isTest = (path: string): boolean => /\.test(-d)?\.ts$/.test(path) || isInTestFolder(path)

/** The folder at the top: `kernel`, `explore`, or `index.ts` for a file at the top. */
export const folderOf = (path: string): string => path.split('/')[0]!

// Tried in this order: comments, strings, then regular expressions where the grammar allows one.
const TOKENS =
  /\/\/[^\n]*|\/\*[\s\S]*?\*\/|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`|(?<=[=(,:[!&|?{};\n>]\s*)\/(?![*/])(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n[])+\//g

/** Blanks out comments, preserving positions. With `texts: false`, blanks out string literals too. */
export function codeOf({ text }: Source, { texts = true } = {}): string {
  return text.replace(TOKENS, (token) => {
    const isComment = token.startsWith('//') || token.startsWith('/*')
    return isComment || !texts ? token.replace(/[^\n]/g, ' ') : token
  })
}

/** Formats an offset as `path:line`. */
export function placeOf({ path, text }: Source, index: number): string {
  return `${path}:${text.slice(0, index).split('\n').length}`
}

/** Returns one message per match of `pattern` in `code`. */
export function complaints(
  source: Source,
  code: string,
  pattern: RegExp,
  complaint: (found: string) => string,
): string[] {
  return [...code.matchAll(pattern)].map((match) => `${placeOf(source, match.index)}: ${complaint(match[0].trim())}`)
}

export function importsOf(source: Source): string[] {
  const program = codeOf(source, { texts: false })
  return [...codeOf(source).matchAll(/\b(?:from|import)\s*\(?\s*(['"])([^'"\n]+)\1/g)]
    .filter(({ index }) => /^(?:from|import)\b/.test(program.slice(index))) // not inside a string
    .map((match) => match[2]!)
}
