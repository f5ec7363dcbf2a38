/**
 * Operation-based CRDTs converge and deliver every update to every replica, but only on top of exactly-once causal
 * broadcast.
 */

import type { ViewOf } from '../../../kernel/index.js'
import {
  type Accepted,
  add,
  crdtOperations,
  insert,
  operationBased,
  operationsVariants,
  read,
  remove,
  write,
} from '../../../models/crdts/index.js'
import { permanentCrashes } from '../../../models/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { neverDecreases } from '../../kinds/node-steps.js'
import { always, forEachNode, sometimes } from '../../kinds/property.js'
import { everyStep } from '../../kinds/step.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import { lemma } from '../../oracles/lemma.js'
import { answersLocally } from '../../oracles/responses.js'
import { unlessWiped } from '../../oracles/wipes.js'
import { canReadWritten } from '../../oracles/workload.js'
import { hasAdditions, staleForAll } from '../crdts/conditions.js'
import { crdtContract } from '../crdts/contract.js'
import { NEEDS_COORDINATION } from '../crdts/limitations.js'
import { listContract } from '../crdts/list-contract.js'
import { localEffects } from '../crdts/local-effect.js'
import { crdtProperties, type Replication } from '../crdts/promises.js'
import { counterLevels, twoReplicas } from '../crdts/shared.js'

const { removesUnseenAdditions, deliversTwice, inOrderOfSource, lastArrivalFirst, sendsOnce } = operationsVariants

type View = ViewOf<typeof crdtOperations>
type Replica = View['nodes']['replica'][number]

const byBroadcast: Replication<Replica, View['config']> = {
  shown: ({ content }, { config }) => operationBased[config.dataType].value(content),
  hasReached: ({ at, mark }, { delivered }) => Number(mark) <= delivered.get(at, 0),
}
const crdt = crdtProperties(byBroadcast)
const contract = crdtContract(byBroadcast)

/** A permanently crashed replica cannot retransmit lost messages, and no other replica forwards its updates. */
const unknownIfCrashStop = ({ faults }: View['config']): null | undefined =>
  permanentCrashes(faults) > 0 && faults.loss ? null : undefined

const matchesUpdates = crdt.matchesReceivedUpdates()
const converges = crdt.eventualConvergence({ refuted: unknownIfCrashStop })
const nothingLost = crdt.noLostUpdates({ refuted: unknownIfCrashStop })
const agree = crdt.strongConvergence()

/** Whether an update may causally depend on another replica's update. */
const hasCausalDependency = ({ clients }: View['config']): boolean =>
  clients.filter((requests) => requests.some(({ f }) => f !== 'read')).length > 1
/** Writes are never refused, so the second can always overtake the first. */
const writesTwice = ({ clients }: View['config']): boolean =>
  clients.some((requests) => requests.filter(({ f }) => f === 'write').length > 1)

/** Buffered updates that the replica has already applied, or whose causal past it has applied. */
const needlesslyBuffered = ({ waiting, delivered }: Replica, { observers: { accepted } }: View) => {
  const isApplied = ({ at, mark }: Accepted) => Number(mark) <= delivered.get(at, 0)
  return [...accepted.updates.values()].filter(
    (update) =>
      waiting.some(({ from, number }) => from === update.at && number === update.mark) &&
      (isApplied(update) || update.saw.every((id) => isApplied(accepted.updates.get(id)!))),
  )
}

const buffersOnlyEarlyUpdates = always<View>(
  'an update is buffered only while a dependency is missing',
  forEachNode<View, 'replica'>(
    'replica',
    (replica, view) => replica.waiting.isEmpty() || needlesslyBuffered(replica, view).length === 0,
  ),
  {
    explain: (view) =>
      view.nodes.replica.flatMap((replica, i) =>
        needlesslyBuffered(replica, view).map(
          ({ id, f }) => `${view.ids.replica[i]} buffers the ${f} ${id}, although it lacks none of its dependencies.`,
        ),
      ),
  },
)

const AWAITS_DEPENDENCIES = 'an update waits for what its source had seen'
const counters = counterLevels.map(({ name }) => name)

export const crdtOperationsSuite = catalogueSuite(
  crdtOperations,
  [
    // The lemmas are exact, but read vector clocks and assume the shipped tie-breaks.
    lemma(matchesUpdates),
    lemma(agree),
    lemma(crdt.causalDelivery()),
    lemma(converges),
    lemma(nothingLost),
    contract.showsOwnUpdates(),
    contract.showsAllUpdates({ refuted: unknownIfCrashStop }),
    contract.valuesConverge({ refuted: unknownIfCrashStop }),
    ...listContract<View>(operationBased.list),
    ...localEffects<View>(operationBased),
    ...counterLevels,
    ...consistencyLattice<View>(
      (config) => {
        if (config.dataType !== 'lww-register' || !canReadWritten(config.clients)) return undefined
        const because = staleForAll(config)
        if (because === undefined) return { strongest: ['linearizable'] }
        return { strongest: ['sequential'], ...(because === null ? { broken: [] } : { because }) }
      },
      { limitation: NEEDS_COORDINATION },
    ),
    answersLocally<View>(),
    lemma(buffersOnlyEarlyUpdates),
    lemma(
      everyStep<View>("a replica's vector clock never decreases", unlessWiped(neverDecreases('replica', 'delivered')), {
        only: hasAdditions,
      }),
    ),
    // With two replicas, an update can only wait for an earlier one of its own source.
    lemma(
      sometimes(AWAITS_DEPENDENCIES, ({ nodes }) => nodes.replica.some(({ waiting }) => !waiting.isEmpty()), {
        title: 'an update waits for its causal dependencies',
        only: (config) =>
          (config.replicas > 2 && hasCausalDependency(config)) || (config.replicas > 1 && writesTwice(config)),
      }),
    ),
  ],
  {
    summary:
      'operation-based CRDTs: correct with exactly-once causal delivery; without it a set loses or resurrects elements',
    exhaustive: {
      'counter-two': { config: 'counter', ...twoReplicas([[add(1), add(1)], [add(-1)]]), without: counters },
      'or-set-two': {
        config: 'or-set',
        ...twoReplicas([[add('milk'), remove('milk')], [add('milk')]]),
        without: [AWAITS_DEPENDENCIES],
      },
      'or-set-three': {
        config: 'or-set',
        fields: { clients: [[add('milk')], [remove('milk')]] },
        faults: { loss: 0, crash: 1, restart: 1 },
      },
      'lww-register-two': {
        config: 'lww-register',
        ...twoReplicas([
          [write(1), read],
          [write(2), read],
        ]),
        without: ['linearizable', AWAITS_DEPENDENCIES],
      },
      'list-two': {
        config: 'list',
        ...twoReplicas([[insert('a'), insert('b', 'a')], [insert('c')]]),
        without: [AWAITS_DEPENDENCIES],
      },
    },
    accepted: [
      {
        mutants: ['add', 'insert', 'remove', 'write'].map((f) => `replica.invoke.${f}: drop send ${f}`),
        because: 'the resend timer broadcasts every update of the replica, so the first broadcast only saves time',
      },
    ],
    variants: [
      {
        variant: removesUnseenAdditions,
        caughtBy: matchesUpdates.name,
        config: 'or-set',
        about: 'a removal deletes every addition of the element, including those that its source never observed',
        fix: 'tag each addition, and remove only the tags that the removing replica has observed',
        exhaustive: { 'or-set': {} },
      },
      {
        variant: deliversTwice,
        caughtBy: matchesUpdates.name,
        config: 'or-set',
        about: 'a duplicated update is applied twice',
        fix: 'remember which updates were applied, and ignore duplicates',
        exhaustive: { 'or-set': {} },
      },
      {
        variant: inOrderOfSource,
        caughtBy: matchesUpdates.name,
        config: 'or-set',
        about:
          'updates are delivered in FIFO order per source only, so a removal can be applied before the addition that it removes',
        fix: 'deliver updates in causal order',
        exhaustive: { 'or-set': {} },
      },
      {
        variant: lastArrivalFirst,
        caughtBy: agree.name,
        config: 'list',
        about: 'concurrent insertions at the same position are ordered by arrival, which differs between replicas',
        fix: 'order concurrent insertions by their identifiers',
        exhaustive: { list: {} },
      },
      {
        variant: sendsOnce,
        caughtBy: nothingLost.name,
        config: 'counter',
        about: 'updates are sent once, and lost ones are never retransmitted',
        fix: 'retransmit an update until it is acknowledged',
        exhaustive: { counter: {} },
      },
    ],
  },
)
