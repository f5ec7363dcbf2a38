/** MongoDB, through `mongodb`. The isolation level is the read concern; writes wait for a majority unless `w` is given. */
import type * as mongodb from 'mongodb'
import type { Value } from '../../../kernel/base/index.js'
import { UsageError } from '../../../runner/platform/index.js'
import type {
  AdapterContext,
  AdapterOperation,
  ListStep,
  OperationOutcome,
  SystemGuarantee,
  WorkloadName,
} from '../adapter.js'
import { describeThrown } from '../calls.js'
import {
  type DatabaseKind,
  type DatabaseSettings,
  errorCodeOf,
  notPromisedNote,
  REPLICA_READS_NOTE,
  requireDriver,
  type ServerConnection,
} from './database.js'
import { formatAddress } from './url.js'

const WRITE_CONFLICT = 112
/** Two upserts raced to create a document, and this one lost. */
const DUPLICATE_KEY = 11_000
const DRIVER_PARAMETERS = ['authSource', 'authMechanism', 'tls', 'ssl', 'tlsCAFile', 'tlsCertificateKeyFile', 'appName']

interface Row {
  _id: number
  value?: number
  list?: number[]
}

class Overdraft extends Error {}

const usesTransactions = (workload: WorkloadName): boolean => workload === 'list-append' || workload === 'bank'

export const mongodbKind: DatabaseKind = {
  name: 'MongoDB',
  allowsSeveralWriters: true,
  defaultPort: 27_017,
  // The recorder connects to each host directly and never retries, so the last four have no effect.
  parameters: [...DRIVER_PARAMETERS, 'w', 'replicaSet', 'directConnection', 'retryWrites', 'retryReads'],
  levels: ['local', 'majority', 'snapshot', 'linearizable'],
  guarantee,
  storage(namespace, { url }) {
    const database = url.database || namespace
    return {
      location: `the collection ${database}.${namespace}`,
      removal: `run db.getSiblingDB(${JSON.stringify(database)}).${namespace}.drop()`,
    }
  },
  isLoginError: (error) => errorCodeOf(error) === 18 || /requires authentication/.test(describeThrown(error)),
  connector(settings) {
    const { user, password = '', database, parameters } = settings.url
    if (!/^(majority|[1-9]\d*)$/.test(parameters.w ?? 'majority'))
      throw new UsageError('expected w to be majority or a positive number, so that writes are acknowledged')
    const { MongoClient } = requireDriver<typeof mongodb>('mongodb', 6, 'MongoDB')
    const query = new URLSearchParams(Object.entries(parameters).filter(([name]) => DRIVER_PARAMETERS.includes(name)))
    return {
      connect(address, context) {
        const client = new MongoClient(`mongodb://${formatAddress(address)}/${encodeURIComponent(database)}?${query}`, {
          // Without this, the driver would also connect to the members that the server advertises.
          directConnection: true,
          retryWrites: false,
          retryReads: false,
          maxPoolSize: 1,
          serverMonitoringMode: 'poll',
          // Shorter than the recorder's timeout, so that the message has the driver's reason.
          serverSelectionTimeoutMS: Math.ceil(context.timeoutMs / 2),
          connectTimeoutMS: Math.ceil(context.timeoutMs),
          socketTimeoutMS: Math.ceil(context.timeoutMs * 2),
          ...(user === undefined ? {} : { auth: { username: user, password } }),
        })
        return connect(client, settings, context)
      },
    }
  },
}

/** The default is the strongest read concern that the workload can use. */
function readConcernOf(workload: WorkloadName, { level, readsReplicas }: DatabaseSettings): string {
  return level ?? (usesTransactions(workload) ? 'snapshot' : readsReplicas ? 'majority' : 'linearizable')
}

function guarantee(workload: WorkloadName, settings: DatabaseSettings): SystemGuarantee {
  const { readsReplicas, url } = settings
  const level = readConcernOf(workload, settings)
  const { w = 'majority' } = url.parameters
  const notes = w === 'majority' ? [] : [`with w=${w}, a failover may roll back acknowledged writes`]
  if (level === 'linearizable' && (readsReplicas || usesTransactions(workload)))
    throw new UsageError(
      'MongoDB has linearizable reads only for single documents on the primary: pass another --isolation',
    )
  if (!usesTransactions(workload)) {
    if (workload === 'set' || level === 'linearizable') return { notes }
    const stale = readsReplicas
      ? REPLICA_READS_NOTE
      : notPromisedNote(`the read concern ${level} may return stale data`)
    return { notes: [stale, ...notes] }
  }
  if (readsReplicas)
    throw new UsageError(`MongoDB runs the transactions of ${workload} only on the primary: omit --read-from`)
  const note =
    level === 'snapshot'
      ? "MongoDB's read concern snapshot is snapshot-isolation: it allows write skew, which serializable forbids"
      : `MongoDB's read concern ${level} does not promise a consistent snapshot`
  if (workload === 'bank') return { notes: level === 'snapshot' ? notes : [notPromisedNote(note), ...notes] }
  return { check: level === 'snapshot' ? 'snapshot-isolation' : 'read-committed', notes: [note, ...notes] }
}

async function connect(
  client: mongodb.MongoClient,
  settings: DatabaseSettings,
  context: AdapterContext,
): Promise<ServerConnection> {
  const { namespace, workload, balances } = context
  const close = (): void => void client.close().catch(() => {})
  const database = client.db(settings.url.database || namespace)
  const hello = () => database.command({ hello: 1 })
  const filter = { listCollections: 1, filter: { name: namespace }, nameOnly: true, authorizedCollections: true }
  const exists = async () =>
    (await database.command(filter, { readPreference: 'nearest' })).cursor.firstBatch.length > 0
  let isStandalone: boolean
  try {
    await client.connect()
    const { setName, msg } = await hello()
    isStandalone = setName === undefined && msg !== 'isdbgrid'
    // Without a user name, only a command reveals that the server wants one.
    if (settings.url.user === undefined) await exists()
  } catch (error) {
    close()
    throw error
  }
  const { w = 'majority' } = settings.url.parameters
  const writeConcern = { w: w === 'majority' ? w : Number(w) } as const
  // A standalone server has one copy, so its local reads are the latest.
  const latest = isStandalone ? 'local' : 'linearizable'
  const level = (isStandalone ? 'local' : readConcernOf(workload, settings)) as mongodb.ReadConcernLevel
  const rows = database.collection<Row>(namespace, { writeConcern })
  const store = new DocumentStore(client, rows, { level, latest, writeConcern })
  return {
    isPrimary: async () => (await hello()).isWritablePrimary === true,
    async create() {
      if (isStandalone && (usesTransactions(workload) || (settings.level ?? 'local') !== 'local'))
        throw new Error(
          'transactions and read concerns need a replica set. On a standalone server, use --workload register, compare-and-set or set, without --isolation',
        )
      await database.createCollection(namespace, { writeConcern })
      const accounts = Object.entries(balances).map(([account, value]) => ({ _id: Number(account), value }))
      if (accounts.length > 0) await rows.insertMany(accounts)
    },
    isCreated: exists,
    async remove() {
      if (await exists()) await rows.drop()
    },
    execute: (operation) =>
      store
        .execute(operation)
        .catch((error: unknown) => ({ type: errorCodeOf(error) === DUPLICATE_KEY ? 'fail' : 'info', error })),
    close,
  }
}

interface Concerns {
  readonly level: mongodb.ReadConcernLevel
  /** The read concern of final reads outside transactions. */
  readonly latest: mongodb.ReadConcernLevel
  readonly writeConcern: mongodb.WriteConcernSettings
}

class DocumentStore {
  constructor(
    private readonly client: mongodb.MongoClient,
    private readonly rows: mongodb.Collection<Row>,
    private readonly concerns: Concerns,
  ) {}

  async execute(operation: AdapterOperation): Promise<OperationOutcome> {
    const { rows, concerns } = this
    const readConcern = { level: operation.final ? concerns.latest : concerns.level }
    switch (operation.f) {
      case 'read':
        return { type: 'ok', value: (await rows.findOne({ _id: operation.key }, { readConcern }))?.value ?? null }
      case 'read-set':
        return { type: 'ok', value: (await rows.findOne({ _id: operation.key }, { readConcern }))?.list ?? [] }
      case 'write':
        await rows.updateOne({ _id: operation.key }, { $set: { value: operation.value } }, { upsert: true })
        return { type: 'ok' }
      case 'add':
        await rows.updateOne({ _id: operation.key }, { $addToSet: { list: operation.value } }, { upsert: true })
        return { type: 'ok' }
      case 'cas': {
        const [expected, value] = operation.value
        const { matchedCount } = await rows.updateOne({ _id: operation.key, value: expected }, { $set: { value } })
        return { type: 'ok', value: matchedCount > 0 }
      }
      case 'txn':
        return this.#transact((session) => this.#runSteps(operation.value, session))
      case 'read-balances':
        return this.#transact(async (session) =>
          Object.fromEntries((await rows.find({}, { session }).toArray()).map(({ _id, value }) => [_id, value!])),
        )
      case 'transfer':
        return this.#transact(async (session) => {
          const { from, to, amount } = operation.value
          const balance = async (_id: number) => (await rows.findOne({ _id }, { session }))!.value!
          const [source, target] = [await balance(from), await balance(to)]
          if (source < amount) throw new Overdraft('insufficient funds')
          await rows.updateOne({ _id: from }, { $set: { value: source - amount } }, { session })
          await rows.updateOne({ _id: to }, { $set: { value: target + amount } }, { session })
          return null
        })
    }
  }

  async #runSteps(steps: readonly ListStep[], session: mongodb.ClientSession): Promise<Value> {
    const results: ListStep[] = []
    for (const step of steps) {
      const [f, _id, element] = step
      if (f === 'r') results.push([f, _id, (await this.rows.findOne({ _id }, { session }))?.list ?? []])
      else {
        await this.rows.updateOne({ _id }, { $push: { list: element } }, { upsert: true, session })
        results.push(step)
      }
    }
    return results
  }

  async #transact(body: (session: mongodb.ClientSession) => Promise<Value>): Promise<OperationOutcome> {
    const { level, writeConcern } = this.concerns
    const session = this.client.startSession({ causalConsistency: false })
    // Ending the session aborts a transaction that is still open.
    const end = () => session.endSession().catch(() => {})
    let value: Value
    try {
      session.startTransaction({ readConcern: { level } })
      value = await body(session)
    } catch (error) {
      const isRoutine = error instanceof Overdraft || errorCodeOf(error) === WRITE_CONFLICT
      if (isRoutine) await end()
      return { type: 'fail', error, reconnect: !isRoutine }
    }
    try {
      // `session.commitTransaction` would resend the commit after a lost reply, whatever `retryWrites` says.
      const reply = await this.client.db('admin').command({ commitTransaction: 1, writeConcern }, { session })
      if (reply.writeConcernError !== undefined) return { type: 'info', error: reply.writeConcernError.errmsg }
    } catch (error) {
      return errorCodeOf(error) === WRITE_CONFLICT ? { type: 'fail', error, reconnect: true } : { type: 'info', error }
    }
    markCommitted(session)
    await end()
    return { type: 'ok', value }
  }
}

/** The driver does not know of a commit that was sent as a plain command, and would follow it with an abort. */
function markCommitted(session: mongodb.ClientSession): void {
  const { transaction } = session as { transaction?: { transition?(state: string): void } }
  transaction?.transition?.('TRANSACTION_COMMITTED')
}
