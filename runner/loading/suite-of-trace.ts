/** Tells apart the suites that a trace cannot, because it records only the names of a protocol and a property. */

import { toModel } from '../../explore/exhaustive/model/index.js'
import { declarationOf } from '../../kernel/guards/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import type { Trace } from '../../traces/index.js'

/**
 * If several suites have the trace's names, as those that one function makes do, returns the first that the trace still
 * violates. Any other would report the failure as fixed. Runs the model only in that case.
 */
export function findViolatedSuite(trace: Trace, suites: Iterable<Suite>): Suite | undefined {
  const candidates = [...new Set(suites)].flatMap((suite) => {
    const protocol = [suite.protocol, ...suite.variants.map((bug) => bug.protocol)].find(
      ({ name, variant }) => name === trace.protocol && variant === trace.variant,
    )
    const property = suite.properties.find(({ name }) => name === trace.property.name)
    return protocol && property ? [{ suite, protocol, property }] : []
  })
  const [first] = candidates
  const isFirst = ({ protocol, property }: (typeof candidates)[number]): boolean =>
    protocol === first!.protocol && declarationOf(property) === declarationOf(first!.property)
  if (candidates.every(isFirst)) return undefined
  return candidates.find(({ protocol, property }) => {
    try {
      return toModel(protocol).replay(trace, property)?.failsAt !== undefined
    } catch {
      // The trace does not fit this suite. If it fits none, the caller's own replay reports why.
      return false
    }
  })?.suite
}
