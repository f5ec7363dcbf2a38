/** What replication by change feeds promises. These properties read only responses and the values that leaders show. */
import type { NodeId, ViewOf } from '../../../kernel/index.js'
import { COUNTER, type changeFeed, valuesOf } from '../../../models/change-feed/index.js'
import { always, finallyHolds, none } from '../../kinds/property.js'

type View = ViewOf<typeof changeFeed>

/** The keys that a client has updated, or that a leader holds. */
function keysOf({ nodes, observers }: View): string[] {
  const updated = [...observers.updates.values()].map(({ key }) => key)
  return [...new Set([...updated, ...nodes.leader.flatMap(({ rows }) => [...rows.keys()])])].sort()
}

/** What each leader shows for a key. */
export const shownFor = ({ nodes, ids }: View, key: string): { id: NodeId; values: number[] }[] =>
  ids.leader.map((id, i) => ({ id, values: valuesOf(nodes.leader[i]!.rows, key) }))

/** The updates of a key that no later one is known to have replaced. */
const latestUpdates = ({ observers }: View, key: string) =>
  [...observers.updates.values()].filter((each) => each.key === key && !each.isReplaced)

/** A deletion has the value `null`. */
const latestValues = (view: View, key: string): (number | null)[] => latestUpdates(view, key).map(({ value }) => value)

export const registersOf = (view: View): string[] => keysOf(view).filter((key) => key !== COUNTER)

const describeKey = (view: View, key: string): string =>
  `For ${key}, ${shownFor(view, key)
    .map(({ id, values }) => `${id} shows ${values.join(' and ') || 'nothing'}`)
    .join(', ')}.`

const divergentKeys = (view: View): string[] =>
  keysOf(view).filter((key) => new Set(shownFor(view, key).map(({ values }) => values.join())).size > 1)

export const leadersConverge = finallyHolds<View>('all leaders end with the same values', none(divergentKeys), {
  explain: (view) => divergentKeys(view).map((key) => describeKey(view, key)),
})

const staleValues = (view: View) =>
  registersOf(view).flatMap((key) => {
    const shown = new Set(shownFor(view, key).flatMap(({ values }) => values))
    return [...shown].filter((value) => !latestValues(view, key).includes(value)).map((value) => ({ key, value }))
  })

export const replacedValuesVanish = finallyHolds<View>(
  'an overwritten or deleted value does not survive',
  none(staleValues),
  {
    explain: (view) =>
      staleValues(view).map(
        ({ key, value }) => `${key} = ${value} was overwritten, deleted or never written. ${describeKey(view, key)}`,
      ),
  },
)

/**
 * Under last-write-wins, any update that nothing has replaced may defeat the others, and that includes a deletion. The same holds
 * for a write that a pending update may have replaced.
 */
const lostWrites = (view: View) =>
  registersOf(view).flatMap((key) => {
    const latest = latestValues(view, key)
    return latestUpdates(view, key).flatMap(({ value, isInDoubt = false, isContested = false }) => {
      if (value === null || isInDoubt) return []
      const mayLose = isContested || view.config.conflicts === 'last-write-wins'
      const isExplained = (shown: number[]): boolean =>
        shown.includes(value) || (mayLose && latest.includes(shown[0] ?? null))
      return shownFor(view, key).every(({ values }) => isExplained(values)) ? [] : [{ key, value }]
    })
  })

/** Last-write-wins may lose a write to a concurrent one, so a loss to a value that should itself be gone must say so. */
function describeLoss(view: View, key: string, value: number): string {
  const lost = `${key} = ${value} was acknowledged and is lost, although no update replaced it.`
  const updates = [...view.observers.updates.values()].filter((each) => each.key === key)
  const stale = staleValues(view).find((each) => each.key === key && updates.some(({ value }) => value === each.value))
  if (stale === undefined) return lost
  const fate = updates.some((each) => each.value === null) ? 'deleted or overwritten' : 'overwritten'
  return `${lost} ${key} = ${stale.value} was ${fate}, but survives in its place.`
}

export const writesSurvive = finallyHolds<View>(
  'a write is lost only to a later update, or to a concurrent one under last-write-wins',
  none(lostWrites),
  {
    explain: (view) =>
      lostWrites(view).map(({ key, value }) => `${describeLoss(view, key, value)} ${describeKey(view, key)}`),
  },
)

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

/** The totals of all certain increments and any of those in doubt, in ascending order. */
function possibleTotals(view: View): number[] {
  let totals = [0]
  for (const { value, isInDoubt = false } of latestUpdates(view, COUNTER))
    totals = [...new Set([...(isInDoubt ? totals : []), ...totals.map((total) => total + value!)])]
  return totals.sort((a, b) => a - b)
}

export const incrementsCount = finallyHolds<View>(
  'every increment is counted once',
  (view) => shownFor(view, COUNTER).every(({ values }) => possibleTotals(view).includes(values[0]!)),
  {
    only: ({ clients }) => clients.flat().some(({ f }) => f === 'increment'),
    explain: (view) => `The increments add up to ${possibleTotals(view).join(' or ')}. ${describeKey(view, COUNTER)}`,
  },
)

/** A counter may have any part of the increments, so only its range is known. */
function isPossible(view: View, key: string, value: number): boolean {
  const given = [...view.observers.updates.values()].flatMap((each) => (each.key === key ? (each.value ?? []) : []))
  if (key !== COUNTER) return given.includes(value)
  return value >= sum(given.filter((each) => each < 0)) && value <= sum(given.filter((each) => each > 0))
}

const inventedValues = (view: View) =>
  keysOf(view).flatMap((key) =>
    shownFor(view, key).flatMap(({ id, values }) =>
      values.filter((value) => !isPossible(view, key, value)).map((value) => ({ id, key, value })),
    ),
  )

/** Unlike the other promises, this one is also checked in a run that never ends, as when a change echoes and grows. */
export const nothingIsInvented = always<View>('a leader never invents a value', none(inventedValues), {
  explain: (view) =>
    inventedValues(view).map(
      ({ id, key, value }) => `${id} shows ${key} = ${value}, which the updates of clients do not explain.`,
    ),
})
