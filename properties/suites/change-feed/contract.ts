/** What replication by change feeds promises. These properties read only the values that leaders show. */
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

/** The values of the updates of a key that no later one has replaced. A deletion has the value `null`. */
const latestValues = ({ observers }: View, key: string): (number | null)[] =>
  [...observers.updates.values()].flatMap((each) => (each.key === key && !each.isReplaced ? [each.value] : []))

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

/** Under last-write-wins, any update that nothing has replaced may defeat the others, and that includes a deletion. */
const lostWrites = (view: View) =>
  registersOf(view).flatMap((key) => {
    const latest = latestValues(view, key)
    const hasWinner = (values: number[]): boolean =>
      view.config.conflicts === 'last-write-wins' && latest.includes(values[0] ?? null)
    const isLost = (value: number): boolean =>
      shownFor(view, key).some(({ values }) => !values.includes(value) && !hasWinner(values))
    return latest.flatMap((value) => (value !== null && isLost(value) ? [{ key, value }] : []))
  })

export const writesSurvive = finallyHolds<View>(
  'a write is lost only to a later update, or to a concurrent one under last-write-wins',
  none(lostWrites),
  {
    explain: (view) =>
      lostWrites(view).map(
        ({ key, value }) => `${key} = ${value} was accepted, and no update replaced it. ${describeKey(view, key)}`,
      ),
  },
)

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

const totalOfIncrements = (view: View): number => sum(latestValues(view, COUNTER).map((value) => value ?? 0))

export const incrementsCount = finallyHolds<View>(
  'every increment is counted once',
  (view) => shownFor(view, COUNTER).every(({ values }) => values[0] === totalOfIncrements(view)),
  {
    only: ({ clients }) => clients.flat().some(({ f }) => f === 'increment'),
    explain: (view) => `The increments add up to ${totalOfIncrements(view)}. ${describeKey(view, COUNTER)}`,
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
