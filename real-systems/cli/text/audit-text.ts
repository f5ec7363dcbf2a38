/** The text report of `faultline audit`: a short block for each server, with its details under `--verbose`. */

import type { Style } from '../../../cli/text/style.js'
import { wrapped } from '../../../cli/text/wrap.js'
import { isVerbose } from '../../../runner/platform/index.js'
import { renderTrace } from '../../../traces/index.js'
import { escapeInvisible } from '../../../traces/render/index.js'
import {
  type AuditedPromise,
  type AuditPlan,
  type AuditSection,
  annotateViolation,
  describeAdviceScope,
  describeDetection,
  describeFinding,
  describeOmissions,
  describeRemedy,
  type FindingRow,
  groupAudit,
  isBoundedPass,
  nameSubject,
  nameWithinServer,
  partitionByKey,
  summarizeVerdicts,
  tabulateSettings,
  withoutLocations,
} from '../../audit/command/index.js'
import { UNCLASSIFIED_TITLE } from '../../audit/deploy/index.js'

/** Maximum number of items in a list without `--verbose`. */
const LISTED_MAX = 3
const MARGIN = 14
const VERBOSE_HINT =
  '--verbose has the causes, costs and assumptions, and the steps of each change: follow them in order.'

export function auditText(
  plan: AuditPlan,
  audited: readonly AuditedPromise[],
  { show, quiet }: { show?: string; quiet?: boolean },
  style: Style,
): string {
  const sections = groupAudit(plan, audited)
  const broken = sections.flatMap(({ groups }) => groups.map((group) => group[0]!)).filter(({ answer }) => answer.trace)
  const skipped = plan.skipped.flatMap(({ file, reason, isUnreadable }) =>
    isUnreadable || isVerbose() ? `${file} (${reason})` : [],
  )
  const total = summarizeVerdicts(sections.flatMap(({ groups }) => groups.flat()))
  const hints = broken
    .slice(0, 1)
    .map(({ promise }) => `To see a run, add --show ${promise.name}, or --html audit.html`)
  if (!isVerbose() && sections.length > 0) hints.unshift(VERBOSE_HINT)
  const paragraphs = [
    ...sections.map((section) => formatSection(section, sections.length === 1, style)),
    formatList('Skipped', skipped, style),
    sections.length === 1
      ? []
      : [style.colors.bold(sections.length === 0 ? 'No server was found.' : `In all: ${total}`)],
    ...(quiet ? [] : show === undefined ? [hints] : drawRuns(broken, show, style)),
  ]
  return `${paragraphs.flatMap((lines) => (lines.length > 0 ? lines.join('\n') : [])).join('\n\n')}\n`
}

function formatSection(section: AuditSection, isAlone: boolean, style: Style): string[] {
  const { title, servers, remarks, groups } = section
  if (title.startsWith(UNCLASSIFIED_TITLE))
    return formatList('Undecided, since the command may start a server (if not, use --exclude)', servers, style)
  const heading = `${[title, ...abbreviate(servers)].join(', ')}: ${summarizeVerdicts(groups.flat())}`
  const passes = groups.flat().filter(({ answer }) => answer.verdict === 'valid')
  const assumed = passes.flatMap(
    ({ subject, promise }) => subject.assumptions[promise.name]?.map(withoutLocations) ?? [],
  )
  const { versionSource, setup } = section.subjects[0]!
  if (versionSource === 'newest' && groups.some(([first]) => typeof first!.repair === 'object'))
    assumed.unshift(`version ${setup.version} for the changes`)
  const failing = new Set(groups.flatMap(([first]) => (first!.answer.verdict === 'valid' ? [] : first!.promise)))
  const notable = groups.flat().filter(({ answer, promise }) => answer.verdict !== 'valid' || !failing.has(promise))
  const outcomes = isVerbose() ? groups : partitionByKey(notable, outcomeOf)
  const printedSteps = new Map<string, string>()
  return [
    style.colors.bold(escapeInvisible(heading)),
    ...outcomes.flatMap((group) => formatGroup(group, section, isAlone, printedSteps, style)),
    ...abbreviate(remarks).map((remark) => `${style.colors.yellow('!')} ${escapeInvisible(remark)}`),
    ...describeOmissions(section, isVerbose()).flatMap((text) => wrapped(text, style, 0)),
    ...(isVerbose() ? formatInputs(section, style) : formatList('Assumed', [...new Set(assumed)], style, Infinity)),
  ]
}

const formatInputs = (section: AuditSection, style: Style): string[] => [
  ...describeDetection(section).map((text) => style.colors.dim(escapeInvisible(text))),
  ...tabulateSettings(section).map((row) => escapeInvisible(`  ${row.assignment.padEnd(50)}  ${row.origin}`)),
  ...formatList('Files used', section.files, style),
  ...formatList('Not considered', section.others, style),
]

/** The short report has one line for the promises that hold, one for each reason to be undecided, and one for each change. */
function outcomeOf({ promise, answer, repair }: AuditedPromise): string {
  if (answer.verdict === 'valid') return `valid ${isBoundedPass(answer)}`
  return withoutLocations(answer.reason ?? JSON.stringify([promise.name, typeof repair === 'object' && repair.change]))
}

/** `printedSteps` maps advice that was already printed to the name of its promise. */
function formatGroup(
  group: readonly AuditedPromise[],
  section: AuditSection,
  isAlone: boolean,
  printedSteps: Map<string, string>,
  style: Style,
): string[] {
  const first = group[0]!
  const { promise, answer } = first
  const rows = isVerbose() ? describeFinding(first, style.atMost) : describeRemedy(first, isAlone)
  const steps = rows.filter(({ lines }) => lines !== undefined)
  const earlier = printedSteps.get(JSON.stringify(steps))
  const scope = describeAdviceScope(group)
  if (steps.length > 0 && earlier !== undefined)
    rows.splice(rows.indexOf(steps[0]!), steps.length, { label: 'apply', text: `the same steps as for ${earlier}` })
  else if (steps.length > 0 && scope !== undefined)
    rows.splice(rows.indexOf(steps.at(-1)!) + 1, 0, { label: '', text: scope })
  printedSteps.set(JSON.stringify(steps), earlier ?? promise.name)
  const affected = [...new Set(group.map(({ subject }) => subject))]
  if (affected.length < section.subjects.length && (isVerbose() || answer.verdict !== 'valid'))
    rows.unshift({ label: 'for', text: abbreviate([...new Set(affected.map(nameWithinServer))]).join('; ') })
  const names = [...new Set(group.map((each) => each.promise.name))]
  const text = names.length === 1 ? `${style.colors.bold(promise.text)}  ` : ''
  const reason = answer.reason && !isVerbose() ? `: ${escapeInvisible(answer.reason)}` : ''
  const note = isBoundedPass(answer) ? style.colors.yellow(' (bounded)') : reason
  return [
    `${style.mark(answer.verdict)} ${text}${style.colors.dim(names.join(', '))}${note}`,
    ...rows.flatMap((row) => formatRow(row, style)),
  ]
}

function formatRow({ label, text, lines = [] }: FindingRow, style: Style): string[] {
  const [first, ...rest] = wrapped(escapeInvisible(text), style, MARGIN)
  return [
    style.colors.bold(`    ${label.toUpperCase()}`.padEnd(MARGIN)) + first!.trimStart(),
    ...rest,
    ...lines.map((line) => ' '.repeat(MARGIN + 4) + style.colors.cyan(escapeInvisible(line))),
  ]
}

const abbreviate = (items: readonly string[], limit = LISTED_MAX): readonly string[] =>
  isVerbose() || items.length <= limit ? items : [...items.slice(0, limit), `and ${items.length - limit} more`]

const formatList = (title: string, items: readonly string[], style: Style, limit = LISTED_MAX): string[] =>
  items.length === 0 ? [] : wrapped(escapeInvisible(`${title}: ${abbreviate(items, limit).join('; ')}.`), style, 0)

function drawRuns(broken: readonly AuditedPromise[], show: string, style: Style): string[][] {
  const drawn = broken.filter(({ promise }) => promise.name === show)
  if (drawn.length === 0) return [[`No run was found that breaks ${show}, so none is drawn.`]]
  return drawn.map((each) => [
    style.colors.bold(escapeInvisible(`${each.subject.title}, ${nameSubject(each.subject)}`)),
    renderTrace(each.answer.trace!, style.render, annotateViolation(each)).trimEnd(),
  ])
}
