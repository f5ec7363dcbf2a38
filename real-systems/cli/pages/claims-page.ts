/** The HTML report of `claims`: a single page without scripts. */

import { asset, escaped, page } from '../../../cli/pages/html.js'
import type { Trace } from '../../../traces/index.js'
import { pictureOf } from '../../../traces/picture/index.js'
import { count } from '../../../traces/render/index.js'
import { reportOf } from '../../../traces/report/index.js'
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

const TITLE = 'What people say about distributed systems'

const INTRO = `<p>Tutorials and design reviews repeat the same rules of thumb. Faultline puts each to the test: it runs a model of the
protocol through crashes, lost messages and unlucky timing, or tries the rule on generated tables. Where a rule fails, you see
the smallest example that was found. No claim is a quotation: each is marked as a paraphrase of one tutorial, or as folklore.</p>
<p>In a diagram, time runs downwards, each vertical line is a node or a client, arrows are messages, and <code>@3</code> means step 3.
Verdicts are about models, within the bounds listed under each claim; no real cluster was tested.</p>`

export function claimsPage(all: readonly JudgedClaim[], seed: number): string {
  const chapters = chaptersOf(all)
  const isAlone = all.length === 1
  const legend = countByVerdict(all).map(
    ([verdict, claims]) => `<li><b>${claims}</b> ${badge(verdict)} <span>${VERDICTS[verdict]}</span></li>`,
  )
  const body = [
    `<header><h1>${TITLE}</h1>${INTRO}`,
    isAlone ? '' : `<ul class="legend">${legend.join('')}</ul>`,
    `<p class="soft">${count(all.length, 'claim')}, judged by <code>faultline claims</code> with seed ${seed}. ${escaped(overallText(all))}</p></header>`,
    isAlone ? '' : tableOfContents(chapters.map(({ id, title, claims }) => [id, `${title} (${claims.length})`])),
    '<main>',
    ...chapters.flatMap(({ id, title, claims }) => [
      `<div class="chapter"><h2 id="${id}">${escaped(title)}</h2>${isAlone ? '' : '<a href="#contents">Contents</a>'}</div>`,
      ...claims.map((each) => claimArticle(each, isAlone)),
    ]),
    '</main>',
    `<footer><p>${proseHtml('Next: `faultline audit` checks the settings of your own cluster, `faultline explore raft` steps through a protocol, and `faultline init my-protocol` starts a model of your own.')}</p>`,
    '</footer>',
  ]
  return page({ title: `${TITLE} · Faultline`, style: asset('claims.css'), body: body.join('\n') })
}

export const proseHtml = (text: string): string => escaped(text).replace(/`([^`]+)`/g, '<code>$1</code>')

const badge = (verdict: ClaimVerdict): string => `<span class="badge ${verdict}">${verdict}</span>`

/** `summary` is HTML. A browser opens the element when a link leads into its content. */
export const details = (summary: string, content: string, isOpen: boolean): string =>
  `<details${isOpen ? ' open' : ''}><summary>${summary}</summary>${content}</details>`

const scrollContainer = (label: string, content: string): string =>
  `<div class="scroll" role="group" tabindex="0" aria-label="${escaped(label)}">${content}</div>`

export function tableOfContents(links: readonly (readonly [id: string, title: string])[]): string {
  const items = links.map(([id, title]) => `<li><a href="#${escaped(id)}">${escaped(title)}</a></li>`)
  return `<nav id="contents" aria-label="Contents"><ul>${items.join('')}</ul></nav>`
}

function claimArticle(judged: JudgedClaim, isOpen: boolean): string {
  const { claim, verdict, checks, shown } = judged
  const id = escaped(claim.id)
  const items = checks.map((each) => checkItem(each, each === shown)).join('')
  const story = [
    `<div id="${id}" class="story">`,
    `<p class="soft"><a href="#${id}">${id}</a> · ${escaped(claim.systems.join(', '))}</p>`,
    `<p class="soft">${escaped(originText(claim))}</p>`,
    `<p class="verdict">${proseHtml(verdictText(judged))}</p>`,
    ...claimParagraphs(judged).map(([heading, text]) => `<p><b>${heading}.</b> ${proseHtml(text)}</p>`),
    shown?.trace === undefined ? '' : details(proseHtml(traceHeading(shown)), traceImage(shown.trace), true),
    shown?.exhibit?.tables.length ? details(proseHtml(traceHeading(shown)), tables(shown.exhibit.tables), true) : '',
    checks.length === 0
      ? ''
      : details(
          count(checks.length, 'check'),
          `<ul class="checks">${items}</ul><p>${escaped(exampleNote(checks).join(''))} To judge it again: <code>faultline claims ${id}</code></p>`,
          false,
        ),
    '</div>',
  ].join('\n')
  return `<article class="${verdict}">${details(`${badge(verdict)} <h3>${proseHtml(claim.says)}</h3>`, story, isOpen)}</article>`
}

function checkItem(checked: CheckedEvidence, isShownAbove: boolean): string {
  const { exhibit, command } = checked
  return [
    `<li><b>${checkLabel(checked)}</b><div>`,
    `<p>${proseHtml(resultText(checked))} ${escaped(exhibit?.summary ?? '')}</p>`,
    isShownAbove ? '' : tables(exhibit?.tables),
    command === undefined ? '' : `<code class="command">${escaped(command)}</code>`,
    '</div></li>',
  ].join('')
}

/** Embeds the diagram as an image, because the ids of several inline SVGs would collide. */
export function traceImage(trace: Trace): string {
  const report = reportOf(trace)
  const source = `data:image/svg+xml;base64,${Buffer.from(pictureOf(report).text).toString('base64')}`
  const why = escaped(report.why.join(' '))
  return `<p class="narrow" aria-hidden="true">${why}</p>${scrollContainer('Diagram of the run', `<img alt="${why}" src="${source}">`)}`
}

const tables = (all: readonly Table[] = []): string =>
  all.length === 0 ? '' : `<div class="tables">${all.map(table).join('')}</div>`

function table({ title, columns, rows }: Table): string {
  const head = columns.map((name) => `<th scope="col">${escaped(name)}</th>`).join('')
  const body = rows.map((row) => `<tr>${row.map((cell) => `<td>${escaped(cell || '–')}</td>`).join('')}</tr>`).join('')
  const empty = `<tr><td colspan="${columns.length}">no rows</td></tr>`
  return scrollContainer(title, `<table><caption>${escaped(title)}</caption><tr>${head}</tr>${body || empty}</table>`)
}
