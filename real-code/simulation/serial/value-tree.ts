/** The form in which outcomes are compared: texts, in branches whose items are ordered or not. */

interface Named {
  /** Equal for trees with the same contents. */
  readonly key: string
  /** The path of the value, as the option `ignore` would name it. It is no part of the contents. */
  readonly name: string
}

export interface ValueLeaf extends Named {
  readonly text: string
}

export interface ValueBranch extends Named {
  /** Only branches with the same tag can be equal. */
  readonly tag: string
  readonly items: readonly ValueTree[]
}

export type ValueTree = ValueLeaf | ValueBranch

/** The tag of a multiset. */
export const BAG = 'bag'

/** An item is compared with this many others to find its counterpart. Rows are in the same order on both sides. */
const CANDIDATES_MAX = 100

export const isLeaf = (tree: ValueTree): tree is ValueLeaf => 'text' in tree

export const makeLeaf = (name: string, text: string): ValueLeaf => ({ name, text, key: JSON.stringify(text) })

export function makeBranch(name: string, tag: string, items: readonly ValueTree[]): ValueBranch {
  const keys = items.map(({ key }) => key)
  return { name, tag, items, key: `${JSON.stringify(tag)}(${tag === BAG ? keys.sort() : keys})` }
}

export const leavesOf = (tree: ValueTree): ValueLeaf[] => (isLeaf(tree) ? [tree] : tree.items.flatMap(leavesOf))

/** The items of `own` that remain when each of `other` has cancelled an equal one. */
export function withoutEqual<T extends ValueTree>(own: readonly T[], other: readonly ValueTree[]): T[] {
  const counts = new Map<string, number>()
  for (const { key } of other) counts.set(key, (counts.get(key) ?? 0) + 1)
  return own.filter(({ key }) => {
    const count = counts.get(key) ?? 0
    counts.set(key, count - 1)
    return count <= 0
  })
}

/** The lengths of the longest common prefix, and of the longest common suffix of the rest. */
export function commonEndsOf(a: string, b: string): [head: number, tail: number] {
  const length = Math.min(a.length, b.length)
  let [head, tail] = [0, 0]
  while (head < length && a[head] === b[head]) head++
  while (head + tail < length && a.at(-1 - tail) === b.at(-1 - tail)) tail++
  return [head, tail]
}

/** About the number of equal parts, or -1 if the two cannot correspond. */
function similarityOf(a: ValueTree, b: ValueTree): number {
  if (isLeaf(a) && isLeaf(b)) {
    const [head, tail] = commonEndsOf(a.text, b.text)
    return a.text === b.text ? 1 : (head + tail) / (2 * Math.max(a.text.length, b.text.length))
  }
  if (isLeaf(a) || isLeaf(b) || a.tag !== b.tag) return -1
  if (a.tag === BAG) return a.items.length - withoutEqual(a.items, b.items).length
  return a.items.reduce((sum, item, i) => sum + Math.max(0, b.items[i] ? similarityOf(item, b.items[i]) : 0), 0)
}

export interface DifferenceVisitor {
  leaves(own: ValueLeaf, other: ValueLeaf): void
  /** Nothing of the same form corresponds to `own`. For a bag: its items and those of the other do not pair up. */
  unpaired(own: ValueTree): void
}

/** Reports the corresponding parts of two similar trees that differ. */
export function visitDifferences(own: ValueTree, other: ValueTree, visitor: DifferenceVisitor): void {
  if (own.key === other.key) return
  if (isLeaf(own) && isLeaf(other)) visitor.leaves(own, other)
  else if (isLeaf(own) || isLeaf(other) || own.tag !== other.tag) visitor.unpaired(own)
  else if (own.tag === BAG) visitBags(own, other, visitor)
  else if (own.items.length !== other.items.length) visitor.unpaired(own)
  else for (const [i, item] of own.items.entries()) visitDifferences(item, other.items[i]!, visitor)
}

function visitBags(own: ValueBranch, other: ValueBranch, visitor: DifferenceVisitor): void {
  const [items, candidates] = [withoutEqual(own.items, other.items), withoutEqual(other.items, own.items)]
  let isPaired = items.length === candidates.length
  for (const item of items) {
    const scores = candidates.slice(0, CANDIDATES_MAX).map((each) => similarityOf(item, each))
    const best = Math.max(-1, ...scores)
    isPaired &&= best >= 0
    if (best < 0) visitor.unpaired(item)
    else visitDifferences(item, candidates.splice(scores.indexOf(best), 1)[0]!, visitor)
  }
  if (!isPaired) visitor.unpaired(own)
}
