/** The run to a state in which an operation of a simulated program may or may not wait for ever. */
import { isQuiescenceProperty } from '../../../kernel/base/property-kinds/index.js'
import type { Run } from '../../../kernel/index.js'
import { undecidedWaitIn } from '../../../kernel/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { shrinkRun } from '../../../traces/index.js'
import { continueStall, isProvedStall, type Stall } from './stall.js'

/** The number of steps to the first such state of the run, if it has one. */
export function stepsToUndecidedWait({ system, states }: Run): number | undefined {
  if (system.cluster.protocol.definition.runtime === undefined) return undefined
  const index = states.findIndex((state) => undecidedWaitIn(system, state) !== undefined)
  return index < 0 ? undefined : index
}

/** Returns a short run to an undecided wait, if `found` passes through one and does not go on to violate a `finally`. */
export function shrinkUndecidedWait(
  found: Run,
  property: AnyProperty,
  shouldStop: () => boolean = () => false,
): Stall | undefined {
  const steps = isQuiescenceProperty(property) ? stepsToUndecidedWait(found) : undefined
  if (steps === undefined || isProvedStall(continueStall(found, property))) return undefined
  const { run } = shrinkRun(found.prefix(steps), stepsToUndecidedWait, { shouldStop })
  return { run, stalledAt: run.length, wait: undecidedWaitIn(run.system, run.last)!.message }
}
