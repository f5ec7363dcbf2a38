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
import { wrapped } from './wrap.js'

/** `advice` are sentences that apply to only one of the commands. */
export function closingText(summary: RunSummary, style: Style, advice: readonly string[] = []): string {
  const { title, notes } = summaryHeadline(summary)
  const [first, ...others] = [title, ...notes, ...advice].flatMap((sentence) =>
    wrapped(escapeInvisible(sentence), style, 2),
  )
  // Code is not wrapped, so that it can be pasted.
  const waivers = (summary.onlyLemmas?.waivers ?? []).flatMap((waiver) => [
    ...wrapped(escapeInvisible(waiverAdvice(waiver, isEarlyForWaiver(summary))), style, 0),
    '',
    ...waiver.code.split('\n').map((line) => `  ${escapeInvisible(line)}`),
    '',
  ])
  return `${[...waivers, `${style.mark(statusVerdict(summary.status))} ${first!.trimStart()}`, ...others].join('\n')}\n`
}
