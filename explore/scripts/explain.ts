/** Explains the run of a script: where its lines end and, if one failed, what was possible there. */

import type { Run } from '../../kernel/index.js'
import type { AnyScript } from '../../properties/internal.js'
import { citeStep, type ExplanationSentence, type SentencePart } from '../../traces/explanation/index.js'
import { mergeText, valueSentences, valuesRead } from '../judging/explanation/index.js'
import type { EventPattern, ScriptDialect } from './dialect.js'
import type { SearchOutcome } from './search.js'
import { type BoundScript, enabledIn, type SearchLine } from './steps.js'

/** The most steps that one sentence lists. */
const LISTED_MAX = 8
/** Steps that take more room than this get a line each. */
const SENTENCE_LENGTH_MAX = 80

export function explainScript(
  script: AnyScript,
  { dialect, lines }: BoundScript,
  { run, lineEnds, startsOfLine }: SearchOutcome,
  verdict: { readonly verdict: string; readonly reason?: string },
): ExplanationSentence[] {
  const line = script.lines[lineEnds.length]
  const lead =
    verdict.reason === undefined ? [] : [sentence(verdict.reason[0]!.toUpperCase() + verdict.reason.slice(1))]
  const followed = [...lead, ...lineEndSentences(lineEnds)]
  if (line === undefined) return followed
  if ('pattern' in line) return [...followed, ...possibleSentences(run, dialect, line.pattern)]
  return [
    ...followed,
    ...(startsOfLine > 1 && lineEnds.length > 0 && verdict.verdict === 'invalid'
      ? [sentence('The other ways to follow those lines were tried too')]
      : []),
    ...valueSentences(valuesRead(run, line.until), `Before line ${lineEnds.length + 1}, `),
    ...flowSentences(run, dialect, lines[lineEnds.length]!),
  ]
}

const sentence = (...parts: SentencePart[]): ExplanationSentence => ({ parts: mergeText([...parts, '.']) })

function lineEndSentences(lineEnds: readonly number[]): ExplanationSentence[] {
  const clauses = lineEnds.flatMap((step, i) => [i === 0 ? 'Line 1 ends ' : `, line ${i + 1} `, citeStep(step)])
  return clauses.length === 0 ? [] : [sentence(...clauses)]
}

/** The events of the line's type are the likeliest to be meant, so they come first, and in full. */
function possibleSentences(
  { system, last }: Run,
  dialect: ScriptDialect,
  pattern: EventPattern,
): ExplanationSentence[] {
  const enabled = enabledIn(system, last)
  if (enabled.length === 0) return [sentence('Nothing can happen there')]
  const similar = enabled.filter((event) => dialect.isSimilar(pattern, event))
  const others = enabled.filter((event) => !similar.includes(event))
  const detailed = shortened(similar.map((event) => dialect.stepText(last, event)))
  const isOneSentence = detailed.join().length <= SENTENCE_LENGTH_MAX || detailed.length === 1
  return [
    ...(isOneSentence
      ? listSentence('Possible there', detailed)
      : ['Possible there:', ...detailed.map((text) => `- ${text}`)].map((text) => ({ parts: [text] }))),
    ...listSentence(
      similar.length === 0 ? 'Possible there' : 'Also possible',
      shortened(dialect.briefTexts(last, others)),
    ),
  ]
}

function flowSentences(run: Run, dialect: ScriptDialect, line: SearchLine): ExplanationSentence[] {
  const enabled = enabledIn(run.system, run.last)
  const allowed = enabled.filter((event) => line.allowsEvent(run.last, event))
  const excluded = enabled.filter((event) => !allowed.includes(event))
  return [
    ...listSentence('Possible there', shortened(dialect.briefTexts(run.last, allowed))),
    ...listSentence('Left out by the line', shortened(dialect.briefTexts(run.last, excluded))),
    ...(enabled.length === 0 ? [sentence('Nothing can happen there')] : []),
  ]
}

function shortened(texts: readonly string[]): string[] {
  const distinct = [...new Set(texts)]
  const omitted = distinct.length - LISTED_MAX
  return omitted > 1 ? [...distinct.slice(0, LISTED_MAX), `and ${omitted} more`] : distinct
}

const listSentence = (label: string, texts: readonly string[]): ExplanationSentence[] =>
  texts.length === 0 ? [] : [sentence(`${label}: ${texts.join('; ')}`)]
