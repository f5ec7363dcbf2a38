/** Converts rows, keys and replies to trees, without the fields that are ignored. */
import type { HistoryEvent } from '../../../checkers/history/index.js'
import { canonicalText, type Json } from '../../../kernel/index.js'
import { parseExactly } from '../servers/postgres/watch-values.js'
import { type DataPath, ignoredPathTest } from './ignored-paths.js'
import { BAG, makeBranch, makeLeaf, type ValueBranch, type ValueTree } from './value-tree.js'

/** One row, stored value or reply. Its name is its location. */
export interface Entry extends ValueBranch {
  /** For explanations. */
  readonly value: Json
}

/** The tag of a branch that holds the name and the value of a field. */
export const FIELD = 'field'

type Fields = { readonly [field: string]: Json }

const isFields = (value: Json): value is Fields => typeof value === 'object' && value !== null && !Array.isArray(value)

/** Opens JSON text and the kernel's notation for Maps, so that their fields can be ignored. */
function expand(value: Json): Json {
  if (typeof value === 'string' && /^[[{]/.test(value))
    try {
      return expand(parseExactly(value))
    } catch {
      return value
    }
  if (!isFields(value) || !Array.isArray(value.$map)) return value
  const entries = value.$map as readonly (readonly [Json, Json])[]
  return Object.fromEntries(entries.map(([key, item]) => [typeof key === 'string' ? key : canonicalText(key), item]))
}

/** A number equals its text, since a server gives the long ones as text. */
function treeOf(name: string, value: Json): ValueTree {
  const treesOf = (items: readonly Json[]) => items.map((item) => treeOf(name, item))
  if (typeof value === 'string' || typeof value === 'number') return makeLeaf(name, String(value))
  if (Array.isArray(value)) return makeBranch(name, 'list', treesOf(value))
  if (!isFields(value)) return makeBranch(name, String(value), [])
  if (Array.isArray(value.$set)) return makeBranch(name, BAG, treesOf(value.$set))
  const fields = Object.entries(value).map(([field, item]) =>
    makeBranch(`${name}.${field}`, FIELD, [makeLeaf(`a field of ${name}`, field), treeOf(`${name}.${field}`, item)]),
  )
  return makeBranch(name, BAG, fields)
}

export class EntryReader {
  readonly isIgnored: (path: DataPath) => boolean
  private readonly rows = new Map<string, Entry[]>()

  constructor(ignore: readonly string[]) {
    this.isIgnored = ignoredPathTest(ignore)
  }

  /** A row is one entry, since only its other columns tell it from the others. */
  row(table: DataPath, row: Json): Entry[] {
    if (this.isIgnored(table)) return []
    return this.rows.getOrInsertComputed(`${table} ${JSON.stringify(row)}`, () => [
      this.entry(table, table.length, row),
    ])
  }

  /** Each field of a stored object is an entry, since its path identifies it. So is each member of a set. */
  stored(path: DataPath, given: Json): Entry[] {
    if (this.isIgnored(path)) return []
    const value = expand(given)
    if (!isFields(value)) return [this.entry(path, 1, value)]
    if (Array.isArray(value.$set)) return value.$set.map((member) => this.entry(path, 1, member))
    return Object.entries(value).flatMap(([name, field]) => this.stored([...path, name], field))
  }

  /** The text of an error is not compared. */
  reply(location: string, { type, value = null, error }: HistoryEvent): Entry {
    const tag = `${location} ${type}`
    if (type !== 'ok') return { ...makeBranch(location, tag, []), value: { error: error ?? type } }
    const kept = this.isIgnored(['reply']) ? null : this.prune(['reply'], value)
    return { ...makeBranch(location, tag, [treeOf('reply', kept)]), value: kept }
  }

  /** The first `fixedCount` parts of the path name a node or a table. The others may hold generated values. */
  private entry(path: DataPath, fixedCount: number, given: Json): Entry {
    const [location, value] = [path.join('.'), this.prune(path, given)]
    const parts = path.slice(fixedCount).map((part) => makeLeaf(`the name of ${location}`, part))
    const tag = `${path.slice(0, fixedCount)} ${parts.length}`
    return { ...makeBranch(location, tag, [...parts, treeOf(location, value)]), value }
  }

  private prune(path: DataPath, given: Json): Json {
    const value = expand(given)
    if (Array.isArray(value)) return value.map((item) => this.prune(path, item))
    if (!isFields(value)) return value
    const kept = Object.entries(value).filter(([name]) => !this.isIgnored([...path, name]))
    return Object.fromEntries(kept.map(([name, field]) => [name, this.prune([...path, name], field)]))
  }
}
