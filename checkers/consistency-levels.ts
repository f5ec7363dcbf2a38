/**
 * Consistency levels of single reads and writes, from linearizable down to the four session guarantees.
 *
 * Sources: Herlihy & Wing (1990) for linearizable; Lamport (1979) for sequential; Bouajjani, Enea, Guerraoui & Hamza, "On
 * verifying causal consistency" (2017), for causal, in the form in which all clients agree on one order of writes (causal
 * convergence); Terry et al., "Session guarantees for weakly consistent replicated data" (1994); Viotti & Vukolić,
 * "Consistency in non-transactional distributed storage systems" (2016), for the hierarchy.
 */
import { knownName, normalizeName } from '../kernel/base/index.js'
import type { SessionGuarantee } from './session-guarantees/index.js'

/** All levels, each listed after the levels it implies. */
export const consistencyLevels = [
  'writes-follow-reads',
  'monotonic-writes',
  'monotonic-reads',
  'read-your-writes',
  'causal',
  'sequential',
  'linearizable',
] as const satisfies readonly ('causal' | 'sequential' | 'linearizable' | SessionGuarantee)[]
export type ConsistencyLevel = (typeof consistencyLevels)[number]

const IMPLIED: Readonly<Record<ConsistencyLevel, readonly ConsistencyLevel[]>> = {
  'writes-follow-reads': [],
  'monotonic-writes': [],
  'monotonic-reads': [],
  'read-your-writes': [],
  causal: ['writes-follow-reads', 'monotonic-writes', 'monotonic-reads', 'read-your-writes'],
  sequential: ['causal'],
  linearizable: ['sequential'],
}

/** Resolves a caller's name for a level. Throws `UsageError` for an unknown one. */
export const knownConsistencyLevel = (given: unknown): ConsistencyLevel =>
  knownName('consistency level', given, consistencyLevels, normalizeName)

/** Whether every history that satisfies `stronger` also satisfies `weaker`. */
export function impliesConsistency(stronger: ConsistencyLevel, weaker: ConsistencyLevel): boolean {
  const [from, to] = [knownConsistencyLevel(stronger), knownConsistencyLevel(weaker)]
  return from === to || IMPLIED[from].some((level) => impliesConsistency(level, to))
}
