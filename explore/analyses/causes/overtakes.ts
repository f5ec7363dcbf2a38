/** Tests which reorderings a counterexample needs, by replaying it with the overtaken message first. */
import { type AnyProtocol, Run, type ScheduledEvent } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Trace } from '../../../traces/index.js'
import { allOvertakes } from '../../../traces/render/index.js'
import { Judge } from '../../judging/judge.js'
import { changedSystem, isFiniteViolation, unlessBroken } from '../rechecks/counterpart.js'

const OVERTAKES_MAX = 20

/** Each reordering that is undone stays undone, so of two that each suffice, one remains. */
export function findIncidentalOvertakes(trace: Trace, protocol: AnyProtocol, property: AnyProperty): number[] {
  const overtakes = isFiniteViolation(trace) ? allOvertakes(trace).slice(0, OVERTAKES_MAX) : []
  if (overtakes.length === 0 || protocol.definition.runtime !== undefined) return []
  const system = changedSystem(trace, protocol)
  const fails = (schedule: readonly { readonly event: ScheduledEvent }[]): boolean => {
    const run = new Run(system)
    for (const { event } of schedule) {
      const choice = run.resolve(event)
      if (choice !== undefined) run.take(choice)
    }
    return new Judge(system).failsAt(run, property) !== undefined
  }
  let schedule: readonly { readonly event: ScheduledEvent }[] = trace.steps
  const needed = new Set<number>()
  for (const { step, overtaken } of overtakes) {
    const { from, to, body: message } = overtaken.message
    const delivery = overtaken.end
      ? trace.steps[overtaken.end.step - 1]!
      : { event: { type: 'deliver', from, to, message } as const }
    const others = schedule.filter((each) => each !== delivery)
    const inOrder = others.toSpliced(others.indexOf(trace.steps[step - 1]!), 0, delivery)
    if (unlessBroken(() => fails(inOrder))) schedule = inOrder
    else needed.add(step)
  }
  return overtakes.map(({ step }) => step).filter((step) => !needed.has(step))
}
