/** Spells the citations of a sentence in words, so that a reader needs no legend for `@7`. */
import { isStepCitation, partToText, type SentencePart } from './sentence.js'

/** Text after which a citation is a noun, as in `since step 3`. Anywhere else it says when: `crashed in step 3`. */
const BEFORE_NOUN = /(?:[([]|\b(?:after|at|before|between|by|from|in|of|since|than|to|until) )$/i
const LIST = /^(?:,? (?:and|or) |, )$/
const RANGE = /^(?: to |[–-])$/

/** Returns the words that precede the number of the citation `parts[index]`. */
export function citationLead(parts: readonly SentencePart[], index: number): string {
  const [before, after] = [partToText(parts[index - 1] ?? ''), partToText(parts[index + 1] ?? '')]
  const follows = isStepCitation(parts[index - 2] ?? '')
  if (/\bsteps? $/i.test(before) || (follows && RANGE.test(before))) return ''
  const isRange = RANGE.test(after) && isStepCitation(parts[index + 2] ?? '') && !before.endsWith('from ')
  const noun = isRange ? 'steps ' : 'step '
  if (index === 0 || /[.!?] $/.test(before)) return after.startsWith(',') ? `In ${noun}` : `S${noun.slice(1)}`
  return BEFORE_NOUN.test(before) || (follows && LIST.test(before)) ? noun : `in ${noun}`
}

export const partsToProse = (parts: readonly SentencePart[]): string =>
  parts.map((part, i) => (isStepCitation(part) ? `${citationLead(parts, i)}${part.step}` : partToText(part))).join('')
