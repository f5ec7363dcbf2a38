/** The events of a trace, for taking them in a system with another workload than the trace's own. */
import type { Json, ScheduledEvent } from '../../kernel/index.js'
import type { Trace } from '../trace.js'

/** The options of an open workload may differ in fields that only the trace's workload has, so its invocations get those. */
export function scheduleOfTrace({ steps, workload, clients }: Trace): ScheduledEvent[] {
  const left = workload?.of.workloads === undefined ? [] : workload.operations.map((operations) => [...operations])
  return steps.map(({ event }) => {
    const declared = event.type === 'invoke' ? left[clients.indexOf(event.client)]?.shift() : undefined
    if (declared === undefined) return event
    const { at: _, ...operation } = declared as { readonly f: string; readonly at?: Json }
    return { ...event, operation }
  })
}
