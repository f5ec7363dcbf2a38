/**
 * `check --markdown`: one page for a design review. For each suite it has the change, the verdicts with their scope, what they
 * assume, and the counterexamples. It has no timings, so that the page of an unchanged design stays the same.
 */
import {
  type CheckContext,
  type CheckRun,
  isTargetSkipped,
  type TargetOutcome,
  type ToleranceTable,
  toleranceTables,
} from '../../../runner/check/index.js'
import { warningLines } from '../../../runner/check/wording/index.js'
import { brokenFiles, configName } from '../../../runner/loading/index.js'
import { sealReview } from '../../../runner/options/index.js'
import { relativeTo } from '../../../runner/platform/index.js'
import { expectedFlagNotes, isHarmlessBug, summaryHeadline } from '../../../runner/summary/index.js'
import { findTitle } from '../../../traces/index.js'
import { EXEMPTIONS_TITLE, exemptionsOf } from '../../text/exemptions.js'
import { changeBlocks } from './change.js'
import { counterexampleBlocks } from './counterexamples.js'
import { bullets, codeBlock, heading, plainText, textTable, titled } from './markdown.js'
import { assumptionList, configLabel, scopeBlocks, verdictTable } from './verdicts.js'

const pageOf = (blocks: readonly string[]): string =>
  sealReview(`${['# Faultline check', ...blocks].filter((block) => block !== '').join('\n\n')}\n\n`)

/** The page of a check that ended with an error before it had results. */
export const errorReview = (message: string): string => pageOf(['**Nothing was checked.**', codeBlock('text', message)])

export async function reviewPage({ outcomes, context, summary }: CheckRun, hasSource = true): Promise<string> {
  const { title, notes } = summaryHeadline(summary)
  // A planted bug that was named by itself is the design under review.
  const designs = Map.groupBy(outcomes, ({ target }) =>
    outcomes.some((each) => each.target.suite === target.suite && each.target.caughtBy === null)
      ? target.suite
      : target.protocol,
  )
  const sections = await Array.fromAsync(designs.values(), (own) => designBlocks(own, context, hasSource))
  const broken = brokenFiles(context.checkFiles).flatMap(({ file, reason }) =>
    titled(2, file, ['Not checked:', codeBlock('text', reason!)]),
  )
  return pageOf([
    `**${plainText(title)}**`,
    plainText([...notes, ...expectedFlagNotes(summary)].join(' ')),
    ...broken,
    ...sections.flat(),
  ])
}

async function designBlocks(all: readonly TargetOutcome[], context: CheckContext, hasSource: boolean) {
  const configs = all.filter(({ target }) => target.caughtBy === null)
  const [own, bugs] = configs.length === 0 ? [all, []] : [configs, all.filter((each) => !configs.includes(each))]
  const { name, suite, reference } = own[0]!.target
  const errors = all.flatMap((each) =>
    each.error === undefined ? [] : [plainText(`In ${configLabel(each)}:`), codeBlock('text', each.error.message)],
  )
  return [
    heading(2, reference.file === null ? name : `${name} (${relativeTo('.', reference.file)})`),
    ...titled(3, 'Change', configs.length === 0 ? [] : await changeBlocks(own, hasSource)),
    ...titled(3, 'Errors', errors),
    ...titled(3, 'Verdicts', [verdictTable(own)]),
    ...titled(3, 'Scope', scopeBlocks(own, context)),
    ...titled(3, 'Assumptions', [assumptionList(own)]),
    ...titled(3, EXEMPTIONS_TITLE, [
      textTable(
        ['property', 'status', 'reason'],
        exemptionsOf(suite, configs).map(({ title, status, reason }) => [title, status, reason]),
      ),
    ]),
    ...titled(3, 'Faults', own.flatMap(toleranceTables).flatMap(toleranceBlocks)),
    ...titled(3, 'Warnings', [bullets(warningLines(own, false).map((line) => line.replace(/^warning: /, '')))]),
    ...titled(3, 'Planted bugs', [textTable(['bug', 'result', 'property', 'configuration'], bugs.map(bugRow))]),
    ...titled(3, 'Counterexamples', counterexampleBlocks(own, context, hasSource)),
  ]
}

const toleranceBlocks = ({ title, rows, notes }: ToleranceTable): string[] => [
  plainText(`${title}${rows.length === 0 ? '.' : ':'}`),
  textTable(
    ['faults', 'result'],
    rows.map((row) => [...row]),
  ),
  ...notes.map(plainText),
]

function bugRow(outcome: TargetOutcome): string[] {
  const { target, asExpected } = outcome
  const isCaught = asExpected === true && !isHarmlessBug(outcome)
  const result = isTargetSkipped(outcome) ? '? not checked' : isCaught ? '✓ caught' : '✗ not caught'
  return [target.name, result, findTitle(target.suite.properties, target.caughtBy!), configName(target)]
}
