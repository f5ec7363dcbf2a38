/**
 * Dynamo guarantees that a cart never loses an addition. It does not guarantee that a read returns the last write, or
 * that a removed item stays removed. Source: DeCandia et al., Dynamo (2007), sections 4.4 to 4.7.
 */
import { convergenceCheckers } from '../../../checkers/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import * as model from '../../../models/dynamo-store/index.js'
import { dynamoStore, unionOf, type Version, type Versions } from '../../../models/dynamo-store/index.js'
import { permanentCrashes } from '../../../models/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, finallyHolds, history, none, sometimes } from '../../kinds/property.js'
import { hiddenDifference } from '../../oracles/differences.js'
import { lemma } from '../../oracles/lemma.js'
import { canReadWritten } from '../../oracles/workload.js'
import {
  type DynamoStoreConfig,
  dynamoLevels,
  hasEnoughNodes,
  isCart,
  lostDisks,
  mayReuseEpoch,
  readsFindWrites,
  updatesAmong,
  usesFallbackNodes,
  writingClients,
} from './levels.js'
import { readsKeepWrites } from './missed-writes.js'

type View = ViewOf<typeof dynamoStore>

const versionText = ({ by, number, items }: Version): string =>
  `{${[...items].sort().join(', ')}} (${by}, number ${number})`

const versionsText = (versions: Versions): string =>
  versions.isEmpty() ? 'nothing' : [...versions].map(versionText).sort().join(' beside ')

/** The versions of every node, and those of every hint. */
const heldVersions = ({ nodes }: View): Versions[] =>
  nodes.node.flatMap(({ versions, hints }) => [versions, ...hints.values()])

/** The home nodes and their versions. */
const homes = ({ nodes, ids, config }: View) =>
  ids.node.slice(0, config.homes).map((id, i) => ({ id, versions: nodes.node[i]!.versions }))

/** Items whose addition was acknowledged and whose removal was never requested. */
const additions = ({ history }: View) => {
  const removed = history.filter(({ f }) => f === 'remove').map(({ value }) => value)
  return history
    .filter(({ f, type, value }) => f === 'add' && type === 'ok' && !removed.includes(value))
    .map(({ value }) => String(value))
}

/** Acknowledged additions missing from every version on every node, including hinted ones. */
const lostAdditions = (view: View) => {
  const wanted = additions(view)
  if (wanted.length === 0) return []
  const held = heldVersions(view)
  return wanted.filter((item) => !held.some((versions) => unionOf(versions).has(item)))
}

function additionLostBecause(config: DynamoStoreConfig): string | null | undefined {
  const { clients, writeQuorum } = config
  const lost = lostDisks(config)
  if (lost === 0) return undefined
  if (lost < writeQuorum) {
    // A hint and the home node that it stands for may both count towards W, and handoff leaves one copy of the two.
    const countsTwice = usesFallbackNodes(config) && lost > 1
    return countsTwice || mayReuseEpoch(config) ? null : undefined
  }
  const updates = clients.flatMap(updatesAmong)
  const onlyAdds = updates.length > 0 && updates.every(({ f }) => f === 'add')
  return onlyAdds && hasEnoughNodes(config) && config.faults.restart
    ? `a write is acknowledged with W = ${writeQuorum}, and as many disks can be lost`
    : null
}

const neverLost = always<View>('no acknowledged addition is lost', none(lostAdditions), {
  title: 'no acknowledged addition to the cart is lost',
  only: isCart,
  remedies: (config) => (lostDisks(config) > 0 ? [{ writeQuorum: Math.min(config.homes, lostDisks(config) + 1) }] : []),
  limitation: 'a write is lost if all nodes that acknowledged it lose their disks',
  refuted: additionLostBecause,
  explain: (view) =>
    lostAdditions(view).map(
      (item) => `The addition of ${item} was acknowledged, but no node has a version that contains ${item}.`,
    ),
})

const keepsAcknowledged = always<View>(
  'a node keeps what it has acknowledged',
  ({ observers }) => observers.forgetful.isEmpty(),
  {
    title: 'a node keeps every acknowledged version, or a descendant',
    explain: ({ observers }) =>
      `${[...observers.forgetful].sort().join(', ')} acknowledged a version, but holds neither that version nor a successor.`,
  },
)

/** Pairs of different versions with the same dot, among those that the nodes hold. */
function reusedDots(view: View): (readonly [Version, Version])[] {
  const all = [...heldVersions(view).reduce((a, b) => a.union(b))]
  return all.flatMap((a, i) =>
    all.slice(i + 1).flatMap((b) => (a.by === b.by && a.number === b.number ? [[a, b] as const] : [])),
  )
}

const uniqueDots = always<View>('no two versions have the same actor and number', none(reusedDots), {
  only: (config) => lostDisks(config) > 0,
  refuted: (config) => (mayReuseEpoch(config) ? null : undefined),
  explain: (view) =>
    reusedDots(view).map(
      (pair) =>
        `${pair.map(versionText).sort().join(' and ')} are different versions, but a write that has read one supersedes both.`,
    ),
})

const noSiblings = always<View>(
  'one writer who says what it knows leaves no siblings',
  ({ nodes }) => nodes.node.every(({ versions }) => versions.size < 2),
  {
    title: 'a single writer creates no siblings',
    only: (config) => !isCart(config) && writingClients(config).length < 2,
    refuted: (config) =>
      config.faults.duplication && writingClients(config).length > 0
        ? 'a duplicated write creates two concurrent versions'
        : undefined,
    explain: (view) =>
      homes(view)
        .filter(({ versions }) => versions.size > 1)
        .map(({ id, versions }) => `${id} holds ${versionsText(versions)}, although there is only one writer.`),
  },
)

const converged = finallyHolds<View>(
  'all home nodes hold the same versions',
  (view) => homes(view).every(({ versions }, _, [first]) => versions.equals(first!.versions)),
  {
    title: 'all home replicas eventually hold the same versions',
    // Read repair may have run before the copy was lost, and only anti-entropy is sure to refill a lost disk.
    only: (config) => !(config.readRepair && config.faults.loss) && (config.antiEntropy || lostDisks(config) === 0),
    // Anti-entropy runs on timers, so it needs a budget of timeouts.
    remedies: ({ timeouts }) => [{ antiEntropy: true, timeouts: Math.max(timeouts, 20) }],
    refuted: (config) => {
      const { homes, antiEntropy, faults } = config
      if (homes === 1 || writingClients(config).length === 0) return undefined
      if (permanentCrashes(faults) > 0) return 'a node that never restarts misses later writes'
      // The comparison that refills a node is sent once.
      if (lostDisks(config) > 0 && (faults.loss || faults.crash! > 1)) return null
      if (!faults.loss || antiEntropy) return undefined
      if (usesFallbackNodes(config)) return faults.crash ? null : undefined
      return 'without anti-entropy, a lost copy is never retransmitted'
    },
    explain: (view) => {
      const nodes = homes(view).map(({ id, versions }) => ({ id, compared: versions, shown: versionsText(versions) }))
      return [...nodes.map(({ id, shown }) => `${id} holds ${shown}.`), ...hiddenDifference('versions', nodes)]
    },
  },
)

const noResurrection = history<View>('what was removed stays away', convergenceCheckers['no-resurrections'](), {
  title: 'a removed item never reappears',
  only: ({ clients }) => clients.flat().some(({ f }) => f === 'remove'),
  limitation:
    'a union of carts cannot tell a removed item from one never seen; record removals too, as the or-set of crdt-state does',
  refuted: (config) => {
    const { clients } = config
    const removes = clients.find((requests) => /add.*remove.*read/.test(requests.map(({ f }) => f).join()))
    if (removes !== undefined && writingClients(config).length > 1)
      return 'a concurrent addition read the cart before the removal, so merging the two siblings restores the item'
    return clients.length === 1 && readsFindWrites(config) && !mayReuseEpoch(config) ? undefined : null
  },
})

const siblings = sometimes<View>(
  'there are siblings',
  ({ nodes }) => nodes.node.some(({ versions }) => versions.size > 1),
  { title: 'a node holds sibling versions', only: (config) => isCart(config) && writingClients(config).length > 1 },
)

const itemsOf = ({ clients }: DynamoStoreConfig) =>
  new Set(clients.flatMap(updatesAmong).map((update) => 'value' in update && update.value))
/** Whether a client updates a cart after siblings may have formed, and no client removes an item. */
const mayMergeSiblings = (config: DynamoStoreConfig): boolean =>
  isCart(config) &&
  config.nodes === config.homes &&
  hasEnoughNodes(config) &&
  writingClients(config).length > 1 &&
  config.clients.some((requests) => updatesAmong(requests).length > 1) &&
  config.clients.flat().every(({ f }) => f !== 'remove')
const keepsHints = (config: DynamoStoreConfig): boolean =>
  usesFallbackNodes(config) && config.homes > 1 && writingClients(config).length > 0

/** A store that never responds would keep all other promises. */
const responseWitnesses = [
  sometimes<View>(
    'a write is acknowledged',
    ({ history }) => history.some(({ type, f }) => type === 'ok' && f !== 'read'),
    {
      only: (config) => hasEnoughNodes(config) && writingClients(config).length > 0,
    },
  ),
  sometimes<View>('a read is answered', ({ history }) => history.some(({ type, f }) => type === 'ok' && f === 'read'), {
    only: (config) => hasEnoughNodes(config) && config.clients.flat().some(({ f }) => f === 'read'),
  }),
]

/** These show that the runs exercise the mechanisms of this design. Another design may lack them. */
const internalWitnesses = [
  siblings,
  sometimes<View>(
    'siblings become one version again, with all that was added',
    ({ nodes, config }) =>
      nodes.node.every(({ versions }) => versions.size === 1 && unionOf(versions).size === itemsOf(config).size),
    { title: 'siblings are merged into one version with every added item', only: mayMergeSiblings },
  ),
  sometimes<View>(
    'a reader repairs a node that is behind',
    ({ inFlight }) => inFlight.some(({ message }) => message.type === 'repair'),
    {
      title: 'a stale replica is sent a read repair',
      only: ({ readRepair, homes, clients }) => readRepair && homes > 1 && canReadWritten(clients),
    },
  ),
  sometimes<View>('a node keeps a hint', ({ nodes }) => nodes.node.some(({ hints }) => !hints.isEmpty()), {
    title: 'a node stores a hint for hinted handoff',
    only: keepsHints,
  }),
  sometimes<View>('a hint arrives where it belongs', ({ observers }) => observers.handedOff, {
    title: 'a hint is handed off to its home replica',
    only: keepsHints,
  }),
]

const read = { f: 'read' } as const
const write = { f: 'write', value: 1 } as const
const add = (value: string) => ({ f: 'add', value }) as const
const writesAndRepair = {
  clients: [
    [write, { ...write, value: 2 }],
    [read, { ...write, value: 3 }],
  ],
}
const [milk, bread] = [add('milk'), add('bread')]

export const dynamoStoreSuite = catalogueSuite(
  dynamoStore,
  [
    ...dynamoLevels,
    neverLost,
    readsKeepWrites,
    lemma(keepsAcknowledged),
    lemma(uniqueDots),
    lemma(noSiblings),
    converged,
    noResurrection,
    ...responseWitnesses,
    ...internalWitnesses.map(lemma),
  ],
  {
    summary:
      'Dynamo: sloppy quorums miss acknowledged writes; siblings keep every addition but resurrect removed items; hinted handoff and anti-entropy repair replicas',
    exhaustive: {
      'cart-of-two': {},
      'cart-removal': {},
      'one-lost-store': { config: 'cart-lost-store', fields: { clients: [[milk]] }, without: [siblings.name] },
      'cart-read-repair': {},
      'anti-entropy': {
        config: 'cart-anti-entropy',
        fields: { clients: [[milk]] },
        faults: { loss: 1, timeout: 2 },
        without: [siblings.name],
      },
      hints: {
        config: 'cart-hints',
        fields: { clients: [[milk]] },
        faults: { loss: 1, timeout: 2 },
        without: [siblings.name],
      },
      register: {},
      'sloppy-write-and-read': {
        config: 'register-sloppy',
        fields: { clients: [[write], [read]] },
        faults: { timeout: 1 },
      },
      'lost-disk': { config: 'register-lost-disk', fields: writesAndRepair },
      'cart-hints-lost-disk': {},
    },
    variants: [
      {
        variant: model.hintsInMemory,
        caughtBy: keepsAcknowledged.name,
        config: 'cart-hints-crash',
        exhaustive: { 'lost-hint': { fields: { clients: [[milk]] }, faults: { crash: 1, restart: 1, timeout: 1 } } },
        about: 'a fallback node keeps an acknowledged hint only in memory, and loses it in a crash',
        fix: 'write the hint to disk before acknowledging it',
      },
      {
        variant: model.nodeCounters,
        caughtBy: neverLost.name,
        config: 'cart',
        exhaustive: { 'same-coordinator': { fields: { clients: [[milk], [bread]] } } },
        about:
          'version vectors have one counter per node, as in the paper, so the second of two concurrent writes through one node replaces the first',
        fix: 'use dotted version vectors, so that a write replaces only what its client has read',
      },
      {
        variant: model.oneSibling,
        caughtBy: neverLost.name,
        config: 'cart-of-two',
        exhaustive: { 'cart-of-two': {} },
        about: 'the application picks one sibling instead of merging them, and its write replaces both',
        fix: 'merge all siblings before writing back',
      },
      {
        variant: model.noContext,
        caughtBy: noSiblings.name,
        config: 'register',
        exhaustive: { register: {} },
        about: 'the application writes without a causal context, so no version is ever superseded',
        fix: 'pass the context of the last read with each write',
      },
      {
        variant: model.hintDeletedWhenSent,
        caughtBy: keepsAcknowledged.name,
        config: 'cart-hints',
        exhaustive: { 'deleted-hint': { fields: { clients: [[milk]] }, faults: { loss: 0, timeout: 2 } } },
        about: 'a fallback node deletes a hint as soon as it has sent it',
        fix: 'keep the hint until its owner acknowledges it',
      },
      {
        variant: model.noEpochs,
        caughtBy: uniqueDots.name,
        config: 'register-lost-disk',
        exhaustive: { 'lost-disk': { fields: writesAndRepair } },
        about:
          'a node that has lost its disk numbers its versions from 1 again, so a new write passes for a superseded one',
        fix: 'number versions under a new actor epoch after the loss of a disk',
      },
      {
        variant: model.epochFromCopy,
        caughtBy: uniqueDots.name,
        config: 'register-lost-disk',
        exhaustive: { 'lost-disk': { fields: writesAndRepair } },
        about:
          'a node that has lost its disk resumes its old epoch from a repaired copy, and issues a version number again',
        fix: 'take a new epoch after the loss of a disk, even if a copy has arrived since',
      },
    ],
  },
)
