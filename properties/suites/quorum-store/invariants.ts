/**
 * The invariants from which ABD's linearizability follows. Each fails at the cause, before a read exposes it.
 * Source: the machine-checked proof of ABD in Civl (github.com/boogie-org/boogie): `MonotonicAll`, `ReplicaInv`,
 * `TimeStampQuorum`, and the postcondition of `Write`.
 */
import type { ViewOf } from '../../../kernel/index.js'
import type { Copy, quorumStore } from '../../../models/quorum-store/index.js'
import { forEachNodeStep } from '../../kinds/node-steps.js'
import { always, none } from '../../kinds/property.js'
import { everyStep } from '../../kinds/step.js'
import { derivedFromHistory } from '../../oracles/derived.js'
import { operationIdAt, operationSpans } from '../../oracles/operations.js'
import { canReadWritten, onSomeKey } from '../../oracles/workload.js'
import { hasQuorums, isWritten, type QuorumStoreConfig, versionsFollowRealTime } from './levels.js'

type View = ViewOf<typeof quorumStore>
type Replica = View['nodes']['replica'][number]
type Span = ReturnType<typeof operationSpans>[number]

interface Write extends Span {
  /** Present if another write of the key has the same value, which then does not identify this one. */
  readonly id?: string
}

/** The order of versions, stated without the model's `isNewer`. */
const isOlder = (a: Copy, b: Copy): boolean => a.counter < b.counter || (a.counter === b.counter && a.write < b.write)
const isConflict = (copy: Copy, other: Copy | undefined): boolean =>
  other?.counter === copy.counter && other.write === copy.write && other.value !== copy.value

export const versionsNeverDecrease = always<View>(
  'no replica goes back to an older copy',
  ({ observers }) => observers.regressed.isEmpty(),
  {
    title: 'the version of a key on a replica never decreases',
    explain: ({ observers }) => `${[...observers.regressed].sort().join(', ')} went back to an older copy.`,
  },
)

/** Keys for which two replicas hold different values under one version. */
function conflictingKeys({ nodes }: View): string[] {
  const replicas = [...nodes.replica]
  const keys: string[] = []
  for (const { copies } of replicas)
    for (const [key, copy] of copies)
      if (replicas.some((other) => isConflict(copy, other.copies.get(key)))) keys.push(key)
  return keys
}

export const oneValuePerVersion = always<View>('a version names one value', none(conflictingKeys), {
  title: 'replicas with the same version of a key have the same value',
  explain: (view) => `Two replicas hold different values of ${conflictingKeys(view)[0]} under the same version.`,
})

export const valuesAreWrittenOnce = everyStep<View>(
  'a replica never changes the value of a version',
  forEachNodeStep('replica', (before, after) =>
    before.copies.every((copy, key) => !isConflict(copy, after.copies.get(key))),
  ),
  { only: isWritten },
)

const writesIn = derivedFromHistory((history): readonly Write[] => {
  const writes = operationSpans({ history }).filter(({ f }) => f === 'write')
  const isRepeated = (write: Span): boolean =>
    writes.some((other) => other !== write && other.key === write.key && other.value === write.value)
  return writes.map((write) => (isRepeated(write) ? { ...write, id: operationIdAt(history, write.begin) } : write))
})

const hasWrite = ({ clients }: QuorumStoreConfig): boolean => clients.flat().some(({ f }) => f === 'write')

/** The copy of a write, while a replica holds it or a coordinator is storing it. */
function copyOf(replicas: readonly Replica[], { key, value, id }: Write): Copy | undefined {
  const isOwn = (copy: Copy): boolean => copy.value === value && (id === undefined || copy.write === id)
  for (const { copies } of replicas) {
    const copy = copies.get(String(key))
    if (copy !== undefined && isOwn(copy)) return copy
  }
  for (const { tasks } of replicas)
    for (const task of tasks.values()) if (task.key === key && isOwn(task.copy)) return task.copy
  return undefined
}

/** The oldest copy of these writes. If one is gone, its version is unknown, and so is the result. */
function oldestCopyOf(replicas: readonly Replica[], writes: readonly Write[]): Copy | undefined {
  const copies = writes.flatMap((write) => copyOf(replicas, write) ?? [])
  return copies.length < writes.length ? undefined : copies.reduce((a, b) => (isOlder(b, a) ? b : a))
}

/** The completed operations, each with the writes that its copy may come from, and all values that were written to its key. */
const completedOperations = derivedFromHistory((history) =>
  operationSpans({ history }).flatMap((span) => {
    const writes = writesIn(history).filter(({ key }) => key === span.key)
    const sources = writes.filter(({ value, begin }) =>
      span.f === 'write' ? begin === span.begin : value === span.value && begin < span.end,
    )
    return span.isOk && sources.length > 0 ? { span, sources, written: writes.map(({ value }) => value) } : []
  }),
)

/** The number of replicas that hold an operation's copy, or that of a later write. */
function countHolders(
  replicas: readonly Replica[],
  { span, sources, written }: ReturnType<typeof completedOperations>[number],
): number {
  const own = oldestCopyOf(replicas, sources)
  let holders = 0
  for (const { copies } of replicas) {
    const copy = copies.get(String(span.key))
    // If the version is unknown, any write may have replaced it.
    if (copy !== undefined && written.includes(copy.value) && !(own && isOlder(copy, own))) holders++
  }
  return holders
}

/** Completed operations whose copy, or that of a later write, is on fewer than W replicas. */
function underReplicated(view: View, f: 'read' | 'write') {
  const completed = completedOperations(view.history).filter(({ span }) => span.f === f)
  if (completed.length === 0) return []
  const replicas = [...view.nodes.replica]
  return completed
    .map((each) => ({ key: each.span.key, value: each.span.value, holders: countHolders(replicas, each) }))
    .filter(({ holders }) => holders < view.config.writeQuorum)
}

export const writesAreOnQuorum = always<View>(
  'an acknowledged write is stored on a write quorum',
  none((view: View) => underReplicated(view, 'write')),
  {
    only: (config) => hasWrite(config) && hasQuorums(config),
    explain: (view) =>
      underReplicated(view, 'write').map(
        ({ key, value, holders }) =>
          `The write of ${key}=${value} was acknowledged, but it or a newer write is on only ${holders} of the ${view.config.writeQuorum} replicas that it needs.`,
      ),
  },
)

export const readsAreOnQuorum = always<View>(
  'a value that a read returned is stored on a write quorum',
  none((view: View) => underReplicated(view, 'read')),
  {
    only: (config) => config.reads === 'write-back' && canReadWritten(config.clients) && hasQuorums(config),
    explain: (view) =>
      underReplicated(view, 'read').map(
        ({ key, value, holders }) =>
          `A read returned ${key}=${value}, but that or a newer write is on only ${holders} of the ${view.config.writeQuorum} replicas that it needs.`,
      ),
  },
)

/** The pairs of writes of one key of which the earlier ended before the later began. */
const successiveWrites = derivedFromHistory((history) => {
  const writes = writesIn(history)
  return writes.flatMap((earlier) =>
    writes.flatMap((later) => (later.key === earlier.key && later.begin > earlier.end ? [{ earlier, later }] : [])),
  )
})

const versionText = ({ counter, write }: Copy): string => `(${counter}, ${write})`

/** One sentence for each write whose version does not exceed that of a write which ended before it began. */
function staleVersions(view: View): string[] {
  const pairs = successiveWrites(view.history)
  if (pairs.length === 0) return []
  const replicas = [...view.nodes.replica]
  return pairs.flatMap(({ earlier, later }) => {
    const [first, second] = [copyOf(replicas, earlier), copyOf(replicas, later)]
    if (first === undefined || second === undefined || isOlder(first, second)) return []
    return `The write of ${later.key}=${later.value} began after that of ${earlier.value} was acknowledged, but its version ${versionText(second)} is not newer than ${versionText(first)}.`
  })
}

export const laterWritesAreNewer = always<View>('a later write gets a newer version', none(staleVersions), {
  only: (config) =>
    versionsFollowRealTime(config) &&
    hasQuorums(config) &&
    // A sole replica discards the older of two copies within one step.
    config.replicas > 1 &&
    onSomeKey(config.clients, (each) => /w.*w/.test(each.join(''))),
  explain: staleVersions,
})
