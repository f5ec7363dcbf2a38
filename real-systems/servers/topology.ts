/** The interface between a local cluster and the code that sets up one system. */
import type { ClusterNetwork } from './network.js'
import { LOOPBACK } from './proxy.js'
import type { LocalServer, ServerOptions } from './server.js'

export type ClusterSettings = Readonly<Record<string, string>>

export interface LaunchContext {
  /** `n1`, `n2` and so on. */
  readonly names: readonly string[]
  /** The user's settings, with valid names and one-line values. */
  readonly settings: ClusterSettings
  readonly network: ClusterNetwork
  /** Random for each cluster. */
  readonly password: string
  serverOptions(name: string): Promise<ServerOptions>
}

export interface Topology<Server extends LocalServer = LocalServer> {
  /** The data servers, in the order of `names`. */
  readonly servers: readonly Server[]
  /** The servers that clients ask for the master's address. Only Redis has them. */
  readonly sentinels: readonly Server[]
  /** The port at which clients reach each data server. */
  readonly clientPorts: readonly number[]
  /** The URL for the built-in adapter, with the password. */
  readonly url: string
  /** Such as `a primary and 2 standbys`. */
  readonly layout: string
  readonly version: string
  /** The settings that decide what is safe, and those that the user chose. */
  readonly settings: ClusterSettings
  /** The server that currently accepts writes; `undefined` if there is no agreement. */
  findLeader(): Promise<Server | undefined>
}

export interface LocalSystem<Server extends LocalServer = LocalServer> {
  /** The system's word for the node that accepts writes, and for the others. */
  readonly roles: readonly [leader: string, follower: string]
  /** Whether a deposed leader keeps answering clients for a while after it has rejoined. */
  readonly hasStaleLeaders?: boolean
  /** Settings that would open the cluster to others, bypass the proxies or leave the temporary folder. */
  readonly reservedSettings: RegExp
  /** Throws if a program is not installed. */
  findPrograms(): void
  launch(context: LaunchContext): Promise<Topology<Server>>
}

export const hostList = (ports: readonly number[]): string => ports.map((port) => `${LOOPBACK}:${port}`).join(',')
