/** Finds managed servers in Terraform resources, and the features that replace an engine's own storage or replication. */
import { type ConfigEntry, noteAt } from '../files/entry.js'
import { flattenTree, nodeToText, selectNode, selectText, walkNodes } from '../files/tree.js'
import type { DeploymentPlatform } from '../subject.js'
import { type DeployedServer, describeDocument, type ServerProfile } from './server.js'
import { type DocumentUnit, missingConfigNote } from './unit.js'

const VERSION_KEYS =
  /^(engine_version|kafka_versions?(\.0)?|database_version|redis_version|(parameter_group_name\.)?family)$/
const STANDBY_KEYS = ['multi_az', 'db_cluster_instance_class', 'settings.availability_type', 'availability_type']
/** Attributes that hold settings, or refer to a resource that does. */
const SETTINGS =
  /^(\w*parameters|\w*server_properties|\w*parameter_group_name|configuration_arn|configuration_info\.arn|database_flags)$|dynamic (parameter|database_flags)\.for_each$/

export function findManagedServers({ root, kind, name }: DocumentUnit, profile: ServerProfile): DeployedServer[] {
  const engine =
    selectText(root, 'engine', 'family', 'database_version', 'parameter_group_name.family')?.toLowerCase() ?? ''
  const product = selectNode(root, 'kafka_version') ? 'kafka' : engine.replace(/^aurora-|_?\d.*$/g, '')
  const isServer = /^module$|(db|database)_instance$|_cluster$|(parameter|replication)_group$/.test(kind)
  if (!profile.kinds.test(kind) && !(isServer && profile.product.test(product))) return []
  const pairs = flattenTree(root).filter((pair) => !/(^|\.)tags\./.test(pair.name))
  const versions = pairs.filter((pair) => VERSION_KEYS.test(pair.name) && /^[^$]*\d[^$]*$/.test(pair.text))
  const external = pairs.filter(({ name: path, text }) => {
    if (!SETTINGS.test(path) || text === '' || text.startsWith('default.')) return false
    // A module with a family creates the parameter group that it names.
    if (path.endsWith('_name')) return !selectNode(root, 'family', 'parameters', 'parameter_group_family')
    return path.endsWith('arn') || /^[ \t]*\$\{/m.test(text)
  })
  const assumption = "variables have the values in these files, and the provider's defaults are the ones shown"
  const properties = walkNodes(root).filter(({ key, text }) => text && key.endsWith('server_properties'))
  const server = {
    ...describeDocument(root, name, 'terraform'),
    product: `${kind} ${engine}`,
    tag: versions.find((pair) => !pair.name.endsWith('family')) ?? versions[0],
    pairs: pairs.filter((pair) => !pair.name.endsWith('server_properties')),
    texts: properties.map(nodeToText),
    notes: [
      noteAt(root, { assumption }),
      ...external.map((pair) => missingConfigNote(pair, `what ${pair.written} refers to`)),
    ],
  }
  return [server]
}

export const databasePlatform = ({ platform, root }: DeployedServer): DeploymentPlatform =>
  platform === 'terraform' && selectNode(root, 'engine', 'family') ? 'rds' : platform

export function managedServiceNotes(server: DeployedServer, failoverPromises: readonly string[]): ConfigEntry[] {
  if (server.platform !== 'terraform') return []
  if (server.product.includes('aurora'))
    return [noteAt(server, { unsupported: "Aurora's shared storage is not modelled" })]
  const standby = selectNode(server.root, ...STANDBY_KEYS)
  if (standby === undefined || /^(false|ZONAL)$/.test(standby.text ?? 'false')) return []
  const unsupported = "the provider's own replication between zones is not modelled"
  return [noteAt(standby, { unsupported, promises: failoverPromises })]
}
