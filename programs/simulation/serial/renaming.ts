/** Decides whether two multisets of entries are equal up to a one-to-one renaming of their generated ids. */
import { getOrInsert } from '../../../kernel/base/index.js'
import type { Entry, GeneratedValue } from './entries.js'

/** Both directions of a renaming, by the side, the source and the id. */
type Renaming = ReadonlyMap<string, string>

/** Returns the entries of `own` that have no counterpart in `other` with the same `keyOf`. */
export function unmatchedEntries(
  own: readonly Entry[],
  other: readonly Entry[],
  keyOf = (entry: Entry): unknown => entry.shape,
): Entry[] {
  const counts = new Map<unknown, number>()
  for (const entry of other) counts.set(keyOf(entry), (counts.get(keyOf(entry)) ?? 0) + 1)
  return own.filter((entry) => {
    const count = counts.get(keyOf(entry)) ?? 0
    counts.set(keyOf(entry), count - 1)
    return count <= 0
  })
}

/** Times are not renamed one to one, since two events may share a millisecond in one run and not in another. */
export function areEquivalent(left: readonly Entry[], right: readonly Entry[], toleranceMs: number): boolean {
  if (left.length !== right.length || unmatchedEntries(left, right).length > 0) return false
  const [own, other] = [left, right].map((entries) => entries.filter(({ variables }) => variables.length > 0))
  // Most rows of a large setup are untouched, and have only times as variables.
  const keyOf = (entry: Entry) =>
    entry.variables.some((each) => 'id' in each) ? {} : entry.shape + JSON.stringify(entry.variables)
  return canPair(unmatchedEntries(own!, other!, keyOf), unmatchedEntries(other!, own!, keyOf), new Map(), toleranceMs)
}

/** Backtracks over the entry with the fewest possible partners. */
function canPair(left: readonly Entry[], right: readonly Entry[], renaming: Renaming, toleranceMs: number): boolean {
  if (left.length === 0) return true
  const byShape = new Map<string, number[]>()
  for (const [i, { shape }] of right.entries()) getOrInsert(byShape, shape, () => []).push(i)
  const choices = left.map((entry, index) => ({
    index,
    partners: byShape.get(entry.shape)!.flatMap((partner) => {
      const added = pairVariables(entry.variables, right[partner]!.variables, renaming, toleranceMs)
      return added === undefined ? [] : { partner, added }
    }),
  }))
  const { index, partners } = choices.reduce((a, b) => (b.partners.length < a.partners.length ? b : a))
  return partners.some(({ partner, added }) =>
    canPair(left.toSpliced(index, 1), right.toSpliced(partner, 1), new Map([...renaming, ...added]), toleranceMs),
  )
}

/** Returns what the renaming must add for the variables to be equal, or `undefined` if nothing makes them so. */
function pairVariables(
  left: readonly GeneratedValue[],
  right: readonly GeneratedValue[],
  renaming: Renaming,
  toleranceMs: number,
): Renaming | undefined {
  const added = new Map<string, string>()
  const bind = (from: string, to: string) => (renaming.get(from) ?? getOrInsert(added, from, () => to)) === to
  const areEqual = left.every((own, i) => {
    if ('timeMs' in own) return Math.abs(own.timeMs - (right[i] as typeof own).timeMs) <= toleranceMs
    const { id } = right[i] as typeof own
    return bind(`<${own.source} ${own.id}`, id) && bind(`>${own.source} ${id}`, own.id)
  })
  return areEqual ? added : undefined
}
