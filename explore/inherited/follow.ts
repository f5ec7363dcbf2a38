/** Lets the original of a variant follow one of the variant's runs as closely as it can. */
import { type ChosenEvent, describe, Run, type ScheduledEvent, type System } from '../../kernel/index.js'
import { type LabelledEvent, labelsOf, participantsOf, resolveLabel } from '../../traces/shrink/index.js'

/** Messages, timers and choices may differ in their contents. A step that the original has no counterpart for is left out. */
export function followLoosely(system: System, other: Run): Run {
  const run = new Run(system)
  for (const label of labelsOf(other)) {
    const choice = resolveLabel(run, label, 'content') ?? resolveLabel(run, label, 'same') ?? similarStep(run, label)
    if (choice !== undefined) run.take(choice)
  }
  return run
}

/** The first outcome of an enabled event with the same outline. */
function similarStep({ system, last }: Run, { scheduled, position }: LabelledEvent): ChosenEvent | undefined {
  const events: number[] = []
  system.enabled(last, events, events)
  const similar = events
    .map((event) => ({ event, alternative: 0 }))
    .filter((choice) => outlineOf(describe(system, last, choice, false)) === outlineOf(scheduled))
  return similar[position] ?? similar[0]
}

/** The kind of an event, its nodes, and the type of its message or the name of its timer. */
function outlineOf(event: ScheduledEvent): string {
  const subject =
    'message' in event ? (event.message as { type: string }).type : 'timer' in event ? event.timer.split('(')[0] : ''
  return [event.type, subject, ...participantsOf(event)].join(' ')
}
