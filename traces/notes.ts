/** The notes on a counterexample, and the steps that it marks. Text, pages and exports share these rules. */

import { isQuiescenceProperty } from '../kernel/base/property-kinds/index.js'
import { citedSteps, type SentencePart, sentencesOf, type TraceExplanation } from './explanation/index.js'
import type { TraceProperty } from './property.js'

/** Context that a trace does not hold itself, such as the description of a bug or its fix. */
export interface Note {
  /** The kind of note, such as `BUG`. Readers see its `noteTitle`. */
  readonly label: string
  readonly text: string
  /** The text with its citations as data. Absent if it has none. */
  readonly parts?: readonly SentencePart[]
  /** The step that the note identifies as a likely cause. */
  readonly step?: number
  /** A command that tries what the note advises. */
  readonly command?: string
}

export const IGNORED_TITLE = 'Delivery changes nothing'

const TITLES: Readonly<Record<string, string>> = {
  BUG: 'Planted bug',
  // The suite gives this reason for the whole configuration. A particular run may fail for another.
  EXPECTED: 'Expected of this configuration',
  NEW: 'Not expected',
  DIFFERS: 'First difference',
  IGNORED: IGNORED_TITLE,
  CRASH: 'Hint',
  CAUSE: 'Cause',
  SUSPECT: 'Likely cause',
  ALSO: 'Also fails',
  CHANGE: 'Fix',
  SETTINGS: 'Settings',
  NOTE: 'Note',
  SCOPE: 'Scope',
}

export const noteTitle = ({ label }: Note): string => TITLES[label] ?? label

export const isHeadline = ({ label }: Note): boolean => label === 'BUG'

/** These notes come last, because they say what to do about the violation. */
export const isAdvice = ({ label }: Note): boolean => label === 'CHANGE' || label === 'SETTINGS'

/** Whether the note describes the system rather than the run. A summary has it above the steps, to end near the violation. */
export const describesSetup = ({ label }: Note): boolean => label === 'SETTINGS'

/** Whether the note only helps to read the steps, so that a summary without room can do without it. */
export const isReadingAid = ({ label }: Note): boolean => ['IGNORED', 'DIFFERS', 'CRASH', 'EXPECTED'].includes(label)

/** Whether the note describes an event after the last step. */
export const continuesSteps = ({ label }: Note): boolean => label === 'IGNORED'

/** The steps that notes identify as likely causes or, if there are none, those that the explanation refers to. */
export function markedSteps(explained: TraceExplanation & { readonly notes?: readonly Note[] }): number[] {
  const causes = (explained.notes ?? []).flatMap(({ step }) => step ?? [])
  if (causes.length > 0) return [...new Set(causes)].sort((a, b) => a - b)
  // Generated sentences cite the last change to a field. That is often an innocent one, such as the write that survived.
  return citedSteps(sentencesOf(explained).filter(({ kind }) => kind === undefined))
}

/**
 * Whether the step in which a violation shows merely ends the run. A `finally` is judged after whatever comes last, so
 * that step is to blame only if the explanation cites it.
 */
export const merelyEndsRun = (
  run: TraceExplanation & {
    readonly property: TraceProperty
    readonly lasso?: object | undefined
    readonly verdict?: string | undefined
  },
  step: number,
): boolean =>
  isQuiescenceProperty(run.property) &&
  run.lasso === undefined &&
  (run.verdict ?? 'violated') === 'violated' &&
  !citedSteps(sentencesOf(run)).includes(step)

/** Returns the note's text with its citations, capitalised. */
export function noteParts({ text, parts = [text] }: Note): SentencePart[] {
  return parts.map((part, i) => (i === 0 && typeof part === 'string' ? capitaliseSentence(part) : part))
}

/** Capitalises text that starts with an ordinary word, not an identifier. */
export const capitaliseSentence = (text: string): string =>
  /^[a-z]+(?: [a-z]|, )/.test(text) ? `${text[0]!.toUpperCase()}${text.slice(1)}` : text

export function withStartLabel(texts: readonly string[]): string[] {
  return texts.map((text, i) => (i === 0 ? `at the start: ${text}` : text))
}
