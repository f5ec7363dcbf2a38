/** `faultline exhaust --html`: a page about the state space, and one page per counterexample next to it. */
import { basename, dirname } from 'node:path'
import { OUTLINE_STATES_MAX } from '../../explore/exhaustive/explicit/outline/index.js'
import { toModel } from '../../explore/exhaustive/model/index.js'
import { unexercisedWarnings } from '../../runner/check/wording/index.js'
import type { ExhaustContext, ExhaustOutcome } from '../../runner/exhaust/index.js'
import { truncateForPage } from '../../runner/history/page/index.js'
import { configName } from '../../runner/loading/index.js'
import { fileNamePart, writeText } from '../../runner/platform/index.js'
import type { RunSummary } from '../../runner/summary/index.js'
import { propertyTitle } from '../../traces/index.js'
import { withCommas } from '../../traces/render/index.js'
import { SPACE_PAGE_VERSION, type SpacePage } from '../../traces/report/index.js'
import { exhaustVerdictText, searchPhrases, stateSpaceLines } from '../text/exhaust-text.js'
import { styleOf } from '../text/style.js'
import { writeCounterexamples } from './check-pages.js'
import { recordedPage } from './html.js'
import type { SourceFlags } from './source-flags.js'

export async function writeSpacePages(
  html: string,
  outcome: ExhaustOutcome,
  context: ExhaustContext,
  { verdict }: RunSummary,
  flags: SourceFlags,
): Promise<void> {
  const { target, report, properties, outline } = outcome
  const style = styleOf({ color: false })
  const stem = basename(html).replace(/\.html?$/i, '')
  // Counterexample pages share the main page's name as a prefix.
  const nameOf = (property: string) => `${stem}.${fileNamePart(property)}`
  const content = { isOverview: false, flags, overview: { file: basename(html) } }
  const pages = await writeCounterexamples(outcome, dirname(html), content, nameOf)
  const unexercised = unexercisedWarnings(outcome).map((message) => ['warning', message] as const)
  const page: SpacePage = {
    kind: 'space',
    version: SPACE_PAGE_VERSION,
    target: target.name,
    config: configName(target),
    verdict,
    facts: searchPhrases(outcome, style.atMost),
    properties: properties.map((property) => {
      const { name, kind, verdict, expected } = property
      const own = pages.get(name)
      const verdictText = exhaustVerdictText(property, outcome)
      return {
        name: propertyTitle(property),
        kind,
        verdict,
        expected,
        story: verdictText,
        ...(own === undefined ? {} : { page: own }),
      }
    }),
    // Omit measurements, to keep the page deterministic.
    notes: [...unexercised, ...stateSpaceLines(outcome, context, style)].flatMap(([name, text]) =>
      name === 'memory' ? [] : [{ name, text: truncateForPage(text) }],
    ),
    statesPerDepth: report?.statesPerDepth ?? [],
    ...outline,
    missing: omissionNotes(outcome),
  }
  writeText(html, recordedPage(`${target.name}: ${verdict}`, page))
}

function omissionNotes({ target, report, outline }: ExhaustOutcome): string[] {
  if (outline?.steps.isAll) return []
  if (outline !== undefined)
    return [`Branching and actions are those of the first ${withCommas(OUTLINE_STATES_MAX)} states.`]
  return report?.reductions.symmetry && !toModel(target.protocol).outlinesUnderSymmetry
    ? ['Branching and actions are not shown: with symmetry reduction, each state stands for several.']
    : ['Branching and actions are not shown: the search was not complete.']
}
