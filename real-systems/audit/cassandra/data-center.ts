/** Checks the assumption that clients use the first data center of the keyspace. */
import { type ConfigEntry, findEffective, noteAt, renameEntry, toDottedName } from '../files/entry.js'
import { replication } from './replicas.js'

const LOCAL_DATA_CENTER = 'local-datacenter'

export const readLocalDataCenter = (entries: readonly ConfigEntry[]): ConfigEntry[] =>
  entries
    .filter(({ name }) => /(cassandra|datastax).*\.local\.?data\.?center$/.test(toDottedName(name)))
    .map((entry) => renameEntry(entry, LOCAL_DATA_CENTER))

/** Another data center matters only if its replica count differs and a request waits for local replicas. */
export function checkDataCenter(entries: readonly ConfigEntry[]): ConfigEntry[] {
  const local = findEffective(entries, LOCAL_DATA_CENTER)
  const centers = (replication.read(findEffective(entries, 'replication')?.text ?? '') ?? '')
    .split(', ')
    .map((center) => center.split(': '))
  const isLocal = (side: string): boolean =>
    /^(local|each)/i.test(findEffective(entries, `consistency.${side}`)?.text ?? 'LOCAL_ONE')
  if (local === undefined || centers[0]!.length < 2 || !(isLocal('read') || isLocal('write'))) return []
  const copies = centers.find(([name]) => name === local.text)?.[1]
  if (copies === centers[0]![1] || (/[${]/.test(local.text) && centers.every(([, n]) => n === centers[0]![1])))
    return []
  return [
    noteAt(local, {
      unsupported: `the model uses the ${centers[0]![1]} replicas of the keyspace's first data center, but the client's has ${copies ?? 'none that are known'}: list the client's data center first with --assume replication=…`,
      promises: ['survives-one', 'survives-all', 'reads-last-write', 'monotonic-reads'],
    }),
  ]
}
