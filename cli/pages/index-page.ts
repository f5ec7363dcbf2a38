/**
 * The index page of `check --report`: the headline and the problems first, then each protocol with its properties and planted
 * bugs. Protocols with violations come first.
 */

import { modelKind, protocolName } from '../../kernel/index.js'
import { isLiveness } from '../../properties/kinds/index.js'
import { hasThrown } from '../../runner/check/counterexamples/index.js'
import {
  type CheckContext,
  type CheckRun,
  isPassCutShort,
  isTargetSkipped,
  strongestPassed,
  type TargetOutcome,
  type ToleranceTable,
  toleranceTables,
} from '../../runner/check/index.js'
import {
  budgetsText,
  coveredBudgets,
  errorBudgetOf,
  progressGapTexts,
  proofRelianceText,
  searchedText,
  type Unchecked,
  unexercisedWarnings,
} from '../../runner/check/wording/index.js'
import { brokenFiles, configName } from '../../runner/loading/index.js'
import { fileNamePart, relativeTo, uniqueNamer } from '../../runner/platform/index.js'
import {
  expectedFlagNotes,
  isHarmlessBug,
  propertyStatus,
  type RunSummary,
  statusVerdict,
  summaryHeadline,
  type TargetSummary,
} from '../../runner/summary/index.js'
import { findTitle, propertyTitle } from '../../traces/index.js'
import { count } from '../../traces/render/index.js'
import { EXEMPTIONS_TITLE, exemptionsOf } from '../text/exemptions.js'
import { levelsReason, passedLevelsText } from '../text/expectations.js'
import { assumesText, provedScopeTexts, uncheckedLead, uncheckedSettings } from '../text/scope-text.js'
import { asset, isolatedHtml, page } from './html.js'
import { linkTo, propertiesHtml, propertyGroupHtml, type RunLinks, row, verdictLine } from './index-properties.js'
import { scopeNotes } from './page-data.js'

/** `embedded` holds the pages of the runs by element id, if they are not separate files. */
export function indexPage(run: CheckRun, runs: RunLinks, embedded?: ReadonlyMap<string, string>): string {
  const { outcomes, context, summary } = run
  const { title, notes } = summaryHeadline(summary)
  const flagged = outcomes.filter((_, i) => needsAttention(summary.targets[i]!))
  const suites = [...new Set(outcomes.map(({ target }) => target.suite))]
  const free = uniqueNamer()
  const protocols = suites.map((suite) => {
    const name = protocolName(suite.protocol)
    const own = outcomes.filter(({ target }) => target.suite === suite)
    return {
      name,
      file: checkFileLabel(own[0]!, context),
      id: free(fileNamePart(name)),
      own,
      isFlagged: own.some((outcome) => flagged.includes(outcome)),
      hasViolation: own.some(
        ({ target, properties }) => target.caughtBy === null && properties.some(({ verdict }) => verdict === 'invalid'),
      ),
    }
  })
  protocols.sort((a, b) => Number(b.isFlagged) - Number(a.isFlagged) || Number(b.hasViolation) - Number(a.hasViolation))
  const links = protocols.map(
    ({ name, file, id, isFlagged }) =>
      `<li><a href="#${id}">${isolatedHtml(name)}</a>${fileHtml(file)}${isFlagged ? ' <span class="bad">(needs attention)</span>' : ''}</li>`,
  )
  return page({
    title: `Faultline: ${title}`,
    embedded,
    scripts: [asset('check.js')],
    style: asset('check.css'),
    body: [
      `<header>${headingHtml(summary)}`,
      '<button type="button" class="theme scripted" hidden>Theme</button>',
      `<div><p>${isolatedHtml([...notes, ...expectedFlagNotes(summary), scopeText(outcomes)].join(' '))}</p><p class="soft">${INTRO}</p></div></header>`,
      '<main>',
      problemsHtml(run, runs),
      // Hidden until the script runs, because the filter needs it.
      '<p class="filter scripted" hidden><label for="-filter">Filter</label> <input type="search" id="-filter" placeholder="lost, crash, linearizable …"> <output for="-filter"></output></p>',
      protocols.length === 1 ? '' : `<nav aria-label="Protocols"><ul>${links.join('')}</ul></nav>`,
      ...protocols.map(({ id, file, own }) => section(id, file, own, runs, context)),
      '</main>',
      `<footer><p>${isolatedHtml(effortText(outcomes, context))}</p></footer>`,
    ].join('\n'),
  })
}

/** Only the report of a project names files, because its suites may have equal names. */
const checkFileLabel = ({ target }: TargetOutcome, { checkFiles }: CheckContext): string | null =>
  checkFiles === undefined ? null : relativeTo('.', target.reference.file)

const fileHtml = (file: string | null): string => (file === null ? '' : ` <small>${isolatedHtml(file)}</small>`)

const INTRO =
  'Faultline runs protocols in a simulated cluster, with the faults that each configuration allows, and searches for runs that violate what a protocol promises. Follow a link to see a run as a diagram.'

const HEADLINE_STYLES = {
  valid: { tone: 'good', mark: '✓' },
  invalid: { tone: 'bad', mark: '✗' },
  unknown: { tone: 'open', mark: '?' },
} as const

export function headingHtml(summary: RunSummary): string {
  const { tone, mark } = HEADLINE_STYLES[statusVerdict(summary.status)]
  return `<h1><span class="${tone}" aria-hidden="true">${mark} </span>${isolatedHtml(summaryHeadline(summary).title)}</h1>`
}

function scopeText(outcomes: readonly TargetOutcome[]): string {
  const bugs = outcomes.filter(({ target }) => target.caughtBy !== null)
  const caught = bugs.filter((bug) => bug.asExpected === true && !isHarmlessBug(bug)).length
  const protocols = count(new Set(outcomes.map(({ target }) => target.suite)).size, 'protocol')
  const cut = outcomes.filter(isTargetSkipped).length
  if (cut > 0) return `${count(cut, 'other target')} not checked to the end, after this violation.`
  return `Checked ${protocols}${bugs.length === 0 ? '' : `; ${caught} of ${count(bugs.length, 'planted bug')} caught`}.`
}

const needsAttention = ({ status, asExpected }: TargetSummary): boolean => status !== 'passed' || asExpected !== true

function effortText(outcomes: readonly TargetOutcome[], { seed, scheduler, runs, depth }: CheckContext): string {
  const steps = outcomes.reduce((sum, outcome) => sum + outcome.steps, 0)
  const deepest = Math.max(depth, ...outcomes.map((outcome) => outcome.depth ?? depth))
  return `${count(steps, 'step')} in random runs: up to ${count(runs, 'run')} of each configuration, of at most ${count(deepest, 'step')}; seed ${seed}, scheduler ${scheduler}.`
}

/** Lists what kept the check from passing, and the results that the suite does not expect. */
function problemsHtml({ outcomes, context, summary }: CheckRun, runs: RunLinks): string {
  const errors = brokenFiles(context.checkFiles).map(({ file, reason }) =>
    problemRow(isolatedHtml(file), errorLine('not checked', reason!)),
  )
  const results = outcomes.flatMap((outcome, i) => {
    const { target, properties, interrupted, error } = outcome
    const own = summary.targets[i]!
    if (!needsAttention(own) || own.isSkipped) return []
    const lines = properties.flatMap((property) => {
      const { kind, verdict, reason = '' } = property
      const name = propertyTitle(property)
      const statuses = [own.basis, 'expectation' as const].map((basis) => propertyStatus(target, property, basis))
      if (statuses.every((status) => status === 'passed' || status === 'skipped')) return []
      const run = runs.get(outcome)?.get(property.name)
      if (verdict === 'unknown')
        return [verdictLine('open', 'unknown', `${isolatedHtml(name)}: ${isolatedHtml(reason)}`)]
      if (verdict === 'valid')
        return [
          verdictLine(
            'bad',
            'passed',
            `in ${isLiveness({ kind }) ? 'the states searched' : count(outcome.runs, 'run')}, but the suite expects a violation: ${isolatedHtml(name)}`,
          ),
        ]
      const where = run === undefined ? isolatedHtml(name) : `${linkTo(run, name)} in ${count(run.steps, 'step')}`
      return [verdictLine('bad', 'violated', `${where}${reason === '' ? '' : `: ${isolatedHtml(reason)}`}`)]
    })
    const cut = interrupted ?? cutPassesText(outcome)
    const more = cut === undefined ? '' : verdictLine('open', 'cut short', isolatedHtml(cut))
    return [
      problemRow(
        `${isolatedHtml(target.name)} <small>${isolatedHtml(configName(target))}</small>${fileHtml(checkFileLabel(outcome, context))}`,
        lines.join('') + more + (error === undefined ? '' : errorLine('error', error.message)) + scopeHtml(outcome),
      ),
    ]
  })
  const rows = [...errors, ...results]
  return rows.length === 0
    ? ''
    : `<section class="surprises"><h2>Needs attention</h2>\n<ul class="rows">\n${rows.join('\n')}\n</ul></section>`
}

/** A world in which the model throws has no page of its own, so the index says what it needs. */
const scopeHtml = (outcome: TargetOutcome): string =>
  scopeNotes(outcome)
    .map(
      ({ text, command }) =>
        `<p class="soft">${isolatedHtml(text)}${command ? ` To check it there: <code>${isolatedHtml(command)}</code>` : ''}</p>`,
    )
    .join('')

/** The other properties of a planted bug are listed nowhere else, and their absence would read as a pass. */
function cutPassesText(outcome: TargetOutcome): string | undefined {
  const cut = outcome.properties.filter((each) => isPassCutShort(outcome, each))
  if (outcome.target.caughtBy === null || cut.length === 0) return undefined
  return `${cut.length} of its other properties, which may be violated too`
}

/** These rows are not in a group, so their headings are one level higher than those of `row`. */
const problemRow = (name: string, lines: string): string => `<li><h3>${name}</h3><div>${lines}</div></li>`

const errorLine = (label: string, message: string): string =>
  verdictLine('bad', label, message.split('\n').map(isolatedHtml).join('<br>'))

function section(
  id: string,
  file: string | null,
  own: readonly TargetOutcome[],
  runs: RunLinks,
  context: CheckContext,
): string {
  const { suite } = own[0]!.target
  const [name, { source }] = [protocolName(suite.protocol), suite.protocol.definition]
  const [bugs, configs] = [
    own.filter(({ target }) => target.caughtBy !== null),
    own.filter(({ target }) => target.caughtBy === null),
  ]
  const assumes = assumesText(configs)
  const reliance = proofRelianceText(configs)
  return [
    `<section id="${id}" aria-labelledby="${id}-">`,
    `<h2 id="${id}-"><a href="#${id}">${isolatedHtml(name)}</a></h2>`,
    file === null ? '' : `<p class="soft">${isolatedHtml(file)}</p>`,
    source === undefined ? '' : `<p class="soft">${isolatedHtml(source)}</p>`,
    propertiesHtml(configs, runs),
    propertyGroupHtml(
      EXEMPTIONS_TITLE,
      exemptionsOf(suite, configs).map(({ title, status, reason }) =>
        row(isolatedHtml(title), `<p><b>${isolatedHtml(status)}</b>${reason && `: ${isolatedHtml(reason)}`}</p>`),
      ),
    ),
    ...[reliance ?? '', assumes && `Assumes ${assumes}.`, ...provedScopeTexts(configs)].map(
      (text) => text && `<p class="soft">${isolatedHtml(text)}</p>`,
    ),
    ...own.flatMap(toleranceTables).map(toleranceHtml),
    ...uncheckedHtml(configs, context),
    propertyGroupHtml(
      'Planted bugs',
      bugs.map((outcome) => bugRow(outcome, runs)),
    ),
    configs.length === 0
      ? ''
      : `<details><summary>What was tried in ${configs.length === 1 ? 'the configuration' : `each of ${configs.length} configurations`}</summary>\n<ul class="rows">\n${configs.map(configRow).join('\n')}\n</ul></details>`,
    '</section>',
  ].join('\n')
}

const toleranceHtml = ({ title, rows, notes }: ToleranceTable): string =>
  propertyGroupHtml(
    isolatedHtml(title),
    rows.map(([faults, result]) => row(isolatedHtml(faults), `<p>${isolatedHtml(result)}</p>`)),
  ) + (rows.length === 0 ? [`${title}.`] : notes).map((text) => `<p class="soft">${isolatedHtml(text)}</p>`).join('')

const uncheckedHtml = (configs: readonly TargetOutcome[], context: CheckContext): string[] =>
  [
    ...(configs.length === 0 ? [] : uncheckedSettings(configs, context)),
    ...progressGapTexts(configs).map((what) => ({ what })),
  ].map(
    (unchecked: Unchecked) =>
      `<p class="soft">${isolatedHtml(uncheckedLead(unchecked))} <code>${isolatedHtml(unchecked.command ?? '')}</code></p>`,
  )

function bugRow(outcome: TargetOutcome, runs: RunLinks): string {
  const { target, properties } = outcome
  const { variant } = target.reference
  const about = target.suite.variants.find(({ protocol }) => protocol.variant === variant)?.about
  const name =
    about === undefined
      ? isolatedHtml(variant ?? '')
      : `${isolatedHtml(about)} <small>${isolatedHtml(variant ?? '')}</small>`
  const drawn = runs.get(outcome)
  const run = drawn?.get(target.caughtBy!)
  const found = properties.find((property) => property.name === target.caughtBy)
  const by = `by ‘${isolatedHtml(findTitle(target.suite.properties, target.caughtBy!))}’ in ${isolatedHtml(configName(target))}`
  if (isTargetSkipped(outcome)) return row(name, verdictLine('open', 'not checked', 'after an earlier violation'))
  const others = properties.flatMap((property) => {
    const own = property === found ? undefined : drawn?.get(property.name)
    return own === undefined ? [] : [linkTo(own, property.title ?? property.name)]
  })
  return row(
    name,
    [
      ...(hasThrown(outcome) ? [verdictLine('bad', 'throws', 'an exception, which no property excuses')] : []),
      found?.verdict === 'invalid'
        ? verdictLine(
            'good',
            'caught',
            `${run === undefined ? '' : `${linkTo(run, `in ${count(run.steps, 'step')}`)} `}${by}`,
          )
        : verdictLine(
            'bad',
            'not caught',
            `${by}${found?.reason === undefined ? '' : `: ${isolatedHtml(found.reason)}`}`,
          ),
      others.length === 0 ? '' : `<p>It also violates: ${others.join(', ')}</p>`,
    ].join(''),
  )
}

function configRow(outcome: TargetOutcome): string {
  const { target } = outcome
  const strongest = strongestPassed(outcome)
  const because = typeof target.config === 'string' ? levelsReason(target.suite, target.config) : undefined
  const searched = searchedText(outcome)
  const sentences = [
    `${count(outcome.runs, 'run')}, ${count(outcome.steps, 'step')}`,
    ...(searched === undefined ? [] : [`searched: ${searched}`]),
    ...(modelKind(target.protocol).hasFaults
      ? [`allowed: ${budgetsText(coveredBudgets(outcome.budgets, outcome), { atMost: '≤' }, errorBudgetOf(target))}`]
      : []),
    ...unexercisedWarnings(outcome).map((message) => `warning: ${message}`),
    ...(strongest === undefined
      ? []
      : [
          `strongest ${strongest.lattice}: ${passedLevelsText(strongest)}${because === undefined ? '' : ` (${because})`}`,
        ]),
  ]
  return row(isolatedHtml(configName(target)), sentences.map((text) => `<p>${isolatedHtml(text)}</p>`).join(''))
}
