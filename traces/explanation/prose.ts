/** Spells the citations of a sentence in words, so that a reader needs no legend for `@7`. */
import { isStepCitation, partToText, type SentencePart } from './sentence.js'

/** Text after which a citation is a noun, as in `since step 3`. Anywhere else it says when: `crashed in step 3`. */
const BEFORE_NOUN = /(?:[([]|\b(?:after|at|before|between|by|from|in|of|since|than|to|until) )$/i
const BETWEEN_CITATIONS = /^(?:,? (?:and|or) |, |[–-])$/

/** Returns the words that precede the number of the citation `parts[index]`. */
export function citationLead(parts: readonly SentencePart[], index: number): string {
  const [previous = '', earlier = '', next = ''] = [parts[index - 1], parts[index - 2], parts[index + 1]]
  const before = partToText(previous)
  if (/\bsteps? $/i.test(before)) return ''
  if (index === 0 || /[.!?] $/.test(before)) return /^,/.test(partToText(next)) ? 'In step ' : 'Step '
  return BEFORE_NOUN.test(before) || (isStepCitation(earlier) && BETWEEN_CITATIONS.test(before)) ? 'step ' : 'in step '
}

export const partsToProse = (parts: readonly SentencePart[]): string =>
  parts.map((part, i) => (isStepCitation(part) ? `${citationLead(parts, i)}${part.step}` : partToText(part))).join('')
