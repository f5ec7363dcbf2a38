/** Finds the timers that the bound on timeouts kept from ever firing. */
import type { System } from '../../../kernel/index.js'
import { STIMULUS, stimulusKind, stimulusOperand } from '../../../kernel/system/index.js'

/** Returns the sorted names, as `role.timer`, of the timers that some reaction of `taken` leaves set, and that none fires. */
export function unfiredTimersOf({ reactions, locals, cluster }: System, taken: readonly number[]): string[] {
  const { budgets, timers, nodes } = cluster
  if (budgets.timeout === Infinity || timers.names.length === 0) return []
  const steps = [...nodes.map((_, node) => reactions.start(node)), ...taken.map((id) => reactions.reaction(id))]
  const nameOf = (local: number, timer: number): string =>
    `${nodes[locals.nodeOf(local)]!.role}.${timers.nameOf(timer)}`
  const unfired = new Set<string>()
  for (const local of new Set(steps.map(({ after }) => after)))
    for (const timer of timers.in(locals.timersOf(local))) unfired.add(nameOf(local, timer))
  for (const { before, stimulus } of steps)
    if (stimulusKind(stimulus) === STIMULUS.timeout) unfired.delete(nameOf(before, stimulusOperand(stimulus)))
  return [...unfired].sort()
}
