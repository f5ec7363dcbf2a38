/** `faultline check --report` and `--html`: an index of all targets, and a page for each counterexample. */

import { join } from 'node:path'
import { uncheckedAdvice } from '../../explore/analyses/advice/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { editOfTrace, findDurableHint } from '../../runner/check/causes/index.js'
import { counterexampleNotes } from '../../runner/check/counterexamples/index.js'
import type { CheckRun, TargetOutcome } from '../../runner/check/index.js'
import { blameNotes } from '../../runner/check/index.js'
import type { ExhaustOutcome } from '../../runner/exhaust/index.js'
import { configName } from '../../runner/loading/index.js'
import { outputNamer, relativeTo, traceName, writeText } from '../../runner/platform/index.js'
import type { Trace } from '../../traces/index.js'
import { codeNotes, noteTitle } from '../../traces/render/index.js'
import { type DrawnProperties, runsToDraw, unexpectedRuns } from '../text/counterexample-text.js'
import { exemptionsOf } from '../text/exemptions.js'
import { scriptRuns } from '../text/script-text.js'
import { NO_MODEL_NOTICE, type Overview } from './html.js'
import { indexPage } from './index-page.js'
import type { RunLink } from './index-properties.js'
import { fullReport, scopeNotes, violatedProperty } from './page-data.js'
import type { SourceFlags } from './source-flags.js'
import { type PageLoader, tracePage } from './trace-page.js'
import { type PageParts, sourcesWithCode, withModel } from './trace-report.js'

type PageSource = TargetOutcome | ExhaustOutcome

interface PageContent {
  readonly isOverview: boolean
  readonly flags: SourceFlags
  /** The index, which each page links to. */
  readonly overview?: Overview | undefined
  /**
   * The only trace of a single file whose page gets the model, its source and the hints, which take far longer than the rest. The file may
   * have that page twice, on top and in the index, so the loader is kept. Without this field, every page gets them.
   */
  readonly main?: { readonly trace: Trace | undefined; loader?: PageLoader }
}

const INDEX_FILE = 'index.html'

const NO_ALTERNATIVES =
  'No alternatives are shown here: `faultline show --html` computes them with the model of the trace.'
const NOT_MAIN = `${NO_MODEL_NOTICE}. Nor are the source and its hints: \`--html\` gives those only to the first counterexample, and \`--report\` to all.`

/**
 * Builds a page without alternative steps, which would take too long to compute. The pages of an overview never
 * embed the model, because it would make them ten times larger.
 */
async function pagePartsWithoutAlternatives(
  trace: Trace,
  property: AnyProperty,
  source: PageSource,
  { isOverview, flags: { hasSource = true, embedData } }: PageContent,
  hasModel: boolean,
): Promise<PageParts> {
  const { target, advice } = source
  const { suite, reference } = target
  const isSkipped = isOverview && (property.remedies ?? property.limitation) !== undefined
  const skipped = isSkipped ? uncheckedAdvice(`check ${target.name} by name to get advice`) : undefined
  // A page with the model gets these notes with its source.
  const edit = !hasModel && hasSource ? await editOfTrace(target, trace) : undefined
  const durable = isOverview ? findDurableHint({ suite, protocol: target.protocol }, trace, property) : undefined
  const notes = [
    ...scopeNotes(source),
    ...counterexampleNotes(source, trace, advice?.get(property.name) ?? skipped),
    ...codeNotes({ edit, durable }),
  ]
  const report = { ...fullReport(trace, property, hasSource), ...(notes.length === 0 ? {} : { notes }) }
  if (!hasSource) return { report }
  if (hasModel)
    return withModel(
      trace,
      report,
      { suite, file: reference.file, key: reference.suite },
      { earlier: source.code?.get(property.name), embedData },
    )
  return { report: { ...report, missing: [...report.missing, isOverview ? NO_ALTERNATIVES : NOT_MAIN] } }
}

/** Writes one page per counterexample into `folder`. Returns the file names by property. */
export async function writeCounterexamples(
  source: PageSource,
  folder: string,
  content: PageContent,
  nameOf: (property: string) => string,
  free = outputNamer('page'),
): Promise<Map<string, string>> {
  const pages = new Map<string, string>()
  for await (const [name, html] of counterexamplePages(source, folder, content)) {
    const page = free(folder, nameOf(name))
    pages.set(name, page)
    writeText(join(folder, page), html)
  }
  return pages
}

/** Yields each property that has a trace, with its page. */
async function* counterexamplePages(
  source: PageSource,
  folder: string,
  content: PageContent,
): AsyncGenerator<readonly [string, string]> {
  for (const name of source.counterexamples.keys()) {
    const html = await counterexamplePage(source, name, folder, content)
    if (html !== undefined) yield [name, html]
  }
}

function once<T>(load: () => Promise<T>): () => Promise<T> {
  let loading: Promise<T> | undefined
  return () => (loading ??= load())
}

/** The page names the model relative to `folder`. */
async function counterexamplePage(
  source: PageSource,
  name: string,
  folder: string,
  content: PageContent,
): Promise<string | undefined> {
  const { target, counterexamples } = source
  const property = violatedProperty(target, name)
  const trace = counterexamples.get(name)
  if (property === undefined || trace === undefined) return undefined
  const relocated = { ...trace, modelFile: relativeTo(folder, trace.modelFile) }
  const main = content.main?.trace === trace ? content.main : undefined
  const hasModel = !content.isOverview && (content.main === undefined || main !== undefined)
  const parts = once(() => pagePartsWithoutAlternatives(relocated, property, source, content, hasModel))
  const model = { suite: target.suite, file: target.reference.file, key: target.reference.suite }
  const sources = once(async () => (content.isOverview ? undefined : (await sourcesWithCode(relocated, model)).sources))
  const remarks = blameNotes(source, name).map((note) => `${noteTitle(note)}: ${note.text}`)
  const loader = main?.loader ?? { parts, sources, remarks, hasSource: content.flags.hasSource ?? true }
  if (main !== undefined) main.loader = loader
  return tracePage(relocated, loader, content.overview)
}

/**
 * Returns the whole report as one file: the index, with the counterexamples embedded. If one target is the only reason
 * why a suite did not pass, the file opens on that target's counterexample, and embeds the index if there is more to see.
 */
export async function singlePage(
  folder: string,
  run: CheckRun,
  isOverview: boolean,
  drawn: DrawnProperties,
  flags: SourceFlags,
): Promise<string> {
  const culprit = onlyCulprit(run)
  const nameIn = (outcome: TargetOutcome): string | undefined => {
    const runs = run.summary.basis === 'expectation' ? unexpectedRuns(outcome) : runsToDraw(outcome)
    return drawn.get(outcome.target) ?? runs[0]?.names[0] ?? scriptRuns(outcome)[0]?.property.name
  }
  const candidates = culprit === undefined ? run.outcomes : [culprit]
  const shownFirst = [...candidates.filter(({ target }) => drawn.get(target) !== undefined), ...candidates]
  const [trace] = [
    ...shownFirst.flatMap((outcome) => outcome.counterexamples.get(nameIn(outcome) ?? '') ?? []),
    ...run.outcomes.flatMap(({ counterexamples }) => [...counterexamples.values()]),
  ]
  const content = { isOverview, flags, main: { trace } }
  if (culprit === undefined) return selfContainedIndex(folder, run, content)
  const name = nameIn(culprit)
  const hasMore =
    run.outcomes.length > 1 ||
    culprit.tolerance !== undefined ||
    exemptionsOf(culprit.target.suite, [culprit]).length > 0 ||
    culprit.properties.some((each) => each.name !== name && each.verdict !== 'valid')
  const index = hasMore ? await selfContainedIndex(folder, run, content) : undefined
  const overview = index === undefined ? undefined : { html: index }
  const page =
    name === undefined ? undefined : await counterexamplePage(culprit, name, folder, { ...content, overview })
  return page ?? index ?? selfContainedIndex(folder, run, content)
}

/** Returns the one target that did not pass, provided that there is one suite and no error to report. */
function onlyCulprit({ outcomes, summary }: CheckRun): TargetOutcome | undefined {
  const [first, ...others] = outcomes.filter((_, i) => {
    const { status, isCounted, isSkipped } = summary.targets[i]!
    return status !== 'passed' && isCounted && !isSkipped
  })
  const isOneSuite = outcomes.every(({ target }) => target.suite === first?.target.suite)
  const hasError = summary.brokenFiles.length > 0 || first?.error !== undefined
  return isOneSuite && others.length === 0 && !hasError ? first : undefined
}

async function selfContainedIndex(folder: string, run: CheckRun, content: PageContent): Promise<string> {
  const embedded = new Map<string, string>()
  const runs = new Map<TargetOutcome, Map<string, RunLink>>()
  for (const outcome of run.outcomes) {
    const drawn = new Map<string, RunLink>()
    runs.set(outcome, drawn)
    for await (const [name, html] of counterexamplePages(outcome, folder, content)) {
      // The id of a protocol's section never starts with a hyphen.
      const id = `-run-${embedded.size + 1}`
      embedded.set(id, html)
      drawn.set(name, { file: `#${id}`, steps: outcome.counterexamples.get(name)!.steps.length })
    }
  }
  return indexPage(run, runs, embedded)
}

/** Writes the pages, then the index. Returns the path of the index. */
export async function writePages(
  folder: string,
  run: CheckRun,
  isOverview: boolean,
  flags: SourceFlags,
): Promise<string> {
  const content = { isOverview, flags, overview: { file: INDEX_FILE } }
  const { outcomes, witnesses } = run
  const free = outputNamer('page')
  const runs = new Map<TargetOutcome, ReadonlyMap<string, RunLink>>()
  for (const outcome of outcomes) {
    const { target } = outcome
    const nameOf = (property: string) => traceName(target.name, configName(target), property)
    const counterexamples = new Map([...outcome.counterexamples, ...(witnesses.get(outcome) ?? [])])
    const files = await writeCounterexamples({ ...outcome, counterexamples }, folder, content, nameOf, free)
    const drawn = [...files].map(
      ([name, file]) => [name, { file, steps: counterexamples.get(name)!.steps.length }] as const,
    )
    runs.set(outcome, new Map(drawn))
  }
  const index = join(folder, INDEX_FILE)
  writeText(index, indexPage(run, runs))
  return index
}
