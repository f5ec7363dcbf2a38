/** Explains why a client of an open workload does nothing, although some of its options could be invoked. */
import { requiresProgress } from '../../../kernel/base/property-kinds/index.js'
import { catchModelError, ModelError, type Run } from '../../../kernel/index.js'
import { buildCluster } from '../../../kernel/system/index.js'
import { isBlocked } from '../../../kernel/system/workload/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { ExplanationSentence } from '../../../traces/explanation/index.js'

/** `run` has a listed workload. No step of it shows the option that a client is still waiting to invoke. */
export function blockedClientSentences({ system, last }: Run, property: AnyProperty): ExplanationSentence[] {
  const { protocol, config, configName, clients, nodes, isWorkloadReplaced } = system.cluster
  if (!isWorkloadReplaced || !requiresProgress(property)) return []
  const blocked = clients
    .flatMap((_, client) => system.nextEntryOf(last, client)?.options ?? [])
    .filter((operation) => isBlocked(system, last, operation))
  if (blocked.length === 0) return []
  const declared = catchModelError(() => buildCluster(protocol, { config: configName ?? config }))
  if (declared instanceof ModelError || !declared.isOpen) return []
  return blocked.map(({ client, f, nodes: targets }) => {
    const names = targets.map((node) => nodes[node]!.id).join(' or ')
    return { parts: [`In this workload, client${client + 1} invokes ${f} next, and waits for ${names} to take it.`] }
  })
}
