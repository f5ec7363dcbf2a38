/** Guarantees of Kafka's transactions. The anomalies are those of "Jepsen: Bufstream 0.1.0" and KIP-890. */
import type { NodeId, ViewOf } from '../../../kernel/index.js'
import { bumpsEpoch, mayBeLate, recordName } from '../../../models/kafka-transactions/configs.js'
import {
  acceptsPreviousEpoch,
  commitsAfterFailedWrite,
  completesAtFirstMarker,
  kafkaTransactions,
  type Outcome,
} from '../../../models/kafka-transactions/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import type { Past } from '../../kinds/past.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'
import { abortedReadBecause, aborts, commitUndoneBecause, hangsBecause, notAtomicBecause } from './conditions.js'

type View = ViewOf<typeof kafkaTransactions>

/** A workload record and its current status. */
interface RecordStatus {
  readonly name: string
  readonly transaction: number
  readonly partition: NodeId
  readonly status: 'open' | 'committed' | 'aborted' | 'missing'
  /** The transaction outcome reported to the application. */
  readonly told: Outcome | undefined
}

const remedies = [{ transactionVersion: 2 }, { transactionVersion: 2, strictMarkers: true }] as const

const STORED = ['open', 'committed', 'aborted'] as const

const recordStatuses = ({ config, nodes, ids }: View): RecordStatus[] =>
  config.transactions.flatMap(({ writes }, transaction) =>
    writes.map((number, write) => {
      const name = recordName(transaction, write)
      const status = STORED.find((list) => nodes.partition[number - 1]![list].includes(name)) ?? 'missing'
      const told = nodes.producer[0]!.outcomes.get(transaction)
      return { name, transaction, partition: ids.partition[number - 1]!, status, told }
    }),
  )

const since = (past: Past<View>, { name }: RecordStatus, holds: (record: RecordStatus) => boolean): number =>
  past.since((view) => holds(recordStatuses(view).find((record) => record.name === name)!))

const explainOutcome = (record: RecordStatus, past: Past<View>): string =>
  `The producer was told that T${record.transaction + 1} is ${record.told === 'commit' ? 'committed' : 'aborted'} ` +
  `${past.at(since(past, record, ({ told }) => told !== undefined))}.`

function explainStorage(record: RecordStatus, past: Past<View>): string {
  const { name, partition, status } = record
  if (status === 'missing') return `${partition} does not have record ${name}.`
  const step = since(past, record, (then) => then.status === status)
  return `${partition} ${status === 'open' ? 'appended' : status} record ${name} ${past.at(step)}.`
}

/** In-flight requests that have timed out at their sender. */
const timedOut = ({ inFlight, nodes }: View): string[] =>
  inFlight.flatMap(({ message }) => {
    if (message.type === 'marker') return message.id < nodes.coordinator[0]!.id ? [`${message.outcome} marker`] : []
    if (message.id >= nodes.producer[0]!.id) return []
    if (message.type === 'endTxn') return [`request to ${message.outcome}`]
    return message.type === 'produce' ? [`request to write ${message.record}`] : []
  })

/** The cause: the last request that arrived after it had timed out. */
function lateArrival({ config }: View, past: Past<View>): string[] {
  const [left, arrived] = [
    past.since((then) => timedOut(then).length > 0),
    past.since((then) => timedOut(then).length === 0),
  ]
  if (arrived <= left) return []
  const request = timedOut(past.view(arrived - 1))[0]!
  const isUnchecked = request.endsWith('marker') && !config.strictMarkers
  return [
    `An earlier ${request} timed out ${past.at(left)}, but still arrived ${past.at(arrived)}.`,
    ...(bumpsEpoch(config)
      ? []
      : ['All transactions have the same producer epoch, so nothing shows that it is stale.']),
    ...(isUnchecked
      ? ['Before Kafka 4.2, a partition accepts a marker with the epoch of its open transaction (KIP-1228).']
      : []),
  ]
}

const findLostWrite = (view: View) =>
  recordStatuses(view).find(({ told, status }) => told === 'commit' && (status === 'aborted' || status === 'missing'))

const nothingLost = always<View>('no write of a committed transaction is lost', none(findLostWrite), {
  remedies,
  refuted: commitUndoneBecause,
  explain: (view, past) => [
    ...lateArrival(view, past),
    explainStorage(findLostWrite(view)!, past),
    explainOutcome(findLostWrite(view)!, past),
  ],
})

const findAbortedRead = (view: View) =>
  recordStatuses(view).find(
    ({ told, status }) =>
      told === 'abort' &&
      (view.config.isolationLevel === 'read_committed' ? status === 'committed' : status !== 'missing'),
  )

const noAbortedRead = always<View>('no record of an aborted transaction is read', none(findAbortedRead), {
  remedies: remedies.map((remedy) => ({ ...remedy, isolationLevel: 'read_committed' })),
  refuted: abortedReadBecause,
  explain: (view, past) => [
    ...lateArrival(view, past),
    explainStorage(findAbortedRead(view)!, past),
    explainOutcome(findAbortedRead(view)!, past),
    `Consumers with isolation.level=${view.config.isolationLevel} still receive ${findAbortedRead(view)!.name}.`,
  ],
})

/** A committed and an aborted record of one transaction. */
function findPartialCommit(view: View): RecordStatus[] {
  const all = recordStatuses(view)
  for (const kept of all.filter(({ status }) => status === 'committed')) {
    const dropped = all.find(({ transaction, status }) => transaction === kept.transaction && status === 'aborted')
    if (dropped !== undefined) return all.filter((record) => record === kept || record === dropped)
  }
  return []
}

const atomic = always<View>('a transaction is atomic', none(findPartialCommit), {
  remedies,
  refuted: notAtomicBecause,
  explain: (view, past) => [
    ...lateArrival(view, past),
    ...findPartialCommit(view).map((record) => explainStorage(record, past)),
    `Both belong to transaction T${findPartialCommit(view)[0]!.transaction + 1}.`,
  ],
})

/** Transactions known to the coordinator are excluded, because `transaction.timeout.ms` would abort them. */
const findHangingRecord = (view: View) =>
  recordStatuses(view).find(
    ({ status, partition }) => status === 'open' && !view.nodes.coordinator[0]!.partitions.has(partition),
  )

const noneHangs = finallyHolds<View>('no transaction hangs', none(findHangingRecord), {
  remedies: [{ transactionVersion: 2 }],
  refuted: hangsBecause,
  explain: (view, past) => [
    ...lateArrival(view, past),
    explainStorage(findHangingRecord(view)!, past),
    'The coordinator knows of no transaction there and will send no marker, so read_committed consumers cannot get past it.',
  ],
})

export const kafkaTransactionsSuite = catalogueSuite(
  kafkaTransactions,
  [
    nothingLost,
    noAbortedRead,
    atomic,
    noneHangs,
    sometimes('every transaction ends', (view) => recordStatuses(view).every(({ told }) => told !== undefined)),
    sometimes('a record is committed', (view) => recordStatuses(view).some(({ status }) => status === 'committed'), {
      only: ({ transactions }) => transactions.some(({ end }) => end === 'commit'),
    }),
    sometimes('a record is aborted', (view) => recordStatuses(view).some(({ status }) => status === 'aborted'), {
      only: aborts,
    }),
    sometimes('a request is still in flight after its timeout', (view) => timedOut(view).length > 0, {
      only: ({ timeouts }) => timeouts > 0,
    }),
    sometimes(
      'a late request is fenced',
      ({ inFlight }) => inFlight.some(({ message }) => message.type === 'error' && message.error === 'PRODUCER_FENCED'),
      { only: (config) => bumpsEpoch(config) && mayBeLate(config, 'produce') },
    ),
  ],
  {
    summary:
      "Kafka's transaction protocol with late commits, aborts, records and markers: lost writes, aborted reads, torn and hanging transactions; `transaction.version=2`",
    exhaustive: {
      'version-2': {},
      'two-timeouts': { faults: { timeout: 2 } },
      'late-commit': {},
      'late-abort': {},
      'late-produce': {},
      hanging: {},
      'late-marker': {},
    },
    variants: [
      {
        variant: acceptsPreviousEpoch,
        caughtBy: noAbortedRead.name,
        about: 'the coordinator accepts requests of the previous epoch, so a late one acts on the next transaction',
        fix: 'accept the previous epoch only for a retry of the request that ended it',
        exhaustive: { 'version-2': {} },
      },
      {
        variant: completesAtFirstMarker,
        caughtBy: atomic.name,
        about:
          'the next transaction can begin once one partition has its marker, and overtakes the marker of another partition',
        fix: 'complete a transaction only when every partition has confirmed its marker',
        exhaustive: { 'version-2': {} },
      },
      {
        variant: commitsAfterFailedWrite,
        caughtBy: nothingLost.name,
        about: 'the client commits although one of its writes has timed out',
        fix: 'abort the transaction when a write fails',
        exhaustive: { 'version-2': {} },
      },
    ],
  },
)
