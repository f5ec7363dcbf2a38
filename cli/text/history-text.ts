/** The text report of `history` for one file. */

import { plural } from '../../checkers/tally/index.js'
import type { FileOutcome } from '../../runner/history/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { type Pen, penFor, phrase, wrapPhrases } from '../../traces/render/index.js'
import { isolationBody, isolationFacts, isolationVerdictText } from './isolation-text.js'
import { lanesText } from './lanes-text.js'
import { type Style, styleOf } from './style.js'

const INDENT = '    '
/** A longer diagram would bury the explanation. The saved core has every operation. */
const DRAWN_OPERATIONS_MAX = 500

export function historyText(outcome: FileOutcome, core: string | undefined, flags: OutputFlags): string {
  const style = styleOf(flags)
  // The error itself goes to standard error.
  if (outcome.error !== undefined) return `${style.mark('unknown')} ${outcome.file}  not judged\n`
  if (flags.quiet) return `${headline(outcome, style)}${lostWritesText(outcome)}\n`
  const lines = bodyOf(outcome, style)
  const file = core === undefined ? [] : [`${INDENT}written: ${core}`]
  const width = style.render.width - INDENT.length
  const notes = (outcome.notes ?? []).flatMap((note) => wrapped(`note: ${note}`, width, penFor(style.render)))
  const extraLines = notes.map((line) => `${INDENT}${line}`)
  return [headline(outcome, style), ...extraLines, ...lines, ...file].map((line) => `${line}\n`).join('')
}

export const lostWritesText = ({ lostWrites }: FileOutcome): string =>
  lostWrites === undefined ? '' : `; ${plural(lostWrites, 'acknowledged write', 'was')} lost`

function headline(outcome: FileOutcome, style: Style): string {
  const { mark, colors } = style
  const { file, seconds, result } = outcome
  const facts = colors.dim([...historyFacts(outcome), `${(seconds * 1000).toFixed(1)} ms`].join(', '))
  return `${mark(result.verdict)} ${file}  ${historyVerdictText(outcome)}  ${facts}`
}

/** Example: `not linearizable`. */
export function historyVerdictText(outcome: FileOutcome): string {
  const { checker, result } = outcome
  if (outcome.isolation !== undefined) return isolationVerdictText(outcome)
  if (outcome.error !== undefined) return `not judged: ${outcome.error}`
  if (result.verdict === 'invalid') return `not ${checker}`
  if (result.verdict === 'unknown') return `unknown: ${'reason' in result ? result.reason : ''}`
  return checker
}

export function historyFacts(outcome: FileOutcome): string[] {
  const { format, model, operations, error } = outcome
  if (outcome.isolation !== undefined) return isolationFacts(outcome)
  if (error !== undefined) return []
  return [
    `${operations} ${operations === 1 ? 'operation' : 'operations'}`,
    model === '' ? format : `${format} as ${model}`,
  ]
}

function bodyOf({ result, core, operations, isolation, why: extraLines = [] }: FileOutcome, style: Style): string[] {
  if (isolation !== undefined) return isolationBody(isolation, style)
  const { render, colors } = style
  const width = render.width - INDENT.length
  const pen = penFor(render)
  const reason = result.verdict === 'invalid' ? [result.reason] : []
  if (core === undefined || result.verdict !== 'invalid') {
    return [...reason, ...extraLines].flatMap((line) => wrapped(line, width, pen)).map((line) => `${INDENT}${line}`)
  }
  const title = colors.bold(titleOf(core.operations.length, operations))
  const indented = (line: string) => (line === '' ? '' : `${INDENT}${line}`)
  const why = core.why.flatMap((line) => wrapped(line, width, pen))
  const diagram =
    core.operations.length > DRAWN_OPERATIONS_MAX
      ? ['They are too many to draw.']
      : lanesText(core, { ...render, width })
  return ['', title, '', ...diagram, '', ...why, ''].map(indented)
}

function titleOf(part: number, all: number): string {
  if (all === 1) return 'Its only operation is impossible:'
  if (part === all) return `Its ${all} operations contradict each other:`
  return part === 1
    ? `One of its ${all} operations is impossible:`
    : `${part} of its ${all} operations contradict each other:`
}

function wrapped(text: string, width: number, pen: Pen): string[] {
  return wrapPhrases([phrase(text)], width, pen, { indent: 2, isProse: true }).map(({ printed }) => printed)
}
