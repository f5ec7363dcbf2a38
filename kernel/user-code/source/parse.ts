/** Parses JavaScript and TypeScript. The build loads both parsers on first use (tools/require-proxies.mjs). */
import { tsPlugin } from '@sveltejs/acorn-typescript'
import { type Options, Parser } from 'acorn'
import { callUnguarded } from '../scope.js'
import { isFunction, linkTree, nodesWithin, type SyntaxNode } from './tree.js'

type Dialect = 'js' | 'ts' | 'tsx'
type ParseResult = SyntaxNode | { readonly problem: string; readonly offset: number }

/** The runtime has accepted the code already, and a function's text may depend on the class or module around it. */
const LENIENT: Options = {
  ecmaVersion: 'latest',
  allowImportExportEverywhere: true,
  allowReturnOutsideFunction: true,
  allowSuperOutsideMethod: true,
  checkPrivateFields: false,
}

/** Returns the stored result for `key`, or computes it. Loading the parser takes longer than a small check. */
let cached = (_key: unknown, compute: () => string): string => compute()

export function setSyntaxCache(cache: typeof cached): void {
  cached = cache
}

/** Parses a module, or else a script. Positions are offsets into `text`. */
export function parseProgram(text: string, dialect: Dialect): ParseResult {
  const parsed = JSON.parse(callUnguarded(() => cached([dialect, text], () => parseToJson(text, dialect))))
  return 'problem' in parsed ? parsed : linkTree(parsed)
}

const functions = new Map<string, SyntaxNode | null>()

/** Parses the text of a function or a method. Returns undefined for a native or bound one. Outer names have no binding. */
export function parseFunction(text: string): SyntaxNode | undefined {
  const parse = (code: string): SyntaxNode | undefined => {
    const parsed = parseProgram(code, 'js')
    return 'type' in parsed ? nodesWithin(parsed).find(isFunction) : undefined
  }
  return functions.getOrInsertComputed(text, () => parse(`(${text})`) ?? parse(`({${text}})`) ?? null) ?? undefined
}

function parseToJson(text: string, dialect: Dialect): string {
  const parser = Parser.extend(...(dialect === 'js' ? [] : [tsPlugin({ jsx: dialect === 'tsx' })]))
  let failure: object | undefined
  for (const sourceType of ['module', 'script'] as const)
    try {
      const program = parser.parse(text, { ...LENIENT, sourceType, locations: true })
      return JSON.stringify(program, (key, value) => (key === 'loc' || typeof value === 'bigint' ? undefined : value))
    } catch (error) {
      const { message, pos = 0 } = error as Error & { pos?: number }
      failure ??= { problem: message.replace(/ \(\d+:\d+\)$/, ''), offset: pos }
    }
  return JSON.stringify(failure)
}
