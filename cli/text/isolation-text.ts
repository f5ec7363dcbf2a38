/** The text report of `history` for a file of transactions. */

import type { IsolationLevel, Lattice } from '../../checkers/index.js'
import { plural } from '../../checkers/tally/index.js'
import {
  coveredAnomalies,
  type FileOutcome,
  type IsolationPart,
  type NamedAnomaly,
  type PartRow,
  type TransactionsOutcome,
  undecidedLevels,
} from '../../runner/history/index.js'
import { penFor, phrase, wrapPhrases } from '../../traces/render/index.js'
import { latticeText } from './lattice-text.js'
import type { Style } from './style.js'

const INDENT = '    '

const DEFINITIONS = { adya: "Adya's thesis defines", 'biswas-enea': 'Biswas and Enea define' } as const

export function isolationFacts({ format, model, isolation }: FileOutcome): string[] {
  const { transactions, definition } = isolation!
  return [plural(transactions, 'transaction'), `${format} as ${model}`, `levels as ${DEFINITIONS[definition]} them`]
}

/** Example: `not serializable; strongest that holds: snapshot-isolation`. */
export function isolationVerdictText({ checker, result, isolation }: FileOutcome): string {
  const lattice = isolation!.lattice
  if (lattice?.levels.some(({ verdict }) => verdict !== 'unknown')) {
    const { strongest, levels } = lattice
    const open = undecidedLevels(levels)
    if (open.length > 0) return partialResultText(lattice, open)
    if (result.verdict === 'valid') return 'every level holds'
    if (strongest.length === 0) return 'no level holds'
    return `not ${lattice.weakestFailing.join(', not ')}; strongest that holds: ${strongest.join(', ')}`
  }
  if (result.verdict === 'unknown') return `unknown: ${result.reason}`
  if (result.verdict === 'invalid') return `not ${checker}`
  return checker
}

/** Reports the partial result if some levels are undecided. */
function partialResultText({ strongest, weakestFailing, levels }: Lattice, open: readonly IsolationLevel[]): string {
  const [cause] = levels.flatMap(({ result }) =>
    result?.verdict === 'unknown' && 'isUndecidable' in result ? [result.reason] : [],
  )
  const holds = cause === undefined ? 'strongest that holds so far' : 'holds'
  return [
    ...(strongest.length === 0 ? [] : [`${holds}: ${strongest.join(', ')}`]),
    ...(weakestFailing.length === 0 ? [] : [`fails: ${weakestFailing.join(', ')}`]),
    cause === undefined
      ? `not decided when the limit was reached: ${open.join(', ')}`
      : `not decided: ${open.join(', ')} (${cause})`,
  ].join('; ')
}

export function isolationBody(isolation: TransactionsOutcome, style: Style): string[] {
  const { lattice, parts, transactions, anomalies } = isolation
  const drawn = lattice === undefined ? [] : ['', ...latticeText(lattice, style)]
  const bodies = parts.flatMap((part) => partText(part, transactions, style, lattice !== undefined))
  const covered = coveredAnomalies(parts)
  const named = anomalies.filter(({ name }) => !covered.has(name)).flatMap((anomaly) => anomalyText(anomaly, style))
  return [...drawn, ...bodies, ...named].map((line) =>
    line === '' ? '' : `${INDENT}${penFor(style.render).clean(line)}`,
  )
}

function partText(part: IsolationPart, all: number, { render, colors }: Style, isNamed: boolean): string[] {
  const width = render.width - INDENT.length
  const { level, anomaly, rows, uncited, why } = part
  const named = anomaly === undefined ? '' : ` (${anomaly})`
  const prefix = isNamed ? `not ${level}: ` : ''
  const summary = summaryOf(rows.length - uncited.length, all)
  const context = `${uncited.join(', ')} ${uncited.length === 1 ? 'is' : 'are'} listed only as context for these reads and writes.`
  const lines = wrapped(uncited.length === 0 ? why : [...why, context], render)
  return ['', colors.bold(capitalise(`${prefix}${summary}${named}:`)), '', ...rowsText(rows, width), '', ...lines, '']
}

function summaryOf(some: number, all: number): string {
  if (all === 1) return 'its only transaction is impossible'
  if (some === 1) return `one of its ${all} transactions is impossible`
  return `${some === all ? '' : `${some} of `}its ${all} transactions contradict each other`
}

/** Wraps lines, with a hanging indent for list items. */
function wrapped(lines: readonly string[], render: Style['render']): string[] {
  const pen = penFor(render)
  return lines.flatMap((line) => {
    const depth = /^ */.exec(line)![0].length
    const indent = /^ *(\d+\.|-) /.test(line) ? 3 : 0
    const flowed = wrapPhrases([phrase(line.trimStart())], render.width - INDENT.length - depth, pen, {
      indent,
      isProse: true,
    })
    return flowed.map(({ printed }) => ' '.repeat(depth) + printed)
  })
}

/** The first line of the explanation defines the anomaly. It starts with the name, spelt as in JSON and the manual. */
function anomalyText({ count, refutes, why }: NamedAnomaly, { render, colors }: Style): string[] {
  const [meaning, ...example] = why
  const times = count === 1 ? '' : ` Found ${count} times; one of them:`
  const heading = wrapped([`${meaning}${times}`], render).map((line) => colors.bold(line))
  return [...heading, ...wrapped(example, render), colors.dim(`Forbidden by ${refutes} and above.`), '']
}

const capitalise = (text: string) => text[0]!.toUpperCase() + text.slice(1)

/** Returns one row per transaction. Steps that do not fit wrap to further lines. */
function rowsText(rows: readonly PartRow[], width: number): string[] {
  const columns = [rows.map(({ name }) => name), rows.map(({ session }) => session), rows.map(({ place }) => place)]
  const widths = columns.map((texts) => Math.max(...texts.map(({ length }) => length)))
  const left = widths.reduce((sum, each) => sum + each + 2, 0) + 1
  return rows.flatMap(({ name, session, place, steps, left: others, status }) => {
    const head = [name, session, place].map((text, i) => text.padEnd(widths[i]! + 2)).join('')
    const end = status === 'committed' ? [] : [status === 'aborted' ? 'aborted' : 'outcome unknown']
    const more = others === 0 ? [] : [`… +${others} more`]
    const lines = packIntoLines([...steps, ...more, ...end], width - left)
    return lines.map((line, i) => `${i === 0 ? head : ' '.repeat(head.length)} ${line}`)
  })
}

/** Packs as many steps as fit on each line. An overlong step gets a line of its own. */
function packIntoLines(steps: readonly string[], width: number): string[] {
  const lines: string[] = []
  for (const step of steps) {
    const line = lines.at(-1)
    if (line !== undefined && line.length + step.length + 3 <= width) lines[lines.length - 1] = `${line} · ${step}`
    else lines.push(step)
  }
  return lines.length === 0 ? ['nothing'] : lines
}
