/** Settings that Patroni, the operators and Bitnami's image derive from their own options. */

import type { DeployedServer } from '../deploy/server.js'
import {
  type ConfigEntry,
  deriveEntry,
  isEnabledText,
  noteAt,
  PRECEDENCE,
  productDefaults,
  renameEntry,
  withRank,
} from '../files/entry.js'
import { applyFallbacks, PLACEHOLDER } from '../files/text.js'
import { childNode, nodeToEntry, selectNode, selectText } from '../files/tree.js'
import type { DeploymentPlatform } from '../subject.js'

const STANDBY_NAMES = 'synchronous_standby_names'

const waitFor = (entry: ConfigEntry, count: string, method = 'FIRST'): ConfigEntry => ({
  ...deriveEntry(entry, STANDBY_NAMES, applyFallbacks(count) === '0' ? '' : `${method} ${count} (*)`),
  rank: PRECEDENCE.env,
})

/** Where each manager reads Patroni's dynamic configuration, and then PostgreSQL's parameters, in ascending precedence. */
const PATHS: Readonly<Partial<Record<DeploymentPlatform, readonly [patroni: string, ...parameters: string[]]>>> = {
  'cloudnative-pg': ['none.', 'postgresql.parameters.'],
  zalando: ['patroni.', 'postgresql.parameters.'],
  crunchy: [
    'patroni.dynamicConfiguration.',
    'patroni.dynamicConfiguration.postgresql.parameters.',
    'config.parameters.',
  ],
  patroni: ['bootstrap.dcs.', 'bootstrap.dcs.postgresql.parameters.', 'postgresql.parameters.'],
}

/** Reads the parameters of a cluster manager. Those in other places stay unread. */
export function readManaged(
  server: DeployedServer,
  platform: DeploymentPlatform,
  pairs: readonly ConfigEntry[],
): ConfigEntry[] {
  const [dynamic, ...paths] = PATHS[platform]!
  const below = (path: string): ConfigEntry[] =>
    pairs.filter(({ name, written }) => name === path + written).map((pair) => renameEntry(pair, pair.written!))
  const parameters = paths
    .flatMap((path, i) => withRank(below(path), i + 1 - paths.length))
    .map((entry) => ({ ...entry, text: entry.text.replace(/^'(.*)'$/, '$1') }))
  if (platform === 'cloudnative-pg') return [...parameters, ...readCloudNativePg(server)]
  // The output of patronictl show-config is the dynamic configuration itself.
  const isDynamic = platform === 'patroni' && !pairs.some(({ name }) => /^(scope$|bootstrap\.|restapi\.)/.test(name))
  const mode = readPatroniMode(below(isDynamic ? '' : dynamic))
  const misplaced = pairs
    .filter(({ written, line }) => written === 'synchronous_mode' && line !== mode[0]?.line)
    .map((pair) => ({
      ...pair,
      remark: `synchronous_mode has no effect here: it belongs directly under ${dynamic.slice(0, -1)}`,
    }))
  // Without its synchronous mode, Patroni promotes any standby that it can reach. It usually has more than one.
  const defaults = mode.some(({ isIgnored }) => !isIgnored) ? {} : { 'failover.candidates': 'reachable', standbys: 2 }
  const fixed = { wal_level: platform === 'crunchy' ? 'logical' : 'replica', max_wal_senders: 10, hot_standby: 'on' }
  return [...productDefaults(server, 'Patroni', { ...fixed, ...defaults }), ...parameters, ...mode, ...misplaced]
}

function readPatroniMode(pairs: readonly ConfigEntry[]): ConfigEntry[] {
  const find = (key: string): ConfigEntry | undefined => pairs.findLast(({ name }) => name === key)
  const mode = find('synchronous_mode')
  if (mode === undefined) return []
  if (PLACEHOLDER.test(mode.text)) return [deriveEntry(mode, STANDBY_NAMES, mode.text)]
  if (!isEnabledText(mode.text) && mode.text !== 'quorum') return [{ ...mode, isIgnored: true }]
  const entry = waitFor(mode, find('synchronous_node_count')?.text ?? '1', mode.text === 'quorum' ? 'ANY' : 'FIRST')
  return [
    isEnabledText(find('synchronous_mode_strict')?.text)
      ? entry
      : {
          ...entry,
          assumption:
            'no failover is forced while Patroni, without synchronous_mode_strict, runs with no synchronous standby',
        },
  ]
}

function readCloudNativePg(server: DeployedServer): ConfigEntry[] {
  const spec = server.root
  const synchronous = selectNode(spec, 'postgresql.synchronous')
  const count = selectNode(synchronous, 'number') ?? selectNode(spec, 'maxSyncReplicas')
  // The deprecated annotation overrides the spec.
  const quorum =
    childNode(selectNode(server.resource, 'metadata.annotations'), 'alpha.cnpg.io/failoverQuorum') ??
    selectNode(synchronous, 'failoverQuorum')
  const candidates = synchronous && /^(true|t|1)$/i.test(quorum?.text ?? '') ? 'all' : 'reachable'
  const defaults = [
    ...productDefaults(server, 'CloudNativePG', { wal_level: 'logical', 'failover.candidates': 'reachable' }),
    ...(quorum ? [deriveEntry(nodeToEntry(quorum), 'failover.candidates', candidates)] : []),
  ]
  const external = selectNode(synchronous, 'standbyNamesPre', 'standbyNamesPost')
  const hazard = 'a standby outside the cluster may acknowledge a commit, but is never promoted'
  if (external) defaults.push(noteAt(external, { hazard, promises: ['survives-failover'] }))
  if (count?.text === undefined || count.text === '0') return defaults
  // With the older minSyncReplicas, the operator also lowers the count to the number of ready standbys.
  const mayDegrade = synchronous === undefined || selectText(synchronous, 'dataDurability') === 'preferred'
  const unsupported =
    'CloudNativePG stops waiting for standbys that are down, which is not modelled: use postgresql.synchronous with dataDurability: required'
  return [
    ...defaults,
    waitFor(nodeToEntry(count), count.text, selectText(synchronous, 'method')?.toUpperCase() ?? 'ANY'),
    ...(mayDegrade ? [noteAt(count, { unsupported, promises: ['survives-failover'] })] : []),
  ]
}

/** The official image ignores these variables. */
export function readBitnamiPostgresql({ env, product }: DeployedServer): ConfigEntry[] {
  const read = (variable: string, name: string): ConfigEntry[] =>
    env.filter(({ key }) => key.replace(/^POSTGRES(QL)?_/, '') === variable).map((node) => nodeToEntry(node, name))
  const count = read('NUM_SYNCHRONOUS_REPLICAS', '').map((entry) => waitFor(entry, entry.text))
  // The commit mode is applied only together with synchronous replicas.
  const synchronous = [...read('SYNCHRONOUS_COMMIT_MODE', 'synchronous_commit'), ...count].map((entry) => ({
    ...entry,
    isIgnored: !count.at(-1)?.text,
  }))
  const entries = [...read('FSYNC', 'fsync'), ...read('WAL_LEVEL', 'wal_level'), ...synchronous]
  return product.includes('bitnami') ? withRank(entries, PRECEDENCE.env) : []
}
