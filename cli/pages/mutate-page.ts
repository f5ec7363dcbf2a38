/** `faultline mutate --html`: the survivors by group, with each group's shortest run embedded as a page of the viewer. */
import type { MutantOutput, MutateOutput, SurvivorGroup } from '../../runner/mutate/index.js'
import { partsToProse, sentencesOf } from '../../traces/explanation/index.js'
import { count } from '../../traces/render/index.js'
import { reportOf } from '../../traces/report/index.js'
import {
  ACCEPTANCE_ADVICE,
  acceptanceEntry,
  countPhrases,
  groupTitle,
  KIND_LABELS,
  LEMMA_ADVICE,
  LEMMA_TITLE,
  limitSentences,
  type MutantKind,
  mutantKindOf,
  mutantRemarks,
  uncalledHandlerEntries,
  unusedAcceptanceLines,
} from '../text/mutate-text.js'
import { MUTATE_WORDS } from '../text/mutate-words.js'
import { UNVIOLATED_ADVICE, UNVIOLATED_TITLE, unviolatedLines } from '../text/unviolated-text.js'
import { asset, isolatedHtml, page, reportPage } from './html.js'
import { linkTo, row, verdictLine } from './index-properties.js'

const SURVIVOR_INTRO =
  'A survivor passes the suite: either a property or a configuration is missing, or the change is harmless.'

/** A count of survivors alone would read as a pass when it is 0. */
const VERDICT_PREFIXES = { valid: '', invalid: 'Failed. ', unknown: 'Unknown. ' } as const

const TONES = {
  violation: 'good',
  accepted: 'good',
  lemma: 'open',
  'witness-lost': 'open',
  crash: 'open',
  undecided: 'open',
  'timed-out': 'open',
  survived: 'bad',
} as const

const runId = (group: number): string => `-run-${group + 1}`
const paragraph = (text: string): string => `<p>${isolatedHtml(text)}</p>`

function mutantRows(mutants: readonly MutantOutput[]): string {
  const rows = mutants.map((mutant) => {
    const { id, status, differs = [] } = mutant
    const kind = mutantKindOf(mutant)
    const remarks = mutantRemarks(mutant).filter((remark) => remark !== status)
    const all = differs.length === 0 ? remarks : [`differs in ${differs.join(', ')}`, ...remarks]
    return row(isolatedHtml(id), verdictLine(TONES[kind], KIND_LABELS[kind], isolatedHtml(all.join('; '))))
  })
  return `<div class="group"><ul class="rows">\n${rows.join('\n')}\n</ul></div>`
}

/** The lines are rows, because the page's filter hides a section without any. */
function textSection(title: string, lines: readonly string[], intro?: string): string {
  if (lines.length === 0) return ''
  const rows = lines.map((line) => row(isolatedHtml(line), ''))
  return `<section><h2>${title}</h2>${intro === undefined ? '' : paragraph(intro)}<div class="group"><ul class="rows">\n${rows.join('\n')}\n</ul></div></section>`
}

function groupSection(group: SurvivorGroup, index: number, output: MutateOutput): string {
  const { example } = group
  const own = output.mutants.filter(({ id }) => group.mutants.includes(id))
  const steps = example?.trace.steps.length ?? 0
  return [
    `<section><h2>${isolatedHtml(groupTitle(group, output))}</h2>`,
    ...(example === undefined
      ? []
      : [
          `<p>${linkTo({ file: `#${runId(index)}`, steps }, `The shortest run, of ${count(steps, 'step')}`)}, is for ${isolatedHtml(`${example.mutant} in ${example.config}`)}.</p>`,
          ...sentencesOf(example.trace).map(({ parts }) => paragraph(partsToProse(parts))),
        ]),
    mutantRows(own),
    `<details><summary>Entries for <code>accepted</code></summary>${paragraph(ACCEPTANCE_ADVICE)}`,
    ...own.map((mutant) => `<p><code>${isolatedHtml(acceptanceEntry(mutant))}</code></p>`),
    '</details></section>',
  ].join('\n')
}

export function mutatePage(output: MutateOutput): string {
  const { target, verdict, reason, groups, mutants } = output
  const words = MUTATE_WORDS[output.kind]
  const survived = `${output.counts.survived} of ${count(mutants.length, 'mutant')} survived`
  const headline = `${VERDICT_PREFIXES[verdict]}${target}: ${mutants.length === 0 ? 'no mutant was judged' : survived}`
  const embedded = new Map<string, string>()
  for (const [i, { example }] of groups.entries())
    if (example !== undefined) embedded.set(runId(i), reportPage(reportOf(example.trace)))
  const listed = (title: string, kinds: readonly MutantKind[], intro?: string): string => {
    const grouped = groups.flatMap((group) => group.mutants)
    const own = mutants.filter((mutant) => kinds.includes(mutantKindOf(mutant)) && !grouped.includes(mutant.id))
    return own.length === 0
      ? ''
      : `<section><h2>${title}</h2>${intro === undefined ? '' : paragraph(intro)}\n${mutantRows(own)}</section>`
  }
  return page({
    title: `Faultline: ${headline}`,
    embedded,
    scripts: [asset('check.js')],
    style: asset('check.css'),
    body: [
      `<header><h1>${isolatedHtml(headline)}</h1>`,
      '<button type="button" class="theme scripted" hidden>Theme</button>',
      `${paragraph(reason ?? `${countPhrases(output).join(', ')}. ${words.pageIntro} ${SURVIVOR_INTRO}`)}</header>`,
      '<main>',
      '<p class="filter scripted" hidden><label for="-filter">Filter</label> <input type="search" id="-filter" placeholder="a role, a field, a message …"> <output for="-filter"></output></p>',
      ...groups.map((group, i) => groupSection(group, i, output)),
      listed('Not finished, and so not caught', ['timed-out', 'undecided']),
      textSection(UNVIOLATED_TITLE, unviolatedLines(output), UNVIOLATED_ADVICE),
      textSection('Acceptances that match no survivor', unusedAcceptanceLines(output)),
      textSection(words.uncalledTitle, uncalledHandlerEntries(output), words.uncalledAdvice),
      listed('Caught, but no property states what broke', ['witness-lost', 'crash']),
      listed(LEMMA_TITLE, ['lemma'], `${LEMMA_ADVICE}.`),
      listed('Accepted', ['accepted']),
      listed('Caught by a property', ['violation']),
      '</main>',
      `<footer>${limitSentences(output).map(paragraph).join('\n')}</footer>`,
    ].join('\n'),
  })
}
