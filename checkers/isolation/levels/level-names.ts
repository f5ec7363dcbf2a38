/**
 * The names of the isolation levels, and the aliases and anomaly names that stand for them.
 *
 * Sources: Adya, "Weak consistency" (1999), for PL-1 to PL-3; Kingsbury & Alvaro, "Elle" (2020), for the rest.
 * Conflict, view and one-copy serializability coincide here, because histories record reads and writes but not the
 * full version order.
 */
import { ArgumentError, knownName, normalizeName } from '../../../kernel/base/index.js'
import { consistencyLevels } from '../../consistency-levels.js'

/** All levels, each listed after the levels it implies. */
export const isolationLevels = [
  'read-uncommitted',
  'read-committed',
  'read-atomic',
  'causal',
  'parallel-snapshot-isolation',
  'prefix',
  'snapshot-isolation',
  'strong-session-snapshot-isolation',
  'strong-snapshot-isolation',
  'repeatable-read',
  'serializable',
  'strong-session-serializable',
  'strict-serializable',
] as const
export type IsolationLevel = (typeof isolationLevels)[number]

const ALIASES: Readonly<Record<string, IsolationLevel>> = {
  'pl-1': 'read-uncommitted',
  'pl-2': 'read-committed',
  'pl-2+': 'parallel-snapshot-isolation',
  'consistent-view': 'parallel-snapshot-isolation',
  'causal-cerone': 'causal',
  'pl-si': 'snapshot-isolation',
  'pl-2.99': 'repeatable-read',
  'pl-3': 'serializable',
  'conflict-serializable': 'serializable',
  'view-serializable': 'serializable',
  '1sr': 'serializable',
  'session-serializable': 'strong-session-serializable',
  'strong-session-pl-3': 'strong-session-serializable',
  'strong-session-pl-si': 'strong-session-snapshot-isolation',
  'strong-pl-si': 'strong-snapshot-isolation',
  'strong-pl-3': 'strict-serializable',
  'strong-serializable': 'strict-serializable',
  'pl-ss': 'strict-serializable',
}

/** Unsupported levels, each with its nearest weaker and stronger supported level. */
const UNSUPPORTED: Readonly<Record<string, readonly [weaker: IsolationLevel, stronger: IsolationLevel]>> = {
  'strong-session-read-uncommitted': ['read-uncommitted', 'strong-session-snapshot-isolation'],
  'strong-read-uncommitted': ['read-uncommitted', 'strong-snapshot-isolation'],
  'strong-session-read-committed': ['read-committed', 'strong-session-snapshot-isolation'],
  'strong-read-committed': ['read-committed', 'strong-snapshot-isolation'],
  'monotonic-atomic-view': ['read-committed', 'read-atomic'],
  'cursor-stability': ['read-committed', 'parallel-snapshot-isolation'],
  'monotonic-view': ['read-committed', 'parallel-snapshot-isolation'],
  'monotonic-snapshot-read': ['read-committed', 'snapshot-isolation'],
  rola: ['read-atomic', 'parallel-snapshot-isolation'],
  'update-atomic': ['read-atomic', 'parallel-snapshot-isolation'],
  'forward-consistent-view': ['parallel-snapshot-isolation', 'snapshot-isolation'],
  'update-serializable': ['parallel-snapshot-isolation', 'serializable'],
}

const UNSUPPORTED_ALIASES: Readonly<Record<string, string>> = {
  'strong-session-pl-1': 'strong-session-read-uncommitted',
  'strong-pl-1': 'strong-read-uncommitted',
  'strong-session-pl-2': 'strong-session-read-committed',
  'strong-pl-2': 'strong-read-committed',
  'pl-cs': 'cursor-stability',
  'pl-2l': 'monotonic-view',
  'pl-msr': 'monotonic-snapshot-read',
  'pl-fcv': 'forward-consistent-view',
  'pl-3u': 'update-serializable',
}

/** The weakest level that forbids every variant of each anomaly. */
const FORBIDDING: Readonly<Record<string, IsolationLevel>> = {
  'unwritten-read': 'read-uncommitted',
  'duplicate-elements': 'read-uncommitted',
  'cyclic-versions': 'read-uncommitted',
  g0: 'read-uncommitted',
  g1: 'read-committed',
  g1a: 'read-committed',
  g1b: 'read-committed',
  g1c: 'read-committed',
  'future-read': 'read-committed',
  'incompatible-order': 'read-committed',
  'torn-append': 'read-committed',
  'dirty-update': 'read-committed',
  internal: 'read-atomic',
  'lost-update': 'parallel-snapshot-isolation',
  'g-single': 'parallel-snapshot-isolation',
  'long-fork': 'prefix',
  'g-nonadjacent': 'snapshot-isolation',
  'g-si': 'snapshot-isolation',
  gsi: 'snapshot-isolation',
  'write-skew': 'repeatable-read',
  'g2-item': 'repeatable-read',
  g2: 'serializable',
  'duplicate-rows': 'read-uncommitted',
  'predicate-mismatch': 'read-uncommitted',
  'predicate-read-miss': 'read-committed',
  'phantom-read': 'parallel-snapshot-isolation',
  'phantom-skew': 'serializable',
}

const FORMS = {
  '-process': ['strong-session-snapshot-isolation', 'strong-session-serializable'],
  '-realtime': ['strong-snapshot-isolation', 'strict-serializable'],
} as const

/** Resolves an alias (`PL-3`, `:conflict-serializable`) or an anomaly (`G-single-item`) to a level, ignoring case. */
export function levelNamed(name: string): IsolationLevel | undefined {
  const normalized = normalizeName(name)
  const own = isolationLevels.find((level) => level === normalized)
  return own ?? (Object.hasOwn(ALIASES, normalized) ? ALIASES[normalized] : levelForbidding(normalized))
}

/** Returns the nearest supported alternatives to a known but unsupported level. */
export function levelsNear(
  name: string,
): { readonly weaker: IsolationLevel; readonly stronger: IsolationLevel } | undefined {
  const normalized = normalizeName(name)
  const known = Object.hasOwn(UNSUPPORTED_ALIASES, normalized) ? UNSUPPORTED_ALIASES[normalized]! : normalized
  if (!Object.hasOwn(UNSUPPORTED, known)) return undefined
  const [weaker, stronger] = UNSUPPORTED[known]!
  return { weaker, stronger }
}

/**
 * Resolves a caller's name for a level. The decision procedures take any other text for a level that forbids nothing.
 * @throws UsageError for an unknown or unsupported level
 */
export function knownLevel(given: unknown): IsolationLevel {
  return knownName('isolation level', given, isolationLevels, (name) => {
    const near = levelsNear(name)
    if (near === undefined) return levelNamed(name) ?? refuseConsistencyLevel(name)
    throw new ArgumentError(
      `expected an isolation level that is judged, got ${name}, which lies between ${near.weaker} and ${near.stronger}: check one of these`,
    )
  })
}

/** The nearest isolation level would be wrong advice for such a name: `linearizable` is nearest to `serializable`. */
function refuseConsistencyLevel(name: string): undefined {
  const level = consistencyLevels.find((each) => each === normalizeName(name))
  if (level === undefined) return undefined
  const checker =
    level === 'linearizable' || level === 'sequential' ? `${level}(register())` : `consistency('${level}')`
  throw new ArgumentError(
    `expected an isolation level of transactions, got '${name}', which is a consistency level of single operations: use ${checker}.check(history)`,
  )
}

/** Resolves Elle's anomaly names, including the suffixes `-item`, `-process` and `-realtime`. */
function levelForbidding(normalized: string): IsolationLevel | undefined {
  const [, long, form] = /^(.*?)(-process|-realtime)?$/.exec(normalized)!
  const base = Object.hasOwn(FORBIDDING, long!) ? long! : long!.replace(/-item$/, '')
  if (!Object.hasOwn(FORBIDDING, base)) return undefined
  if (form === undefined) return FORBIDDING[base]
  if (!base.startsWith('g')) return undefined
  return FORMS[form as keyof typeof FORMS][base.startsWith('g2') ? 1 : 0]
}
