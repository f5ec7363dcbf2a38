/**
 * The isolation levels, their definitions and their hierarchy.
 *
 * Sources: Adya, "Weak consistency" (1999), for read uncommitted (PL-1), read committed (PL-2), repeatable read (PL-2.99),
 * snapshot isolation (PL-SI) and serializability (PL-3); Biswas & Enea, "On the complexity of checking transactional
 * consistency" (2019), whose levels all include session order, and whose read committed forbids reading backwards within a
 * transaction; Cerone, Bernardi & Gotsman, "A framework for transactional consistency models with atomic visibility" (2015)
 * for read atomic, causal, parallel snapshot isolation and prefix; Cerone & Gotsman, "Analysing snapshot isolation" (2016)
 * for the conditions on graphs.
 */

import { type IsolationLevel, knownLevel } from './level-names.js'

export { type IsolationLevel, isolationLevels } from './level-names.js'

/** Adya's base levels ignore session order; Biswas and Enea's all include it. */
export type Definition = 'adya' | 'biswas-enea'

export type BaseLevel = Exclude<
  IsolationLevel,
  | 'repeatable-read'
  | 'strong-session-snapshot-isolation'
  | 'strong-snapshot-isolation'
  | 'strong-session-serializable'
  | 'strict-serializable'
>

/** Ordering enforced besides data dependencies. `real-time` includes session order. */
export type ExtraOrder = 'none' | 'session' | 'real-time'

export interface LevelRule {
  readonly level: IsolationLevel
  readonly definition: Definition
  readonly base: BaseLevel
  readonly order: ExtraOrder
  /** Whether predicate anti-dependencies are ignored, as at PL-2.99. */
  readonly allowsPhantoms: boolean
}

const FORMS: Partial<Record<IsolationLevel, readonly [BaseLevel, ExtraOrder]>> = {
  'repeatable-read': ['serializable', 'none'],
  'strong-session-snapshot-isolation': ['snapshot-isolation', 'session'],
  'strong-snapshot-isolation': ['snapshot-isolation', 'real-time'],
  'strong-session-serializable': ['serializable', 'session'],
  'strict-serializable': ['serializable', 'real-time'],
}

export function ruleOf(level: IsolationLevel, definition: Definition): LevelRule {
  const [base, form] = FORMS[level] ?? [level as BaseLevel, 'none']
  const order = definition === 'biswas-enea' && form === 'none' ? 'session' : form
  return { level, definition, base, order, allowsPhantoms: level === 'repeatable-read' }
}

/** Direct implications between levels, within one definition. */
const IMPLIED: Readonly<Record<IsolationLevel, readonly IsolationLevel[]>> = {
  'read-uncommitted': [],
  'read-committed': ['read-uncommitted'],
  'read-atomic': ['read-committed'],
  causal: ['read-atomic'],
  'parallel-snapshot-isolation': ['causal'],
  prefix: ['causal'],
  'snapshot-isolation': ['parallel-snapshot-isolation', 'prefix'],
  'strong-session-snapshot-isolation': ['snapshot-isolation'],
  'strong-snapshot-isolation': ['strong-session-snapshot-isolation'],
  'repeatable-read': ['read-committed'],
  serializable: ['repeatable-read', 'snapshot-isolation'],
  'strong-session-serializable': ['serializable', 'strong-session-snapshot-isolation'],
  'strict-serializable': ['strong-session-serializable', 'strong-snapshot-isolation'],
}

/**
 * Whether every history that satisfies `stronger` also satisfies `weaker`, under the same definition. Repeatable read
 * allows phantoms, so it implies no level above read committed.
 */
export function implies(stronger: IsolationLevel, weaker: IsolationLevel): boolean {
  return isAbove(knownLevel(stronger), knownLevel(weaker))
}

/** `implies` for levels that are known to be valid. */
export const isAbove = (stronger: IsolationLevel, weaker: IsolationLevel): boolean =>
  stronger === weaker || IMPLIED[stronger].some((level) => isAbove(level, weaker))

/** Like `implies`, for histories without predicate reads. Repeatable read then implies snapshot isolation too. */
export function impliesForItems(stronger: IsolationLevel, weaker: IsolationLevel): boolean {
  return isAbove(stronger, weaker) || (stronger === 'repeatable-read' && isAbove('snapshot-isolation', weaker))
}

export type Implication = typeof implies

/** Returns the hierarchy of levels for a history or its lattice. */
export function hierarchyOf({ hasPredicates = false }: { readonly hasPredicates?: boolean }): Implication {
  return hasPredicates ? isAbove : impliesForItems
}
