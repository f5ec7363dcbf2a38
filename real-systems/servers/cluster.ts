/** Starts a replicated cluster on loopback, from installed programs, in a temporary folder. */
import { randomBytes } from 'node:crypto'
import { BusyPortError, ClusterError } from './errors.js'
import { allocatePort, UNPRIVILEGED } from './host.js'
import { ClusterNetwork } from './network.js'
import type { LocalServer } from './server.js'
import { Supervisor } from './supervisor.js'
import type { ClusterSettings, LocalSystem, Topology } from './topology.js'

export const NODES_DEFAULT = 3
/** Another program can take a port between its allocation and the start of its server. */
const START_ATTEMPTS = 3

export interface LocalClusterOptions {
  readonly nodes?: number | undefined
  readonly settings?: ClusterSettings | undefined
  /** Abandons the start. It has no effect on a cluster that is running. */
  readonly signal?: AbortSignal | undefined
}

export interface LocalCluster<Server extends LocalServer = LocalServer> extends Topology<Server> {
  readonly folder: string
  readonly password: string
  readonly network: ClusterNetwork
  /** Aborted, with a `ClusterError` as its reason, when a server exits without having been told to. */
  readonly failure: AbortSignal
  /** Kills every process and removes the folder. */
  stop(): Promise<void>
}

export async function startCluster<Server extends LocalServer>(
  system: LocalSystem<Server>,
  { nodes = NODES_DEFAULT, settings = {}, signal }: LocalClusterOptions = {},
): Promise<LocalCluster<Server>> {
  const checked = checkSettings(settings, system.reservedSettings)
  system.findPrograms()
  const names = Array.from({ length: nodes }, (_, i) => `n${i + 1}`)
  for (let attempt = 1; ; attempt++) {
    try {
      return await launchOnce(system, names, checked, signal)
    } catch (error) {
      if (!(error instanceof BusyPortError) || attempt === START_ATTEMPTS) throw error
    }
  }
}

function checkSettings(settings: ClusterSettings, reserved: RegExp): ClusterSettings {
  return Object.fromEntries(
    Object.entries(settings).map(([spelled, value]) => {
      const name = spelled.toLowerCase()
      if (!/^[a-z][\w.-]*$/.test(name))
        throw new ClusterError(`expected the name of a server setting, got '${spelled}'`)
      if (reserved.test(name))
        throw new ClusterError(
          `the setting ${name} cannot be changed: the local cluster manages its own addresses, logins, files and logs`,
        )
      if (/[\n\r\0]/.test(value)) throw new ClusterError(`expected one line as the value of ${name}, got several`)
      return [name, value]
    }),
  )
}

async function launchOnce<Server extends LocalServer>(
  system: LocalSystem<Server>,
  names: readonly string[],
  settings: ClusterSettings,
  signal: AbortSignal | undefined,
): Promise<LocalCluster<Server>> {
  signal?.throwIfAborted()
  const supervisor = new Supervisor()
  const network = new ClusterNetwork(supervisor, names)
  const password = randomBytes(18).toString('hex')
  const failure = new AbortController()
  let isStopped = false
  const stop = async (): Promise<void> => {
    isStopped = true
    await supervisor.dispose()
  }
  const onDeath = (error: ClusterError): void => {
    if (!isStopped) failure.abort(error)
  }
  const serverOptions = async (name: string) => ({
    supervisor,
    name,
    port: await allocatePort(),
    owner: UNPRIVILEGED,
    onDeath,
  })
  // Without the supervisor, the step that is under way fails at once.
  const abandon = (): void => void supervisor.dispose().catch(() => {})
  signal?.addEventListener('abort', abandon)
  failure.signal.addEventListener('abort', abandon)
  try {
    const topology = await system.launch({ names, settings, network, password, serverOptions })
    signal?.throwIfAborted()
    failure.signal.throwIfAborted()
    return { ...topology, folder: supervisor.folder, password, network, failure: failure.signal, stop }
  } catch (error) {
    const cause = signal?.aborted ? signal.reason : failure.signal.aborted ? failure.signal.reason : error
    await stop()
    throw cause
  } finally {
    signal?.removeEventListener('abort', abandon)
    failure.signal.removeEventListener('abort', abandon)
  }
}
