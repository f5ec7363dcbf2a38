/** Finds comparisons with a string that the model never produces, but that is a typo away from one that it does. */
import { findTypo } from '../../kernel/base/index.js'
import {
  type Diagnostics,
  locateOffset,
  makeWarning,
  readCode,
  type SourceLocation,
} from '../../kernel/guards/index.js'
import type { Json } from '../../kernel/index.js'

const LITERAL = /(['"`])((?:(?!\1)[^\\\n]|\\.)*)\1/g
const TEST_BEFORE = /([!=]==?|\bcase|\.(?:has|get|includes|contains|indexOf|startsWith|endsWith)\()\s*$/
const TEST_AFTER = /^\s*[!=]=/
/** Shorter strings are often one edit apart by design. */
const LENGTH_MIN = 4

/** The literals in the placeholders of a template. */
const literalsIn = (template: string): string[] => [...template.matchAll(LITERAL)].map((match) => match[2]!)

export class MisspeltTextDetector {
  /** Literals that the source only tests for, and that no value has matched so far. */
  readonly #candidates = new Map<string, SourceLocation>()
  readonly #seen = new Set<string>()

  constructor(
    files: Iterable<string>,
    readonly diagnostics: Diagnostics,
  ) {
    const produced: string[] = []
    for (const file of files) {
      const code = readCode(file)
      for (const { 0: token, 2: text = '', index } of code.matchAll(LITERAL)) {
        const end = index + token.length
        const isTest =
          TEST_BEFORE.test(code.slice(Math.max(0, index - 40), index)) || TEST_AFTER.test(code.slice(end, end + 8))
        if (!isTest) produced.push(text, ...(token[0] === '`' ? literalsIn(text) : []))
        else if (text.length >= LENGTH_MIN && !/\$\{|\\/.test(text) && !this.#candidates.has(text))
          this.#candidates.set(text, locateOffset(file, index))
      }
    }
    for (const text of produced) this.#candidates.delete(text)
    this.add(produced)
  }

  /** False once values need no more scanning. */
  get hasCandidates(): boolean {
    return this.#candidates.size > 0
  }

  add(value: Json): void {
    if (typeof value === 'string') this.#addText(value)
    else if (typeof value === 'object' && value !== null)
      for (const [key, part] of Object.entries(value)) {
        this.#confirm(key)
        this.add(part)
      }
  }

  #confirm(text: string): void {
    if (this.#candidates.delete(text)) this.diagnostics.facts.add(`text ${text}`)
  }

  #addText(text: string): void {
    if (this.#seen.has(text)) return
    this.#seen.add(text)
    this.#confirm(text)
    for (const [literal, location] of this.#candidates) {
      const line = (): string => readCode(location.file).split('\n')[location.line - 1] ?? ''
      if (text.includes(literal) && /(With|includes|indexOf)\($/.test(line().slice(0, location.column - 1)))
        this.#confirm(literal)
      // Numbered names such as server1 and server4 are not typos of each other.
      else if (literal.replace(/\d/g, '') !== text.replace(/\d/g, '') && findTypo(literal, [text]) !== undefined) {
        const message = `the string '${literal}' is tested for, but never occurs in the model; did you mean '${text}'?`
        this.diagnostics.warn(makeWarning('misspelt-text', message, location), `text ${literal}`)
      }
    }
  }
}
