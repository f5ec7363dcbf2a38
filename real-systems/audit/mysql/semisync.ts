/** Checks the files against the assumptions of semisynchronous replication: loaded plugins, and replicas that acknowledge. */
import { type ConfigEntry, findEffective, isEnabledText, noteAt, sortByRank } from '../files/entry.js'
import { listReplicas } from '../reading/hazards.js'
import type { ConfigPart } from '../reading/reader.js'
import { MARIADB_ASSUMPTION } from './settings.js'

export const FAILOVER = ['survives-failover', 'reads-survive']
const SOURCE_ENABLED = ['rpl_semi_sync_source_enabled', 'rpl_semi_sync_master_enabled']
const REPLICA_ENABLED = ['rpl_semi_sync_replica_enabled', 'rpl_semi_sync_slave_enabled']

/** The plugins of each role, with the new and the old name. Each defines only the variables with its own name. */
const PLUGINS = { source: ['source', 'master'], replica: ['replica', 'slave'] } as const

const pluginOf = ({ name }: ConfigEntry): string => /^rpl_semi_sync_([a-z]+)_/.exec(name)?.[1] ?? ''
/** Output and SQL come from a running server, which accepts only the variables of loaded plugins. */
const isFromServer = ({ syntax }: ConfigEntry): boolean => syntax === 'output' || syntax === 'sql'

function listLoaded(entries: readonly ConfigEntry[]): string[] {
  const options = sortByRank(entries.filter(({ name }) => /^plugin_load(_add)?$/.test(name)))
  // plugin-load replaces the list so far, and plugin-load-add extends it.
  const start = options.findLastIndex(({ name }) => name === 'plugin_load')
  return [
    ...options
      .slice(Math.max(0, start))
      .flatMap(({ text }) => [...text.matchAll(/semi_?sync_([a-z]+)/g)].map((match) => match[1]!)),
    ...entries.filter(isFromServer).map(pluginOf),
  ]
}

/** Returns a hazard if an option of the role has no plugin that defines it, and an assumption if that is unknown. */
function checkPlugin(all: readonly ConfigEntry[], role: keyof typeof PLUGINS, isDeployed: boolean): ConfigEntry[] {
  if (all.some(({ assumption }) => assumption === MARIADB_ASSUMPTION)) return []
  const entries = all.filter(({ isIgnored, file, defaultOf }) => !isIgnored && file !== '' && !defaultOf)
  const plugins: readonly string[] = PLUGINS[role]
  const loaded = listLoaded(entries).filter((plugin) => plugins.includes(plugin))
  // A portable file sets an option under both names, of which one is ignored.
  const settings = Map.groupBy(
    entries.filter((entry) => plugins.includes(pluginOf(entry))),
    ({ name }) => name.replace(/source|master|replica|slave/g, ''),
  )
  const orphans = [...settings.values()].filter((group) => !group.some((entry) => loaded.includes(pluginOf(entry))))
  const orphan = orphans[0]?.[0]
  if (orphan === undefined) return []
  const isLoose = orphans.every((group) => group.every(({ name, written = name }) => /^(--)?loose/i.test(written)))
  // A server that starts with a strict option has the plugin, perhaps from an earlier INSTALL PLUGIN.
  if (!isLoose && !isDeployed && loaded.length === 0)
    return [noteAt(orphan, { assumption: 'the semisynchronous plugin is installed', promises: FAILOVER })]
  const effect = isLoose ? 'ignores its loose- options' : 'refuses to start'
  const hazard = `no file loads the plugin semisync_${pluginOf(orphan)}, without which mysqld ${effect}: load it with plugin-load-add, or pass the output of SHOW GLOBAL VARIABLES`
  return [noteAt(orphan, { hazard, promises: FAILOVER })]
}

const isDeployed = (part: ConfigPart | undefined): boolean =>
  part?.platform !== undefined && part.platform !== 'rds' && part.platform !== 'terraform'

export function checkSemisync(entries: readonly ConfigEntry[], parts: readonly ConfigPart[]): ConfigEntry[] {
  if (!entries.some(({ name, text }) => SOURCE_ENABLED.includes(name) && !/^(off|false|0)$/i.test(text))) return []
  const replicas = listReplicas(parts)
  // A script does not say on which replica it runs.
  const scripts = [...parts, ...replicas].flatMap((part) => (part.role === 'overlay' ? part.entries : []))
  const ofReplicas = replicas
    .filter(({ role }) => role === 'server')
    .flatMap((replica) => {
      const own = [...replica.entries, ...scripts]
      const enabled = findEffective(own, ...REPLICA_ENABLED)
      if (isEnabledText(enabled?.text)) return checkPlugin(own, 'replica', isDeployed(replica))
      const hazard = `a replica does not set ${enabled?.name ?? REPLICA_ENABLED[0]}=ON, so it acknowledges nothing`
      return [noteAt(enabled ?? replica, { hazard, promises: FAILOVER })]
    })
  return [...checkPlugin(entries, 'source', isDeployed(parts[0])), ...ofReplicas]
}
