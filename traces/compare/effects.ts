/** Splits the effects of one step in two systems into common and one-sided parts. */
import { canonicalText, type Json } from '../../kernel/index.js'
import type { TraceStep } from '../trace.js'

export const EFFECT_PARTS = ['client', 'sent', 'changes', 'timers', 'observed', 'lost', 'synced'] as const
export type EffectPart = (typeof EFFECT_PARTS)[number]

type Lists = Pick<TraceStep, 'client' | 'sent' | 'changes' | 'timers' | 'observed'>
export type ListPart = keyof Lists

const LISTS = ['client', 'sent', 'changes', 'timers', 'observed'] as const satisfies readonly ListPart[]

/**
 * Three copies of a step, each with its share of the effects. Effects are compared by content, ignoring message ids.
 */
export interface SplitEffects {
  readonly both: TraceStep
  readonly base: TraceStep
  readonly variant: TraceStep
}

/** Expects the same event on both sides. Common effects are taken from the base. */
export function splitEffects(base: TraceStep, variant: TraceStep): SplitEffects {
  const [both, left, right] = [withoutEffects(base), withoutEffects(base), withoutEffects(variant)]
  for (const part of LISTS) {
    const common = intersectIndices<Lists[ListPart][number]>(base[part], variant[part])
    Object.assign(both, { [part]: base[part].filter((_, i) => common.base.has(i)) })
    Object.assign(left, { [part]: base[part].filter((_, i) => !common.base.has(i)) })
    Object.assign(right, { [part]: variant[part].filter((_, i) => !common.variant.has(i)) })
  }
  const hasSameLosses = base.lost.length === variant.lost.length
  Object.assign(hasSameLosses ? both : left, { lost: base.lost })
  if (!hasSameLosses) Object.assign(right, { lost: variant.lost })
  const isSyncedAlike = base.synced === variant.synced
  if (base.synced) Object.assign(isSyncedAlike ? both : left, { synced: true })
  if (variant.synced && !isSyncedAlike) Object.assign(right, { synced: true })
  return { both, base: left, variant: right }
}

/** Returns the kinds of effects that differ, client-visible ones first. */
export function differingParts(base: TraceStep, variant: TraceStep): EffectPart[] {
  const { base: left, variant: right } = splitEffects(base, variant)
  return EFFECT_PARTS.filter((part) => hasPart(left, part) || hasPart(right, part))
}

function hasPart(step: TraceStep, part: EffectPart): boolean {
  return part === 'synced' ? step.synced === true : step[part].length > 0
}

export function withoutEffects({ synced: _, ...step }: TraceStep): TraceStep {
  return { ...step, client: [], sent: [], changes: [], timers: [], observed: [], lost: [] }
}

/** Returns the indices of the multiset intersection in each list. */
function intersectIndices<T>(base: readonly T[], variant: readonly T[]): { base: Set<number>; variant: Set<number> } {
  const left = new Map<string, number[]>()
  for (const [i, item] of base.entries()) left.set(contentOf(item), [...(left.get(contentOf(item)) ?? []), i])
  const found = { base: new Set<number>(), variant: new Set<number>() }
  for (const [i, item] of variant.entries()) {
    const at = left.get(contentOf(item))?.shift()
    if (at === undefined) continue
    found.base.add(at)
    found.variant.add(i)
  }
  return found
}

/** Ignores message ids, which depend on the order of sending. */
function contentOf(item: unknown): string {
  const { id: _, copyOf: __, ...content } = item as { readonly id?: string; readonly copyOf?: string }
  return canonicalText(content as Json)
}
