/** An instrumented model in which one expression is changed. Observers and properties keep the original code. */
import type { AnyProtocol } from '../../../kernel/index.js'
import { wrapAllHandlers } from '../../../kernel/internal.js'
import { protocolOf, wrapActions } from '../../../kernel/machine-adapter/internal.js'
import { propertyFor } from '../../../properties/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { ExpressionChange } from './changes.js'
import type { ProbeListener, Probes } from './probes.js'

/** Returns a property of the unchanged model as one of the changed model. */
export type PropertyBinder = (property: AnyProperty) => AnyProperty

/** Branches that one call may take before it counts as endless. */
const BRANCHES_MAX = 100_000

export function withChangedExpression(
  protocol: AnyProtocol,
  probes: Probes,
  { site, apply }: ExpressionChange,
): { readonly protocol: AnyProtocol; readonly bind: PropertyBinder } {
  let branches = 0
  const listener: ProbeListener = {
    only: site,
    refusesNaN: true,
    reach() {
      if (++branches > BRANCHES_MAX) throw new RangeError('the changed code does not return')
    },
    pass: (_, value, operands) => apply(value, operands),
  }
  const wrap =
    <Args extends unknown[], Result>(call: (...args: Args) => Result) =>
    (...args: Args): Result => {
      branches = 0
      return probes.during(listener, () => call(...args))
    }
  const { machine } = protocol.definition
  if (machine === undefined)
    return { protocol: wrapAllHandlers(protocol, (_role, _name, handler) => wrap(handler)), bind: (same) => same }
  const { definition } = machine
  const changed = { ...machine, definition: { ...definition, actions: wrapActions(definition.actions, wrap) } }
  const bound = new Map<AnyProperty, AnyProperty>()
  return {
    protocol: protocolOf(changed),
    bind: (property) => bound.getOrInsertComputed(property, () => propertyFor(changed, property)),
  }
}
