/** Equi-joins on one machine, with SQL's semantics: a null key matches nothing, and duplicates multiply. */
import { compareKeys, type RowKey } from '../keys.js'

export interface Row {
  readonly id: string
  readonly key: RowKey
  /** The executor that reads the row, counted from 0. */
  readonly node: number
}

export type JoinSide = 'left' | 'right'
export type JoinSides<L extends Row = Row> = { readonly left: readonly L[]; readonly right: readonly Row[] }

export const JOIN_TYPES = ['inner', 'left', 'right', 'full', 'semi', 'anti'] as const
export type JoinType = (typeof JOIN_TYPES)[number]

/** A row of the result, as the ids of the rows that it is made of. */
export type Joined = readonly [left: string | null, right: string | null]

/** The reference: compares every row with every other. */
export function plainJoin({ left, right }: JoinSides, type: JoinType): Joined[] {
  const matches = (row: Row, others: readonly Row[]): Row[] =>
    others.filter(({ key }) => key !== null && key === row.key)
  const inner = left.flatMap((row) => matches(row, right).map((other): Joined => [row.id, other.id]))
  const semi = left.filter((row) => matches(row, right).length > 0).map(({ id }): Joined => [id, null])
  const anti = left.filter((row) => matches(row, right).length === 0).map(({ id }): Joined => [id, null])
  const rightOnly = right.filter((row) => matches(row, left).length === 0).map(({ id }): Joined => [null, id])
  return {
    inner,
    semi,
    anti,
    left: [...inner, ...anti],
    right: [...inner, ...rightOnly],
    full: [...inner, ...anti, ...rightOnly],
  }[type]
}

/** The sort-merge join of one task: sorts both sides, then merges them one key at a time. */
export function sortMergeJoin(sides: JoinSides, type: JoinType): Joined[] {
  const byKey = (a: Row, b: Row): number => compareKeys(a.key, b.key)
  const [left, right] = [sides.left.toSorted(byKey), sides.right.toSorted(byKey)]
  const joined: Joined[] = []
  while (left.length + right.length > 0) {
    const { key } = [...left.slice(0, 1), ...right.slice(0, 1)].sort(byKey)[0]!
    const [lefts, rights] = [takeRun(left, key), takeRun(right, key)]
    if (key !== null && lefts.length > 0 && rights.length > 0) {
      const partners = type === 'anti' ? [] : type === 'semi' ? [null] : rights
      for (const id of lefts) for (const partner of partners) joined.push([id, partner])
      continue
    }
    if (type === 'left' || type === 'full' || type === 'anti') for (const id of lefts) joined.push([id, null])
    if (type === 'right' || type === 'full') for (const id of rights) joined.push([null, id])
  }
  return joined
}

function takeRun(sorted: Row[], key: RowKey): string[] {
  const end = sorted.findIndex((row) => row.key !== key)
  return sorted.splice(0, end < 0 ? sorted.length : end).map(({ id }) => id)
}
