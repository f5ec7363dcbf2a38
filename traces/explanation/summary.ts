/**
 * Abbreviates an explanation for a headline. The text is usually from a user's `explain`, and has no structure but its
 * citations, so it is cut by punctuation alone. Nothing may depend on the result except what is displayed.
 */
import { sentencesOf } from './read.js'
import { isStepCitation, partsToText, partToText, type TraceExplanation } from './sentence.js'

/**
 * Returns the first clause of a one-sentence explanation, without its citations. Returns `undefined` if there are more
 * sentences, or if the sentence quotes the `title` that is shown beside it.
 */
export function summaryOf(explanation: TraceExplanation, title: string): string | undefined {
  const [only, another] = sentencesOf(explanation).filter(({ kind }) => kind === undefined)
  if (only === undefined || another !== undefined) return undefined
  if (partsToText(only.parts).includes(`'${title}'`)) return undefined
  // The text of a report is neutralised, so it cannot contain the line break that stands for a citation here.
  return only.parts
    .map((part) => (isStepCitation(part) ? '\n' : partToText(part)))
    .join('')
    .split(/[:.;](?: |$)/)[0]!
    .replace(/ \([^()]*\n[^()]*\)/g, '')
    .replace(/,? ?\n/g, '')
    .replace(/^,/, '')
    .trim()
}
