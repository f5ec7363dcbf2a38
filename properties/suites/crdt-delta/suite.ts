/**
 * Delta-state CRDTs give the guarantees of state-based ones with smaller messages, but must enforce the causal order
 * that full-state transfer provides implicitly.
 */
import { is } from 'immutable'
import { showValue } from '../../../checkers/history/index.js'
import type { NodeId, ViewOf } from '../../../kernel/index.js'
import { type Accepted, add, crdtDelta, deltaVariants, remove, stateBased } from '../../../models/crdts/index.js'
import { isStateWithin } from '../../../models/crdts/marks.js'
import { permanentCrashes } from '../../../models/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { neverDecreases } from '../../kinds/node-steps.js'
import { always, finallyHolds, forEachNode, none, sometimes } from '../../kinds/property.js'
import { everyStep } from '../../kinds/step.js'
import { lemma } from '../../oracles/lemma.js'
import { answersLocally } from '../../oracles/responses.js'
import { unlessWiped } from '../../oracles/wipes.js'
import { hasAdditions, hasUpdates, removesOfOthers } from '../crdts/conditions.js'
import { crdtContract } from '../crdts/contract.js'
import { listContract } from '../crdts/list-contract.js'
import { localEffects } from '../crdts/local-effect.js'
import { crdtProperties } from '../crdts/promises.js'
import { byMerging, monotonicState, twoReplicas } from '../crdts/shared.js'
import { deltaLostBecause, ifDeltasArrive, sendsOnce, unknownIfListIsUnordered } from './conditions.js'

const { sendsNewestDelta, countInMemory } = deltaVariants

type View = ViewOf<typeof crdtDelta>

const crdt = crdtProperties<View['nodes']['replica'][number], View['config']>(byMerging)
const contract = crdtContract<View['nodes']['replica'][number], View['config']>(byMerging)

type Config = View['config']

const causalOrder = crdt.causalDelivery({
  remedies: [{ antiEntropy: 'causal' }],
  refuted: (config) => {
    if (!sendsOnce(config)) return undefined
    return config.clients.some((requests) => requests.filter(({ f }) => f !== 'read' && f !== 'remove').length > 1)
      ? 'each message carries only the latest delta, and a later message can overtake an earlier one'
      : null
  },
})

const usesAcknowledgements = ({ antiEntropy }: Config): boolean => antiEntropy === 'causal'

/** Pairs of a replica and a neighbour that it considers up to date. */
const presumedUpToDate = ({ nodes, ids }: View) =>
  ids.replica.flatMap((id, i) => {
    const { acknowledged, changes } = nodes.replica[i]!
    const others = ids.replica.filter((other) => other !== id && (acknowledged.get(other) ?? 0) >= changes)
    return others.map((other) => [i, ids.replica.indexOf(other)] as const)
  })
const wronglyPresumedUpToDate = (view: View) => {
  const { nodes, config } = view
  const contents = nodes.replica.map(({ content }) => content)
  return presumedUpToDate(view).filter(
    ([one, other]) => !isStateWithin(config.dataType, contents[one], contents[other]),
  )
}

const acknowledgedDeltasApplied = always<View>(
  'who has acknowledged everything has everything',
  none(wronglyPresumedUpToDate),
  {
    title: 'a replica has every delta that it has acknowledged',
    only: usesAcknowledgements,
    explain: (view) => {
      const type = stateBased[view.config.dataType]
      return wronglyPresumedUpToDate(view).map(([one, other]) => {
        const [mine, theirs] = [one, other].map((i) => showValue(type.value(view.nodes.replica[i!]!.content)))
        return `${view.ids.replica[one]} has ${mine} and believes that ${view.ids.replica[other]} has all of it, but that replica has ${theirs}.`
      })
    },
  },
)

type Replica = View['nodes']['replica'][number]

/** The sequence numbers of the deltas that some neighbour has not acknowledged. */
function unacknowledged({ acknowledged, changes }: Replica, { ids }: View, id: NodeId): number[] {
  const numbers = Array.from({ length: changes }, (_, number) => number)
  return numbers.filter((number) => ids.replica.some((other) => other !== id && acknowledged.get(other, 0) <= number))
}

function buffersUnacknowledged(replica: Replica, view: View, id: NodeId): boolean {
  const needed = unacknowledged(replica, view, id)
  return needed.length === replica.deltas.size && needed.every((number) => replica.deltas.has(number))
}

/** A crash empties the buffer, and a replica without neighbours never collects it. */
const keepsBuffer = (config: Config): boolean =>
  usesAcknowledgements(config) && config.replicas > 1 && !config.faults.crash

const stillSending = (view: View): NodeId[] =>
  view.ids.replica.filter((id, i) => unacknowledged(view.nodes.replica[i]!, view, id).length > 0)

const allAcknowledged = finallyHolds<View>('every delta is eventually acknowledged', none(stillSending), {
  only: (config) =>
    usesAcknowledgements(config) && config.replicas > 1 && permanentCrashes(config.faults) === 0 && hasUpdates(config),
  explain: (view) => stillSending(view).map((id) => `${id} resends a delta forever, because no acknowledgement comes.`),
})

const bufferIsExact = always<View>(
  'a replica buffers exactly the deltas that are not acknowledged',
  forEachNode<View, 'replica'>('replica', buffersUnacknowledged),
  {
    only: keepsBuffer,
    explain: (view) =>
      view.ids.replica.flatMap((id, i) => {
        const replica = view.nodes.replica[i]!
        if (buffersUnacknowledged(replica, view, id)) return []
        return `${id} buffers the deltas [${[...replica.deltas.keys()].join(', ')}], but [${unacknowledged(replica, view, id).join(', ')}] are not acknowledged.`
      }),
  },
)

/** Whether a message has an update, but not an earlier one that its sender also has. */
const sendsPartOfState = ({ inFlight, observers, config }: View): boolean => {
  const { updates } = observers.accepted
  return inFlight.some(({ message }) => {
    if (message.type !== 'delta') return false
    const isSent = ({ mark }: Accepted) => isStateWithin(config.dataType, mark, message.delta)
    return updates.some((update) => isSent(update) && update.saw.some((id) => !isSent(updates.get(id)!)))
  })
}

const sendsEmptyDelta = ({ inFlight, observers, config }: View): boolean =>
  inFlight.some(
    ({ message }) =>
      message.type === 'delta' &&
      !observers.accepted.updates.some(({ mark }) => isStateWithin(config.dataType, mark, message.delta)),
  )

/** Reading the network makes a search expensive, so only the simplest data type does. */
const addsTwoElements = ({ dataType, replicas, clients }: Config): boolean =>
  dataType === 'g-set' &&
  replicas > 1 &&
  clients.some((requests) => new Set(requests.flatMap((each) => (each.f === 'add' ? String(each.value) : []))).size > 1)

export const crdtDeltaSuite = catalogueSuite(
  crdtDelta,
  [
    // The lemmas are exact, but assume each type's representation, and this way of numbering and buffering deltas.
    lemma(
      crdt.matchesReceivedUpdates({
        remedies: [{ antiEntropy: 'causal' }],
        refuted: (config) => {
          if (!sendsOnce(config) || config.clients.flat().every(({ f }) => f !== 'remove')) return undefined
          return config.replicas > 2 && removesOfOthers(config)
            ? 'a removal can arrive before an addition that superseded the one it removes'
            : null
        },
      }),
    ),
    lemma(crdt.strongConvergence()),
    lemma(monotonicState<View>()),
    lemma(causalOrder),
    lemma(
      crdt.eventualConvergence({
        remedies: [{ antiEntropy: 'causal' }],
        refuted: (config) => (sendsOnce(config) ? deltaLostBecause(config) : undefined),
      }),
    ),
    lemma(crdt.noLostUpdates({ remedies: [{ antiEntropy: 'causal' }], refuted: deltaLostBecause })),
    lemma(acknowledgedDeltasApplied),
    lemma(
      everyStep<View>(
        "a replica's sequence number never decreases",
        unlessWiped(neverDecreases('replica', 'changes')),
        {
          only: (config) => usesAcknowledgements(config) && hasAdditions(config),
        },
      ),
    ),
    lemma(bufferIsExact),
    lemma(allAcknowledged),
    contract.showsOwnUpdates({ remedies: [{ antiEntropy: 'causal' }], refuted: unknownIfListIsUnordered }),
    contract.showsAllUpdates(ifDeltasArrive),
    contract.valuesConverge(ifDeltasArrive),
    ...listContract<View>(stateBased.list),
    ...localEffects<View>(stateBased),
    answersLocally<View>(),
    lemma(
      always<View>('every delta that is sent carries an update', (view) => !sendsEmptyDelta(view), {
        only: addsTwoElements,
        explain: () => 'A replica sent a delta although it had nothing to send.',
      }),
    ),
    lemma(sometimes('a message is smaller than the state of its sender', sendsPartOfState, { only: addsTwoElements })),
    sometimes(
      'replicas differ',
      ({ nodes }) => !nodes.replica.every(({ content }) => is(content, nodes.replica[0]!.content)),
      { only: (config) => config.replicas > 1 && hasUpdates(config) },
    ),
    lemma(
      sometimes(
        'deltas that all have acknowledged are collected',
        ({ nodes }) => nodes.replica.some(({ deltas, changes }) => changes > 0 && deltas.size < changes),
        {
          title: 'acknowledged deltas are garbage-collected',
          only: (config) => usesAcknowledgements(config) && config.replicas > 1 && hasUpdates(config),
        },
      ),
    ),
  ],
  {
    summary: 'delta-state CRDTs: without causal delivery, an update becomes visible before one that it depends on',
    exhaustive: {
      'add-wins-set-two': { config: 'add-wins-set', ...twoReplicas([[add('milk')], [add('milk')]]) },
      'add-wins-set-two-reliable': {
        config: 'add-wins-set',
        ...twoReplicas([[add('milk'), remove('milk')], [add('milk')]]),
        faults: { loss: 0, crash: 0, restart: 0 },
      },
      'pn-counter-two': { config: 'pn-counter', ...twoReplicas([[add(1)], [add(-1)]]) },
      'one-writer': {},
      basic: {},
      'basic-lossy': {},
    },
    variants: [
      {
        variant: sendsNewestDelta,
        caughtBy: causalOrder.name,
        config: 'one-writer',
        about: 'a replica sends only its newest delta, even to neighbours that are missing earlier ones',
        fix: 'send all deltas that the neighbour has not acknowledged',
        exhaustive: { 'one-writer': {} },
      },
      {
        variant: countInMemory,
        caughtBy: acknowledgedDeltasApplied.name,
        config: 'add-wins-set',
        about: 'the sequence number restarts at 0 after a crash, so neighbours appear to be up to date',
        fix: 'keep the sequence number on disk with the state',
        exhaustive: { 'one-writer': {} },
      },
    ],
  },
)
