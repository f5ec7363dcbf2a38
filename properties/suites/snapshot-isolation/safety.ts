/**
 * Phenomena that transactions on snapshots must not exhibit. Source: Berenson et al., "A Critique of ANSI SQL Isolation
 * Levels" (1995), section 4, with its names of phenomena; Cahill, Röhm & Fekete (2008), section 3, for pivots.
 */
import { List } from 'immutable'
import type { ViewOf } from '../../../kernel/index.js'
import type { Running, snapshotIsolation, Transaction } from '../../../models/snapshot-isolation/index.js'
import { valueAt } from '../../../models/snapshot-isolation/model.js'
import { bothWrite, isConcurrent, isOverwritten } from '../../../models/snapshot-isolation/transactions.js'
import { always, none } from '../../kinds/property.js'
import { isWriteStep, keysOf } from './workloads.js'

export type SnapshotIsolationView = ViewOf<typeof snapshotIsolation>

export const isSerializable = ({ isolation }: SnapshotIsolationView['config']): boolean => isolation === 'serializable'

/** Committed transactions, in commit order. */
export const committedTransactions = ({ nodes }: SnapshotIsolationView): readonly Transaction[] =>
  nodes.database[0]!.committed.toArray()

/** Two concurrent transactions that wrote the same key and both committed. */
const bothCommitted = (view: SnapshotIsolationView) =>
  committedTransactions(view)
    .flatMap((second, i, all) => all.slice(0, i).map((first) => ({ first, second })))
    .find(({ first, second }) => isConcurrent(first, second) && bothWrite(first, second).length > 0)

export const firstCommitterWins = always<SnapshotIsolationView>('first committer wins', none(bothCommitted), {
  explain: (view) => {
    const { first, second } = bothCommitted(view)!
    const key = bothWrite(first, second)[0]!
    return [
      `${second.op} began before ${first.op} committed, and also wrote ${key}, so it should have been aborted.`,
      `${key} is [${valueAt(view.nodes.database[0]!, key, second.commit).join(', ')}] now.`,
    ]
  },
})

/** Values that a transaction appends to a key in its first steps. The database stores a row as a list of one value. */
const appends = (steps: Running['steps'], key: string) =>
  steps
    .filter((step) => (step.f === 'append' || step.f === 'insert') && step.key === key)
    .map(({ value }) => value as number)

/** What a step has read, by key. A range read has read each key of its range, with or without a row. */
export function keysReadBy(
  step: Running['steps'] extends List<infer Step> ? Step : never,
): [key: string, value: List<number>][] {
  if (step.value === null) return []
  if (step.f !== 'rp') return step.f === 'r' ? [[step.key, step.value as List<number>]] : []
  const rows = step.value
  return keysOf([step.f, ['keys', Number(step.key), Number(step.lastKey)]]).map((key) => [
    key,
    rows.get(key) ?? List<number>(),
  ])
}

/** The actual and expected reads of the running transactions. */
const runningReads = ({ nodes }: SnapshotIsolationView) =>
  nodes.session.flatMap(({ running }) =>
    (running?.steps.toArray() ?? []).flatMap((step, i) =>
      keysReadBy(step).map(([key, value]) => {
        const { op, start, steps } = running!
        const promised = valueAt(nodes.database[0]!, key, start!).concat(appends(steps.take(i), key))
        return { op, steps, key, value, promised }
      }),
    ),
  )

const findNonSnapshotRead = (view: SnapshotIsolationView) =>
  runningReads(view).find(({ value, promised }) => !value.equals(promised))

export const oneSnapshot = always<SnapshotIsolationView>(
  'a transaction reads what was committed when it began',
  none(findNonSnapshotRead),
  {
    title: 'a transaction reads from the snapshot taken at its start',
    explain: (view) => {
      const { op, key, value, promised } = findNonSnapshotRead(view)!
      return `${op} read ${key} → [${value.join(', ')}], but in its snapshot ${key} was [${promised.join(', ')}].`
    },
  },
)

/** A fractured read: a transaction saw one write of another transaction but missed a second. */
const findFracturedRead = (view: SnapshotIsolationView) => {
  const reads = runningReads(view)
  for (const writes of view.config.clients.flat().map((steps) => steps.filter(isWriteStep)))
    for (const { op, steps } of reads) {
      const looked = writes.flatMap(([f, target, appended]) =>
        reads
          .filter(
            (read) => read.op === op && read.key === String(target) && !appends(steps, read.key).includes(appended!),
          )
          .map(({ key, value }) => ({ f, key, appended, value, isSeen: value.includes(appended!) })),
      )
      const [seen, missed] = [looked.find(({ isSeen }) => isSeen), looked.find(({ isSeen }) => !isSeen)]
      if (seen && missed) return { op, seen, missed }
    }
  return undefined
}

export const atomicVisibility = always<SnapshotIsolationView>('no fractured reads', none(findFracturedRead), {
  explain: (view) => {
    const { op, seen, missed } = findFracturedRead(view)!
    return [
      seen.f === 'insert'
        ? `One transaction inserted the rows ${seen.key} and ${missed.key}.`
        : `One transaction appended ${seen.appended} to ${seen.key} and ${missed.appended} to ${missed.key}.`,
      `${op} read ${seen.key} → [${seen.value.join(', ')}] and ${missed.key} → [${missed.value.join(', ')}], so it saw only one of the two writes.`,
    ]
  },
})

/**
 * A dangerous structure: three transactions (two may be the same), each concurrent with the next and ordered before it.
 */
const findDangerousStructure = (view: SnapshotIsolationView) => {
  const all = committedTransactions(view)
  const overlap = (a: Transaction, b: Transaction) => (a.commit < b.commit ? isConcurrent(a, b) : isConcurrent(b, a))
  const before = (a: Transaction, b: Transaction) => a !== b && overlap(a, b) && isOverwritten(a, b)
  for (const pivot of all) {
    const [first, last] = [all.find((other) => before(other, pivot)), all.find((other) => before(pivot, other))]
    if (first && last) return { first, pivot, last }
  }
  return undefined
}

export const noPivot = always<SnapshotIsolationView>('no pivot commits', none(findDangerousStructure), {
  title: 'no dangerous structure (two adjacent rw conflicts) commits',
  only: isSerializable,
  explain: (view) => {
    const { first, pivot, last } = findDangerousStructure(view)!
    return [
      `${pivot.op} overwrote what ${first.op} had read, so it comes after it in any serial order;`,
      `${last.op} overwrote what ${pivot.op} had read, so it comes after both. All of them committed.`,
    ]
  },
})
