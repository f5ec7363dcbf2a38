/** How far the worlds of a suite went. */
import { BUDGETS, isBound, RECOVERIES } from '../../kernel/base/events/index.js'
import { extendedClockOf } from '../../kernel/system/time/index.js'
import type { SizeConstant } from '../../kernel/user-code/source/index.js'
import { unreachedConstants } from './design-constants.js'
import type { WorldRuns } from './world-runs.js'

export interface WorldSize {
  readonly nodes: number
  readonly operations: number
  /** The largest budget of one kind of fault. */
  readonly faults: number
  /** The time at which the longest run ended. Absent unless time could leap. */
  readonly ticks?: number
}

/** Plain data, so it can cross threads. */
export interface WorldExtent {
  /** The number of worlds that got runs. */
  readonly count: number
  /** The largest of each size. */
  readonly largest: WorldSize
  /** The constants of the design that limit a size, and that no run reached. Empty if there was no run. */
  readonly unreached: readonly SizeConstant[]
  /** By the name of a `finally` or liveness property, the number of worlds that did not decide it. */
  readonly undecided: Readonly<Record<string, number>>
}

export const NO_WORLDS: WorldExtent = {
  count: 0,
  largest: { nodes: 0, operations: 0, faults: 0 },
  unreached: [],
  undecided: {},
}

const FAULTS = BUDGETS.filter((name) => !isBound(name) && !(RECOVERIES as readonly string[]).includes(name))

export function extentOfWorld(
  { sampler, made: runs, progress }: WorldRuns,
  constants: readonly SizeConstant[],
): WorldExtent {
  const { nodes, clients, budgets, lastTick } = sampler.system.cluster
  const ticks = lastTick && Math.max(0, ...runs.map((run) => extendedClockOf(run.schedule()).lastTick))
  const largest = {
    nodes: nodes.length,
    operations: clients.flat().length,
    faults: Math.max(0, ...FAULTS.map((name) => budgets[name]).filter(Number.isFinite)),
    ...(ticks && { ticks }),
  }
  const undecided = Object.fromEntries([...progress.undecided].map(({ name }) => [name, 1]))
  return { count: 1, largest, unreached: unreachedConstants(constants, runs), undecided }
}

export function joinExtents(a: WorldExtent, b: WorldExtent): WorldExtent {
  if (a.count === 0 || b.count === 0) return a.count === 0 ? b : a
  const most = (size: keyof WorldSize): number => Math.max(a.largest[size] ?? 0, b.largest[size] ?? 0)
  const sums = Object.entries(b.undecided).map(([name, count]) => [name, count + (a.undecided[name] ?? 0)])
  return {
    count: a.count + b.count,
    largest: {
      nodes: most('nodes'),
      operations: most('operations'),
      faults: most('faults'),
      ...(most('ticks') > 0 && { ticks: most('ticks') }),
    },
    unreached: a.unreached.filter(({ value }) => b.unreached.some((other) => other.value === value)),
    undecided: { ...a.undecided, ...Object.fromEntries(sums) },
  }
}
