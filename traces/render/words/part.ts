/** A value as a weighted tree of text, so that its least informative entries can be dropped to save space. */
import type { Json } from '../../../kernel/index.js'
import { escapeInvisible, truncateToWidth } from '../text.js'
import { isDefault, isEmpty, isOperationId, shapeOf, type ValueShape } from './shape.js'

export type TextPart = Leaf | Branch

interface Leaf {
  readonly kind: 'leaf'
  text: string
}

interface Branch {
  readonly kind: 'branch'
  readonly open: string
  readonly close: string
  readonly entries: readonly Entry[]
  /** Whether the value has more entries than the tree holds. */
  readonly hasMore: boolean
}

/** A field, element or entry. */
interface Entry {
  readonly label: string
  readonly part: TextPart
  weight: number
  /** 1 in the outermost value. A list adds no depth to its elements. */
  readonly depth: number
  isShown: boolean
}

/** Information content of an entry. Entries up to `untouched` are dropped without an ellipsis. */
export const WEIGHT = {
  operationId: 0,
  empty: 1,
  absentText: 2,
  untouched: 3,
  zero: 4,
  some: 5,
  value: 6,
  differing: 7,
} as const

/** `{}` is the empty set. */
const EMPTY_MAP_TEXT = '{→}'

/** Maximum number of entries in a tree. More would be unreadable. */
const PARTS_MAX = 150
const DEPTH_MAX = 6

/** In a request, a read has null because it has no result yet. With `areReadsDone`, null is its result. */
export function partOf(value: Json | undefined, absentText: string, areReadsDone = false): TextPart {
  return new Builder(absentText, areReadsDone).part(value, 0)
}

class Builder {
  private count = 0

  constructor(
    private readonly absentText: string,
    private readonly areReadsDone: boolean,
  ) {}

  part(value: Json | undefined, depth: number): TextPart {
    const shape = shapeOf(value)
    switch (shape.kind) {
      case 'simple':
        return { kind: 'leaf', text: this.simple(value) }
      case 'operation':
        return { kind: 'leaf', text: this.operation(shape, depth) }
      case 'transaction':
        return this.branch('[', shape.items, ']', depth, (item) => ['', item], 0)
      case 'message':
        return this.message(shape, depth)
      case 'reply':
        return this.reply(shape, depth)
      case 'list':
        return this.branch('[', shape.items, ']', depth, (item) => ['', item], 0)
      case 'set':
        return this.branch('{', shape.items, '}', depth, (item) => ['', item])
      case 'map':
        if (shape.entries.length === 0) return { kind: 'leaf', text: EMPTY_MAP_TEXT }
        return this.branch('{', shape.entries, '}', depth, ([key, item]) => [`${this.key(key)}→`, item])
      case 'record':
        return this.branch('{', shape.fields, '}', depth, ([name, item]) => [`${keyText(name)} `, item])
    }
  }

  /** Formats `append x 1`, or `r x → [1]` for a read with a result. */
  private operation({ words, found }: ValueShape & { kind: 'operation' }, depth: number): string {
    const requested = words.map((word) => partText(this.part(word, depth + 1))).join(' ')
    const hasResult = found !== undefined || (this.areReadsDone && words[0] === 'r')
    return hasResult ? `${requested} → ${partText(this.part(found, depth + 1))}` : requested
  }

  /** Omits the field name of a sole argument that is a string or is named like the message. */
  private message({ type, fields, isPositional }: ValueShape & { kind: 'message' }, depth: number): TextPart {
    const name = escapeInvisible(type)
    const [only] = fields
    if (only === undefined) return { kind: 'leaf', text: isPositional ? `${name}()` : name }
    const needsNoName = isPositional || (fields.length === 1 && (typeof only[1] === 'string' || only[0] === type))
    return this.branch(`${name}(`, fields, ')', depth, ([field, item]) => [
      needsNoName ? '' : `${keyText(field)} `,
      item,
    ])
  }

  private reply({ method, verb, result }: ValueShape & { kind: 'reply' }, depth: number): TextPart {
    const lead = `${escapeInvisible(method)} ${verb} `
    if (result === undefined) return { kind: 'leaf', text: `${lead}undefined` }
    return this.branch(lead, [result], '', depth, (value) => ['', value])
  }

  private branch<T>(
    open: string,
    items: readonly T[],
    close: string,
    depth: number,
    labelled: (item: T) => readonly [label: string, value: Json],
    deeper = 1,
  ): Branch {
    const entries: Entry[] = []
    for (const item of depth < DEPTH_MAX ? items : []) {
      if (this.count >= PARTS_MAX) break
      this.count += 1
      const [label, value] = labelled(item)
      const inner = depth + deeper
      const weight = weightOf(label, value, inner)
      entries.push({ label, part: this.part(value, inner), weight, depth: inner, isShown: true })
    }
    return { kind: 'branch', open, close, entries, hasMore: entries.length < items.length }
  }

  private simple(value: Json | undefined): string {
    if (value === undefined || value === null) return this.absentText
    return typeof value === 'string' ? stringWords(value) : String(value)
  }

  private key(key: Json): string {
    return truncateToWidth(partText(this.part(key, DEPTH_MAX - 1)), KEY_WIDTH_MAX)
  }
}

const KEY_WIDTH_MAX = 24

const keyText = (name: string): string => (name === '' ? "''" : escapeInvisible(name))

function weightOf(label: string, value: Json, depth: number): number {
  // An operation id in a field is only a reference. In a set or list, the ids are the content.
  if (label.endsWith(' ') && isOperationId(value)) return WEIGHT.operationId
  if (value === null) return WEIGHT.absentText
  if (isEmpty(value)) return WEIGHT.empty
  if (value === 0 || value === false) return WEIGHT.zero
  if (isDefault(value)) return WEIGHT.untouched
  return label === 'value ' && depth <= SHALLOW_DEPTH ? WEIGHT.value : WEIGHT.some
}

/** Depth up to which entries rank equally, so a record in a message counts like the message's own fields. */
const SHALLOW_DEPTH = 2
export const depthPenalty = ({ entry }: NestedEntry): number => Math.max(SHALLOW_DEPTH, entry.depth)

export function partText(part: TextPart): string {
  if (part.kind === 'leaf') return part.text
  if (part.open === '[') return `[${elementTexts(part).join(', ')}]`
  const shown = part.entries.filter(({ isShown }) => isShown)
  const isMarked =
    part.hasMore ||
    part.entries.some(({ isShown, weight }) => !isShown && weight > WEIGHT.untouched) ||
    (shown.length === 0 && part.entries.length > 0)
  const texts = shown.map((entry) => `${entry.label}${partText(entry.part)}`)
  return `${part.open}${[...texts, ...(isMarked ? ['…'] : [])].join(', ')}${part.close}`
}

/** Positions matter in a list, so each gap is marked where it is. */
function elementTexts({ entries, hasMore }: Branch): string[] {
  const texts = entries.map(({ isShown, part }) => (isShown ? partText(part) : null))
  if (hasMore) texts.push(null)
  return texts.filter((text, i) => text !== null || texts[i - 1] !== null).map((text) => text ?? '…')
}

/** Ranks the named fields, and the entries that contain them, above all others. Mutates `part`. */
export function weighFields(part: TextPart, fields: ReadonlySet<string>): void {
  for (const { entry, inside } of listEntries(part))
    if (fields.has(entry.label.trimEnd())) for (const each of [entry, ...inside]) each.weight = WEIGHT.value
}

/** Gives the highest weight to the entries that `other` lacks, or has with another value. Mutates `part`. */
export function weighDifferences(part: TextPart, other: TextPart | undefined): void {
  if (part.kind === 'leaf' || other?.kind !== 'branch') return
  for (const [i, entry] of part.entries.entries()) {
    // The position identifies an element of a list, but not a member of a set.
    const candidates =
      part.open === '[' ? other.entries.slice(i, i + 1) : other.entries.filter(({ label }) => label === entry.label)
    const text = partText(entry.part)
    if (candidates.some((each) => partText(each.part) === text)) continue
    entry.weight = WEIGHT.differing
    weighDifferences(entry.part, (candidates[i] ?? candidates[0])?.part)
  }
}

/** An entry at any depth, with its ancestors from the outermost in. */
export interface NestedEntry {
  readonly entry: Entry
  readonly inside: readonly Entry[]
  readonly position: number
}

/** Lists all entries in pre-order. */
export function listEntries(part: TextPart, inside: readonly Entry[] = [], found: NestedEntry[] = []): NestedEntry[] {
  if (part.kind === 'leaf') return found
  for (const entry of part.entries) {
    found.push({ entry, inside, position: found.length })
    listEntries(entry.part, [...inside, entry], found)
  }
  return found
}

/** The JSON text of a string, as adapters of real code report their values. */
const QUOTED = /^"(?:[^"\\]|\\.)*"$/

/** Quotes a string only if it would otherwise be ambiguous. */
function stringWords(text: string): string {
  const safe = escapeInvisible(text)
  return safe === text && (isName(text) || QUOTED.test(text)) ? text : `'${safe.replaceAll("'", "\\'")}'`
}

function isName(text: string): boolean {
  return /^[\p{L}\p{Extended_Pictographic}_]/u.test(text) && !/[\s,;'"(){}[\]→∅]/u.test(text) && !RESERVED.has(text)
}

const RESERVED: ReadonlySet<string> = new Set(['true', 'false', 'null', 'nil'])
