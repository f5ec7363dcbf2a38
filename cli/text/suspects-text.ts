/** The lines that `explain` suggests looking at, each with its evidence. A change that passes is never called a fix. */
import type { ExplainOutput } from '../../runner/explain/index.js'
import { isVerbose } from '../../runner/platform/index.js'
import { codeLineText, conditionText } from '../../traces/index.js'
import { count, durableNote, escapeInvisible, penFor, truncateToWidth, withCommas } from '../../traces/render/index.js'
import type { Style } from './style.js'
import { wrapWords } from './wrap.js'

const SHOWN_MAX = 3
const INDENT = '  '
const EXPRESSION_WIDTH_MAX = 60

export const shownSuspects = ({ suspects }: ExplainOutput): ExplainOutput['suspects'] =>
  suspects.slice(0, isVerbose() ? undefined : SHOWN_MAX)

export function suspectsText(output: ExplainOutput, style: Style): string {
  const { durable, reason } = output
  const { clean } = penFor(style.render)
  if (reason !== undefined) return `${style.mark('unknown')} No lines were ranked: ${clean(escapeInvisible(reason))}.\n`
  const width = style.render.width - INDENT.length
  const wrapped = (text: string, indent: string): string[] =>
    wrapWords(clean(escapeInvisible(text)), width - indent.length).map((line) => indent + line)
  const lines = shownSuspects(output).flatMap((suspect, i) => {
    const { step, source, condition, values = [] } = suspect
    const evidence = [
      suspect.isEdit ? 'This changed code makes the first difference from the original model.' : '',
      values.length === 0 ? '' : `with ${values.join(', ')}`,
      ...(condition === undefined ? [] : [conditionText(condition)]),
      durable !== undefined && i === 0 ? durableNote(durable).text : changeText(suspect),
    ]
    return [
      style.colors.bold(
        clean(escapeInvisible(`${codeLineText(suspect)}, at ${step === 0 ? 'the start' : `step ${step}`}`)),
      ),
      ...wrapped(source, '  | '),
      ...evidence.filter((text) => text !== '').flatMap((text) => wrapped(text, '  ')),
    ]
  })
  const body = [...lines, ...wrapped(basisText(output), '').map(style.colors.dim)].map((line) => `${INDENT}${line}\n`)
  return `${style.colors.bold('Lines to look at:')}\n${body.join('')}`
}

function changeText({ change }: ExplainOutput['suspects'][number]): string {
  if (change === undefined) return ''
  const [from, to] = [change.expression, change.replacement].map((text) => truncateToWidth(text, EXPRESSION_WIDTH_MAX))
  return `With \`${to}\` in place of \`${from}\`, this run and ${change.runs} others pass.`
}

function basisText({ runs, changes }: ExplainOutput): string {
  const { all, tried, removing, rechecked } = changes!
  const extent = tried === all ? count(all, 'change') : `${withCommas(tried)} of ${count(all, 'change')}`
  const recheck = removing === 0 ? '' : `, and ${withCommas(rechecked)} of those got a full recheck`
  const passes = removing === 0 ? 'none' : withCommas(removing)
  const trials =
    all === 0 ? '' : `, and from trying ${extent} of one expression: ${passes} made this run pass${recheck}`
  return (
    `These are hints, not fixes. They come from comparing ${withCommas(runs!.failing)} failing with ` +
    `${count(runs!.passing, 'passing run')}${trials}.`
  )
}
