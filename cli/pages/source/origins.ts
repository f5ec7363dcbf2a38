/** Maps compiled functions back to their source files and lines, or explains why that is impossible. */
import { createHash } from 'node:crypto'
import { readFileSync, statSync } from 'node:fs'
import { basename, dirname, isAbsolute, relative, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { decode, type SourceMapMappings } from '@jridgewell/sourcemap-codec'
import { maskSource } from '../../../kernel/base/secrets/index.js'
import { loadedAt } from '../../../runner/loading/index.js'
import { DIGESTS, OWN_FOLDER, PACKAGE } from '../../../runner/platform/index.js'
import type { MissingSource, SourceFunction } from '../../../traces/report/index.js'
import { arrowStartBefore, excerptOf, type Position } from './excerpt.js'
import type { Script, Span } from './inspector.js'

interface SourcePosition {
  readonly path: string
  /** The name shown in pages. Never absolute, so that it reveals nothing about the author's machine. */
  readonly name: string
  readonly isFaultlineCode: boolean
  readonly isArrow: boolean
  /** The source text that was compiled, if known. */
  readonly content: string | undefined
  readonly start: Position
  readonly end: Position
}

interface SourceMapText {
  readonly mappings: string
  readonly sources: readonly string[]
  readonly sourceRoot?: string
  readonly sourcesContent?: readonly (string | null)[]
}

interface OriginalPosition extends Position {
  /** Index into the map's `sources`. */
  readonly source: number
}

interface SourceMap {
  readonly mappings: SourceMapMappings
  readonly text: SourceMapText
}

/** Shared by all pages, because the map of a large script takes long to decode. */
const sourceMaps = new WeakMap<Script, SourceMap | undefined>()

export class FunctionOrigins {
  readonly #texts = new Map<string, readonly string[] | MissingSource>()
  readonly #positionCache = new Map<Script, Map<number, SourcePosition | undefined>>()
  readonly #sources = new Map<SourcePosition, SourceFunction | MissingSource>()

  /** `modelFile` is absolute, or null for a built-in model. */
  constructor(readonly modelFile: string | null) {}

  /** Returns the source of a function that a protocol refers to, wherever it is defined. */
  of(span: Span | undefined): SourceFunction | MissingSource {
    if (span === undefined) return { lacking: 'it is built into JavaScript, or was made by `bind`' }
    const position = this.#cachedPosition(span)
    return position ? this.#sourceAt(position) : { lacking: 'it was not loaded from a file' }
  }

  /** Returns `undefined` for functions outside the model: those of Faultline, of other packages and of the compiler. */
  modelSourceOf(span: Span): SourceFunction | MissingSource | undefined {
    const position = this.#cachedPosition(span)
    if (position === undefined) return undefined
    const isModelCode = position.isFaultlineCode
      ? Object.hasOwn(digests(), packageRelativePath(position.path))
      : !NODE_MODULES_PATH.test(position.path)
    return isModelCode ? this.#sourceAt(position) : undefined
  }

  /** Cached, because the same functions run in most steps. */
  #cachedPosition(span: Span): SourcePosition | undefined {
    const inScript = this.#positionCache.get(span.script) ?? new Map<number, SourcePosition | undefined>()
    this.#positionCache.set(span.script, inScript)
    if (!inScript.has(span.start)) inScript.set(span.start, this.#findPosition(span))
    return inScript.get(span.start)
  }

  /** Computed lazily, because most functions that run are not part of the model. */
  #sourceAt(position: SourcePosition): SourceFunction | MissingSource {
    if (!this.#sources.has(position)) this.#sources.set(position, this.#sourceOfFunction(position))
    return this.#sources.get(position)!
  }

  #findPosition({ script, start, end }: Span): SourcePosition | undefined {
    const path = pathOf(script.url)
    if (path === undefined) return undefined
    const isFaultlineCode = script.url.startsWith(OWN_FOLDER.href)
    const from = positionOf(script, start)
    const to = positionOf(script, end)
    const isArrow = !/^(?:async\s+)?(?:function\b|[\w$]+\s*\()/.test(script.text.slice(start, end))
    const map = this.#mapOf(script, path)
    if (map === undefined) {
      const last = { ...to, column: to.column - 1 }
      const name = this.#nameOf(path, isFaultlineCode)
      return { path, name, isFaultlineCode, isArrow, content: script.text, start: from, end: last }
    }
    const origins = mapRange(map.mappings, from, to)
    const [first] = origins
    if (first === undefined) return undefined
    const { sourceRoot = '', sources, sourcesContent } = map.text
    const source = resolve(dirname(path), pathOf(sources[first.source]!) ?? `${sourceRoot}${sources[first.source]!}`)
    return {
      path: source,
      name: this.#nameOf(source, isFaultlineCode),
      isFaultlineCode,
      isArrow,
      content: sourcesContent?.[first.source] ?? undefined,
      start: first,
      end: origins.findLast((origin) => origin.source === first.source)!,
    }
  }

  #nameOf(path: string, isOurs: boolean): string {
    const installed = NODE_MODULES_PATH.exec(path)?.[1]
    const shownPath = this.modelFile === null ? path : relative(dirname(this.modelFile), path)
    const name = isOurs ? `faultline/${packageRelativePath(path)}` : (installed ?? shownPath)
    return (isAbsolute(name) ? basename(name) : name).replaceAll('\\', '/')
  }

  #mapOf(script: Script, path: string): SourceMap | undefined {
    if (!sourceMaps.has(script)) {
      const text = mapTextOf(script, path)
      sourceMaps.set(script, text && { text, mappings: decode(text.mappings) })
    }
    return sourceMaps.get(script)
  }

  #sourceOfFunction({
    path,
    name,
    isFaultlineCode,
    isArrow,
    content,
    start: mapped,
    end,
  }: SourcePosition): SourceFunction | MissingSource {
    const lines = this.#linesOf(path, () => content ?? read(path, name, isFaultlineCode, this.modelFile))
    if ('lacking' in lines) return lines
    const start = isFaultlineCode && isArrow ? arrowStartBefore(lines, mapped) : mapped
    const called = functionNameAt(lines[start.line]!, start.column, isArrow)
    const excerpt = excerptOf(lines, start, end)
    return { ...(called === undefined ? {} : { name: called }), file: name, ...excerpt, text: maskSource(excerpt.text) }
  }

  #linesOf(path: string, textOf: () => string | MissingSource): readonly string[] | MissingSource {
    const cached = this.#texts.get(path)
    if (cached !== undefined) return cached
    const text = textOf()
    const lines = typeof text === 'string' ? text.split(/\r?\n/) : text
    this.#texts.set(path, lines)
    return lines
  }
}

/** Reads a source file, unless it has changed since it was compiled, in which case the line numbers would be wrong. */
function read(path: string, name: string, isOurs: boolean, modelFile: string | null): string | MissingSource {
  try {
    const text = readFileSync(path, 'utf8')
    const isSame = isOurs
      ? digests()[packageRelativePath(path)] === digestOf(text)
      : Math.floor(statSync(path).ctimeMs) <= loadedAt(modelFile)
    return isSame ? text : { lacking: `${name} has changed since it was loaded` }
  } catch {
    return { lacking: `${name} cannot be read` }
  }
}

/**
 * Extracts a function's name from its source line. For an arrow function, the source map may point at the first
 * parameter or at the start of the body, and for a declaration at its `export`.
 */
function functionNameAt(written: string, column: number, isArrow: boolean): string | undefined {
  return isArrow
    ? /([\w$]+)\s*[:=]\s*(?:\(\s*(?:\{\s*)?|\([^()]*\)\s*=>\s*)?$/.exec(written.slice(0, column))?.[1]
    : /^(?:export\s+)?(?:async\s+)?(?:function\b\s*\*?\s*)?([\w$]+)\s*\(/.exec(written.slice(column))?.[1]
}

const NODE_MODULES_PATH = /.*[\\/]node_modules[\\/](.*)$/

const packageRelativePath = (path: string): string =>
  relative(dirname(fileURLToPath(PACKAGE)), path).replaceAll('\\', '/')

let cachedDigests: Readonly<Record<string, string>> | undefined

/** Returns the source digests of the built-in models, which tools/build.mjs records. */
function digests(): Readonly<Record<string, string>> {
  cachedDigests ??= JSON.parse(readFileSync(DIGESTS, 'utf8')) as Readonly<Record<string, string>>
  return cachedDigests
}

const digestOf = (text: string): string => createHash('sha256').update(text).digest('base64url')

/** CommonJS modules have a path instead of a URL. */
function pathOf(url: string): string | undefined {
  if (url.startsWith('file:')) return fileURLToPath(url.replace(/[?#].*$/, ''))
  return isAbsolute(url) ? url : undefined
}

/** Loads a script's source map. Faultline's own bundles have no `sourceMappingURL`, so theirs is found by name. */
function mapTextOf({ url, sourceMapURL }: Script, path: string): SourceMapText | undefined {
  const given = url.startsWith(OWN_FOLDER.href) ? `${url}.map` : sourceMapURL
  if (given === '') return undefined
  const inline = /^data:[^,]*?(;base64)?,(.*)$/s.exec(given)
  try {
    const text =
      inline === null
        ? readFileSync(resolve(dirname(path), pathOf(given) ?? decodeURI(given)), 'utf8')
        : Buffer.from(decodeURIComponent(inline[2]!), inline[1] === undefined ? 'utf8' : 'base64').toString('utf8')
    return JSON.parse(text) as SourceMapText
  } catch {
    return undefined
  }
}

function positionOf({ lineStarts }: Script, offset: number): Position {
  let [line, after] = [0, lineStarts.length]
  while (after - line > 1) {
    const middle = (line + after) >>> 1
    if (lineStarts[middle]! <= offset) line = middle
    else after = middle
  }
  return { line, column: offset - lineStarts[line]! }
}

/** Maps the generated code from `start` up to but excluding `end` to its original positions, in generated order. */
function mapRange(mappings: SourceMapMappings, start: Position, end: Position): OriginalPosition[] {
  const positions: OriginalPosition[] = []
  for (let line = start.line; line <= end.line; line++)
    for (const segment of mappings[line] ?? []) {
      const isBefore = line === start.line && segment[0] < start.column
      const isAfter = line === end.line && segment[0] >= end.column
      if (segment.length !== 1 && !isBefore && !isAfter)
        positions.push({ source: segment[1], line: segment[2], column: segment[3] })
    }
  return positions
}
