/** The adapter of every built-in database: finds the primary among the URL's servers, and routes operations. */
import { setTimeout } from 'node:timers/promises'
import { UsageError } from '../../../runner/platform/index.js'
import type { Adapter, AdapterContext, RecorderOperation } from '../adapter.js'
import { callWithTimeout, describeThrown } from '../calls.js'
import { isReadOnly, WORKLOAD_NAMES } from '../workloads.js'
import {
  type DatabaseConnector,
  type DatabaseKind,
  type DatabaseSettings,
  type ServerConnection,
  type ServerFacts,
  setWorkloadError,
} from './database.js'
import { formatAddress, type ServerAddress } from './url.js'

/** The minimum timeout of each step of setup and teardown, which do more work than an operation. */
const ADMIN_TIMEOUT_MS = 10_000
const POLL_MS = 50
const REMOVAL_ATTEMPTS = 3

interface Link {
  readonly node: string
  readonly connection: ServerConnection
}

/** A client's connections. `reads` is `writes` unless reads go to a replica. */
interface Links {
  readonly writes: Link
  readonly reads: Link
}

const route = (operation: RecorderOperation, { writes, reads }: Links): Link =>
  reads === writes || operation.final || !isReadOnly(operation) ? writes : reads

const clusters = new WeakMap<Adapter, DatabaseCluster>()

/** Asks the server of a built-in database for the facts on which the adapter's name and guarantee depend. */
export const inspectServer = async (adapter: Adapter, timeoutMs: number): Promise<void> =>
  clusters.get(adapter)?.inspect(Math.max(timeoutMs, ADMIN_TIMEOUT_MS))

export function createDatabaseAdapter(kind: DatabaseKind, settings: DatabaseSettings): Adapter {
  const cluster = new DatabaseCluster(kind, settings)
  const { password, parameters } = settings.url
  const secrets = Object.entries(parameters).flatMap(([name, value]) => (/password/i.test(name) ? [value] : []))
  const adapter: Adapter<Links, RecorderOperation> = {
    get name() {
      return cluster.server?.product ?? kind.name
    },
    workloads: WORKLOAD_NAMES.filter((workload) => workload !== 'phantom' || kind.hasRangeQueries),
    secrets: password === undefined ? secrets : [password, ...secrets],
    guarantee(workload) {
      if (workload === 'set' && settings.readsReplicas) throw setWorkloadError('--read-from replica')
      return kind.guarantee(workload, { ...settings, server: cluster.server })
    },
    storage({ namespace }) {
      const { location, removal } = kind.storage(namespace, settings)
      return { location: `${location} on ${settings.url.addresses.map(formatAddress).join(', ')}`, removal }
    },
    setup: (context) => cluster.setUp(context),
    open: (context, index) => cluster.open(context, index),
    nodeOf: (operation, links) => route(operation, links).node,
    invoke(operation, links) {
      const { connection } = route(operation, links)
      return operation.f === 'row-txn' ? connection.executeRowTransaction!(operation) : connection.execute(operation)
    },
    close({ writes, reads }) {
      for (const link of new Set([writes, reads])) link.connection.close()
    },
    teardown: (context) => cluster.tearDown(context),
  }
  clusters.set(adapter, cluster)
  return adapter
}

const forAdministration = (context: AdapterContext): AdapterContext => ({
  ...context,
  timeoutMs: Math.max(context.timeoutMs, ADMIN_TIMEOUT_MS),
})

class DatabaseCluster {
  readonly #connector: DatabaseConnector
  readonly #addresses: readonly ServerAddress[]
  /** Whether the namespace may exist. */
  #mayExist = false
  /** Set if several servers accept writes: those that may receive them. Accepting writes then does not identify a primary. */
  #writers: readonly ServerAddress[] | undefined
  server: ServerFacts | undefined

  constructor(
    private readonly kind: DatabaseKind,
    private readonly settings: DatabaseSettings,
  ) {
    this.#connector = kind.connector(settings)
    this.#addresses = settings.url.addresses
  }

  async inspect(timeoutMs: number): Promise<void> {
    const [address] = this.#addresses
    this.server = await callWithTimeout(timeoutMs, () => this.#connector.inspect?.(address!, timeoutMs)).catch(
      (error: unknown) => Promise.reject(this.#connectionError(address!, error)),
    )
  }

  /** Requires every server to be reachable and to receive the new namespace, so that no client reads another cluster. */
  async setUp(given: AdapterContext): Promise<void> {
    const context = forAdministration(given)
    const attempts = await Promise.allSettled(this.#addresses.map((each) => this.#connect(each, context, 'primary')))
    const links = attempts.flatMap((attempt) => (attempt.status === 'fulfilled' ? [attempt.value] : []))
    try {
      for (const attempt of attempts) if (attempt.status === 'rejected') throw attempt.reason
      await this.#connector.locatePrimary?.(context, 0)
      const primary = await this.#choosePrimary(links, context)
      this.#mayExist = true
      await callWithTimeout(context.timeoutMs, () => primary.connection.create()).catch(async (error: unknown) => {
        const { location } = this.kind.storage(context.namespace, this.settings)
        throw new UsageError(`cannot create ${location} on ${primary.node}: ${describeThrown(error)}`)
      })
      await Promise.all(links.filter((link) => link !== primary).map((link) => this.#awaitReplica(link, context)))
    } finally {
      for (const { connection } of links) connection.close()
    }
  }

  async open(context: AdapterContext, index: number): Promise<Links> {
    const addresses = this.#addresses
    const writers = this.kind.isSymmetric ? addresses : this.#writers
    const writes = writers
      ? await this.#connect(writers[index % writers.length]!, context, 'primary')
      : await this.#connectToPrimary(context, index)
    if (!this.settings.readsReplicas) return { writes, reads: writes }
    const replicas = addresses.filter((address) => formatAddress(address) !== writes.node)
    try {
      return { writes, reads: await this.#connect(replicas[index % replicas.length]!, context, 'replica') }
    } catch (error) {
      writes.connection.close()
      throw error
    }
  }

  async tearDown(given: AdapterContext): Promise<void> {
    const context = forAdministration(given)
    for (let attempt = 1; this.#mayExist; attempt += 1) {
      try {
        const { connection } = await (this.#writers
          ? this.#connect(this.#writers[0]!, context, 'primary')
          : this.#connectToPrimary(context, attempt))
        await callWithTimeout(context.timeoutMs, () => connection.remove()).finally(() => connection.close())
        this.#mayExist = false
      } catch (error) {
        if (attempt === REMOVAL_ATTEMPTS) throw new UsageError(`cleanup failed: ${describeThrown(error)}`)
        await setTimeout(attempt * 4 * POLL_MS)
      }
    }
  }

  async #connect(address: ServerAddress, context: AdapterContext, role: 'primary' | 'replica'): Promise<Link> {
    const node = formatAddress(address)
    try {
      const connect = () => this.#connector.connect(address, context, role)
      return { node, connection: await callWithTimeout(context.timeoutMs, connect, (late) => late.close()) }
    } catch (error) {
      throw this.#connectionError(address, error)
    }
  }

  #connectionError(address: ServerAddress, error: unknown): UsageError {
    const { name, isLoginError } = this.kind
    const server = `${name} at ${formatAddress(address)}`
    const problem = isLoginError(error) ? `${server} refused the login` : `cannot reach ${server}`
    return new UsageError(`${problem}: ${describeThrown(error)}`)
  }

  /** Tries all servers at once, because one that is paused would use up the timeout. */
  async #connectToPrimary(context: AdapterContext, index: number): Promise<Link> {
    const located = await this.#connector.locatePrimary?.(context, index)
    let isFound = false
    const attempts = (located === undefined ? this.#addresses : [located]).map(async (address) => {
      const link = await this.#connect(address, context, 'primary')
      try {
        const isPrimary = await callWithTimeout(context.timeoutMs, () => link.connection.isPrimary())
        if (!isPrimary || isFound) throw new Error(`${link.node} is not the primary`)
      } catch (error) {
        link.connection.close()
        throw error
      }
      isFound = true
      return link
    })
    return Promise.any(attempts)
  }

  async #choosePrimary(links: readonly Link[], { timeoutMs }: AdapterContext): Promise<Link> {
    const roles = await Promise.all(links.map((link) => callWithTimeout(timeoutMs, () => link.connection.isPrimary())))
    const primaries = links.filter((_, i) => roles[i])
    const nodes = (list: readonly Link[]) => list.map(({ node }) => node).join(', ')
    if (primaries.length === 0)
      throw new UsageError(`expected the URL to name the primary, got only read-only servers: ${nodes(links)}`)
    if (primaries.length === 1 || this.kind.isSymmetric) return primaries[0]!
    const several = `expected one primary and read-only replicas, got several that accept writes: ${nodes(primaries)}`
    if (!this.kind.allowsSeveralWriters) throw new UsageError(several)
    // A write to a replica would stay there, and could break its replication.
    const replicating = await Promise.all(
      primaries.map(({ connection }) =>
        callWithTimeout(timeoutMs, () => (connection.isReplicating ? connection.isReplicating() : false)),
      ),
    )
    const writers = primaries.filter((_, i) => replicating[i] === false)
    if (writers.length === 0 || replicating.includes(undefined))
      throw new UsageError(`${several}. Set read_only on the replicas, or let the user run SHOW REPLICA STATUS`)
    this.#writers = this.#addresses.filter((address) => writers.some(({ node }) => node === formatAddress(address)))
    return writers[0]!
  }

  async #awaitReplica({ node, connection }: Link, { timeoutMs }: AdapterContext): Promise<void> {
    const deadline = performance.now() + timeoutMs
    while (!(await callWithTimeout(timeoutMs, () => connection.isCreated()))) {
      if (performance.now() > deadline)
        throw new UsageError(`${node} did not receive a write within ${timeoutMs / 1000} s: is it in the same cluster?`)
      await setTimeout(POLL_MS)
    }
  }
}
