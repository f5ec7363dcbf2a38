/** The parts in which the built-in databases differ. `database-adapter.ts` turns them into adapters. */
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { UsageError } from '../../../runner/platform/index.js'
import type {
  AdapterContext,
  AdapterOperation,
  OperationOutcome,
  RowTransaction,
  SystemGuarantee,
  WorkloadName,
} from '../adapter.js'
import { describeThrown } from '../calls.js'
import type { DatabaseUrl, ServerAddress, UrlSyntax } from './url.js'

export interface DatabaseSettings {
  readonly url: DatabaseUrl
  /** One of `DatabaseKind.levels`; undefined if it has none or no default. */
  readonly level: string | undefined
  readonly readsReplicas: boolean
  /** Undefined until the server has been inspected, and for databases without `inspect`. */
  readonly server?: ServerFacts | undefined
}

/** What decides a server's guarantees, besides the URL and the flags. */
export interface ServerFacts {
  readonly product: string
  readonly version: string
  /** Whether a transaction that writes a row which changed after its snapshot is rolled back. */
  readonly detectsWriteConflicts: boolean
}

/** One connection to one server. It never reconnects or retries. The caller applies timeouts. */
export interface ServerConnection {
  isPrimary(): Promise<boolean>
  /** Whether the server copies from another one, for databases whose replicas may accept writes. Undefined if it does not say. */
  isReplicating?(): Promise<boolean | undefined>
  /** Creates the namespace and its initial data. */
  create(): Promise<void>
  /** Whether this server has all that `create` wrote. */
  isCreated(): Promise<boolean>
  /** Removes the namespace, if it exists. */
  remove(): Promise<void>
  /** A rejection means that the outcome is unknown. */
  execute(operation: AdapterOperation): Promise<OperationOutcome>
  /** Like `execute`. Present if the database `hasRangeQueries`. */
  executeRowTransaction?(operation: RowTransaction): Promise<OperationOutcome>
  /** Closes the socket without waiting for the server. */
  close(): void
}

export interface DatabaseConnector {
  connect(address: ServerAddress, context: AdapterContext, role: 'primary' | 'replica'): Promise<ServerConnection>
  inspect?(address: ServerAddress, timeoutMs: number): Promise<ServerFacts>
  /** Asks an external authority which of the URL's servers is the primary. Default: ask the servers themselves. */
  locatePrimary?(context: AdapterContext, index: number): Promise<ServerAddress>
}

export interface DatabaseKind extends UrlSyntax {
  readonly name: string
  /** The values of `--isolation`, in kebab case. */
  readonly levels: readonly string[]
  readonly defaultLevel?: string
  /** Read if the URL has no password. The database's own client reads it too. */
  readonly passwordVariable?: string
  /** Every server accepts every request. */
  readonly isSymmetric?: boolean
  /** Some servers that speak this protocol form clusters in which several nodes accept writes. */
  readonly allowsSeveralWriters?: boolean
  /** Whether it can run the workload `phantom`. */
  readonly hasRangeQueries?: boolean
  /** Loads the driver. Throws `UsageError` if it is missing, or for invalid settings. */
  connector(settings: DatabaseSettings): DatabaseConnector
  /** May throw `UsageError` for a workload that does not fit the settings. */
  guarantee(workload: WorkloadName, settings: DatabaseSettings): SystemGuarantee
  storage(namespace: string, settings: DatabaseSettings): { readonly location: string; readonly removal: string }
  isLoginError(error: unknown): boolean
}

/** The note for a setting in which the workload's check is expected to fail. */
export const notPromisedNote = (cause: string): string => `${cause}, so a violation is not a bug of the database`

export const REPLICA_READS_NOTE = notPromisedNote('reads go to replicas, which may lag')

/** Sets cannot test stale reads: their checkers accept them during the run, and the final reads are never stale. */
export const setWorkloadError = (option: string): UsageError =>
  new UsageError(
    `the workload set cannot test ${option}, because it tolerates stale reads: use --workload register or list-append`,
  )

export const errorCodeOf = (error: unknown): unknown => (Object(error) as { code?: unknown }).code

/**
 * Loads an optional peer dependency from the current project, or else from where Faultline is installed. The version is
 * checked here, because a range in package.json would block installing Faultline beside an older driver.
 */
export function requireDriver<Driver>(name: string, majorMin: number, database: string, entry = name): Driver {
  for (const base of [join(process.cwd(), 'package.json'), import.meta.url]) {
    const require = createRequire(base)
    const manifest = require.resolve
      .paths(name)
      ?.map((folder) => join(folder, name, 'package.json'))
      .find(existsSync)
    if (manifest === undefined) continue
    try {
      const { version } = require(manifest) as { version: string }
      if (Number.parseInt(version, 10) >= majorMin) return require(entry) as Driver
      throw new Error(
        `expected version ${majorMin} or later, got ${version}. Run: npm install --save-dev ${name}@latest`,
      )
    } catch (error) {
      throw new UsageError(`cannot load the ${database} driver ${name}: ${describeThrown(error).split('\n')[0]}`)
    }
  }
  throw new UsageError(`the ${database} driver is not installed. Run: npm install --save-dev ${name}`)
}
