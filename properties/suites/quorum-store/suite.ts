/**
 * Guarantees of a quorum store. With R + W > N, every read quorum contains every previously acknowledged write, which
 * is weaker than linearizability. Source: Attiya, Bar-Noy & Dolev (1995), section 3.
 */
import { pairOperations } from '../../../checkers/history/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import { permanentCrashes } from '../../../models/index.js'
import * as model from '../../../models/quorum-store/index.js'
import { quorumStore } from '../../../models/quorum-store/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'
import { isAnyDown } from '../../oracles/client-responses.js'
import { hiddenDifference } from '../../oracles/differences.js'
import { lemma } from '../../oracles/lemma.js'
import { countPending, explainBlocked } from '../../oracles/operations.js'
import { canReadWritten } from '../../oracles/workload.js'
import {
  laterWritesAreNewer,
  oneValuePerVersion,
  readsAreOnQuorum,
  valuesAreWrittenOnce,
  versionsNeverDecrease,
  writesAreOnQuorum,
} from './invariants.js'
import { hasQuorums, isWritten, mayAbandonWrites, type QuorumStoreConfig, quorumLevels } from './levels.js'
import { weakReadGuarantees } from './weak-reads.js'

type View = ViewOf<typeof quorumStore>

const atomic = quorumLevels.find(({ name }) => name === 'linearizable')!

/** The largest quorum that an operation waits for, including its coordinator. */
function quorumOf(f: string, { reads, versions, readQuorum, writeQuorum }: QuorumStoreConfig): number {
  const queries = f === 'read' || versions === 'asked'
  const stores = f === 'write' || reads === 'write-back'
  return Math.max(queries ? readQuorum : 1, stores ? writeQuorum : 1)
}
const largestQuorum = (config: QuorumStoreConfig): number =>
  Math.max(...config.clients.flat().map(({ f }) => quorumOf(f, config)))
const maxLosses = ({ faults }: QuorumStoreConfig): number => faults.loss ?? 0
/** Number of replicas that respond in the worst case. */
const reachableReplicas = ({ replicas, faults }: QuorumStoreConfig): number =>
  replicas - permanentCrashes(faults) - (faults.loss ?? 0)

const blocksOnlyWhileDown = finallyHolds<View>(
  'an operation blocks only while a replica is down',
  (view) => countPending(view) === 0 || isAnyDown(view, view.ids.replica),
  {
    only: (config) => config.giveUp === 0 && maxLosses(config) === 0 && largestQuorum(config) <= config.replicas,
    explain: (view, past) => explainBlocked(view, past, (f) => quorumOf(f, view.config)),
  },
)

const answered = finallyHolds<View>('every operation is answered', (view) => countPending(view) === 0, {
  // If clients time out, every operation trivially ends.
  only: ({ giveUp }) => giveUp === 0,
  weaker: [blocksOnlyWhileDown],
  remedies: ({ faults: { crash = 0 } }) =>
    crash === 0 ? [] : [{ replicas: 2 * crash + 1, readQuorum: crash + 1, writeQuorum: crash + 1 }],
  limitation: 'an operation blocks while fewer replicas are reachable than its quorum',
  refuted: (config) => {
    if (largestQuorum(config) <= reachableReplicas(config)) return undefined
    return `operations need ${largestQuorum(config)} of ${config.replicas} replicas, but as few as ${Math.max(1, reachableReplicas(config))} may respond`
  },
  explain: (view, past) => explainBlocked(view, past, (f) => quorumOf(f, view.config)),
})

/** A lost message costs an operation at most one response. */
function needlesslyBlocked(view: View): string[] {
  const up = view.ids.replica.filter((id) => view.isUp(id)).length
  return pairOperations(view.history)
    .filter(({ completed, f }) => completed === undefined && quorumOf(f, view.config) <= up - maxLosses(view.config))
    .map(({ f }) => `A ${f} blocks forever, although it needs ${quorumOf(f, view.config)} replicas and ${up} are up.`)
}

const blocksOnlyWithoutQuorum = finallyHolds<View>(
  'an operation blocks only without a quorum',
  none(needlesslyBlocked),
  {
    only: (config) =>
      config.giveUp === 0 &&
      permanentCrashes(config.faults) > 0 &&
      largestQuorum(config) <= config.replicas - maxLosses(config),
    explain: needlesslyBlocked,
  },
)

const misreportedWrites = ({ history }: View) =>
  pairOperations(history).filter(({ f, status, input, output }) => f === 'write' && status === 'ok' && input !== output)

const writesReportOwnValue = always<View>('a write is acknowledged with its own value', none(misreportedWrites), {
  only: (config) => isWritten(config) && hasQuorums(config),
  explain: (view) =>
    misreportedWrites(view).map(
      ({ input, output }) => `The write of ${input} was acknowledged as a write of ${output}.`,
    ),
})

const openTasks = ({ nodes, ids }: View) =>
  nodes.replica.flatMap(({ tasks }, i) => [...tasks.keys()].map((op) => ({ op, at: ids.replica[i]! })))

const tasksEnd = finallyHolds<View>('a coordinator forgets an operation that has ended', none(openTasks), {
  // Read repair waits for a report from every replica.
  only: (config) => hasQuorums(config) && reachableReplicas(config) === config.replicas,
  explain: (view) => openTasks(view).map(({ op, at }) => `${at} still keeps ${op}, and no message is in flight.`),
})

/** The states of the live replicas. */
const liveReplicas = ({ nodes, ids, isUp }: View) => nodes.replica.filter((_, i) => isUp(ids.replica[i]!))

/** If only read repair can recover lost messages, a read must follow the last write. */
const isRepaired = ({ config: { reads, faults }, history }: View): boolean => {
  if (reads !== 'repair' || !faults?.loss) return true
  const lastWrite = history.findLastIndex(({ f }) => f === 'write')
  return history.some(({ f, type }, i) => i > lastWrite && f === 'read' && type === 'invoke')
}

const converged = finallyHolds<View>(
  'all live replicas hold the same copies',
  (view) => {
    if (!isRepaired(view)) return true
    const [first, ...rest] = liveReplicas(view)
    return rest.every(({ copies }) => copies.equals(first!.copies))
  },
  {
    title: 'all live replicas eventually converge',
    remedies: [{ reads: 'repair' }],
    limitation:
      'lost copies are never retransmitted, and read repair only helps if a later read contacts the stale replica; convergence requires anti-entropy, as in dynamo-store',
    refuted: (config) => {
      const { replicas, reads, faults } = config
      const { loss = 0 } = faults
      if (replicas === 1 || !isWritten(config)) return undefined
      if (loss === 0) return undefined
      if (reads !== 'repair') return 'a lost copy is never retransmitted'
      if (loss > 1 && canFindWrites(config)) return 'a copy and its repair can both be lost'
      return loss === 1 && !faults.crash ? undefined : null
    },
    explain: (view) => {
      const nodes = view.ids.replica.map((id, i) => {
        const { copies } = view.nodes.replica[i]!
        const values = copies.sortBy((_, key) => key).map(({ value }, key) => `${key}=${value}`)
        return { id, compared: copies, shown: values.isEmpty() ? 'nothing' : values.join(', ') }
      })
      const live = nodes.filter(({ id }) => view.isUp(id))
      return [...nodes.map(({ id, shown }) => `${id} holds ${shown}.`), ...hiddenDifference('copies', live)]
    },
  },
)

/** Every write is sent to all replicas, so each lost message leaves at most one of them without the newest value. */
function scatteredKeys(view: View): string[] {
  const live = liveReplicas(view)
  const acknowledged = view.history.flatMap(({ f, type, key }) => (f === 'write' && type === 'ok' ? String(key) : []))
  const needed = live.length - maxLosses(view.config)
  return [...new Set(acknowledged)].flatMap((key) => {
    const values = live.map(({ copies }) => copies.get(key)?.value ?? null)
    const holders = values.map((value) => (value === null ? 0 : values.filter((other) => other === value).length))
    if (Math.max(0, ...holders) >= needed) return []
    return `A write of ${key} was acknowledged, but the live replicas hold ${values.map((value) => value ?? 'nothing').join(', ')}. At least ${needed} must hold the same value.`
  })
}

const divergesOnlyByLoss = finallyHolds<View>(
  'each lost message leaves at most one replica behind',
  none(scatteredKeys),
  {
    only: (config) =>
      isWritten(config) && hasQuorums(config) && maxLosses(config) > 0 && maxLosses(config) < config.replicas,
    explain: scatteredKeys,
  },
)

/** Values that reads returned. */
const reads = ({ history }: View) => history.filter(({ f, type }) => f === 'read' && type === 'ok').map((e) => e.value)

const canFindWrites = (config: QuorumStoreConfig): boolean => canReadWritten(config.clients) && hasQuorums(config)

/** Whether a read and a write may overlap, because neither is answered by its coordinator alone. */
const overlaps = ({ clients, replicas, reads, versions, readQuorum, writeQuorum }: QuorumStoreConfig): boolean => {
  const isReadSlow =
    readQuorum > 1 || (reads === 'write-back' && writeQuorum > 1) || (reads === 'repair' && replicas > 1)
  const isWriteSlow = writeQuorum > 1 || (versions === 'asked' && readQuorum > 1)
  const [reading, writing] = ['read', 'write'].map((f) => clients.filter((each) => each.some((one) => one.f === f)))
  return isReadSlow && isWriteSlow && reading!.some((one) => writing!.some((other) => one !== other))
}

const write = { f: 'write', key: 'x', value: 1 } as const
const read = { f: 'read', key: 'x' } as const
const longProof = { symmetry: true, large: true }

export const quorumStoreSuite = catalogueSuite(
  quorumStore,
  [
    ...quorumLevels,
    ...weakReadGuarantees,
    lemma(versionsNeverDecrease),
    lemma(oneValuePerVersion),
    answered,
    blocksOnlyWithoutQuorum,
    converged,
    divergesOnlyByLoss,
    lemma(writesAreOnQuorum),
    lemma(readsAreOnQuorum),
    lemma(laterWritesAreNewer),
    lemma(valuesAreWrittenOnce),
    writesReportOwnValue,
    lemma(tasksEnd),
    sometimes('a read returns a written value', (view) => reads(view).some((value) => value !== null), {
      only: canFindWrites,
    }),
    lemma(
      sometimes(
        'replicas disagree',
        ({ nodes }) => nodes.replica.some(({ copies }) => !copies.equals(nodes.replica[0]!.copies)),
        { only: (config) => config.replicas > 1 && isWritten(config) },
      ),
    ),
    lemma(
      sometimes(
        'a read overlaps a write',
        ({ nodes }) => {
          const tasks = nodes.replica.flatMap((replica) => [...replica.tasks.values()])
          return tasks.some(({ value }) => value === null) && tasks.some(({ value }) => value !== null)
        },
        { only: overlaps },
      ),
    ),
    lemma(
      sometimes(
        'a write of which nobody knows whether it happened is read',
        (view) =>
          view.history.some(({ f, type, value }) => f === 'write' && type === 'info' && reads(view).includes(value!)),
        {
          title: 'a write with an unknown outcome is read',
          // A write that its coordinator completes alone cannot be interrupted.
          only: (config) => mayAbandonWrites(config) && canFindWrites(config) && quorumOf('write', config) > 1,
        },
      ),
    ),
  ],
  {
    summary: 'Dynamo-style quorums: R + W > N is not linearizable, and neither is read repair; write-back (ABD) is',
    exhaustive: {
      'write-and-read': { config: 'abd', fields: { clients: [[write], [read]] } },
      'write-and-read-crash': { config: 'abd-crash', fields: { clients: [[write], [read]] }, symmetry: true },
      majority: {},
      'majority-read-repair': {},
      'majority-one-client': {},
      'majority-timed-out-write': {},
      weak: {},
      lww: {},
      'lost-store': {},
      'lost-store-read-repair': {},
      'proof-two-reads': {
        config: 'abd',
        fields: { clients: [[write], [read, read]], faults: { duplication: 1 } },
        ...longProof,
      },
      'proof-two-writers': {
        config: 'abd',
        fields: { clients: [[write], [{ ...write, value: 2 }, read]], faults: { crash: 2, restart: 2 } },
        ...longProof,
      },
      'proof-five-replicas': { config: 'abd-five', fields: { clients: [[write, read]] }, ...longProof },
    },
    variants: [
      {
        variant: model.noWriteBack,
        caughtBy: atomic.name,
        config: 'abd',
        about: 'reads skip the write-back phase, so a later read can return an older value',
        fix: 'write the value back to a quorum before the read returns',
        exhaustive: { 'write-and-reads': { fields: { clients: [[write], [read, read]] } } },
      },
      {
        variant: model.noQuery,
        caughtBy: atomic.name,
        config: 'abd',
        about: 'writes skip the query phase, so a later write can get a lower version',
        fix: 'ask a quorum for the highest version first, and write with a higher one',
        exhaustive: { 'writes-and-read': { fields: { clients: [[write, read], [{ ...write, value: 2 }]] } } },
      },
      {
        variant: model.minorityQuorum,
        caughtBy: atomic.name,
        config: 'abd',
        about: 'a write is acknowledged when half of the replicas, rounded down, have stored it',
        fix: 'wait for a majority, so that every read quorum overlaps the write',
        exhaustive: { abd: {} },
      },
      {
        variant: model.copiesInMemory,
        caughtBy: versionsNeverDecrease.name,
        config: 'abd-crash',
        about: 'a replica keeps an acknowledged copy only in memory, and loses it in a crash',
        fix: 'write the copy to disk before acknowledging it',
        exhaustive: { 'abd-crash': {} },
      },
      {
        variant: model.lastArrivalWins,
        caughtBy: versionsNeverDecrease.name,
        config: 'abd',
        about: 'a replica stores the copy that arrives last, even if its version is older',
        fix: 'store a copy only if its version is higher than the stored one',
        exhaustive: { abd: {} },
      },
    ],
  },
)
