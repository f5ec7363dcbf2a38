/**
 * Finds the keys that a JSON object has twice, of which `JSON.parse` silently keeps the last.
 *
 * In the rows of a query, a repeated key is an observation: the database returned a row twice. Anywhere else it makes
 * the value ambiguous.
 */
import { type Node, parseTree } from 'jsonc-parser'
import type { Value } from '../../../kernel/base/index.js'

export interface DuplicateKey {
  readonly key: string
  /** The field of the outermost object that contains the key, if the key is not such a field itself. */
  readonly within: string | undefined
  /** The offset of the repetition in the text. */
  readonly offset: number
}

export interface DuplicateKeys {
  /** The text, with `[key, value]` pairs in place of each map of a query's rows that repeats a key. */
  readonly withPairs: string
  /** The other repetitions. */
  readonly ambiguous: readonly DuplicateKey[]
}

const [QUOTE, COLON, BACKSLASH] = [34, 58, 92]

/**
 * Returns `undefined` if no key is repeated, in which case it only counts: each colon outside a string is one field.
 * @param value the result of parsing `text`
 */
export function findDuplicateKeys(text: string, value: Value): DuplicateKeys | undefined {
  if (typeof value !== 'object' || !text.includes('{')) return undefined
  const fields = countFields(value)
  if (countColons(text) === fields || countColonsOutsideStrings(text) === fields) return undefined
  const ambiguous: DuplicateKey[] = []
  const rewrite = (node: Node, within?: string): string => {
    const { type, children = [], offset, length } = node
    if (type === 'array') return `[${children.map((child) => rewrite(child, within)).join(',')}]`
    if (type !== 'object') return text.slice(offset, offset + length)
    const seen = new Set<string>()
    const repeated: DuplicateKey[] = []
    const entries = children.map((property) => {
      const [name, item] = property.children as [Node, Node]
      const key = name.value as string
      if (seen.has(key)) repeated.push({ key, within, offset: name.offset })
      seen.add(key)
      return [JSON.stringify(key), rewrite(item, within ?? key)]
    })
    if (repeated.length > 0 && isQueryResult(node))
      return `[${entries.map((entry) => `[${entry.join(',')}]`).join(',')}]`
    for (const duplicate of repeated) ambiguous.push(duplicate)
    return `{${entries.map((entry) => entry.join(':')).join(',')}}`
  }
  return { withPairs: rewrite(parseTree(text, [], { allowTrailingComma: true })!), ambiguous }
}

/** Describes the mistake, for a `HistoryError`. */
export const duplicateKeyProblem = ({ key, within }: DuplicateKey): { readonly expected: string } => ({
  expected: `the field ${JSON.stringify(key)} only once${within === undefined ? '' : ` in ${JSON.stringify(within)}`}`,
})

function isQueryResult(node: Node): boolean {
  const { type, children = [] } = node.parent ?? {}
  return type === 'array' && children.length === 3 && children[2] === node && /^:?rp$/.test(children[0]!.value)
}

/** Iterative, because `JSON.parse` accepts any depth. */
function countFields(root: Value): number {
  let count = 0
  const pending: Value[] = [root]
  for (let value = pending.pop(); value !== undefined; value = pending.pop()) {
    if (typeof value !== 'object' || value === null) continue
    const items: readonly Value[] = Array.isArray(value) ? value : Object.values(value)
    if (items !== value) count += items.length
    for (const item of items) if (typeof item === 'object') pending.push(item)
  }
  return count
}

function countColons(text: string): number {
  let count = 0
  for (let at = text.indexOf(':'); at !== -1; at = text.indexOf(':', at + 1)) count += 1
  return count
}

function countColonsOutsideStrings(text: string): number {
  let [count, isInString] = [0, false]
  for (let at = 0; at < text.length; at += 1) {
    const code = text.charCodeAt(at)
    if (code === QUOTE) isInString = !isInString
    else if (code === BACKSLASH) at += 1
    else if (code === COLON && !isInString) count += 1
  }
  return count
}
