/**
 * Adds a countdown to every loop and function of a bundle, through which the watchdog can end a step. The `timeout` of
 * `node:vm` needs no instrumentation, but starts a thread for each call, which takes longer than most steps.
 * Also shows the operands of `for await` and of asynchronous `yield*` to the detection of unhandled rejections, and each
 * caught error to that of programming errors.
 */
import { hash } from 'node:crypto'
import { decode, encode, type SourceMapMappings } from '@jridgewell/sourcemap-codec'
import type { AnyNode, Class } from 'acorn'
import { cachedPerBuild, forEachChild } from '../../../runner/compiler/index.js'
import { CAUGHT_GLOBAL, DELEGATE_GLOBAL } from '../guest/environment/boundary.js'
import { type BundleFacts, commonJsModulesOf, moduleFieldInsertions } from './commonjs-modules.js'
import { mutableNamesOf } from './mutable-names.js'
import { hasStrictDirective, isSloppyModule, moveSloppyModules, parseBundle, STRICT_BANNER } from './sloppy-mode.js'

/** Declares the countdown and the function that renews it, for all scripts of a context. */
export const COUNTDOWN_DECLARATION =
  'let __countdown = 0, __poll; (poll) => { __poll = () => { __countdown = poll() } }'
const CHECK = '--__countdown<0&&__poll()'
/** Precedes a `catch` clause, which may have a pattern or no binding, and passes the error on to it. */
const OUTER_CATCH = `catch(__error){try{${CAUGHT_GLOBAL}(__error);throw __error}`

interface Insertion {
  readonly offset: number
  /** Never contains a line break. */
  readonly text: string
  /** Set if it is left out of the digest, which stored checkpoints hold. */
  readonly isOutsideDigest?: true
}

export interface InstrumentedCode {
  readonly code: string
  readonly sourceMap: string
  /** Identifies the program: a SHA-256 digest, in hexadecimal. */
  readonly digest: string
  /** Whether the program may run code that has no countdown: WebAssembly, or JavaScript that it generates. */
  readonly hasOpaqueCode: boolean
  /** The names of the variables that may be reassigned, apart from assignments in generated code. */
  readonly mutableNames: ReadonlySet<string>
}

function usesOpaqueCode(node: AnyNode, parent: AnyNode): boolean {
  if (node.type !== 'Identifier') return false
  if (node.name !== 'Function') return node.name === 'eval' || node.name === 'WebAssembly'
  const readsMember = parent.type === 'MemberExpression' && parent.object === node
  return !readsMember && parent.type !== 'BinaryExpression'
}

/**
 * Restores the name of a class that the bundler renamed, which programs read as `constructor.name`. The bundler's own
 * `keepNames` redefines the name of every function, each time that a node starts.
 */
function restoreName(node: Class, parent: AnyNode, sourceNameAt: (offset: number) => string | undefined): Insertion[] {
  const variable = parent.type === 'VariableDeclarator' && parent.id.type === 'Identifier' ? parent.id : undefined
  const current = node.id ?? variable
  if (current === undefined || !/^_|\d$/.test(current.name)) return []
  // A class that refers to itself becomes `var A = class _A`.
  const declared = variable !== undefined && /^_/.test(current.name) ? variable : current
  const value = JSON.stringify(sourceNameAt(declared.start) ?? declared.name)
  const text = `static{if(this.name==="${current.name}")Object.defineProperty(this,"name",{value:${value}})}`
  return value === `"${current.name}"` ? [] : [{ offset: node.body.start + 1, text }]
}

const IMPORT_CALL = /\bimport\s*\(/
const BUNDLED_IMPORT = 'async(id)=>{await 0;const m=require(String(id));return m?.__esModule?m:{...m,default:m}}'

/**
 * Packages such as TypeORM write `Function('return import(name)')`, to hide the import from their compiler. This replaces
 * that `Function` with one whose imports go to the bundle.
 */
function redirectHiddenImport(node: AnyNode): Insertion[] {
  if (node.type !== 'CallExpression' && node.type !== 'NewExpression') return []
  const [{ callee }, body] = [node, node.arguments.at(-1)]
  if (callee.type !== 'Identifier' || callee.name !== 'Function') return []
  if (body?.type !== 'Literal' || !IMPORT_CALL.test(String(body.value))) return []
  const source = `String(Function(...parts)).replace(${IMPORT_CALL}g,"__import(")`
  return [
    { offset: callee.start, text: '(function(...parts){return ', isOutsideDigest: true },
    { offset: callee.end, text: `("__import","return "+${source})(${BUNDLED_IMPORT})})`, isOutsideDigest: true },
  ]
}

/** Smaller bundles are instrumented too quickly to be worth a file in the cache. */
const CACHED_LENGTH_MIN = 100_000

/** Throws a `SyntaxError` if `original` is not valid. Every worker thread needs the same result. */
export function instrument(original: string, sourceMap: string, facts: BundleFacts = {}): InstrumentedCode {
  if (original.length < CACHED_LENGTH_MIN) return addInstrumentation(original, sourceMap, facts)
  const cached = cachedPerBuild(['instrumented', original, sourceMap, JSON.stringify(facts)], () => {
    const result = addInstrumentation(original, sourceMap, facts)
    return { ...result, mutableNames: [...result.mutableNames] }
  })
  return { ...cached, mutableNames: new Set(cached.mutableNames) }
}

function addInstrumentation(original: string, sourceMap: string, facts: BundleFacts): InstrumentedCode {
  const map = JSON.parse(sourceMap) as { mappings: string; names: string[]; moduleStarts?: [number, string][] }
  const lines = decode(map.mappings)
  const lineStarts = [0, ...Array.from(original.matchAll(/\n/g), ({ index }) => index + 1)]
  const insertions: Insertion[] = []
  let hasOpaqueCode = false
  const program = parseBundle(original, { preserveParens: true })
  const modules = commonJsModulesOf(program)
  const sloppy = modules.filter((each) => isSloppyModule(each, facts))
  const moduleBodies = new Set(modules.map(({ body }) => body))

  function sourceNameAt(offset: number): string | undefined {
    const line = lineStarts.findLastIndex((start) => start <= offset)
    return map.names[lines[line]?.find(([column]) => column === offset - lineStarts[line]!)?.[4] ?? -1]
  }

  function visit(node: AnyNode, parent: AnyNode, isInAsync: boolean): void {
    hasOpaqueCode ||= usesOpaqueCode(node, parent)
    if (node.type === 'ClassDeclaration' || node.type === 'ClassExpression')
      insertions.push(...restoreName(node, parent, sourceNameAt))
    const isLoop = /^(For|While|DoWhile)/.test(parent.type)
    const isBody = (isLoop || parent.type.includes('Function')) && (parent as { body?: unknown }).body === node
    const isWrapped = isBody && node.type !== 'BlockStatement'
    // A directive counts only at the start of a function, where the countdown goes.
    if (node.type === 'BlockStatement' && !moduleBodies.has(node) && hasStrictDirective(node))
      insertions.push({ offset: node.start + 1, text: STRICT_BANNER, isOutsideDigest: true })
    if (isWrapped) insertions.push({ offset: node.start, text: isLoop ? `{${CHECK};` : `(${CHECK},` })
    else if (isBody) insertions.push({ offset: node.start + 1, text: `${CHECK};` })
    const isDelegate =
      parent.type === 'ForOfStatement'
        ? parent.await && parent.right === node
        : isInAsync && parent.type === 'YieldExpression' && parent.delegate
    if (isDelegate) insertions.push({ offset: node.start, text: `${DELEGATE_GLOBAL}(` })
    if (node.type === 'CatchClause') insertions.push({ offset: node.start, text: OUTER_CATCH, isOutsideDigest: true })
    insertions.push(...redirectHiddenImport(node))
    const isAsync = 'async' in node ? node.async : isInAsync
    forEachChild(node, (child) => visit(child, node, isAsync))
    if (node.type === 'CatchClause') insertions.push({ offset: node.end, text: '}', isOutsideDigest: true })
    if (isDelegate) insertions.push({ offset: node.end, text: ')' })
    if (isWrapped) insertions.push({ offset: node.end, text: isLoop ? '}' : ')' })
  }

  visit(program, program, false)
  for (const each of moduleFieldInsertions(original, modules, facts))
    insertions.push({ ...each, isOutsideDigest: true })
  insertions.sort((a, b) => a.offset - b.offset)
  const digested = insertions.filter(({ isOutsideDigest }) => !isOutsideDigest)
  shiftColumns(lines, lineStarts, insertions)
  const inPlace = { code: withInsertions(original, insertions), mappings: lines, moduleStarts: map.moduleStarts ?? [] }
  const { code, mappings, moduleStarts } = moveSloppyModules(inPlace, sloppy, program, lineStarts)
  return {
    code,
    digest: hash('sha256', withInsertions(original, digested)),
    hasOpaqueCode,
    mutableNames: mutableNamesOf(program),
    sourceMap: JSON.stringify({ ...map, moduleStarts, mappings: encode(mappings.map(withoutColumnDetail)) }),
  }
}

/** Only source lines are ever looked up. This leaves about a tenth of the segments, which every thread keeps in memory. */
const withoutColumnDetail = (segments: SourceMapMappings[number]): SourceMapMappings[number] =>
  segments.filter((segment, i) => i === 0 || segment[1] !== segments[i - 1]![1] || segment[2] !== segments[i - 1]![2])

function withInsertions(original: string, insertions: readonly Insertion[]): string {
  const pieces = insertions.map(({ offset, text }, i) => original.slice(insertions[i - 1]?.offset ?? 0, offset) + text)
  return pieces.join('') + original.slice(insertions.at(-1)?.offset ?? 0)
}

/** Adjusts `lines` in place. `insertions` are in order of offset. */
function shiftColumns(lines: SourceMapMappings, lineStarts: readonly number[], insertions: readonly Insertion[]): void {
  let next = 0
  for (const [line, segments] of lines.entries()) {
    const lineStart = lineStarts[line]!
    while (next < insertions.length && insertions[next]!.offset < lineStart) next++
    let shift = 0
    for (const segment of segments) {
      // An insertion at the start of a segment belongs to that segment.
      for (; next < insertions.length && insertions[next]!.offset < lineStart + segment[0]; next++)
        shift += insertions[next]!.text.length
      segment[0] += shift
    }
  }
}
