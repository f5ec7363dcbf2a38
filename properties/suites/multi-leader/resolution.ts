/** What each conflict resolution must keep and drop, stated without the model's `resolve`, `isLater` and `isReady`. */
import type { NodeId, ViewOf } from '../../../kernel/index.js'
import { permanentCrashes } from '../../../models/index.js'
import type { Known, multiLeader, Revision } from '../../../models/multi-leader/index.js'
import { neverDecreases } from '../../kinds/node-steps.js'
import { always, finallyHolds, forEachNode, forEachPair, none } from '../../kinds/property.js'
import { everyStep } from '../../kinds/step.js'
import { derived, derivedFromHistory } from '../../oracles/derived.js'
import { unlessWiped } from '../../oracles/wipes.js'
import { onSomeKey } from '../../oracles/workload.js'
import { isSticky, isWrite, type MultiLeaderConfig } from './levels.js'
import { staleValues } from './overwrites.js'

type View = ViewOf<typeof multiLeader>
type Leader = View['nodes']['leader'][number]

/** Whether a version vector includes the write. */
export const isCovered = ({ by, number }: Revision, vector: Known): boolean => number <= (vector.get(by) ?? 0)

function supersedes(winner: Revision, loser: Revision, { conflicts }: MultiLeaderConfig): boolean {
  if (conflicts === 'union') return false
  if (conflicts === 'siblings') return isCovered(loser, winner.after)
  if (winner.clock !== loser.clock) return winner.clock > loser.clock
  // Either leader may win a tie. That all leaders pick the same one is left to the convergence property.
  return winner.by !== loser.by || winner.number > loser.number
}

const heldWrites = derived((rows: Leader['rows']): readonly { key: string; write: Revision }[] =>
  [...rows].flatMap(([key, revisions]) => [...revisions].map((write) => ({ key, write }))),
)

/** The writes that `witness` holds and that `leader` has applied, but dropped for no write that supersedes them. */
const wronglyDropped = (leader: Leader, witness: Leader, { config }: View) =>
  heldWrites(witness.rows).filter(
    ({ key, write }) =>
      isCovered(write, leader.applied) &&
      !leader.rows.get(key)?.some((kept) => kept.equals(write) || supersedes(kept, write, config)),
  )

export const revisionText = ({ value, by, clock }: Revision): string =>
  `${value} (written at ${by}, timestamp ${clock})`

export const winnersAreKept = always<View>(
  'a leader drops a write only for one that supersedes it',
  forEachPair<View, 'leader'>(
    'leader',
    (a, b, view) => wronglyDropped(a, b, view).length === 0 && wronglyDropped(b, a, view).length === 0,
  ),
  {
    only: ({ leaders, clients }) => leaders > 1 && clients.flat().some(isWrite),
    explain: (view) =>
      view.nodes.leader.flatMap((leader, i) => {
        const [dropped] = view.nodes.leader.flatMap((witness) => wronglyDropped(leader, witness, view))
        if (dropped === undefined) return []
        const kept = [...(leader.rows.get(dropped.key) ?? [])].map(revisionText).join(' and ') || 'nothing'
        return `${view.ids.leader[i]} counts ${dropped.key} = ${revisionText(dropped.write)} as applied, but holds ${kept}.`
      }),
  },
)

const hasWrites = ({ clients }: MultiLeaderConfig): boolean => clients.flat().some(isWrite)

export const vectorsOnlyGrow = everyStep<View>(
  "a leader's version vector never decreases",
  unlessWiped(neverDecreases('leader', 'applied')),
  { only: hasWrites },
)

/** The timestamp of each key's only revision. */
const timestampsIn = derived((rows: Leader['rows']) => rows.map((revisions) => [...revisions][0]?.clock))
const timestampsOf = ({ rows }: Leader) => timestampsIn(rows)

/** This holds even if a clock is set back: the write with the lower timestamp is the one that is dropped. */
export const timestampsOnlyGrow = everyStep<View>(
  'the timestamp of a key on a leader never decreases',
  unlessWiped(neverDecreases('leader', timestampsOf)),
  { only: (config) => config.conflicts === 'last-write-wins' && hasWrites(config) },
)

/** Pairs of writes that a leader holds under one origin and number, which version vectors cannot tell apart. */
function sharedNumbers({ rows }: Leader): (readonly [Revision, Revision])[] {
  const held = heldWrites(rows).map(({ write }) => write)
  return held.flatMap((a, i) =>
    held.slice(i + 1).flatMap((b) => (a.by === b.by && a.number === b.number ? [[a, b] as const] : [])),
  )
}

/** By leader, the values that the clients send to no other. */
const exclusiveValues = derived(({ clients }: MultiLeaderConfig): ReadonlyMap<unknown, readonly unknown[]> => {
  const writes = clients.flat().flatMap((request) => (request.f === 'read' ? [] : [request]))
  const byLeader = new Map<unknown, unknown[]>()
  for (const { value, at } of writes)
    if (writes.every((other) => other.value !== value || other.at === at))
      byLeader.set(at, [...(byLeader.get(at) ?? []), value])
  return byLeader
})

const acknowledgedValues = derivedFromHistory((history): readonly unknown[] =>
  [...history].filter(({ type, f }) => type === 'ok' && f !== 'read').map(({ value }) => value),
)

/** The number of acknowledged writes whose value the clients send to this leader only. */
function countWritesAt(id: NodeId, view: View): number {
  const own = exclusiveValues(view.config).get(id)
  return own === undefined ? 0 : acknowledgedValues(view.history).filter((value) => own.includes(value)).length
}

/** A write may be overwritten before its number is reused, so the acknowledged writes are counted too. */
function reusedNumbers(leader: Leader, view: View, id: NodeId): string[] {
  const writes = countWritesAt(id, view)
  const latest = leader.number || (leader.applied.get(id) ?? 0)
  const pairs = sharedNumbers(leader)
  if (pairs.length > 0)
    return pairs.map(([a, b]) => `${a.by} gave the number ${a.number} to both ${a.value} and ${b.value}.`)
  return latest > 0 && latest < writes
    ? [`${id} has acknowledged ${writes} writes, but gave the last one the number ${latest}.`]
    : []
}

export const numbersAreUnique = always<View>(
  'no two writes of a leader have the same number',
  forEachNode<View, 'leader'>('leader', (leader, view, id) => reusedNumbers(leader, view, id).length === 0),
  {
    only: hasWrites,
    explain: (view) => view.nodes.leader.flatMap((leader, i) => reusedNumbers(leader, view, view.ids.leader[i]!)),
  },
)

/** Values that a leader still holds, although a client had read or written them and then wrote the key. */
const overwrittenValues = (view: View): string[] =>
  view.nodes.leader.flatMap((leader, i) =>
    staleValues(view, leader, ['read', 'write']).map(
      ({ key, value }) => `${view.ids.leader[i]} still holds ${key} = ${value}, which a client saw and overwrote.`,
    ),
  )

export const overwrittenValuesVanish = finallyHolds<View>(
  'a write replaces the siblings that its client has seen',
  none(overwrittenValues),
  {
    only: (config) =>
      config.conflicts === 'siblings' &&
      permanentCrashes(config.faults) === 0 &&
      isSticky(config) &&
      onSomeKey(config.clients, (each) => each.some((mine) => /.w/.test(mine))),
    explain: overwrittenValues,
  },
)

const lacksDependency = ({ applied }: Leader, { after }: Revision): boolean =>
  after.some((number, id) => number > (applied.get(id) ?? 0))

const appliedEarly = (leader: Leader): Revision[] =>
  [...leader.rows.values()].flatMap((revisions) => [...revisions].filter((each) => lacksDependency(leader, each)))

export const dependenciesComeFirst = always<View>(
  'a change is applied only after its dependencies',
  forEachNode<View, 'leader'>('leader', (leader) => appliedEarly(leader).length === 0),
  {
    only: ({ dependencies }) => dependencies,
    explain: ({ nodes, ids }) =>
      nodes.leader.flatMap((leader, i) =>
        appliedEarly(leader).map(
          (write) =>
            `${ids.leader[i]} holds ${revisionText(write)}, but lacks a change that ${write.by} had applied before.`,
        ),
      ),
  },
)

const needlesslyBuffered = (leader: Leader) =>
  leader.waiting.filter(({ revision }) => !lacksDependency(leader, revision))

export const buffersOnlyEarlyChanges = always<View>(
  'a change is buffered only while a dependency is missing',
  forEachNode<View, 'leader'>('leader', (leader) => needlesslyBuffered(leader).isEmpty()),
  {
    only: ({ dependencies }) => dependencies,
    explain: ({ nodes, ids }) =>
      nodes.leader.flatMap((leader, i) =>
        [...needlesslyBuffered(leader)].map(
          ({ key, revision }) =>
            `${ids.leader[i]} buffers ${key} = ${revisionText(revision)}, although it has applied all of its dependencies.`,
        ),
      ),
  },
)
