/** Finds comparisons with a string that the model never produces, but that is a typo away from one that it does. */
import { OBSERVED_TYPES } from '../../../kernel/base/events/index.js'
import { findTypo } from '../../../kernel/base/index.js'
import { type Diagnostics, declarationOf, makeWarning, type SourceFile } from '../../../kernel/guards/index.js'
import type { Json } from '../../../kernel/index.js'
import { EVENT_TYPES } from '../../../kernel/system/index.js'
import {
  SourceIndex,
  SourceTexts,
  type SyntaxNode,
  type TextTest,
  usedByProperty,
  withImportedFiles,
} from '../../../kernel/user-code/source/index.js'

/** Shorter strings are often one edit apart by design. */
const LENGTH_MIN = 4

/** Strings that the kernel shows to properties and observers. */
export const KERNEL_TEXTS = ['ok', 'fail', 'info', ...OBSERVED_TYPES, 'send', 'sync']

interface Named {
  readonly name: string
}

export class MisspeltTextDetector {
  /** Literals that the source only tests for, and that no value has matched so far. */
  readonly #candidates = new Map<string, readonly TextTest[]>()
  readonly #seen = new Set<string>()
  readonly #predicateCode = new Map<Named, ReadonlySet<SyntaxNode>>()
  /** Includes the shipped models that the files import. Those are long, so they are read only once there is a suspect. */
  #allTexts: SourceTexts | undefined

  /**
   * @param files those that declare the model and its properties
   * @param properties those that cannot pass if their predicates test for a misspelt string
   */
  constructor(
    private readonly files: readonly SourceFile[],
    private readonly properties: readonly Named[],
    private readonly diagnostics: Diagnostics,
  ) {
    const texts = SourceTexts.of(properties.length > 0 ? withImportedFiles(files) : files)
    for (const [text, tests] of texts.tests)
      if (text.length >= LENGTH_MIN && !texts.written.has(text)) this.#candidates.set(text, tests)
    for (const text of EVENT_TYPES) this.#candidates.delete(text)
    this.add([...texts.written])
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
    for (const [literal, tests] of this.#candidates) {
      if (text.includes(literal) && tests.some(({ mayBePart }) => mayBePart)) this.#confirm(literal)
      // Numbered names such as server1 and server4 are not typos of each other.
      else if (literal.replace(/\d/g, '') !== text.replace(/\d/g, '') && findTypo(literal, [text]) !== undefined)
        this.#suspect(literal, tests, text)
    }
  }

  #suspect(literal: string, tests: readonly TextTest[], similar: string): void {
    this.#allTexts ??= SourceTexts.of(new SourceIndex(this.files.map(({ file }) => file)).sources)
    if (this.#allTexts.mayProduce(literal)) return
    const message = `the string '${literal}' is tested for, but never occurs in the model; did you mean '${similar}'?`
    const warningAt = ({ source, node }: TextTest) => makeWarning('misspelt-text', message, source.locate(node))
    // An imported file may have code that the model does not use.
    const declared = tests.find(({ source }) => this.files.includes(source))
    if (declared !== undefined) this.diagnostics.warn(warningAt(declared), `text ${literal}`)
    // If the similar string comes from code that cannot be read, such as a package, that code may have the other one too.
    if (!this.#allTexts.mayProduce(similar) && !KERNEL_TEXTS.includes(similar)) return
    for (const property of this.properties) {
      const test = tests.find(({ node }) => this.#codeOf(property).has(node))
      if (test !== undefined)
        this.diagnostics.suspect({ warning: warningAt(test), unless: [`text ${literal}`], property: property.name })
    }
  }

  #codeOf(property: Named): ReadonlySet<SyntaxNode> {
    const read = () => new Set(usedByProperty(property.name, declarationOf(property)).nodes)
    return this.#predicateCode.getOrInsertComputed(property, read)
  }
}
