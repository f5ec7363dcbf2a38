/**
 * Drawing primitives: SVG elements with symbolic colours, which pages and image files resolve to their own palettes.
 */

/** Colour names, matching the CSS variables of pages. */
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

/** Fill patterns for node faults and barriers. */
export type Hatch = `hatch-${'barrier' | 'down' | 'paused' | 'gray'}`

export interface Mark {
  readonly name: 'g' | 'line' | 'rect' | 'path' | 'circle' | 'text' | 'defs' | 'pattern'
  /** Identity of the mark, unique within a diagram. */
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

/** Draws a path. It is unfilled unless `fill` is given. */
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
  /** Outline the text in the background colour. Turn it off for text with its own background. */
  readonly halo?: boolean
}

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
