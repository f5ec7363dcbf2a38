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
import { operationSpans } from '../../oracles/operations.js'
import { canReadWritten, onSomeKey } from '../../oracles/workload.js'
import { hasQuorums, isWritten, type QuorumStoreConfig, versionsFollowRealTime } from './levels.js'

type View = ViewOf<typeof quorumStore>
type Replica = View['nodes']['replica'][number]
type Span = ReturnType<typeof operationSpans>[number]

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

const writesOf = (spans: readonly Span[], key: unknown): Span[] =>
  spans.filter((span) => span.f === 'write' && span.key === key)

/** The history has no versions, so it identifies a write by its value. This skips values that two writes share. */
const identifiedOperations = (spans: readonly Span[]): Span[] =>
  spans.filter(({ key, value }) => writesOf(spans, key).filter((write) => write.value === value).length === 1)

function hasIdentifiableWrite({ clients }: QuorumStoreConfig): boolean {
  const writes = clients.flat().flatMap((each) => (each.f === 'write' ? [`${each.value} ${each.key}`] : []))
  return writes.some((write) => writes.indexOf(write) === writes.lastIndexOf(write))
}

/** The copy that an operation wrote or read, while a replica holds it or a coordinator is storing it. */
function copyOf(replicas: readonly Replica[], { key, value }: Span): Copy | undefined {
  for (const { copies } of replicas) {
    const copy = copies.get(String(key))
    if (copy !== undefined && copy.value === value) return copy
  }
  for (const { tasks } of replicas)
    for (const task of tasks.values()) if (task.key === key && task.copy.value === value) return task.copy
  return undefined
}

/** The completed operations, each with all values that were written to its key. */
const completedOperations = derivedFromHistory((history) => {
  const spans = operationSpans({ history })
  return identifiedOperations(spans)
    .filter(({ isOk }) => isOk)
    .map((span) => ({ span, written: writesOf(spans, span.key).map(({ value }) => value) }))
})

/** The number of replicas that hold an operation's copy, or that of a later write. */
function countHolders(replicas: readonly Replica[], span: Span, written: readonly unknown[]): number {
  const own = copyOf(replicas, span)
  let holders = 0
  for (const { copies } of replicas) {
    const copy = copies.get(String(span.key))
    // If the copy is gone, its version is unknown, and any write may have replaced it.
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
    .map(({ span, written }) => ({ key: span.key, value: span.value, holders: countHolders(replicas, span, written) }))
    .filter(({ holders }) => holders < view.config.writeQuorum)
}

export const writesAreOnQuorum = always<View>(
  'an acknowledged write is stored on a write quorum',
  none((view: View) => underReplicated(view, 'write')),
  {
    only: (config) => hasIdentifiableWrite(config) && hasQuorums(config),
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
    only: (config) =>
      config.reads === 'write-back' &&
      canReadWritten(config.clients) &&
      hasIdentifiableWrite(config) &&
      hasQuorums(config),
    explain: (view) =>
      underReplicated(view, 'read').map(
        ({ key, value, holders }) =>
          `A read returned ${key}=${value}, but that or a newer write is on only ${holders} of the ${view.config.writeQuorum} replicas that it needs.`,
      ),
  },
)

/** The pairs of writes of one key of which the earlier ended before the later began. */
const successiveWrites = derivedFromHistory((history) => {
  const writes = identifiedOperations(operationSpans({ history })).filter(({ f }) => f === 'write')
  return writes.flatMap((earlier) =>
    writesOf(writes, earlier.key).flatMap((later) => (later.begin < earlier.end ? [] : [{ earlier, later }])),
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
    hasIdentifiableWrite(config) &&
    // A sole replica discards the older of two copies within one step.
    config.replicas > 1 &&
    onSomeKey(config.clients, (each) => /w.*w/.test(each.join(''))),
  explain: staleVersions,
})
