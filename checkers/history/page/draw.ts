/** Selects the operations to draw: all of a short history, or the relevant and their context in a long one. */
import { firstIndexWhere } from '../../../kernel/base/index.js'
import type { Recorded } from '../recorded.js'
import { drawnFaultsOf, pairFaults } from './faults.js'
import type { DrawnHistory, DrawnOperation } from './page.js'
import { type OperationSource, operationSourceOf } from './source.js'
import { summarizeTimeline } from './timeline.js'

interface OperationSelection {
  readonly operations?: readonly number[]
  readonly positions?: readonly number[]
  readonly lines?: ReadonlySet<number>
}

export interface DrawOptions {
  readonly wanted: OperationSelection
  readonly fullDrawingMax: number
  /** For longer histories, the total up to which context operations are added to the wanted ones. */
  readonly excerptMax: number
  /** This history's share of the page, which scales the detail of its timeline. Default: 1. */
  readonly share?: number
}

export interface Drawing {
  readonly drawn: DrawnHistory
  /** Maps an operation's index in the history to its index in the drawing. */
  readonly drawnIndexOf: (operation: number) => number | undefined
  /** Like `drawnIndexOf`, for the operation invoked at a position. */
  readonly drawnIndexAt: (position: number) => number | undefined
  /** The number of drawn events before a position. */
  readonly rankOf: (position: number) => number
}

/** Deterministic for a given history and options. O(events). */
export function drawHistory(recorded: Recorded, options: DrawOptions): Drawing {
  const source = operationSourceOf(recorded)
  const { chosen, left } = choose(source, options)
  const { positions, ranks } = eventsOf(source, chosen)
  const lanes = new Map<string, number>()
  for (const name of [...new Set(chosen.map((operation) => source.laneOf(operation)))].sort(byNumber))
    lanes.set(name, lanes.size)
  const operations = chosen.map((operation): DrawnOperation => {
    const end = source.ends[operation]!
    return {
      lane: lanes.get(source.laneOf(operation))!,
      ...source.labelsOf(operation),
      begin: ranks.get(source.begins[operation]!)!,
      ...(end < 0 ? {} : { end: ranks.get(end)! }),
    }
  })
  const drawnIndices = new Map(chosen.map((operation, i) => [operation, i]))
  const rankOf = (position: number) => firstAtLeast(positions, position)
  const times = positions.map((position) => source.timeAt(position))
  const faults = pairFaults(source.annotations)
  const timeline = summarizeTimeline(source, faults, options.share ?? 1)
  const drawn: DrawnHistory = {
    lanes: [...lanes.keys()],
    operations,
    lines: positions.map((position) => source.lineAt(position)),
    unit: source.unit,
    ...(times.length > 0 && isNonDecreasing(times) ? { times } : {}),
    isTimed: source.isTimed,
    faults: drawnFaultsOf(faults, positions.length, rankOf),
    gaps: left.length === 0 ? [] : findGaps(positions, source.count === 0 ? 0 : lastPosition(source)),
    total: source.count,
    left,
    ...(timeline === undefined ? {} : { timeline: { ...timeline, ...timeUnitOf(recorded) } }),
  }
  return {
    drawn,
    drawnIndexOf: (operation) => drawnIndices.get(operation),
    drawnIndexAt: (position) => drawnIndices.get(operationInvokedAt(source, position) ?? -1),
    rankOf,
  }
}

/** Only the files of `faultline record` are known to count milliseconds. */
const timeUnitOf = ({ defaults }: Recorded) => ('recording' in defaults ? { millisecondsPerUnit: 1 } : {})

function choose(source: OperationSource, { wanted, fullDrawingMax, excerptMax }: DrawOptions) {
  const { count } = source
  if (count <= fullDrawingMax) return { chosen: Array.from({ length: count }, (_, i) => i), left: [] }
  const all = resolveSelection(source, wanted)
  const kept = all.slice(0, excerptMax)
  const key = keyOfAll(source, kept)
  // Prefer context operations on the same object, because those are the ones to compare with.
  const others: number[] = []
  for (let i = 0; i < count; i++) if (key === undefined || source.keyOf(i) === key) others.push(i)
  const chosen = new Set(kept)
  const centres = kept.length === 0 ? [0] : kept.map((operation) => firstAtLeast(others, operation))
  for (let distance = 1; chosen.size < Math.min(excerptMax, others.length) && distance <= others.length; distance++)
    for (const centre of centres)
      for (const at of [centre - distance, centre + distance - (kept.length === 0 ? 1 : 0)])
        if (at >= 0 && at < others.length && chosen.size < excerptMax) chosen.add(others[at]!)
  const around = chosen.size - kept.length
  const selection = kept.length === 0 ? 'the first ones' : `${kept.length} relevant and ${around} around them`
  const sameObject = key === undefined || kept.length === 0 ? '' : ', all on the same object'
  const omitted = all.length - kept.length
  return {
    chosen: [...chosen].sort((a, b) => a - b),
    left: [
      `${number(chosen.size)} of ${number(count)} operations are drawn: ${selection}${sameObject}. ` +
        `${number(count - chosen.size)} ${count - chosen.size === 1 ? 'is' : 'are'} left out of the picture; the verdict covers all of them.`,
      ...(omitted > 0
        ? [`${number(omitted)} relevant ${omitted === 1 ? 'operation is' : 'operations are'} not drawn.`]
        : []),
    ],
  }
}

function keyOfAll(source: OperationSource, operations: readonly number[]): number | undefined {
  const keys = new Set(operations.map((operation) => source.keyOf(operation)))
  const [key] = keys
  return keys.size === 1 && key! >= 0 ? key : undefined
}

function eventsOf({ begins, ends }: OperationSource, chosen: readonly number[]) {
  const positions = chosen.flatMap((operation) =>
    ends[operation]! < 0 ? [begins[operation]!] : [begins[operation]!, ends[operation]!],
  )
  positions.sort((a, b) => a - b)
  return { positions, ranks: new Map(positions.map((position, rank) => [position, rank])) }
}

function lastPosition({ begins, ends, count }: OperationSource): number {
  let last = 0
  for (let i = 0; i < count; i++) last = Math.max(last, begins[i]!, ends[i]!)
  return last
}

function findGaps(positions: readonly number[], last: number): { before: number; events: number }[] {
  const gaps = positions.flatMap((position, i) => {
    const events = position - (positions[i - 1] ?? -1) - 1
    return events > 0 ? [{ before: i, events }] : []
  })
  const eventsAfter = last - (positions.at(-1) ?? -1)
  return eventsAfter > 0 ? [...gaps, { before: positions.length, events: eventsAfter }] : gaps
}

/** Returns sorted, distinct indices. */
function resolveSelection(
  source: OperationSource,
  { operations = [], positions = [], lines }: OperationSelection,
): number[] {
  const found = new Set(operations.filter((operation) => operation < source.count))
  for (const position of positions) {
    const operation = operationInvokedAt(source, position)
    if (operation !== undefined) found.add(operation)
  }
  for (let i = 0; lines !== undefined && lines.size > 0 && i < source.count; i++) {
    const end = source.ends[i]!
    if (lines.has(source.lineAt(source.begins[i]!)) || (end >= 0 && lines.has(source.lineAt(end)))) found.add(i)
  }
  return [...found].sort((a, b) => a - b)
}

function operationInvokedAt({ begins }: OperationSource, position: number): number | undefined {
  const at = firstAtLeast(begins, position)
  return begins[at] === position ? at : undefined
}

/** Lower bound: the first index whose value is at least `wanted`, or the length. O(log n). */
function firstAtLeast(sorted: ArrayLike<number>, wanted: number): number {
  return firstIndexWhere(sorted.length, (i) => sorted[i]! >= wanted)
}

const isNonDecreasing = (times: readonly number[]): boolean =>
  times.every((time, i) => Number.isFinite(time) && (i === 0 || time >= times[i - 1]!)) && times[0] !== times.at(-1)

const number = (n: number): string => n.toLocaleString('en')

/** `client 2` before `client 10`. */
const byNumber = (a: string, b: string): number =>
  Number(/-?\d+$/.exec(a)?.[0]) - Number(/-?\d+$/.exec(b)?.[0]) || (a < b ? -1 : 1)
