/** Formats state trees on one line, within a length limit. */
import type { Tree, TreeBranch, TreeLeaf } from './tree.js'

export interface CutText {
  readonly text: string
  readonly isCut: boolean
}

/** `{a 1, b 2}` for a record, `vote(yes)` for one with a type, `{a→1}` or `{→}` for a map, `[a, b]` for a list. */
export function treeText(tree: Tree, lengthMax: number): CutText {
  const writer = new Writer(lengthMax)
  writer.write(tree)
  return writer.result()
}

class Writer {
  #text = ''

  constructor(private readonly lengthMax: number) {}

  get #isFull(): boolean {
    return this.#text.length > this.lengthMax
  }

  result(): CutText {
    return this.#isFull
      ? { text: `${cut(this.#text, this.lengthMax)}…`, isCut: true }
      : { text: this.#text, isCut: false }
  }

  write(tree: Tree): void {
    if (this.#isFull) return
    if (tree.kind === 'leaf') this.#text += leafWords(tree, this.lengthMax)
    else this.#branch(tree)
  }

  #branch({ kind: given, entries }: TreeBranch): void {
    const kind = given === 'record' ? kindOf(entries) : given
    const type = kind === 'record' ? entries.get('type') : undefined
    const operation = kind === 'record' && type === undefined ? operationOf(entries) : undefined
    if (operation !== undefined) {
      this.#list(operation, '', '', ' ', () => '')
    } else if (type?.kind === 'leaf' && typeof type.value === 'string') {
      const others = [...entries].filter(([name]) => name !== 'type')
      this.#text += escapeControls(type.value)
      if (others.length > 0) this.#list(others, '(', ')', ', ', (name) => `${escapeControls(name)} `)
    } else if (kind === 'map' && entries.size === 0) {
      this.#text += '{→}'
    } else if (kind === 'list' || kind === 'set') {
      this.#list([...entries], kind === 'list' ? '[' : '{', kind === 'list' ? ']' : '}', ', ', () => '')
    } else {
      this.#list([...entries], '{', '}', ', ', (name) => `${escapeControls(name)}${kind === 'map' ? '→' : ' '}`)
    }
  }

  #list(
    entries: readonly (readonly [string, Tree])[],
    open: string,
    close: string,
    between: string,
    label: (name: string) => string,
  ): void {
    this.#text += open
    for (const [i, [name, tree]] of entries.entries()) {
      if (this.#isFull) return
      this.#text += `${i > 0 ? between : ''}${label(name)}`
      this.write(tree)
    }
    this.#text += close
  }
}

/**
 * Infers the kind of an observer's value, of which only changes are known: numbered keys mean a list, self-named keys a
 * set.
 */
function kindOf(entries: TreeBranch['entries']): TreeBranch['kind'] {
  const all = [...entries]
  if (all.length > 0 && all.every(([name], i) => name === String(i))) return 'list'
  const isSet = all.length > 0 && all.every(([name, tree]) => tree.kind === 'leaf' && String(tree.value) === name)
  return isSet ? 'set' : 'record'
}

/** Returns the parts of `append x 1` for a record with only a function, a key and a value. */
function operationOf(entries: ReadonlyMap<string, Tree>): (readonly [string, Tree])[] | undefined {
  const f = entries.get('f')
  if (f?.kind !== 'leaf' || typeof f.value !== 'string') return undefined
  if (![...entries.keys()].every((name) => name === 'f' || name === 'key' || name === 'value')) return undefined
  return [...entries].filter(([, { kind, ...rest }]) => kind !== 'leaf' || (rest as TreeLeaf).value !== null)
}

export function leafWords({ value }: TreeLeaf, lengthMax = Number.POSITIVE_INFINITY): string {
  if (value === null) return '∅'
  if (typeof value !== 'string') return String(value)
  // Keep one extra character, so that the caller detects the truncation.
  const text = escapeControls(cut(value, lengthMax + 1))
  return /^[\p{L}_][^\s,;'"(){}[\]→∅]*$/u.test(text) && !/^(?:true|false|null|nil)$/.test(text) ? text : `'${text}'`
}

export function escapeControls(text: string): string {
  return text.replace(/[\p{C}\p{Zl}\p{Zp}\u{115F}\u{1160}\u{3164}\u{FFA0}]/gu, (character) => {
    const code = character.codePointAt(0) ?? 0
    return code === 10 ? '\\n' : code === 9 ? '\\t' : `\\u{${code.toString(16)}}`
  })
}

/** Truncates without splitting a surrogate pair. */
function cut(text: string, length: number): string {
  if (text.length <= length) return text
  const end = /[\uD800-\uDBFF]/.test(text[length - 1] ?? '') ? length - 1 : length
  return text.slice(0, end)
}

/** Formats a path: `log[0].term`. */
export function treePathWords(path: readonly string[], from = 0): string {
  return path
    .slice(from)
    .map((name, i) => (/^\d+$/.test(name) ? `[${name}]` : `${i === 0 ? '' : '.'}${escapeControls(name)}`))
    .join('')
}
