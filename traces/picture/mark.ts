/** What the picture is made of: elements of SVG whose colours have names, so that a page and a file can each give their own. */

/** Named as in the style of pages. */
export type Ink =
  | 'panel'
  | 'ink'
  | 'soft'
  | 'line'
  | 'lane'
  | 'message'
  | 'client'
  | 'fault'
  | 'fault-ground'
  | 'good'
  | 'added-ground'
  | 'bad'
  | 'bad-ground'
  | 'chosen-edge'
  | Hatch

/** What a node or a barrier is filled with. */
export type Hatch = `hatch-${'barrier' | 'down' | 'paused' | 'gray'}`

export interface Mark {
  readonly name: 'g' | 'line' | 'rect' | 'path' | 'circle' | 'text' | 'defs' | 'pattern'
  /** What it stands for, among the marks of one picture. */
  readonly key?: string
  readonly class?: string
  readonly fill?: Ink
  readonly stroke?: Ink
  readonly attributes?: Readonly<Record<string, string | number>>
  readonly text?: string
  readonly parts?: readonly Mark[]
}

export interface Stroke {
  readonly stroke: Ink
  readonly width?: number
  readonly dash?: string
}

export const line = (x1: number, y1: number, x2: number, y2: number, { stroke, width = 1.4, dash }: Stroke): Mark => ({
  name: 'line',
  stroke,
  attributes: { x1, y1, x2, y2, 'stroke-width': width, ...(dash === undefined ? {} : { 'stroke-dasharray': dash }) },
})

/** Without a stroke it is filled. */
export const path = (d: string, { fill, stroke, width = 1.4, dash }: Partial<Stroke> & { fill?: Ink }): Mark => ({
  name: 'path',
  ...(fill === undefined ? {} : { fill }),
  ...(stroke === undefined ? {} : { stroke }),
  attributes: {
    d,
    ...(fill === undefined ? { fill: 'none' } : {}),
    ...(stroke === undefined ? {} : { 'stroke-width': width }),
    ...(dash === undefined ? {} : { 'stroke-dasharray': dash }),
  },
})

export interface LabelStyle {
  readonly fill?: Ink
  readonly anchor?: 'start' | 'middle' | 'end'
  readonly bold?: boolean
  /** What lies behind it is blotted out around the letters, unless it has a ground of its own. */
  readonly halo?: boolean
}

/** Of the element in which labels are. */
export const LABEL_FONT = {
  'font-family': "ui-monospace, 'DejaVu Sans Mono', 'Liberation Mono', monospace",
  'font-size': 10.5,
} as const

export const label = (
  x: number,
  y: number,
  text: string,
  { fill = 'ink', anchor = 'start', bold = false, halo = true }: LabelStyle = {},
): Mark => ({
  name: 'text',
  fill,
  ...(halo ? { stroke: 'panel' } : {}),
  attributes: {
    x,
    y,
    ...(anchor === 'start' ? {} : { 'text-anchor': anchor }),
    ...(bold ? { 'font-weight': 700 } : {}),
    ...(halo ? { 'stroke-width': 3.5, 'stroke-linejoin': 'round', 'paint-order': 'stroke' } : {}),
  },
  text,
})

export const group = (name: string, key: string, parts: readonly Mark[]): Mark => ({
  name: 'g',
  class: name,
  key,
  parts,
})

/** Beside what matters: lines and dots let the ground through, and text, which must stay readable, loses its colour. */
export function faint(mark: Mark): Mark {
  if (mark.parts !== undefined) return { ...mark, parts: mark.parts.map(faint) }
  if (mark.name === 'text') return { ...mark, fill: 'soft' }
  // Not `opacity`, for which a browser paints each mark on a layer of its own.
  const opacity = mark.stroke === undefined ? 'fill-opacity' : 'stroke-opacity'
  return { ...mark, attributes: { ...mark.attributes, [opacity]: 0.42 } }
}

/** A triangle whose tip is at the end of a line. */
export function arrowhead(from: Point, to: Point, fill: Ink, length = 10.5): Mark {
  const angle = Math.atan2(to.y - from.y, to.x - from.x)
  const corner = (turn: number) =>
    `${(to.x - length * Math.cos(angle + turn)).toFixed(1)},${(to.y - length * Math.sin(angle + turn)).toFixed(1)}`
  return path(`M${to.x.toFixed(1)},${to.y.toFixed(1)} L${corner(0.42)} L${corner(-0.42)} Z`, { fill })
}

export interface Point {
  readonly x: number
  readonly y: number
}

/** Where something ends that should not. */
export const cross = ({ x, y }: Point): Mark => {
  const [left, right] = [(x - 5).toFixed(1), (x + 5).toFixed(1)]
  const [top, bottom] = [(y - 5).toFixed(1), (y + 5).toFixed(1)]
  return path(`M${left},${top} L${right},${bottom} M${left},${bottom} L${right},${top}`, {
    stroke: 'fault',
    width: 2.2,
  })
}

const hatch = (of: Hatch, stroke: Ink, width: number, turn: number): Mark => ({
  name: 'pattern',
  attributes: {
    id: of,
    width: 6,
    height: 6,
    patternUnits: 'userSpaceOnUse',
    patternTransform: `rotate(${turn})`,
  },
  parts: [line(0, 3, 6, 3, { stroke, width })],
})

export const HATCHES: Mark = {
  name: 'defs',
  key: 'hatches',
  parts: [
    hatch('hatch-barrier', 'lane', 2.5, 45),
    hatch('hatch-down', 'fault', 1.6, 45),
    hatch('hatch-paused', 'fault', 1.6, 0),
    hatch('hatch-gray', 'lane', 1.6, 45),
  ],
}
