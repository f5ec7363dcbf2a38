/** Redis settings that contradict an assumption: eviction, and replicas that are never promoted. */
import { type ConfigEntry, findEffective, noteAt } from '../files/entry.js'
import { listReplicas } from '../reading/hazards.js'
import type { ConfigPart } from '../reading/reader.js'

const PRIORITY = ['replica-priority', 'slave-priority']

/** A value that is a variable may be anything, so only the harmless values are listed. */
export function findEviction(entries: readonly ConfigEntry[]): ConfigEntry[] {
  const [limit, policy] = [findEffective(entries, 'maxmemory'), findEffective(entries, 'maxmemory-policy')]
  if (policy === undefined || /^(noeviction)?$/i.test(policy.text)) return []
  if (limit === undefined || /^(0+[kmg]?b?)?$/i.test(limit.text))
    return [noteAt(policy, { remark: 'maxmemory-policy evicts no key as long as maxmemory is not set' })]
  return [
    noteAt(policy, {
      hazard: 'this maxmemory-policy may evict acknowledged keys once maxmemory is reached: use noeviction',
      promises: ['survives-restart', 'survives-failover'],
    }),
  ]
}

/** Without the replicas' files, the server's own configuration stands for theirs. */
export function findUnpromotable(entries: readonly ConfigEntry[], parts: readonly ConfigPart[]): ConfigEntry[] {
  const replicas = listReplicas(parts).map((part) => part.entries)
  const priorities = (replicas.length > 0 ? replicas : [entries]).map((own) => findEffective(own, ...PRIORITY))
  if (!priorities.every((priority) => priority?.text === '0')) return []
  return [
    noteAt(priorities[0]!, {
      hazard: `${priorities[0]!.name} 0 rules out promotion, and the files show no replica with another priority`,
      promises: ['survives-failover', 'fails-over'],
    }),
  ]
}
