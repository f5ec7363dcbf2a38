/**
 * A machine's liveness passes only under a fairness that its author stated. Without one, searches take every action to be weakly
 * fair, so a violation is one under any weak fairness. But a pass may rest on a fault, such as a crash that ends a deadlock, and
 * nothing in a machine says which actions are faults. Processes do say so, and need no more.
 */
import { isLiveness } from '../../kernel/base/property-kinds/index.js'
import { declarationOf, locationSuffix } from '../../kernel/guards/index.js'
import type { MachineSystem } from '../../kernel/machine/index.js'
import type { AnyProperty } from '../../properties/index.js'
import { type UnknownVerdict, unknownVerdict } from '../judging/unknown-cause.js'
import { defaultFairNames } from '../liveness/graph/labels.js'

export interface UnstatedFairness {
  readonly property: string
  readonly gap: UnknownVerdict
}

export function findUnstatedFairness(system: MachineSystem, properties: readonly AnyProperty[]): UnstatedFairness[] {
  if (system.translation !== undefined && system.actions.every(({ origin }) => origin !== undefined)) return []
  return properties.flatMap((property) => {
    if (!isLiveness(property) || property.fairness !== undefined) return []
    const where = locationSuffix(declarationOf(property)?.location)
    const reason = `no violation if every action is fair, but it states no fairness${where}; add the option { fairness: { weak: ${actionListOf(system)} } }, and leave out faults and any other action that need not happen`
    return { property: property.name, gap: unknownVerdict('undecided', reason) }
  })
}

/** Returns the source text of a list of all actions and processes, including those that only other configurations have. */
function actionListOf(system: MachineSystem): string {
  const names = defaultFairNames(system.actionsInAnyConfig)
  return `[${names.map((name) => `'${name.replace(/['\\]/g, '\\$&')}'`).join(', ')}]`
}
