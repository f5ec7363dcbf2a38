/**
 * An etcd cluster. Each member advertises a proxy as its peer URL. Every request that carries Raft messages names its
 * sender's peer URL in the header `X-PeerURLs`, which the proxy reads.
 */

import { join } from 'node:path'
import { plural } from '../../checkers/tally/index.js'
import { allocatePort, findProgram } from './host.js'
import { LOOPBACK } from './proxy.js'
import { LocalServer, type ServerOptions } from './server.js'
import type { SenderRule } from './supervisor-protocol.js'
import { type ClusterSettings, hostList, type LaunchContext, type LocalSystem, type Topology } from './topology.js'

/** These are etcd's own defaults, spelled out for the report. */
const DEFAULTS: ClusterSettings = { 'heartbeat-interval': '100', 'election-timeout': '1000' }
const REQUEST_TIMEOUT_MS = 5_000
const SENDER: SenderRule = { pattern: /\r\nX-PeerURLs: http:\/\/[\d.]+:(\d+)\r\n/.source }

const findEtcd = (): string =>
  findProgram('etcd', [], 'Install etcd 3.4 or later (Debian and Ubuntu: apt install etcd-server)')
const urlOf = (port: number): string => `http://${LOOPBACK}:${port}`

interface MemberStatus {
  readonly header: { readonly member_id: string }
  readonly version: string
  /** Absent while the member knows of no leader. */
  readonly leader?: string
}

export class EtcdProcess extends LocalServer {
  constructor(
    options: ServerOptions,
    private readonly peerPort: number,
    private readonly flags: ClusterSettings,
  ) {
    super(options)
  }

  /** Answered by the member alone, also without a quorum. */
  status(): Promise<MemberStatus> {
    return this.#post('maintenance/status', {}) as Promise<MemberStatus>
  }

  protected override listeningPorts(): readonly number[] {
    return [this.port, this.peerPort]
  }

  protected commandLine(): [string, ...string[]] {
    const flags = {
      name: this.name,
      'data-dir': join(this.folder, 'data'),
      'listen-client-urls': urlOf(this.port),
      'advertise-client-urls': urlOf(this.port),
      'listen-peer-urls': urlOf(this.peerPort),
      ...this.flags,
    }
    return [findEtcd(), ...Object.entries(flags).map(([name, value]) => `--${name}=${value}`)]
  }

  /** A linearizable read, which needs a quorum. */
  protected ping(): Promise<unknown> {
    return this.#post('kv/range', { key: btoa('ready') })
  }

  async #post(path: string, body: object): Promise<unknown> {
    const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS)
    const response = await fetch(`${urlOf(this.port)}/v3/${path}`, {
      method: 'POST',
      body: JSON.stringify(body),
      signal,
    })
    if (!response.ok) throw new Error(await response.text())
    return response.json()
  }
}

async function launch(context: LaunchContext): Promise<Topology<EtcdProcess>> {
  const settings = { ...DEFAULTS, ...context.settings }
  const peers: { name: string; port: number; advertised: number }[] = []
  for (const name of context.names) {
    const port = await allocatePort()
    peers.push({ name, port, advertised: await context.network.expose(name, port, SENDER) })
  }
  const members = peers.map(({ name, advertised }) => `${name}=${urlOf(advertised)}`).join(',')
  const servers: EtcdProcess[] = []
  for (const { name, port, advertised } of peers) {
    const flags = { ...settings, 'initial-advertise-peer-urls': urlOf(advertised), 'initial-cluster': members }
    servers.push(new EtcdProcess(await context.serverOptions(name), port, flags))
  }
  await Promise.all(servers.map((server) => server.start()))
  const clientPorts = servers.map(({ port }) => port)
  return {
    servers,
    clientPorts,
    url: `etcd://${hostList(clientPorts)}`,
    sentinels: [],
    layout: plural(servers.length, 'member'),
    version: (await servers[0]!.status()).version,
    settings,
    findLeader: async () => {
      const statuses = await Promise.all(servers.map((server) => server.status().catch(() => undefined)))
      const votesFor = (id: string | undefined) =>
        statuses.filter((each) => id !== undefined && each?.leader === id).length
      return servers.find((_, i) => 2 * votesFor(statuses[i]?.header.member_id) > servers.length)
    },
  }
}

export const LOCAL_ETCD: LocalSystem<EtcdProcess> = {
  roles: ['leader', 'follower'],
  reservedSettings:
    /^(name|(data|wal)-dir|listen-.*|advertise-.*|initial-(advertise|cluster).*|config-file|discovery.*|proxy.*|log-outputs?|enable-grpc-gateway)$/,
  findPrograms: findEtcd,
  launch,
}
