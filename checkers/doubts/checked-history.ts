/** A history as a checker is given it, together with what its reader knew. */
import { ArgumentError, describeArgument } from '../../kernel/base/index.js'
import { isOwnSpecification } from '../history/built-in.js'
import { type EventView, viewOfEvents } from '../history/event-view.js'
import type { FormatDefaults, History, RecordedHistory } from '../history/index.js'
import { isEdited, originOf } from '../history/origins.js'
import { findMistakeOnEvents } from '../history/own-specification/flaws.js'
import type { SequentialSpecification } from '../history/specification.js'
import { EventTable } from '../history/table.js'

export interface CheckedHistory<Events extends History | EventTable = History | EventTable> {
  readonly events: Events
  readonly view: EventView
  readonly defaults: FormatDefaults
  /** Present if the specification is a user's. Returns why its pass would not be reliable. */
  readonly findOwnDoubt?: () => string | undefined
  /** Names an event: `line 12`, or `event 11` if it has no line. */
  placeOf(position: number): string
}

export function checkedRecording({ table, defaults, lines, own }: RecordedHistory): CheckedHistory<EventTable> {
  return {
    events: table,
    view: viewOfEvents(table),
    defaults,
    ...(own && { findOwnDoubt: () => own.findDoubt() }),
    placeOf: (at) => `line ${lines[at]}`,
  }
}

/**
 * A user's specification gets the same calls as with `--model`. `readHistory` may not have known it, and then applied the
 * conventions of the built-in ones, so the text is read again. The new events have the same positions.
 */
export function checkedHistoryOf<Events extends History | EventTable>(
  events: Events,
  specification?: SequentialSpecification<unknown>,
): CheckedHistory<Events> {
  if (!Array.isArray(events) && !(events instanceof EventTable))
    throw new ArgumentError(
      `expected a history, which is a list of events such as run.view.history, got ${describeArgument(events)}`,
    )
  const origin = originOf(events)
  const own = specification !== undefined && isOwnSpecification(specification) ? specification : undefined
  // Comparing the events takes time, and most checks do not need it.
  let known: boolean | undefined
  const isAsRead = (): boolean => (known ??= origin !== undefined && !isEdited(events, origin))
  const recorded = own && origin?.read && isAsRead() ? origin.read(own) : origin?.recorded
  const checked = recorded === origin?.recorded ? events : inSameForm(events, recorded!)
  const { recording, ...others } = recorded?.defaults ?? {}
  return {
    events: checked,
    view: viewOfEvents(checked),
    // An edited recording no longer has the guarantees of the recorder.
    defaults: recording !== undefined && isAsRead() ? { ...others, recording } : others,
    ...(own && {
      findOwnDoubt: () =>
        recorded?.own?.specification === own && isAsRead()
          ? recorded.own.findDoubt()
          : (findMistakeOnEvents(own, checked, origin === undefined) ?? recorded?.own?.loss ?? others.unmodelled),
    }),
    placeOf: (at) => (isAsRead() ? `line ${recorded!.lines[at]}` : `event ${at}`),
  }
}

const inSameForm = <Events extends History | EventTable>(events: Events, recorded: RecordedHistory): Events =>
  (events instanceof EventTable ? recorded.table : recorded.history) as Events
