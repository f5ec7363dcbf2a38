/**
 * The field names that a model's source declares. Types are erased, so this is the only evidence that a missing field is
 * optional. The values seen so far would not do: they depend on how runs are divided among workers.
 *
 * The analysis is lexical, and errs towards "declared", which can miss a slip but not refuse a correct model.
 */
import { isToolSource, packageFolder } from '../location.js'
import { blankStrings, readCode } from '../source.js'
import { type BracketGroup, findBracketGroups, textAfter, textBefore, textWithin } from './brackets.js'

const KEY = /(?:^|[,;\n])\s*(?:(?:readonly|get)\s+)?([\w$]+)\s*(\??)\s*(?=[:,(]|$)/g
const ASSIGNED_OR_QUOTED_KEY = /\.([\w$]+)\s*(?:\?\?|\|\|)?=(?![=>])|['"]([\w$]+)['"]\s*(\??):/g
const STRING = /(['"`])((?:(?!\1)[^\\\n]|\\.)*)\1/g
const IMPORT = /\b(?:from|import|require)\s*\(?\s*['"]([^'"\n]+)['"]/g
/** Packages that put no fields of their own into a model's values. */
const INERT_PACKAGE = /^(faultline|immutable|fast-check|vitest)(\/|$)|^node:/
const PATH_ALIAS = /^([#~]|@\/)/
/** Text before a string that cannot become a key: the argument of a lookup, or the name of a property, which often mentions its fields. */
const BEFORE_NON_KEY =
  /(\.(get|has)(In)?\(\s*|[\w$\])]\[|\b(always|sometimes|finallyHolds|eventually(Always)?|leadsTo)(<[^()]*>)?\(\s*|\bcaughtBy:\s*)$/
const SOURCE_FILE = /^[\w./@-]+\.[cm]?[jt]sx?$/

export class SourceIndex {
  /** Keys of all object literals and types. */
  readonly keys = new Set<string>()
  /** Keys that are declared as `name?:`. */
  readonly optionalKeys = new Set<string>()
  /** Words in strings, other than lookups and names of properties. Any of them may become a computed key. */
  readonly words = new Set<string>()
  /** True if a package may supply values. */
  importsPackages = false
  /** True if some of the model's own files could not be read. */
  isPartial = false
  /** Undefined once a message or Record is built from parts that could have any key. */
  #messageKeys: Set<string> | undefined = new Set()
  #recordKeys: Set<string> | undefined = new Set()
  readonly #files = new Set<string>()

  /** Indexes `roots`, and the files that they import or name, such as the programs of a simulation. */
  constructor(roots: readonly string[]) {
    for (const root of roots) if (!this.#addModule(root)) this.isPartial = true
  }

  get messageKeys(): ReadonlySet<string> {
    return this.#messageKeys ?? this.keys
  }

  get recordKeys(): ReadonlySet<string> {
    return this.#recordKeys ?? this.keys
  }

  /** Returns false if `path` resolves to no readable file. */
  #addModule(path: string): boolean {
    const candidates = ['', '.ts', '.tsx', '.js', '/index.ts', '/index.js'].map((suffix) => path + suffix)
    const file = [path.replace(/\.([cm]?)js(x?)$/, '.$1ts$2'), ...candidates].find((each) => readCode(each) !== '')
    if (file === undefined) return false
    if (this.#files.has(file)) return true
    this.#files.add(file)
    const text = readCode(file)
    this.#addKeys(text)
    for (const { 2: content = '', index } of text.matchAll(STRING)) {
      const path = SOURCE_FILE.test(content) && resolvePath(file, content)
      if (path && !isToolSource(path)) this.#addModule(path)
      if (BEFORE_NON_KEY.test(text.slice(Math.max(0, index - 80), index))) continue
      for (const word of content.match(/[\w$]+/g) ?? []) this.words.add(word)
    }
    for (const [, specifier = ''] of text.matchAll(IMPORT)) this.#addImport(file, specifier)
    return true
  }

  #addImport(file: string, specifier: string): void {
    const path = specifier.startsWith('faultline/models/')
      ? packageFolder() + specifier.slice('faultline/'.length)
      : /^[./]/.test(specifier) && resolvePath(file, specifier)
    if (path && isToolSource(path)) return
    if (path ? !this.#addModule(path) : PATH_ALIAS.test(specifier)) this.isPartial = true
    else if (!path && !INERT_PACKAGE.test(specifier)) this.importsPackages = true
  }

  #addKeys(text: string): void {
    for (const [, assigned, quoted, optional] of text.matchAll(ASSIGNED_OR_QUOTED_KEY)) {
      const key = (assigned ?? quoted)!
      for (const keys of [this.keys, this.#messageKeys, this.#recordKeys]) keys?.add(key)
      if (optional) this.optionalKeys.add(key)
    }
    const code = blankStrings(text)
    if (/\bObject\.assign\b/.test(code) || /['"]type['"]\s*:/.test(text)) this.#messageKeys = undefined
    if (/\bRecord\s+as\b/.test(code)) this.#recordKeys = undefined
    for (const group of findBracketGroups(code)) {
      if (code[group.start] === '{' && !isPattern(code, group)) this.#addObject(code, group)
      else if (isRecordCall(code, group) && !textWithin(code, group).trimStart().startsWith('{'))
        this.#recordKeys = undefined
    }
  }

  #addObject(code: string, group: BracketGroup): void {
    const text = textWithin(code, group)
    const entries = [...text.matchAll(KEY)]
    const hasSpread = text.includes('...')
    const isOpen = hasSpread || /(^|,)\s*\[\]\s*:/.test(text)
    const hasType = entries.some(([, key]) => key === 'type')
    const isRecord = group.parent !== undefined && isRecordCall(code, group.parent)
    if (isOpen && hasType) this.#messageKeys = undefined
    if (isOpen && isRecord) this.#recordKeys = undefined
    for (const [, key = '', optional] of entries) {
      this.keys.add(key)
      if (optional) this.optionalKeys.add(key)
      if (hasType || hasSpread) this.#messageKeys?.add(key)
      if (isRecord) this.#recordKeys?.add(key)
    }
  }
}

const isRecordCall = (code: string, group: BracketGroup): boolean =>
  code[group.start] === '(' && /Record(<>)?$/.test(callee(code, group))

/** The text before a call's parenthesis, with long type arguments shortened to `<>`. */
function callee(code: string, group: BracketGroup): string {
  if (code[group.start - 1] !== '>') return textBefore(code, group)
  let [at, depth] = [group.start, 0]
  do {
    at--
    depth += Number(code[at] === '>' && code[at - 1] !== '=') - Number(code[at] === '<')
  } while (depth > 0 && at > 0)
  return `${code.slice(Math.max(0, at - 'Record'.length), at)}<>`
}

/** Whether a group is a destructuring pattern, whose keys are reads. */
function isPattern(code: string, group: BracketGroup): boolean {
  const { parent } = group
  const before = textBefore(code, group)
  if (/\b(const|let|var|import)$/.test(before)) return true
  if (parent === undefined || before.endsWith('=')) return false
  if (code[parent.start] !== '(') return isPattern(code, parent)
  const isParameterList =
    textAfter(code, parent).startsWith('=>') ||
    /^:\s*boolean\s*=>/.test(textAfter(code, parent)) ||
    /\bfunction\s*[\w$]*$/.test(textBefore(code, parent))
  return isParameterList && /[(,]$/.test(before)
}

function resolvePath(from: string, relative: string): string {
  const segments = relative.startsWith('/') ? [] : from.split('/').slice(0, -1)
  for (const segment of relative.split('/'))
    if (segment === '..') segments.pop()
    else if (segment !== '.') segments.push(segment)
  return segments.join('/')
}
