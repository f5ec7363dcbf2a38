/** Finds the strongest isolation or consistency levels that hold among checked or expected properties. */

import { consistencyLevels, impliesConsistency } from '../../../checkers/consistency/index.js'
import { isAbove, isolationLevels } from '../../../checkers/isolation/levels/index.js'
import { isHistoryProperty } from '../../../kernel/base/property-kinds/index.js'

export type LatticeName = 'isolation' | 'consistency'

export interface Strongest {
  readonly lattice: LatticeName
  /** The maximal levels that hold; empty if no checked level holds. */
  readonly levels: readonly string[]
}

interface Named {
  readonly name: string
  readonly kind: string
}

interface Level extends Named {
  readonly holds: boolean
}

/** Returns the properties that are levels of a lattice, or none if there are fewer than two. */
export function levelsAmong<P extends Named>(properties: readonly P[]): readonly P[] {
  return checkedLevels(properties)?.asked ?? []
}

function checkedLevels<P extends Named>(properties: readonly P[]) {
  const histories = properties.filter(isHistoryProperty)
  const namedIn = (levels: readonly string[]) => histories.filter(({ name }) => levels.includes(name))
  const [consistency, isolation] = [namedIn(consistencyLevels), namedIn(isolationLevels)]
  // `causal` is a level of both.
  if (Math.max(consistency.length, isolation.length) < 2) return undefined
  return consistency.length > isolation.length
    ? ({ lattice: 'consistency', asked: consistency } as const)
    : ({ lattice: 'isolation', asked: isolation } as const)
}

/** Returns `undefined` if fewer than two levels were checked. */
function strongestOf(properties: readonly Level[]): Strongest | undefined {
  const found = checkedLevels(properties)
  if (found === undefined) return undefined
  const { lattice, asked } = found
  const levels =
    lattice === 'consistency'
      ? maximalLevels(consistencyLevels, asked, impliesConsistency)
      : maximalLevels(isolationLevels, asked, isAbove)
  return { lattice, levels }
}

/** Like `strongestOf`, for verdicts. An `unknown` level does not count as holding. */
export function strongestHolding(
  judged: readonly { readonly name: string; readonly kind: string; readonly verdict: string }[],
): Strongest | undefined {
  return strongestOf(judged.map(({ name, kind, verdict }) => ({ name, kind, holds: verdict === 'valid' })))
}

/** Like `strongestHolding`, but has no answer where "none" would speak for levels that were not decided. */
export function strongestDecided(judged: Parameters<typeof strongestHolding>[0]): Strongest | undefined {
  const strongest = strongestHolding(judged)
  const isOpen = strongest?.levels.length === 0 && levelsAmong(judged).some(({ verdict }) => verdict === 'unknown')
  return isOpen ? undefined : strongest
}

/** Of `some` of the levels among `properties`, returns those that imply no other one. */
export function weakestAmong(properties: readonly Named[], some: readonly Named[]): readonly string[] {
  const chosen = some.map(({ name, kind }) => ({ name, kind, holds: true }))
  return checkedLevels(properties)?.lattice === 'consistency'
    ? maximalLevels(consistencyLevels, chosen, (weaker, stronger) => impliesConsistency(stronger, weaker))
    : maximalLevels(isolationLevels, chosen, (weaker, stronger) => isAbove(stronger, weaker))
}

function maximalLevels<Name extends string>(
  levels: readonly Name[],
  checked: readonly Level[],
  implied: (stronger: Name, weaker: Name) => boolean,
): Name[] {
  const holding = levels.filter((level) => checked.some(({ name, holds }) => name === level && holds))
  return holding.filter((level) => !holding.some((other) => other !== level && implied(other, level)))
}
