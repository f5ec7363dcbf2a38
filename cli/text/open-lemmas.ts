/** Says how to go on after `--bail` has ended a command at a violated lemma, before the contract was checked. */
import { lemmaWaivers, type RunSummary, type TargetResult } from '../../runner/summary/index.js'
import { escapeInvisible } from '../../traces/render/index.js'

/** With the sentence of the conclusion that says so, these take this many lines, if there is one suite. */
export const OPEN_LEMMA_LINES = 3

/** The report of one failure has few lines, so the code of a waiver is joined into one, without its comments. */
const onOneLine = (code: string): string =>
  code
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => !line.startsWith('//'))
    .join(' ')

/** `command` checks the contract. The lines are not wrapped, so that they can be pasted. */
export function openLemmaLines(results: readonly TargetResult[], summary: RunSummary, command: () => string): string[] {
  if (!summary.failsByLemmas || summary.onlyLemmas !== undefined) return []
  const waivers = lemmaWaivers(results, summary.basis)
  const lines = waivers.map(({ target, code }) => {
    const suite = waivers.length === 1 ? 'the suite' : `the suite of ${target}`
    return `If it holds and you intend this, add to the options of ${suite}: ${onOneLine(code)}`
  })
  return [`To check the contract: ${command()}`, ...lines].map((line) => `  ${escapeInvisible(line)}`)
}
