/** Moves a run of an open workload to one of its listed workloads, in which it can be shrunk, recorded and replayed. */
import { KernelBug } from '../base/errors.js'
import { EVENT } from '../base/events/index.js'
import { clientOf, kindOf, optionOf } from '../system/events.js'
import type { WorkloadEntry } from '../system/workload/entries.js'
import { areNodesDown, isBlocked, type Listing, listedWorkloadOf } from '../system/workload/listings.js'
import { type Run, replayExactly } from './run.js'

/** `rest` gives the options of the entries that the run has not invoked. A run of a listed workload is returned as it is. */
export function listedRun(run: Run, rest?: Listing): Run {
  const { cluster } = run.system
  if (!cluster.isOpen) return run
  const invocations = run.choices.map(({ event }) => event).filter((event) => kindOf(event) === EVENT.invoke)
  const listing = cluster.clients.map((entries, c) => {
    const invoked = invocations.filter((event) => clientOf(event) === c).map(optionOf)
    return entries.map((entry, position) => invoked[position] ?? rest?.[c]?.[position] ?? awaitedOption(run, entry))
  })
  const listed = replayExactly(run.system.copyWithWorkload(listedWorkloadOf(cluster, listing)), run.schedule())
  if (listed.stuckAt !== undefined)
    throw new KernelBug(`step ${listed.stuckAt + 1} of a run cannot be taken in the workload that it invoked`)
  return listed.run
}

/**
 * The option that explains why an entry was not invoked. One whose nodes are down keeps the last state quiescent, and the one
 * that was blocked last keeps a final cycle fair.
 */
function awaitedOption({ system, states, last }: Run, { options }: WorkloadEntry): number {
  const lastBlocked = options.map((option) =>
    areNodesDown(system, last, option) ? Infinity : states.findLastIndex((state) => isBlocked(system, state, option)),
  )
  return lastBlocked.indexOf(Math.max(...lastBlocked))
}
