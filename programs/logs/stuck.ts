/** Finds the line at which a search is stuck, and the step of the model that comes nearest to it. */
import type { Line } from './lines.js'
import { type LogPosition, type LogSearch, positionsUpTo } from './search.js'
import type { LogSpace, Miss } from './space.js'

export interface Stuck {
  readonly line: Line
  /** The run up to that line. */
  readonly path: readonly LogPosition<unknown>[]
  /** Nearest first. */
  readonly misses: readonly Miss[]
  readonly obstacle: string | undefined
  /** If the nodes wait for each other, the lines of the others. Any of them may be at fault. */
  readonly waiting: readonly Line[]
}

/** A step that fails only in its effects is nearer than one with another message, and that is nearer than one of another kind. */
const DISTANCE = { effect: 1, content: 30, kind: 1_000, noStep: 1e6, waiting: 1e7 }

const distanceOf = ({ differences }: Miss): number =>
  differences.reduce((sum, { path }) => {
    if (/^(message(\.type)?|timer|from|operation)$/.test(path)) return sum + DISTANCE.kind
    return sum + (/^(message|timer|operation|choice)/.test(path) ? DISTANCE.content : DISTANCE.effect)
  }, 0)

export function findStuck(space: LogSpace, search: LogSearch<unknown>): Stuck {
  const candidates = search.furthest.flatMap((position) => {
    const heads = search.headsOf(position)
    return search.turnAt(position).sequences.map((i) => {
      const line = heads[i]!
      // A search that met its limit may have left a line that fits.
      const misses = space.misses(position.state, line).sort((a, b) => distanceOf(a) - distanceOf(b))
      const distance = misses[0] === undefined ? DISTANCE.noStep : distanceOf(misses[0])
      // A line that lacks its message is not at fault while the sender is stuck too.
      const isWaiting =
        distance >= DISTANCE.content &&
        heads.some((other) => other && other !== line && other.fields.node === (line.fields.from ?? ''))
      return { line, position, misses, isWaiting, distance: distance + (isWaiting ? DISTANCE.waiting : 0) }
    })
  })
  const { line, position, misses, isWaiting } = candidates.reduce((best, each) =>
    each.distance < best.distance ? each : best,
  )
  const others = candidates.filter((each) => isWaiting && each.position === position && each.line !== line)
  const path = positionsUpTo(position)
  return { line, path, misses, obstacle: space.obstacle(path, line), waiting: others.map((each) => each.line) }
}

/** Says what to log, from the steps on which a search spent its last states. */
export function adviceOnLimit(space: LogSpace, { recent }: LogSearch<unknown>): string {
  const stepped = recent.filter(({ step }) => step !== undefined)
  const unlogged = stepped.filter(({ line }) => line === undefined)
  const mostCommon = (positions: typeof recent): string =>
    [...Map.groupBy(positions, ({ step }) => space.kindOf(step))].reduce((a, b) =>
      b[1].length > a[1].length ? b : a,
    )[0]
  if (stepped.length === 0) return 'log the initial state, or give it as start'
  if (10 * unlogged.length < stepped.length)
    return `many steps fit the lines of '${mostCommon(stepped)}': log an id that tells them apart, and merge the files in order`
  const kind = mostCommon(unlogged)
  if (kind === 'tick')
    return 'most of them only let time pass: give each line its time, and log the steps that read the clock'
  return `most of them follow '${kind}', which has no line there: log that step, or narrow unlogged`
}
