/** Adapts a machine suite to a protocol suite, whose properties read the single node that runs the machine. */
import { isInvariant, isLiveness, isScript, isStepProperty } from '../../kernel/base/property-kinds/index.js'
import type { AnyView } from '../../kernel/index.js'
import type { AnyMachine } from '../../kernel/machine/index.js'
import { MACHINE_NODE, protocolOf, runningMachineFor } from '../../kernel/machine-adapter/internal.js'
import { assertionsPlaceholder, exceptionsPlaceholder, machineAssertionsPlaceholder } from './assertions.js'
import type { MachineProperty, MachineSuite } from './machine-suite.js'
import type { Past } from './past.js'
import type { AnyProperty, ForEachScope, Predicate } from './property-types.js'
import type { Suite } from './suite-types.js'

const suites = new WeakMap<MachineSuite, Suite>()
/** By adapted property or, for an instance of a `forEach`, by its adapted predicate. */
const originals = new WeakMap<object, MachineProperty<never>>([
  [assertionsPlaceholder, machineAssertionsPlaceholder],
  [exceptionsPlaceholder, { ...machineAssertionsPlaceholder, name: exceptionsPlaceholder.name }],
])

/** Returns the machine property from which an adapted property was derived. */
export const ofMachine = (property: AnyProperty): MachineProperty<never> =>
  originals.get(property) ?? originals.get((property as { holds: object }).holds)!

/** Rebinds an adapted property to another machine with the same variables. */
export const propertyFor = (machine: AnyMachine, property: AnyProperty): AnyProperty =>
  adaptProperty(machine, ofMachine(property))

/** Memoised per machine suite. */
export function suiteOf(given: MachineSuite): Suite {
  const known = suites.get(given)
  if (known !== undefined) return known
  const { machine, properties, proved, accepted, file } = given
  const made: Suite = {
    protocol: protocolOf(machine),
    properties: properties.map((property) => adaptProperty(machine, property)),
    variants: [],
    exhaustive: [],
    ...(proved !== undefined && { proved }),
    ...(accepted !== undefined && { accepted: { protocol: protocolOf(machine), entries: accepted } }),
    file,
  }
  suites.set(given, made)
  return made
}

export function adaptProperty(machine: AnyMachine, property: MachineProperty<never>): AnyProperty {
  const { holds, explain } = property
  // Before the initial state is chosen, invariants hold and nothing has been reached.
  const asked = (predicate: Predicate<never>) => (view: AnyView) => {
    // The answer is boxed so that a predicate without a return value is not mistaken for a missing state.
    const boxed = runningMachineFor(machine, view.config).evaluate(view.stateOf(MACHINE_NODE) as never, (variables) => [
      predicate(variables),
    ])
    return boxed === undefined ? isInvariant(property) : boxed[0]
  }
  const seen = (view: AnyView) =>
    runningMachineFor(machine, view.config).variablesOf(view.stateOf(MACHINE_NODE) as never) as never
  const bindings = isLiveness(property) ? property.bindings : undefined
  const made = {
    ...property,
    // A step property is judged on the machine's own states, and `holds` only identifies it.
    holds: isStepProperty(property) ? holds : asked(holds),
    ...('from' in property ? { from: property.from === null ? null : asked(property.from) } : {}),
    ...(isScript(property) && {
      lines: property.lines.map((line) =>
        'until' in line ? { ...line, until: adaptProperty(machine, line.until as MachineProperty<never>) } : line,
      ),
    }),
    ...(bindings && {
      bindings: ({ config }: ForEachScope) =>
        bindings({ config }).map((each) => {
          const adapted = { ...each, from: each.from && asked(each.from), holds: asked(each.holds) }
          originals.set(adapted.holds, { ...property, ...each, bindings: undefined } as MachineProperty<never>)
          return adapted
        }),
    }),
    ...(explain === undefined
      ? {}
      : { explain: (view: AnyView, past: Past<AnyView>) => explain(seen(view), pastOf(past, seen)) }),
  } as AnyProperty
  originals.set(made, property)
  return made
}

/** Numbers steps as the machine does: the step that chooses the initial state, if there is one, does not count. */
function pastOf(past: Past<AnyView>, seen: (view: AnyView) => never): Past<never> {
  const start = seen(past.view(0)) === undefined ? 1 : 0
  return {
    since: (holds) => Math.max(0, past.since((view) => holds(seen(view))) - start),
    view: (step) => seen(past.view(step + start)),
    at: (step) => past.at(step === 0 ? 0 : step + start),
    naming: past.naming,
  }
}
