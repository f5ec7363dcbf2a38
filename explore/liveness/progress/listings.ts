/**
 * The listed workloads in which a state of an open one is probed. A probe may choose the order of events, but not the operations:
 * a state is stalled if it is in any one of its workloads.
 */
import { makeWarning } from '../../../kernel/guards/index.js'
import type { State, System } from '../../../kernel/index.js'
import { type Listing, openEntriesLeft, type WorkloadEntry } from '../../../kernel/system/workload/index.js'

/** `all` is for a proof, and `some` for states that are only a sample themselves. */
export type ProbedWorkloads = 'all' | 'some'

/** With more workloads left than this, only enough are probed to have each option once. */
const LISTINGS_MAX: Readonly<Record<ProbedWorkloads, number>> = { all: 4_096, some: 16 }

/** Returns nothing if the state has no choice of operations left. The result for `all` includes that for `some`. */
export function listingsFrom(system: System, state: State, extent: ProbedWorkloads): Listing[] {
  const { isOpen, clients, guards } = system.cluster
  const open = isOpen ? openEntriesLeft(system, state) : []
  if (open.length === 0) return []
  const listings = (length: number, optionOf: (index: number, entry: WorkloadEntry) => number): Listing[] =>
    Array.from({ length }, (_, index) =>
      clients.map((entries) => entries.map((entry) => (open.includes(entry) ? optionOf(index, entry) : 0))),
    )
  const sizes = open.map(({ options }) => options.length)
  const count = productOf(sizes)
  // The options are the digits of the index.
  if (count <= LISTINGS_MAX[extent])
    return listings(count, (index, entry) => {
      const unit = productOf(sizes.slice(open.indexOf(entry) + 1))
      return Math.floor(index / unit) % entry.options.length
    })
  if (extent === 'all') {
    const message = `whether runs can finish was checked for only some workloads where more than ${LISTINGS_MAX.all} are left`
    guards.diagnostics.warn(makeWarning('progress-bound', message, { file: '', line: 0, column: 0 }))
  }
  return listings(Math.max(...sizes), (index, { options }) => index % options.length)
}

const productOf = (numbers: readonly number[]): number => numbers.reduce((product, each) => product * each, 1)
