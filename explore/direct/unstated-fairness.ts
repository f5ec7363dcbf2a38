/**
 * A machine's liveness passes only under a fairness that its author stated. Without one, searches take every action to be weakly
 * fair, so a violation is one under any weak fairness. But a pass may rest on a fault, such as a crash that ends a deadlock, and
 * nothing in a machine says which actions are faults. Processes do say so, and need no more.
 */
import { isLiveness } from '../../kernel/base/property-kinds/index.js'
import { declarationOf, locationSuffix } from '../../kernel/guards/index.js'
import type { MachineSystem } from '../../kernel/machine/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { defaultFairNames } from '../liveness/graph/labels.js'

export interface UnstatedFairness {
  readonly property: string
  /** Where the property is declared, as a suffix of a sentence. */
  readonly where: string
  /** All actions and processes, including those that only other configurations have. */
  readonly actions: readonly string[]
}

export function findUnstatedFairness(system: MachineSystem, properties: readonly AnyProperty[]): UnstatedFairness[] {
  if (system.translation !== undefined && system.actions.every(({ origin }) => origin !== undefined)) return []
  return properties.flatMap((property) => {
    if (!isLiveness(property) || property.fairness !== undefined) return []
    const where = locationSuffix(declarationOf(property)?.location)
    return { property: property.name, where, actions: defaultFairNames(system.actionsInAnyConfig) }
  })
}
