/** `faultline audit --html`: the report as a page, with a page for each counterexample next to it. */
import { basename, dirname, join } from 'node:path'
import { pageExports } from '../../../cli/pages/exports.js'
import { asset, escaped, isolatedHtml, page, reportPage } from '../../../cli/pages/html.js'
import { propertyGroupHtml, row, verdictLine } from '../../../cli/pages/index-properties.js'
import { fullReport } from '../../../cli/pages/page-data.js'
import { withModel } from '../../../cli/pages/trace-report.js'
import { catalogue } from '../../../properties/index.js'
import { outputNamer, writeText } from '../../../runner/platform/index.js'
import {
  type AuditedPromise,
  type AuditPlan,
  type AuditSection,
  annotateViolation,
  describeAdviceScope,
  describeDetection,
  describeFinding,
  describeOmissions,
  type FindingRow,
  groupAudit,
  isBoundedPass,
  nameSubject,
  partitionByKey,
  summarizeVerdicts,
  tabulateSettings,
} from '../../audit/command/index.js'

const TONES = { valid: 'good', invalid: 'bad', unknown: 'open' } as const
const SEVERITY = { invalid: 0, unknown: 1, valid: 2 } as const
/** Longer lists start collapsed. */
const EXPANDED_MAX = 6

type RunPages = ReadonlyMap<AuditedPromise, string>

export async function writeAuditPages(
  html: string,
  plan: AuditPlan,
  audited: readonly AuditedPromise[],
): Promise<void> {
  const sections = groupAudit(plan, audited)
  const runs = await writeRuns(html, sections)
  const summary = summarizeVerdicts(sections.flatMap(({ groups }) => groups.flat()))
  const title = `${sections.length === 1 ? sections[0]!.title : 'Audit'}: ${summary}`
  const links = sections.map(
    (section, i) =>
      `<p><a href="#system-${i}">${isolatedHtml(sectionName(section))}</a>: ${summarizeVerdicts(section.groups.flat())}</p>`,
  )
  const skipped = plan.skipped.map(({ file, reason }) => `${file}: ${reason}`)
  const body = [
    `<header><h1>${isolatedHtml(title)}</h1></header>`,
    '<main class="audit">',
    ...(sections.length > 1 ? [`<nav>${links.join('')}</nav>`] : []),
    ...sections.map((section, i) => `<section id="system-${i}">${renderSection(section, runs)}</section>`),
    ...(skipped.length > 0 ? [`<section><h2>Skipped files</h2>${renderList(skipped, 'files')}</section>`] : []),
    '</main>',
  ]
  writeText(html, page({ title, style: asset('check.css'), body: body.join('\n') }))
}

async function writeRuns(html: string, sections: readonly AuditSection[]): Promise<RunPages> {
  const broken = sections
    .flatMap(({ groups }) => groups.map((group) => group[0]!))
    .filter(({ answer }) => answer.trace !== undefined)
  const runs = new Map<AuditedPromise, string>()
  const stem = basename(html).replace(/\.html?$/i, '')
  const free = outputNamer('page')
  for (const sameName of partitionByKey(broken, ({ promise }) => promise.name))
    for (const [i, audited] of sameName.entries()) {
      const trace = audited.answer.trace!
      const key = audited.answer.question!.protocol
      const suite = catalogue.find(({ protocol }) => protocol.name === key)!
      const property = suite.properties.find(({ name }) => name === trace.property.name)!
      const notes = annotateViolation(audited)
      const { report, model } = await withModel(
        trace,
        { ...fullReport(trace, property), notes },
        { suite, file: null, key },
      )
      const name = free(dirname(html), `${stem}.${audited.promise.name}${i === 0 ? '' : `.${i + 1}`}`)
      writeText(join(dirname(html), name), reportPage(report, model, pageExports(trace, notes)))
      runs.set(audited, name)
    }
  return runs
}

const sectionName = ({ title, servers }: AuditSection): string => [title, ...servers].join(', ')

const renderNote = (text: string): string => `<p class="soft">${isolatedHtml(text)}</p>`

function renderList(items: readonly string[], noun: string): string {
  const list = `<p>${items.map(isolatedHtml).join('; ')}</p>`
  return items.length <= EXPANDED_MAX ? list : `<details><summary>${items.length} ${noun}</summary>${list}</details>`
}

function renderSection(section: AuditSection, runs: RunPages): string {
  const { subjects, groups, files, others, remarks } = section
  const settings = tabulateSettings(section).map(({ name, assignment, origin }) => {
    const { about, source } = subjects[0]!.setup.system.settings[name]!
    return row(
      `${isolatedHtml(assignment)} <small>${isolatedHtml(origin)}</small>`,
      `<p>${isolatedHtml(about)} (<a href="${escaped(source)}">source</a>)</p>`,
    )
  })
  const worstFirst = groups.toSorted(([a], [b]) => SEVERITY[a!.answer.verdict] - SEVERITY[b!.answer.verdict])
  return [
    `<h2>${isolatedHtml(sectionName(section))}</h2>`,
    ...describeDetection(section).map(renderNote),
    ...remarks.map((remark) => verdictLine('open', 'note', isolatedHtml(remark))),
    propertyGroupHtml(
      'Promises',
      worstFirst.map((group) => renderGroup(group, section, runs.get(group[0]!))),
    ),
    ...describeOmissions(section).map(renderNote),
    propertyGroupHtml('Inputs', [
      ...(files.length > 0 ? [row('Files used', renderList(files, 'files'))] : []),
      ...(others.length > 0 ? [row('Not considered', renderList(others, 'settings'))] : []),
    ]),
    `<details><summary>Settings and their origins</summary><ul class="rows">${settings.join('\n')}</ul></details>`,
  ].join('\n')
}

function renderGroup(group: readonly AuditedPromise[], { subjects }: AuditSection, run: string | undefined): string {
  const { promise, answer } = group[0]!
  const [verdict, ...details] = describeFinding(group[0]!)
  const link = run === undefined ? '' : ` <a href="${escaped(encodeURIComponent(run))}">See&nbsp;the&nbsp;run</a>`
  const text = isolatedHtml(verdict!.text) + link
  const scope = describeAdviceScope(group)
  const lines = [
    subjects.length > 1
      ? `<div class="subjects">${renderList(
          group.map((each) => nameSubject(each.subject)),
          'subjects',
        )}</div>`
      : '',
    isBoundedPass(answer)
      ? `<p class="bounded"><b><span aria-hidden="true">(✓)</span> bounded</b> ${text}</p>`
      : verdictLine(TONES[answer.verdict], verdict!.label, text),
    ...details.map(
      (detail) => (detail.label === 'apply' && scope !== undefined ? renderNote(scope) : '') + renderRow(detail),
    ),
  ]
  return row(`${isolatedHtml(promise.text)} <small>${isolatedHtml(promise.name)}</small>`, lines.join(''))
}

function renderRow({ label, text, lines = [] }: FindingRow): string {
  const isContext = ['allowed', 'given', 'defaults', 'assumes'].includes(label)
  const heading = label === '' ? '' : `<b>${label}:</b>${label === 'apply' ? '<br>' : ' '}`
  const code = lines.length === 0 ? '' : `<pre><code>${lines.map(isolatedHtml).join('\n')}</code></pre>`
  return `<p${isContext ? ' class="soft"' : ''}>${heading}${isolatedHtml(text)}</p>${code}`
}
