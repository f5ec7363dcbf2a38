/** Finds out which fields of the nodes the properties read, which the cost of judging a large state depends on. */
import { classifyProperty } from '../../../kernel/base/property-kinds/index.js'
import { runGuarded } from '../../../kernel/guards/index.js'
import { type Run, viewOf } from '../../../kernel/index.js'
import type { FieldReads } from '../../../kernel/run/extra-work/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'

/**
 * Returns the fields that the properties read in the last state of a run. It evaluates them again, because a cached answer records no
 * reads. The run must already have been judged, so that any exception has been reported.
 */
export function fieldsReadAtEnd({ system, last }: Run, properties: readonly AnyProperty[]): FieldReads {
  const reads: FieldReads = new Map()
  const view = viewOf(system, last)
  for (const { judgedOn, property } of properties.map(classifyProperty)) {
    if (judgedOn !== 'states') continue
    const scope = system.cluster.guards.propertyScope(property.name)
    try {
      scope.divertReads(reads, () => runGuarded(scope, property.holds, [view]))
    } catch {
      // The judge has reported this exception, and the reads before it still count.
    }
  }
  return reads
}
