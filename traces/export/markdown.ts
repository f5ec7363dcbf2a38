/**
 * Exports a trace as Markdown for an issue or incident report: the violation, its cause, the fix and a table of steps.
 * Source: GitHub Flavored Markdown, github.github.com/gfm.
 */

import { isMessageLoss } from '../../kernel/base/events/index.js'
import { commandLine } from '../command.js'
import { citedSteps, partsToProse, sentencesOf } from '../explanation/index.js'
import { withStartLabel } from '../notes.js'
import { isViolation } from '../render/lasso.js'
import { escapeInvisible } from '../render/text.js'
import { reportOf } from '../report/build.js'
import { remarkSentences } from '../report/headline.js'
import { inFlightTexts } from '../report/in-flight.js'
import type { Report, ReportStep } from '../report/report.js'
import type { Trace } from '../trace.js'
import type { Exported, ExportOptions } from './formats.js'
import { hasChanges, hasStep, lossPhrases, titleOf } from './losses.js'

/** A run longer than `ROWS_MAX` shows only the steps that the explanation cites and the last `LAST_ROWS`. */
const [ROWS_MAX, LAST_ROWS] = [100, 30]
/** Maximum number of faults and timeouts listed. An unshrunk run can have hundreds. */
const NEEDS_MAX = 40
const IN_FLIGHT_MAX = 12

export function toMarkdown(trace: Trace, { notes = [], file = 'trace.json' }: ExportOptions = {}): Exported {
  const report = reportOf(trace)
  const rows = selectRows(report)
  const note = (wanted: string) =>
    notes.flatMap(({ label, text, parts = [text] }) => (label === wanted ? [markdownText(partsToProse(parts))] : []))
  const losses = lossPhrases([
    [
      hasStep(trace, 'deliver') || trace.steps.some(({ event }) => isMessageLoss(event)),
      'when each message was sent: its row is the one in which it arrives or is lost',
    ],
    [hasChanges(trace), 'node states: only the changes of each step are listed'],
    [rows.length < report.steps.length, 'earlier steps that the explanation does not cite'],
    [true, 'the states needed for replay: they are in the trace file'],
  ])
  const sections: readonly (readonly [title: string, lines: readonly string[]])[] = [
    ['What went wrong', note('BUG')],
    [
      'Why',
      [...sentencesOf(report).map(({ parts }) => parts), ...remarkSentences(notes)].map((parts) =>
        sentence(partsToProse(parts)),
      ),
    ],
    ['What to change', note('CHANGE')],
    ['Settings', note('SETTINGS')],
    ['Steps', [table(report, rows)]],
    ['Still in flight', [list(inFlightTexts(report, IN_FLIGHT_MAX))]],
    ['What it needed', [formatNeeds(report.needParts?.map(partsToProse) ?? report.needs)]],
    ['How it was found', [list([...report.about, report.budgets.join(', '), withStartLabel(report.start).join('; ')])]],
    ['Replay', ['With the trace file:', fenceCode(commandLine(['npx', 'faultline', 'replay', file]))]],
  ]
  const text = [
    `## ${isViolation(trace) ? '✗ ' : ''}${markdownText(titleOf(trace))}`,
    ...sections.flatMap(([title, lines]) =>
      lines.join('') === '' ? [] : [`### ${title}`, ...lines.filter((line) => line !== '')],
    ),
    `<!-- ${losses.map((loss) => `lost: ${loss}`).join('\n     ')} -->`,
  ]
  return { text: `${text.join('\n\n')}\n`, losses }
}

/** Inline Markdown syntax, plus `$`, which some renderers treat as mathematics. */
const SYNTAX = /[\\`*_[\]<>|~&$]/g
/** Prefixes that would start a list or heading. */
const BLOCK = /^(\s*)([#+=-]|\d+(?=[.)]))/
/**
 * GitHub turns `@name` into a mention, `a@b.org`, `#1`, `www.` and `https:` into links, and `:name:` into an emoji, even
 * if escaped. An invisible word joiner prevents that. `lib@6` is none of these.
 */
const LINKED = /(?<!\w)@(?=\w)|@(?=[\w\\-]+(?:\.[\w\\-]+)*\.[\w\\-]*[a-z])|#(?=\w)|:(?=\/\/|[\w+-]+:)|\bwww(?=\.)/gi

export function markdownText(text: string): string {
  return escapeInvisible(text)
    .replace(SYNTAX, (sign) => `\\${sign}`)
    .replace(LINKED, '$&\u2060')
    .replace(BLOCK, (_, blanks: string, sign: string) => `${blanks}${/\d/.test(sign) ? `${sign}\\` : `\\${sign}`}`)
    .trim()
}

/** Wraps code in a fence longer than any run of backticks in it. */
export function fenceCode(code: string, language = 'sh'): string {
  const fence = '`'.repeat(Math.max(3, ...[...code.matchAll(/`+/g)].map(([ticks]) => ticks.length + 1)))
  return `${fence}${language}\n${code}\n${fence}`
}

/** Turns numbered sentences into an ordered list, and indented ones into bullets. */
function sentence(text: string): string {
  const [, number, rest] = /^\s*(\d+)\. (.*)$/.exec(text) ?? []
  if (number !== undefined) return `${number}. ${markdownText(rest!)}`
  return /^\s/.test(text) ? `- ${markdownText(text.replace(/^\s*-?/, ''))}` : markdownText(text)
}

const list = (items: readonly string[]): string =>
  items.flatMap((item) => (item === '' ? [] : [`- ${markdownText(item)}`])).join('\n')

function formatNeeds(needs: readonly string[]): string {
  const lines = needs.slice(0, NEEDS_MAX).map((need) => {
    const [, number, what] = /^(\d+) (.*)$/s.exec(need) ?? []
    return number === undefined ? `- ${markdownText(need)}` : `${number}. ${markdownText(what!)}`
  })
  return [...lines, ...(needs.length > NEEDS_MAX ? [`- and ${needs.length - NEEDS_MAX} more`] : [])].join('\n')
}

interface Row {
  readonly number: number
  readonly step: ReportStep
}

function selectRows(report: Report): readonly Row[] {
  const all = report.steps.map((step, i) => ({ number: i + 1, step }))
  if (all.length <= ROWS_MAX) return all
  const cited = new Set(citedSteps(sentencesOf(report)))
  return all.filter(({ number }) => cited.has(number) || number > all.length - LAST_ROWS)
}

function table({ lanes, steps, ending }: Report, rows: readonly Row[]): string {
  if (rows.length === 0) return ''
  const lines = rows.flatMap(({ number, step }, i) => {
    const { words, noteParts, notes = [], effects = [], ends = [], lane } = step
    const skipped = number - (rows[i - 1]?.number ?? 0) - 1
    const who = lane === undefined ? '' : (lanes[lane]?.name ?? '')
    const own = effects.map((text) => (text.startsWith(`${who}: `) ? text.slice(who.length + 2) : text))
    const effect = [...own, ...ends, ...(number === steps.length ? [ending] : [])]
    return [
      ...(skipped === 0 ? [] : [['…', '', `${skipped} steps`, '']]),
      [`${number}`, who, [words, ...(noteParts?.map(partsToProse) ?? notes)].join('; '), effect.join('; ')],
    ]
  })
  return [
    ['step', 'who', 'what', 'effect'],
    ['--:', '---', '---', '---'],
    ...lines.map((cells) => cells.map(markdownText)),
  ]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n')
}
