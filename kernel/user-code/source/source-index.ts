/**
 * The field names that a model's source declares. Types are erased, so this is the only evidence that a missing field is
 * optional. The values seen so far would not do: they depend on how runs are divided among workers.
 *
 * The analysis errs towards "declared": an object that is built from parts may have any key of the source.
 */
import type { ModelWarning } from '../diagnostics.js'
import { isToolSource, packageFolder } from '../location.js'
import { isAssignee, referencesTo } from './bindings.js'
import { loadSource, type SourceFile } from './file.js'
import { findModuleFile, resolvePath } from './imports.js'
import { calleeNameOf, keyName, type SyntaxNode, stringOf } from './tree.js'

/** Packages that put no fields of their own into a model's values. */
const INERT_PACKAGE = /^(faultline|immutable|fast-check|vitest)(\/|$)|^node:/
const PATH_ALIAS = /^([#~]|@\/)/
/** Their first argument cannot become a key: it is looked up, or is the name of a property, which often mentions its fields. */
const TAKES_NON_KEY = /^((get|has)(In)?|always|sometimes|finallyHolds|eventually(Always)?|leadsTo)$/
const SOURCE_FILE = /^[\w./@-]+\.[cm]?[jt]sx?$/

export class SourceIndex {
  /** Keys of all object literals, classes and types. */
  readonly keys = new Set<string>()
  /** Keys that are declared as `name?:`. */
  readonly optionalKeys = new Set<string>()
  /** Words in strings, other than lookups and names of properties. Any of them may become a computed key. */
  readonly words = new Set<string>()
  /** Packages that may supply values. */
  readonly packages: string[] = []
  /** True if some of the model's own files could not be read or parsed. */
  isPartial = false
  /** The same object as `keys` once a message or Record is built from parts that could have any key. */
  messageKeys = new Set<string>()
  recordKeys = new Set<string>()
  readonly warnings: ModelWarning[] = []
  readonly #files = new Set<string>()

  /** Indexes `roots`, and the files that they import or name, such as the programs of a simulation. */
  constructor(roots: readonly string[]) {
    for (const root of roots) if (!this.#addModule(root)) this.isPartial = true
  }

  /** The files that were indexed. */
  get sources(): SourceFile[] {
    return [...this.#files].map(loadSource)
  }

  /** Returns false if `path` resolves to no readable file. */
  #addModule(path: string): boolean {
    const file = findModuleFile(path)
    if (file === undefined || this.#files.has(file)) return file !== undefined
    this.#files.add(file)
    const { nodes, warning } = loadSource(file)
    if (warning !== undefined) this.warnings.push(warning)
    this.isPartial ||= warning !== undefined
    for (const node of nodes) {
      this.#addKey(node)
      if (node.type !== 'TemplateLiteral' && stringOf(node)) this.#addString(file, node, stringOf(node)!)
    }
    return true
  }

  #addString(file: string, node: SyntaxNode, text: string): void {
    const { role, parent } = node.parent.childNodes.length === 1 && node.type === 'TemplateElement' ? node.parent : node
    const callee = parent.arguments?.[0]?.end === node.end ? calleeNameOf(parent) : ''
    if (/\.source$|^TS(ExternalModuleReference|ImportType)\./.test(role) || callee === 'require') {
      if (!isUnusedImport(parent)) this.#addImport(file, text)
      return
    }
    const path = SOURCE_FILE.test(text) && resolvePath(file, text)
    if (path && !isToolSource(path)) this.#addModule(path)
    if (role === 'MemberExpression.property' || keyName(parent) === 'caughtBy' || TAKES_NON_KEY.test(callee)) return
    for (const word of text.match(/[\w$]+/g) ?? []) this.words.add(word)
  }

  #addImport(file: string, specifier: string): void {
    const path = specifier.startsWith('faultline/models/')
      ? packageFolder() + specifier.slice('faultline/'.length)
      : /^[./]/.test(specifier) && resolvePath(file, specifier)
    if (path && isToolSource(path)) return
    if (path ? !this.#addModule(path) : PATH_ALIAS.test(specifier)) this.isPartial = true
    else if (!path && !INERT_PACKAGE.test(specifier)) this.packages.push(specifier)
  }

  #addKey(node: SyntaxNode): void {
    const { parent } = node
    const isRenamed = node.role === 'ImportSpecifier.imported' && parent.end !== node.end
    const isRecordArgument = node.role.endsWith('.arguments') && parent.arguments![0] === node && isRecordCall(parent)
    if ((isRecordArgument && isOpen(node)) || (isRenamed && node.name === 'Record')) this.recordKeys = this.keys
    if (calleeNameOf(node) === 'assign' || (hasType(node) && isOpen(node))) this.messageKeys = this.keys
    const isAssigned = node.type === 'MemberExpression' && isAssignee(node)
    const key = isAssigned || (node.key && parent.type !== 'ObjectPattern') ? keyName(node) : undefined
    if (key === undefined) return
    this.keys.add(key)
    if (node.optional) this.optionalKeys.add(key)
    if (isAssigned || hasType(parent) || parent.childNodes.some(isSpread)) this.messageKeys.add(key)
    if (isAssigned || isRecordCall(parent.parent)) this.recordKeys.add(key)
  }
}

const isRecordCall = (node: SyntaxNode): boolean => calleeNameOf(node).endsWith('Record')
const isSpread = ({ type }: SyntaxNode): boolean => type === 'SpreadElement'
const hasType = ({ type, childNodes }: SyntaxNode): boolean =>
  type !== 'ObjectPattern' && childNodes.some((member) => member.key && keyName(member) === 'type')

/** Whether an object may have keys that are not written in it. */
const isOpen = ({ type, childNodes }: SyntaxNode): boolean =>
  !/^(ObjectExpression|ClassBody|TS\w+)$/.test(type) || childNodes.some((member) => isSpread(member) || member.computed)

function isUnusedImport({ type, specifiers }: SyntaxNode): boolean {
  const names = type === 'ImportDeclaration' ? (specifiers as SyntaxNode[]).map(({ local }) => local as SyntaxNode) : []
  return names.length > 0 && names.every((name) => referencesTo(name).every(({ role }) => role.startsWith('Import')))
}
