/** The text report of `claims`: the list of all claims, and the details of one. */

import type { Style } from '../../../cli/text/style.js'
import { wrapped } from '../../../cli/text/wrap.js'
import { renderTrace } from '../../../traces/index.js'
import { count } from '../../../traces/render/index.js'
import {
  type CheckedEvidence,
  type ClaimVerdict,
  chaptersOf,
  checkLabel,
  claimParagraphs,
  countByVerdict,
  exampleNote,
  type JudgedClaim,
  originText,
  overallText,
  resultText,
  traceHeading,
  VERDICTS,
  verdictText,
} from '../../claims/command/index.js'
import type { Table } from '../../claims/statements/data/index.js'
import { TUTORIAL } from '../../claims/statements/index.js'

const ID_WIDTH = 8
const LABEL_WIDTH = 13

function markOf(verdict: ClaimVerdict, { mark, colors, render }: Style): string {
  if (verdict === 'conditional' || verdict === 'partial')
    return colors.yellow((verdict === 'partial' ? '~' : '!').repeat(render.ascii ? 2 : 1))
  return mark(({ holds: 'valid', refuted: 'invalid', undecided: 'unknown' } as const)[verdict])
}

/** Wraps text, with `label` in the margin of the first line. */
const labelled = (label: string, text: string, style: Style, margin: number): string[] =>
  wrapped(text, style, margin).map((line, i) => (i === 0 ? label + line.slice(margin) : line))

const paragraphs = (blocks: readonly (readonly string[])[]): string =>
  `${blocks.map((lines) => lines.join('\n')).join('\n\n')}\n`

function headingLines(judged: JudgedClaim, style: Style): string[] {
  const { claim, verdict } = judged
  const margin = ID_WIDTH + (style.render.ascii ? 3 : 2)
  return [
    ...labelled(
      `${markOf(verdict, style)} ${style.colors.bold(claim.id.padEnd(ID_WIDTH))}`,
      `${claim.says} [${claim.origin.kind}]`,
      style,
      margin,
    ),
    ...wrapped(verdictText(judged), style, margin).map((line) => style.colors.dim(line)),
    ...problemsOf(judged).flatMap((problem) => wrapped(problem, style, margin).map((line) => style.colors.red(line))),
  ]
}

/** What makes the exit code nonzero, unless the verdict says it. One counterexample decides a claim with unfinished checks. */
function problemsOf({ verdict, asExpected }: JudgedClaim): string[] {
  if (asExpected === false) return ['NOT AS EXPECTED']
  return asExpected === null && verdict !== 'undecided' ? ['NOT FINISHED'] : []
}

export const claimVerdictsText = (all: readonly JudgedClaim[]): string =>
  paragraphs([all.map((each) => each.claim.id.padEnd(ID_WIDTH) + [each.verdict, ...problemsOf(each)].join(', '))])

export function claimListText(all: readonly JudgedClaim[], style: Style): string {
  const chapters = chaptersOf(all)
  return paragraphs([
    ...chapters.map(({ title, claims }) => [
      style.colors.bold(title),
      ...claims.flatMap((each) => headingLines(each, style)),
    ]),
    [
      ...wrapped(`${count(all.length, 'claim')}. ${overallText(all)}`, style, 0),
      ...wrapped(
        `No claim is a quotation. A paraphrase restates the tutorial ${TUTORIAL}; folklore is not in it.`,
        style,
        0,
      ),
      ...countByVerdict(all).map(
        ([verdict, claims]) =>
          `${markOf(verdict, style)} ${String(claims).padStart(2)} ${verdict}: ${VERDICTS[verdict]}`,
      ),
    ],
    [
      `Details of one: faultline claims ${chapters[0]!.claims[0]!.claim.id}`,
      'All as a page:  faultline claims --html claims.html',
    ],
  ])
}

export function claimDetailsText(judged: JudgedClaim, style: Style): string {
  const { claim, checks, shown } = judged
  const { bold } = style.colors
  return paragraphs([
    headingLines(judged, style),
    [`${bold('Applies to')} ${claim.systems.join(', ')}`, ...wrapped(originText(claim), style, 0)],
    ...claimParagraphs(judged).map(([heading, text]) => [bold(heading), ...wrapped(text, style, 2)]),
    ...(shown?.trace === undefined
      ? []
      : [
          [
            ...wrapped(traceHeading(shown), style, 0).map((line) => bold(line)),
            renderTrace(shown.trace, style.render).trimEnd(),
          ],
        ]),
    ...(shown?.exhibit?.tables.length ? [[bold(traceHeading(shown))]] : []),
    ...(shown?.exhibit?.tables ?? []).map((table) => tableLines(table, style, 2)),
    ...(checks.length === 0
      ? []
      : [
          [
            bold('Checks'),
            ...checks.flatMap((each) => checkLines(each, each === shown, style)),
            ...exampleNote(checks).map((note) => `  ${note}`),
          ],
        ]),
  ])
}

function checkLines(checked: CheckedEvidence, isShownAbove: boolean, style: Style): string[] {
  const { exhibit, command } = checked
  const tables = isShownAbove ? [] : (exhibit?.tables ?? [])
  return [
    ...labelled(`  ${checkLabel(checked)}`.padEnd(LABEL_WIDTH), resultText(checked), style, LABEL_WIDTH),
    ...(exhibit === undefined ? [] : wrapped(exhibit.summary, style, LABEL_WIDTH)),
    ...tables.flatMap((table) => tableLines(table, style, LABEL_WIDTH + 2)),
    // Not wrapped, so that it can be pasted.
    ...(command === undefined ? [] : [' '.repeat(LABEL_WIDTH) + style.colors.dim(command)]),
  ]
}

function tableLines({ title, columns, rows }: Table, { colors }: Style, margin: number): string[] {
  const widths = columns.map((name, i) => Math.max(name.length, ...rows.map((row) => row[i]!.length)))
  const line = (cells: readonly string[]): string =>
    `  ${cells.map((cell, i) => (cell || '-').padEnd(widths[i]!)).join('   ')}`.trimEnd()
  const body = rows.length === 0 ? ['  (no rows)'] : [colors.dim(line(columns)), ...rows.map(line)]
  return [`${title}:`, ...body].map((text) => ' '.repeat(margin) + text)
}
