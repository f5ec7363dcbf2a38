/** Helpers for settings that contradict an assumption of a promise. */
import { type ConfigEntry, findEffective, noteAt } from '../files/entry.js'
import { addEntries, type ConfigPart } from './reader.js'

export const listReplicas = (parts: readonly ConfigPart[]): ConfigPart[] =>
  parts.flatMap(({ demoted }) => demoted ?? [])

export interface AgreementRule {
  /** Identifies the resource that parts share. Undefined if a part does not state one. */
  readonly keyOf: (part: ConfigPart) => string | undefined
  readonly names: readonly string[]
  /** If set, an absent setting differs from every stated value. */
  readonly countsAbsent?: boolean
  /** For example `consumers of this group`. */
  readonly groupDescription: string
  readonly promises: readonly string[]
}

/** Adds a hazard to parts that share a resource and disagree on a setting. */
export function markDisagreements(parts: readonly ConfigPart[], rule: AgreementRule): ConfigPart[] {
  const { keyOf, names, countsAbsent, groupDescription, promises } = rule
  const notes = new Map<ConfigPart, ConfigEntry>()
  for (const [key, group] of Map.groupBy(parts, (part) => keyOf(part) ?? '')) {
    if (key === '') continue
    const countValues = (name: string): number =>
      new Set(group.flatMap(({ entries }) => findEffective(entries, name)?.text ?? (countsAbsent ? '' : []))).size
    const differing = names.filter((name) => countValues(name) > 1)
    if (differing.length === 0) continue
    const hazard = `the ${groupDescription} differ in ${differing.join(' and ')}, but the model gives them all the same settings`
    for (const part of group) notes.set(part, noteAt(part, { hazard, promises }))
  }
  return parts.map((part) => (notes.has(part) ? addEntries(part, [notes.get(part)!]) : part))
}
