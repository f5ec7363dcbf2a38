/** Records a history on a cluster that exists only for the run. */

import { UsageError, unknownName, warn } from '../../../runner/platform/index.js'
import { stopControl } from '../../../runner/workers/index.js'
import {
  type ClusterError,
  hostList,
  LOCAL_ETCD,
  LOCAL_POSTGRESQL,
  LOCAL_REDIS,
  type LocalCluster,
  type LocalClusterOptions,
  type LocalSystem,
  NODES_DEFAULT,
  startCluster,
  synchronousSettings,
} from '../../servers/index.js'
import type { Adapter } from '../adapter.js'
import { databaseAdapter } from '../databases/index.js'
import type { RecordFlags } from '../options.js'
import type { RecordingPlan } from '../plan.js'
import { type RecorderHooks, recordToFile } from '../recorder.js'
import type { InjectedFault, RecordingSummary } from '../result.js'
import { createLocalAdapter } from './local-adapter.js'
import { NEMESIS_NAMES } from './nemeses.js'

const SYSTEMS: Readonly<Record<string, LocalSystem>> = {
  postgresql: LOCAL_POSTGRESQL,
  redis: LOCAL_REDIS,
  etcd: LOCAL_ETCD,
}
const ALIASES = new Map([
  ['postgres', 'postgresql'],
  ['pg', 'postgresql'],
])

/** @param plan validates the flags against an adapter, and connects to nothing */
export async function recordLocally(
  given: string,
  flags: RecordFlags,
  hooks: RecorderHooks,
  plan: (adapter: Adapter) => RecordingPlan,
): Promise<RecordingSummary> {
  const name = ALIASES.get(given.toLowerCase()) ?? given.toLowerCase()
  if (!Object.hasOwn(SYSTEMS, name)) throw unknownName('system', given, Object.keys(SYSTEMS), { where: 'for --local' })
  const system = SYSTEMS[name]!
  const options = clusterOptions(name, flags)
  // Mistakes in the flags and a missing driver are reported before any server starts.
  const { system: title, workload, seed, clients } = plan(unconnectedAdapter(name, flags))
  hooks.onClusterStart?.(title)
  const cluster = await startUnlessInterrupted(system, options)
  if (cluster === undefined) {
    const nothing = { namespace: '', ok: 0, failed: 0, indeterminate: 0, seconds: 0, faults: {} }
    return { system: title, workload, seed, clients, ...nothing, cleanedUp: true, stopped: 'interrupted' }
  }
  try {
    const injected: InjectedFault[] = []
    const adapter = createLocalAdapter(system, cluster, flags, injected)
    const summary = await recordToFile(adapter, plan(adapter), { ...hooks, signal: reportFailure(cluster) })
    const { version, layout, settings } = cluster
    return { ...summary, cluster: { version, layout, settings, injected } }
  } finally {
    await cluster.stop()
  }
}

function clusterOptions(name: string, flags: RecordFlags): LocalClusterOptions {
  const { nodes = NODES_DEFAULT, serverSettings, syncReplication, nemesis = [], readFrom = 'primary' } = flags
  if (syncReplication && name !== 'postgresql') {
    const reason =
      name === 'etcd' ? 'always commits on a majority' : 'has none; the setting min-replicas-to-write limits the loss'
    throw new UsageError(`expected no --sync-replication for ${name}, which ${reason}`)
  }
  const needsPeers = [
    syncReplication && '--sync-replication',
    nemesis.includes('partition') && '--nemesis partition',
    /^(replica|standby|secondary)$/i.test(readFrom) && '--read-from replica',
  ].find(Boolean)
  if (needsPeers && nodes === 1) throw new UsageError(`expected at least 2 nodes for ${needsPeers}, got 1`)
  return { nodes, settings: { ...(syncReplication ? synchronousSettings(nodes) : {}), ...serverSettings } }
}

/** An adapter for validation only. Its addresses are placeholders, and none of its hooks is called. */
const unconnectedAdapter = (name: string, flags: RecordFlags): Adapter => ({
  ...databaseAdapter(`${name}://${hostList([1, 2])}`, flags),
  faults: Object.fromEntries(NEMESIS_NAMES.map((fault) => [fault, { start() {}, stop() {} }])),
})

async function startUnlessInterrupted(
  system: LocalSystem,
  options: LocalClusterOptions,
): Promise<LocalCluster | undefined> {
  const stop = stopControl(undefined, 0)
  const interruption = new AbortController()
  void stop.promise.then(() => interruption.abort())
  try {
    return await startCluster(system, { ...options, signal: interruption.signal })
  } catch (error) {
    if (interruption.signal.aborted) return undefined
    throw error
  } finally {
    stop.release()
  }
}

/** Warns with the log of a server that dies. The signal's reason is one line, for the verdict. */
function reportFailure({ failure }: LocalCluster): AbortSignal {
  const controller = new AbortController()
  failure.addEventListener('abort', () => {
    const { message, summary } = failure.reason as ClusterError
    warn(message)
    controller.abort(summary)
  })
  return controller.signal
}
