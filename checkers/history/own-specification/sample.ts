/** Some calls of a history, and states that they lead to, on which to try a user's specification. */
import type { History, HistoryEvent } from '../../../kernel/base/index.js'
import { type Operation, operationOf } from '../operation.js'
import type { Call } from '../specification.js'
import { EventTable, eventTypes } from '../table.js'
import type { SpecificationProbe } from './probe.js'

const CALLS_PER_NAME = 64

/** An operation that both `step` and `partition` accept. */
export type SampleCall = Operation & Call

export interface Sample {
  /** The first successful operations of each name that the specification has. */
  readonly calls: ReadonlyMap<string, readonly SampleCall[]>
  /** The effects of running these one after another, without regard to `partition`. */
  readonly changes: readonly { readonly call: SampleCall; readonly state: unknown }[]
  /** All operation names in the history. */
  readonly used: ReadonlySet<string>
}

/** Enough of an event to pair it, which a table gives without building the event. */
function headOf(events: History | EventTable, at: number): Pick<HistoryEvent, 'type' | 'f' | 'process'> {
  if (!(events instanceof EventTable)) return events[at]!
  const { types, names, processes } = events
  return { type: eventTypes[types[at]!]!, f: events.valueOf(names[at]!) as string, process: processes[at]! }
}

/** The events must be well paired. O(events), with a bounded number of steps. */
export function sampleOf(events: History | EventTable, probe: SpecificationProbe): Sample {
  const { initial, operations } = probe.specification
  const eventAt = (at: number): HistoryEvent => (events instanceof EventTable ? events.event(at) : events[at]!)
  const invocations = new Map<number, number>()
  const used = new Set<string>()
  const calls = new Map<string, SampleCall[]>()
  const changes: Sample['changes'][number][] = []
  let state = initial
  for (let at = 0; at < events.length; at += 1) {
    const { type, f, process } = headOf(events, at)
    if (calls.get(f)?.length === CALLS_PER_NAME) continue
    used.add(f)
    if (type === 'invoke') invocations.set(process, at)
    if (type !== 'ok' || !Object.hasOwn(operations, f)) continue
    const invoked = invocations.get(process)!
    const operation = operationOf(at, eventAt(invoked), invoked, eventAt(at), at)
    const call = { ...operation, output: operation.output ?? null }
    calls.getOrInsertComputed(f, () => []).push(call)
    const next = operations[f]!.kind === 'read' ? undefined : probe.changeOf(state, call)
    if (next === undefined) continue
    state = next
    changes.push({ call, state })
  }
  return { calls, changes, used }
}
