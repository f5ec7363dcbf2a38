/** Searches for a violation in the runs that begin with a partition which never heals. Shrinking would remove the partition. */
import { type AnyProtocol, BUDGETS, EVENT, eventOf, Run, System } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Trace } from '../../../traces/index.js'
import { Judge } from '../../judging/judge.js'
import { checkedTrace } from '../../judging/recorded.js'

const STATES_MAX = 20_000
const BUDGET = { ...Object.fromEntries(BUDGETS.map((name) => [name, 0])), partition: 1 }

/** Returns a shortest such run without timeouts or other faults, or `undefined` if none is found. */
export function violationDuringPartition(
  protocol: AnyProtocol,
  property: AnyProperty,
  { config, cutOff }: { readonly config: string | object; readonly cutOff: readonly string[] },
): Trace | undefined {
  const system = new System(protocol, { config, faults: BUDGET })
  const split = system.splits.findIndex(({ groups }) => groups.some((side) => side.join() === cutOff.join()))
  if (split < 0) return undefined
  const judge = new Judge(system)
  const start = new Run(system)
  start.take({ event: eventOf(EVENT.partition, split), alternative: 0 })
  const runs = new Map([[start.last.join(), start]])
  for (const run of runs.values()) {
    if (judge.failsAt(run, property) !== undefined) {
      const origin = { seed: null, run: null, steps: run.length }
      return checkedTrace(run, property, judge, { modelFile: null, minimality: 'unshrunk', origin })
    }
    if (runs.size >= STATES_MAX) continue
    const events: number[] = []
    system.enabled(run.last, events, [])
    for (const event of events)
      for (let alternative = 0; alternative < system.alternativeCount(run.last, event); alternative++) {
        const longer = run.prefix(run.length)
        longer.take({ event, alternative })
        if (!runs.has(longer.last.join())) runs.set(longer.last.join(), longer)
      }
  }
  return undefined
}
