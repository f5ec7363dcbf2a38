/**
 * The meaning of a script, by brute force: the set of all states after each line. It shares only the kernel with the search, reads
 * events as a schedule has them, and keeps its own list of those that need no line.
 */
import {
  type AnyView,
  type ChosenEvent,
  describe,
  type Run,
  type State,
  type System,
  viewOf,
} from '../../kernel/index.js'

export type PlainLine =
  | Readonly<Record<string, unknown> & { type: string }>
  | { readonly among?: readonly string[]; readonly until: (view: AnyView) => boolean }

type Flow = Extract<PlainLine, { until: unknown }>

const FAULT_FLAGS = ['unsynced', 'oneWay', 'bridge']

const isFlow = (line: PlainLine): line is Flow => 'until' in line

const matches = (pattern: unknown, value: unknown): boolean =>
  typeof pattern === 'object' && pattern !== null
    ? Object.entries(pattern).every(([key, part]) => matches(part, (value as Record<string, unknown>)?.[key]))
    : pattern === value

function allows(line: PlainLine, event: Record<string, unknown>): boolean {
  if (!isFlow(line)) return matches(line, event) && FAULT_FLAGS.every((flag) => line[flag] === event[flag])
  const nodes = [event.from, event.to, event.node].filter((node) => node !== undefined)
  const isAmong = nodes.every((node) => line.among?.includes(node as string) ?? true)
  return ['deliver', 'invoke', 'proceed', 'act'].includes(event.type as string) && isAmong
}

/** With nothing behind the original, a copy is adjacent too, although a schedule does not say so. */
function eventAt(system: System, state: State, chosen: ChosenEvent): Record<string, unknown> {
  const event = describe(system, state, chosen)
  const isOnlyCopy = event.type === 'duplicate' && system.alternativeCount(state, chosen.event) === 1
  return { ...event, ...(isOnlyCopy && { choice: 'adjacent' }) }
}

export function* stepsFrom(system: System, state: State) {
  const events: number[] = []
  system.enabled(state, events, events)
  for (const event of events)
    for (let alternative = 0; alternative < system.alternativeCount(state, event); alternative++)
      yield {
        event: eventAt(system, state, { event, alternative }),
        after: system.successor(state, event, alternative),
      }
}

/** Returns the number of lines that some run follows. */
export function countFollowedLines(system: System, lines: readonly PlainLine[]): number {
  let states = new Map([[system.initial.join(), system.initial]])
  for (const [index, line] of lines.entries()) {
    const ends = new Map<string, State>()
    // A flow adds to the map that it iterates over.
    for (const [key, state] of states) {
      if (isFlow(line) && line.until(viewOf(system, state))) ends.set(key, state)
      else
        for (const { event, after } of stepsFrom(system, state))
          if (allows(line, event)) (isFlow(line) ? states : ends).set(after.join(), after)
    }
    if (ends.size === 0) return index
    states = ends
  }
  return lines.length
}

/** Whether the run follows exactly these lines, with no step to spare. */
export function follows(run: Run, lines: readonly PlainLine[]): boolean {
  const events = run.choices.map((chosen, step) => eventAt(run.system, run.states[step]!, chosen))
  let step = 0
  const takes = (line: PlainLine): boolean => step < events.length && allows(line, events[step++]!)
  for (const line of lines) {
    if (!isFlow(line) && !takes(line)) return false
    while (isFlow(line) && !line.until(viewOf(run.system, run.states[step]!))) if (!takes(line)) return false
  }
  return step === events.length
}
