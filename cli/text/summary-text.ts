/** The last lines of `check` and `exhaust`, which state the exit code in words. */

import {
  isEarlyForWaiver,
  type RunSummary,
  statusVerdict,
  summaryHeadline,
  waiverAdvice,
} from '../../runner/summary/index.js'
import { escapeInvisible } from '../../traces/render/index.js'
import type { Style } from './style.js'
import { linesText, wrapped } from './wrap.js'

/** `advice` are sentences that apply to only one of the commands. */
export function closingText(summary: RunSummary, style: Style, advice: readonly string[] = []): string {
  const { title, notes } = summaryHeadline(summary)
  // Code is not wrapped, so that it can be pasted.
  const waivers = (summary.onlyLemmas?.waivers ?? []).flatMap((waiver) => [
    ...wrapped(escapeInvisible(waiverAdvice(waiver, isEarlyForWaiver(summary))), style, 0),
    '',
    ...waiver.code.split('\n').map((line) => `  ${escapeInvisible(line)}`),
    '',
  ])
  return linesText(waivers) + conclusionText(summary, [title, ...notes, ...advice], style)
}

/**
 * The conclusion below the diagram of the only failure.
 * @param title Replaces the title of the summary.
 */
export function briefClosingText(summary: RunSummary, style: Style, advice: readonly string[], title?: string): string {
  // That a check was quick qualifies its passes, and takes nothing from a counterexample.
  const { isQuick: _, ...unqualified } = summary
  const headline = summaryHeadline(unqualified, true)
  return conclusionText(summary, [title ?? headline.title, ...headline.notes, ...advice], style)
}

function conclusionText({ status }: RunSummary, paragraphs: readonly string[], style: Style): string {
  const [first, ...others] = paragraphs.flatMap((text) => wrapped(escapeInvisible(text), style, 2))
  return `${[`${style.mark(statusVerdict(status))} ${first!.trimStart()}`, ...others].join('\n')}\n`
}
