/** The top of a page, a picture or a post-mortem: what is wrong with the system, in a sentence, and what to change. */
import { begun, isHeadline } from '../headline.js'
import { propertyTitle } from '../property.js'
import type { Report } from './report.js'

/** Longer ones are no headlines. */
const LENGTH_MAX = 200

/** `undefined` where only the name of the property says what is wrong. */
export function reportHeadline(report: Report): string | undefined {
  if (report.verdict === 'holds') return report.isWitness && `This can happen: ${propertyTitle(report.property)}`
  const found = noteOf(report) ?? historyOf(report) ?? onlyReasonOf(report)
  return found === undefined || found.length > LENGTH_MAX ? undefined : begun(found)
}

/** The explanation, led by the suite's words where those are too long for a headline. */
export function reasonsIn(report: Report): readonly string[] {
  const note = noteOf(report) ?? ''
  return note.length > LENGTH_MAX ? [begun(note), ...report.why] : report.why
}

export const notesIn = ({ notes = [] }: Report, wanted: 'CHANGE' | 'SETTINGS'): string[] =>
  notes.filter(({ label }) => label === wanted).map(({ text }) => begun(text))

/** The words of the explanation: a field that is among them is shown before others. */
export const explanationWords = ({ why }: Report): ReadonlySet<string> =>
  new Set(why.flatMap((sentence) => sentence.slice(0, 2_000).match(/[\p{L}\p{N}_]+/gu) ?? []))

/** The suite's own words, of a planted bug or of a promise that is known not to be kept. */
const noteOf = ({ notes = [] }: Report): string | undefined => notes.find(isHeadline)?.text

/** Which operation, or which transactions, no order explains. */
function historyOf({ evidence, operations, lanes }: Report): string | undefined {
  if (evidence === undefined) return undefined
  const { cycle, stuck = [], anomaly } = evidence
  const [wrong, another] = stuck.flatMap(({ operation }) => operations[operation] ?? [])
  if (wrong?.end !== undefined && another === undefined)
    return `${lanes[wrong.lane]?.name}: ${wrong.call} ${wrong.end.result} contradicts what happened before`
  const names = cycle?.nodes.map(({ name }) => name) ?? []
  if (names.length < 2 || !names.every((name) => /^T\d+$/.test(name))) return undefined
  const all = `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
  return `${anomaly === undefined ? '' : `${anomaly.replaceAll('-', ' ')}: `}no order of ${all} explains what they read`
}

/** Where one sentence is the whole explanation, without the steps that it names. */
function onlyReasonOf({ why, property }: Report): string | undefined {
  const [only, another] = why.filter((sentence) => !sentence.startsWith('Last changed: '))
  if (only === undefined || another !== undefined || only.includes(`'${propertyTitle(property)}'`)) return undefined
  return only
    .split(/[:.;](?:\s|$)/)[0]!
    .replace(/ \([^()]*@\d+[^()]*\)/g, '')
    .replace(/,? @\d+/g, '')
    .trim()
}
