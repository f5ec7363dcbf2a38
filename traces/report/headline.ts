/** The headline and notes at the top of a page, image or Markdown report. */

import { listText } from '../../kernel/base/index.js'
import { type SentencePart, sentencesOf, summaryOf } from '../explanation/index.js'
import { capitaliseSentence, isAdvice, isHeadline, type Note, noteParts, noteTitle } from '../notes.js'
import { propertyTitle } from '../property.js'
import { SCRIPT_WORDS } from '../script-words.js'
import type { Report } from './report.js'

const LENGTH_MAX = 200

const LOG_HEADLINES = {
  followed: 'The log is a run of the model',
  impossible: 'The log does not conform after these steps',
  undecided: 'There is no verdict on the log',
}

/** Returns a one-sentence description of the violation, or `undefined` if only the property's name describes it. */
export function reportHeadline(report: Report): string | undefined {
  if (report.isFromLog && report.script !== undefined) return LOG_HEADLINES[report.script]
  const { script = 'followed' } = report
  if (script !== 'followed') return `The script ‘${propertyTitle(report.property)}’ ${SCRIPT_WORDS[script].verdict}`
  if (report.verdict === 'holds') return report.isWitness && `This can happen: ${propertyTitle(report.property)}`
  const found = noteOf(report) ?? historyOf(report) ?? summaryOf(report, propertyTitle(report.property))
  return found === undefined || found.length > LENGTH_MAX ? undefined : capitaliseSentence(found)
}

/** Returns the explanation, preceded by the suite's description if that is too long for a headline, and followed by the remarks. */
export function reportReasons(report: Report): readonly (readonly SentencePart[])[] {
  const note = noteOf(report) ?? ''
  const sentences = [
    ...sentencesOf(report).flatMap(({ kind, parts }) => (kind === 'changes' ? [] : [parts])),
    ...remarkSentences(report.notes),
  ]
  return note.length > LENGTH_MAX ? [[capitaliseSentence(note)], ...sentences] : sentences
}

/** The notes that have no section of their own, with the titles that they have in the terminal. Likely causes come first. */
export const remarkSentences = (notes: readonly Note[] = []): SentencePart[][] =>
  notes
    .filter((note) => !isHeadline(note) && !isAdvice(note))
    .sort((a, b) => Number(a.step === undefined) - Number(b.step === undefined))
    .map((note) => [
      noteTitle(note),
      ...(note.step === undefined ? [] : [' (', { step: note.step }, ')']),
      ': ',
      note.text,
    ])

export const notesLabelled = ({ notes = [] }: Report, wanted: 'CHANGE' | 'SETTINGS'): SentencePart[][] =>
  notes.filter(({ label }) => label === wanted).map(noteParts)

/** Returns the words of the explanation. Fields among them are shown first. */
export const explanationWords = ({ why }: Report): ReadonlySet<string> =>
  new Set(why.flatMap((sentence) => sentence.slice(0, 2_000).match(/[\p{L}\p{N}_]+/gu) ?? []))

const noteOf = ({ notes = [] }: Report): string | undefined => notes.find(isHeadline)?.text

/** Names the operation or the transactions that no order explains. */
function historyOf({ evidence, operations, lanes }: Report): string | undefined {
  if (evidence === undefined) return undefined
  const { cycle, stuck = [], anomaly } = evidence
  const [wrong, another] = stuck.flatMap(({ operation }) => operations[operation] ?? [])
  if (wrong?.end !== undefined && another === undefined)
    return `${lanes[wrong.lane]?.name}: ${wrong.call} ${wrong.end.result} contradicts what happened before`
  const names = cycle?.nodes.map(({ name }) => name) ?? []
  if (names.length < 2 || !cycle?.isOfTransactions) return undefined
  const all = listText(names)
  return `${anomaly === undefined ? '' : `${anomaly.replaceAll('-', ' ')}: `}no order of ${all} explains what they read`
}
