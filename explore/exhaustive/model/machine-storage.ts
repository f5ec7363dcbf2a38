/** Sets a machine up with the encoding of a search. */
import { declarationOf } from '../../../kernel/guards/index.js'
import { type AnyMachine, MachineSystem } from '../../../kernel/machine/index.js'
import { type Encoding, spreaderFor, spreadValuesOf } from '../../../kernel/machine/members/index.js'

/** Applying a predicate to this many members takes about as long as one call of an action. */
const SCANNED_PER_CALL = 100

export function searchedSystemOf(
  machine: AnyMachine,
  config: string | object | undefined,
  properties: readonly object[],
  encoding: Encoding = {},
): MachineSystem {
  // A function that builds a machine or a property may have been given predicates by its callers.
  const listFiles = (): string[] =>
    [machine, ...properties].flatMap((part) => {
      const { location, callers = [] } = declarationOf(part) ?? {}
      return location === undefined ? [] : [location, ...callers].map(({ file }) => file)
    })
  return new MachineSystem(machine, config === undefined ? {} : { config }, spreaderFor(encoding, listFiles))
}

/** The work that the model's code has done, in calls. */
export function workOf({ calls, layout }: MachineSystem): number {
  const scanned = layout.variables.flatMap(spreadValuesOf).reduce((sum, spread) => sum + spread.scanned, 0)
  return calls + Math.floor(scanned / SCANNED_PER_CALL)
}
