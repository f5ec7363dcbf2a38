/** Chooses the lanes of a terminal diagram, their headings and their columns. The text names every node, so lanes stay narrow. */
import type { Trace } from '../trace.js'
import { declaredLanes, type Lane } from './lanes.js'
import { abbreviateNames } from './names.js'
import type { Pen } from './pen.js'
import { widthOf } from './text.js'

export interface PlacedLane extends Lane {
  readonly heading: string
  readonly column: number
}

/** A lane, a piece of an arrow, and its head. */
export const LANE_WIDTH = 3

/** The width of a heading's stem, and the share of the line that lanes may take with it. The first that fits is used. */
const HEADINGS: readonly (readonly [stemWidth: number, share: number])[] = [
  [Infinity, 0.23],
  [4, 0.15],
  [1, 0.4],
]

/** Empty if there is nothing to connect, or if the lanes would crowd out the text. */
export function placeLanes(trace: Trace, width: number, pen: Pen): PlacedLane[] {
  const showsClients = hasOverlappingOperations(trace)
  const lanes = declaredLanes(trace).filter(({ kind }) => kind === 'node' || showsClients)
  if (lanes.length < 2) return []
  const names = lanes.map(({ name }) => name)
  for (const [stemWidth, share] of HEADINGS) {
    const headings = abbreviateNames(names, stemWidth, pen.clean)
    let next = 0
    const placed = lanes.map((lane, i): PlacedLane => {
      const column = next
      next += Math.max(LANE_WIDTH, widthOf(headings[i]!) + 1)
      return { ...lane, heading: headings[i]!, column }
    })
    // The last heading may extend above the text.
    if (placed.at(-1)!.column + LANE_WIDTH <= width * share && next <= width) return placed
  }
  return []
}

function hasOverlappingOperations({ steps }: Trace): boolean {
  const waiting = new Set<number>()
  for (const { type, client } of steps.flatMap((step) => step.client)) {
    if (type === 'invoke') waiting.add(client)
    else waiting.delete(client)
    if (waiting.size > 1) return true
  }
  return false
}
