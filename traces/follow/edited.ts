/** Follows a run on a model whose messages, timers or actions may have been added or renamed since. */
import { describe, Run, type ScheduledEvent, type System } from '../../kernel/index.js'
import { storedChoicesIn } from '../../kernel/machine-adapter/internal.js'
import { isDrawnLabel } from '../../kernel/system/draws/index.js'
import { isExtendedBy } from './contents.js'
import { closestStep, enabledEventsWhere, hasSameParticipants, resolveLabel } from './counterpart.js'
import type { FollowedRun } from './follow.js'
import { eventSubjectOf, type LabelledEvent } from './labels.js'

/** Enough for an added round of requests and replies in a cluster of five. */
const INSERTED_STEPS_MAX = 12

type EventTest = (event: ScheduledEvent) => boolean

/**
 * Like `followSteps` with the closest steps. Where a label has none, this tries the steps whose subject the labels never
 * mention: first before the label's step, and then in its place. A label that is replaced still counts as skipped.
 */
export function followWithNewSteps(system: System, labels: readonly LabelledEvent[]): FollowedRun {
  const subjects = new Set(labels.map(({ scheduled }) => eventSubjectOf(scheduled)))
  const isNew: EventTest = (event) => !subjects.has(eventSubjectOf(event))
  let run = new Run(system)
  const skipped: number[] = []
  for (const [i, label] of labels.entries()) {
    const extended = takeAfterNewSteps(run, label, isNew)
    if (extended !== undefined) {
      run = extended
      continue
    }
    skipped.push(i)
    const renamed = enabledEventsWhere(run, (event) => isNew(event) && hasSameParticipants(event, label.scheduled))
    const replacement = closestStep(run, label, renamed)
    if (replacement !== undefined) run.take(replacement)
  }
  return { run, skipped }
}

function takeAfterNewSteps(start: Run, label: LabelledEvent, isNew: EventTest): Run | undefined {
  const run = start.prefix(start.length)
  while (run.length - start.length <= INSERTED_STEPS_MAX) {
    const choice = resolveLabel(run, label, 'closest')
    if (choice !== undefined) {
      run.take(choice)
      return run
    }
    const [event] = enabledEventsWhere(run, (each) => each.type === 'deliver' && isNew(each))
    if (event === undefined) break
    run.take({ event, alternative: 0 })
  }
  return undefined
}

/** Returns the index of the first label that a run of `followSteps` skipped, or for which it only guessed a step. */
export function firstUnfollowed({ run, skipped }: FollowedRun, labels: readonly LabelledEvent[]): number | undefined {
  const index = labels.findIndex((label, i) => i === skipped[0] || !isSameStep(run, i, label))
  return index < 0 ? undefined : index
}

/** Contents may differ, but not the kind of operation, the details of a fault, a choice, or the arguments of an action. */
function isSameStep({ system, states, choices }: Run, index: number, { scheduled, outcome }: LabelledEvent): boolean {
  const [state, choice] = [states[index]!, choices[index]!]
  const own = describe(system, state, choice)
  if (outcome !== undefined) return isExtendedBy(withoutChoiceLabels(scheduled), withoutChoiceLabels(own))
  const isOnlyChoice = system.alternativeCount(state, choice.event) === 1
  const essenceOf = (event: ScheduledEvent): object => ({
    ...event,
    message: null,
    timer: null,
    operation: 'operation' in event ? event.operation.f : null,
    choice: 'choice' in event && !isOnlyChoice ? event.choice : null,
  })
  return isExtendedBy(essenceOf(scheduled), essenceOf(own))
}

/** The label of a machine's choice is only a name, so its steps are compared by the options that they took. */
const withoutChoiceLabels = (event: ScheduledEvent): object =>
  'choice' in event && isDrawnLabel(event.choice)
    ? { ...event, choice: storedChoicesIn(event.choice).map(({ option, repeat = 0 }) => [option, repeat]) }
    : event
