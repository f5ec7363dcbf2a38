/** The short form of `faultline list`: one line per protocol. */
import type { Suite } from '../../properties/kinds/index.js'
import { escapeInvisible, truncateToWidth, widthOf } from '../../traces/render/index.js'
import type { Style } from './style.js'

export interface OverviewRow {
  readonly name: string
  readonly configs: number
  readonly bugs: number
  readonly about: string
}

export const overviewRow = ({ protocol: { name, definition }, variants, summary }: Suite): OverviewRow => ({
  name,
  configs: Object.keys(definition.configs).length,
  bugs: variants.length,
  about: summary ?? definition.source ?? '',
})

const HEADINGS = { name: 'protocol', configs: 'configs', bugs: 'planted bugs' }
/** A summary that is cut shorter says too little, so a narrow table leaves out the counts instead. */
const ABOUT_WIDTH_MIN = 40

/** Returns the heading, and a function that formats any of `rows` in the same columns. */
export function overviewTable(rows: readonly OverviewRow[], { colors, render }: Style) {
  const width = Math.max(HEADINGS.name.length, ...rows.map(({ name }) => widthOf(escapeInvisible(name))))
  const counts = (configs: string, bugs: string): string =>
    `  ${configs.padStart(HEADINGS.configs.length)}  ${bugs.padStart(HEADINGS.bugs.length)}`
  const needed = Math.min(ABOUT_WIDTH_MIN, Math.max(0, ...rows.map(({ about }) => widthOf(about))))
  const hasCounts = width + counts('', '').length + 2 + needed <= render.width
  const columns = (name: string, configs: string, bugs: string): string =>
    `${name}${' '.repeat(width - widthOf(name))}${hasCounts ? counts(configs, bugs) : ''}`
  const line = ({ name, configs, bugs, about }: OverviewRow): string => {
    const start = columns(escapeInvisible(name), String(configs), String(bugs))
    const room = render.width - widthOf(start) - 2
    const shown = room < 10 ? '' : truncateToWidth(escapeInvisible(about), room, render.ascii ? '...' : '…')
    return shown === '' ? `${start}\n` : `${start}  ${colors.dim(shown)}\n`
  }
  return { heading: `${colors.bold(columns(HEADINGS.name, HEADINGS.configs, HEADINGS.bugs).trimEnd())}\n`, line }
}

export const DETAIL_HINT =
  'For what can go wrong, name a protocol, a file, a real system or an anomaly, such as stale-read.\n' +
  'For all details, add --verbose.\n'
