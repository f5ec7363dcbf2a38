/**
 * Builds single-file HTML pages with inline scripts and styles, and a Content Security Policy that allows nothing else.
 */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type { HistoryPage } from '../../checkers/history/page/index.js'
import { maskData, maskText } from '../../kernel/base/secrets/index.js'
import { VIEWER } from '../../runner/platform/index.js'
import type { PageExport } from '../../traces/export/index.js'
import { propertyTitle } from '../../traces/index.js'
import { escapeInvisible } from '../../traces/render/index.js'
import type { MachinePage, Report, ReportSources, SpacePage } from '../../traces/report/index.js'
import { gzipBase64, type PageModel } from './model.js'

/** Data up to this many characters stays readable JSON; longer data is compressed. */
const UNCOMPRESSED_LENGTH_MAX = 100_000

/** Maximum page size in characters. Larger pages are slow to send and to open. */
const PAGE_MAX = 1_000_000

/** The page with all results of a check: its HTML, which is embedded, or the name of its file in the same folder. */
export type Overview = { readonly html: string } | { readonly file: string }

/**
 * Returns the page of a counterexample, with the model embedded if it fits in `PAGE_MAX`. The output is deterministic.
 */
export function reportPage(
  report: Report,
  model?: PageModel,
  exports: readonly PageExport[] = [],
  overview?: Overview,
): string {
  const whole = buildReportPage(report, model, exports)
  if (model === undefined || whole.length <= PAGE_MAX)
    return overview === undefined ? whole : buildReportPage(report, model, exports, overview)
  const missing = `${NO_MODEL_NOTICE}: with it, this page would be longer than ${PAGE_MAX / 1e6} MB; \`faultline explore\` has it.`
  return buildReportPage({ ...report, missing: [...report.missing, missing] }, undefined, exports, overview)
}

export const NO_MODEL_NOTICE = 'No other steps can be taken in this page, since the model is not in it'

function buildReportPage(
  { sources, ...report }: Report,
  model: PageModel | undefined,
  exports: readonly PageExport[],
  overview?: Overview,
): string {
  const script = asset('page.js')
  return page({
    title: `${propertyTitle(report.property)} · ${report.target}`,
    scripts: [model === undefined ? script : LOADER],
    ...overviewParts(overview),
    ...(model === undefined ? {} : { allowed: [script, model.script], injectsStyle: true }),
    body: [
      APP,
      model === undefined
        ? jsonScript(maskedJson(report))
        : compressedData(
            'report-gzip',
            maskedJson({ ...report, ...(model.dataFiles.length > 0 && { dataFiles: model.dataFiles }) }),
          ),
      ...sourceScripts(sources),
      ...(exports.length === 0 ? [] : [compressedData('exports-gzip', maskedJson(exports))]),
      ...(model === undefined
        ? []
        : [
            compressedScript('style-gzip', asset('page.css')),
            compressedScript('page-gzip', script),
            compressedScript('model-gzip', model.script),
            compressedData('begin-gzip', JSON.stringify(model.begin)),
          ]),
    ].join('\n'),
  })
}

/** The header of a trace's page links to what the element with the id `overview` holds or names. */
function overviewParts(overview: Overview | undefined): Pick<Page, 'embedded' | 'head'> {
  if (overview === undefined) return {}
  if ('html' in overview) return { embedded: new Map([['overview', overview.html]]) }
  return { head: [`<link id="overview" rel="index" href="${escaped(encodeURIComponent(overview.file))}">`] }
}

const maskedJson = (data: unknown): string => JSON.stringify(maskData(data))

const compressedData = (id: string, text: string): string =>
  `<script type="text/plain" id="${id}">${gzipBase64(text)}</script>`

const compressedScripts = new Map<string, string>()

/** The pages of a report share their scripts, which are compressed once. */
function compressedScript(id: string, script: string): string {
  if (!compressedScripts.has(script)) compressedScripts.set(script, compressedData(id, script))
  return compressedScripts.get(script)!
}

/** The sources are decompressed on demand, because most are never viewed. */
const sourceScripts = (sources: ReportSources | undefined): readonly string[] =>
  sources === undefined ? [] : [compressedData('sources-gzip', maskedJson(sources))]

/** The explorer's page. It calls the model on the server, authenticated by `token`. */
export function livePage({ sources, ...report }: Report, token: string): string {
  return page({
    title: `Faultline: ${report.target}`,
    scripts: [asset('remote.js'), asset('page.js')],
    connect: "'self'",
    head: [`<meta name="faultline-token" content="${escaped(token)}">`],
    body: [APP, jsonScript(maskedJson(report)), ...sourceScripts(sources)].join('\n'),
  })
}

const APP =
  '<div id="app"><noscript>This page draws runs of a protocol; it needs JavaScript, but no network.</noscript></div>'

/**
 * The page of a recorded history, a state space or a machine trace. The script selects the view by the data's `kind`.
 */
export function recordedPage(
  title: string,
  shown: HistoryPage | SpacePage | MachinePage,
  sources?: ReportSources,
  overview?: Overview,
): string {
  return page({
    title,
    ...overviewParts(overview),
    scripts: [asset('recorded.js')],
    style: asset('recorded.css'),
    body: [
      '<div id="app"><noscript>This page draws the results; it needs JavaScript, but no network.</noscript></div>',
      jsonScript(maskedJson(shown)),
      ...sourceScripts(sources),
    ].join('\n'),
  })
}

interface Page {
  readonly title: string
  /** Default: the stylesheet of counterexample pages. */
  readonly style?: string
  /** Whether `scripts` add the stylesheet, so that the head leaves it out. */
  readonly injectsStyle?: boolean
  /** Additional HTML for the head, already escaped. */
  readonly head?: readonly string[]
  readonly scripts?: readonly string[]
  /** Scripts that `scripts` may inject at run time. */
  readonly allowed?: readonly string[]
  /** Pages that `scripts` open as blobs, by element id. A blob inherits this page's policy, which must allow its content. */
  readonly embedded?: ReadonlyMap<string, string> | undefined
  /** The policy's `connect-src`. Default: no connections. */
  readonly connect?: string
  /** HTML, already escaped. */
  readonly body: string
}

export function page({
  title,
  head = [],
  scripts = [],
  allowed = [],
  embedded = new Map(),
  connect,
  style = asset('page.css'),
  injectsStyle = false,
  body,
}: Page): string {
  const sources = (directive: string, own: readonly string[]): string => {
    const inherited = [...embedded.values()].flatMap((html) => cspSources(html, directive))
    return [directive, ...new Set([...own.map(digest), ...inherited])].join(' ')
  }
  const policy = [
    "default-src 'none'",
    ...(scripts.length === 0 ? [] : [sources('script-src', [...scripts, ...allowed])]),
    ...(connect === undefined ? [] : [`connect-src ${connect}`]),
    sources('style-src', [style]),
    'img-src data:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ')
  return `${[
    '<!doctype html>',
    '<html lang="en">',
    '<head>',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<meta name="referrer" content="no-referrer">',
    `<title>${escaped(title)}</title>`,
    '<link rel="icon" href="data:,">',
    ...head,
    ...(injectsStyle ? [] : [`<style>${style}</style>`]),
    '</head>',
    '<body>',
    body,
    ...[...embedded].map(([id, html]) => `<script type="text/plain" id="${id}" data-page>${gzipBase64(html)}</script>`),
    ...scripts.map((script) => `<script>${script}</script>`),
    '</body>',
    '</html>',
  ].join('\n')}\n`
}

function cspSources(html: string, directive: string): string[] {
  const policy = /"Content-Security-Policy" content="([^"]*)"/.exec(html)![1]!
  const [, ...sources] =
    policy
      .split('; ')
      .map((each) => each.split(' '))
      .find(([name]) => name === directive) ?? []
  return sources
}

/** All text of a page passes through here or through `maskedJson`, so this also masks secrets. */
export function escaped(text: string): string {
  return maskText(text).replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`)
}

/** Escapes user text and isolates its direction, so that it cannot reorder the text around it. */
export const isolatedHtml = (text: string): string =>
  /^[ -~]*$/.test(text) ? escaped(text) : `<bdi>${escaped(escapeInvisible(text))}</bdi>`

/** Embeds JSON with `<` escaped, so that it cannot close its element. */
function jsonScript(json: string): string {
  if (json.length <= UNCOMPRESSED_LENGTH_MAX)
    return `<script type="application/json" id="report">${json.replaceAll('<', '\\u003c')}</script>`
  return compressedData('report-gzip', json)
}

const assets = new Map<string, string>()

export function asset(name: string): string {
  const known = assets.get(name)
  if (known !== undefined) return known
  const text = readFileSync(new URL(name, VIEWER), 'utf8').trimEnd()
  assets.set(name, text)
  return text
}

const digest = (text: string): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`

/**
 * The bootstrap script of a page with an embedded model. It defines the stepper's methods, decompresses the
 * stylesheet and the page script, and decompresses the model on first use. The policy lists their digests, so nothing else can run.
 */
const LOADER = `(() => {
  const unpacked = (id) => {
    const bytes = Uint8Array.from(atob(document.getElementById(id).textContent), (digit) => digit.charCodeAt(0))
    return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).text()
  }
  const add = (tag, textContent) => document.head.append(Object.assign(document.createElement(tag), { textContent }))
  const load = async () => {
    const [model, begin] = await Promise.all([unpacked('model-gzip'), unpacked('begin-gzip')])
    add('script', model)
    if (globalThis.faultlineModel === undefined) throw new Error('the model of this page does not run in this browser')
    return globalThis.faultlineModel(JSON.parse(begin))
  }
  let loading
  const ask = (name) => async (...question) => (await (loading ??= load()))[name](...question)
  const questions = ['offer', 'tell', 'outcomes', 'run', 'compare', 'trace']
  globalThis.faultlineStepper = () => Object.fromEntries(questions.map((name) => [name, ask(name)]))
  const start = ([style, script]) => {
    add('style', style)
    add('script', script)
  }
  Promise.all([unpacked('style-gzip'), unpacked('page-gzip')]).then(start, () => {
    document.getElementById('app').textContent = 'This page needs a browser that can decompress gzip: any from May 2023 on.'
  })
})()`
