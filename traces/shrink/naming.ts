/** Other names for the nodes and clients of a schedule. */
import type { ScheduledEvent } from '../../kernel/index.js'
import { type LabelledEvent, PARTIES } from './labels.js'

/** New names by old ones; what is not in it keeps its name. */
export type NewNames = ReadonlyMap<string, string>

export const relabelled = ({ scheduled, place }: LabelledEvent, naming: NewNames): LabelledEvent => ({
  scheduled: renamed(scheduled, naming),
  place,
})

/** The event with other names in its fields. What a message says is left as it is: it is looked up by its place. */
function renamed(event: ScheduledEvent, naming: NewNames): ScheduledEvent {
  const to = (name: string): string => naming.get(name) ?? name
  if (event.type === 'partition') {
    const groups = event.groups.map((group) => group.map(to))
    return { ...event, groups, ...(event.bridge === undefined ? {} : { bridge: to(event.bridge) }) }
  }
  const isName = (field: string) => field === 'choice' || (PARTIES as readonly string[]).includes(field)
  return Object.fromEntries(
    Object.entries(event).map(([field, value]) => [field, isName(field) ? to(value as string) : value]),
  ) as ScheduledEvent
}
