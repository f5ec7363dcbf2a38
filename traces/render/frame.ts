/** The text around the steps of a counterexample. Protocols, simulations and machines share it. */
import { type ExplanationSentence, partsToProse } from '../explanation/index.js'
import { continuesSteps, isHeadline, type Note, noteParts, noteTitle } from '../notes.js'
import { titleName } from '../picture/names.js'
import { isJudgedOnAnyRun, propertyTitle } from '../property.js'
import type { Trace } from '../trace.js'
import { isUnfollowed, isWitness } from './lasso.js'
import type { Pen } from './pen.js'
import { type Phrase, phrase, withSemicolons, wrapPhrases } from './wrap.js'

/** A labelled paragraph, such as `Not delivered: …`. It is left out if it has no items. */
export interface FrameEntry {
  readonly label: string
  readonly items: readonly Phrase[]
  /** It follows on a line of its own, which is never wrapped, so that it can be pasted. */
  readonly command?: string | undefined
}

export interface CounterexampleFrame extends Pick<Trace, 'property' | 'verdict'>, Partial<Pick<Trace, 'origin'>> {
  /** For example `raft/commits-earlier-terms`. */
  readonly target: string
  readonly reasons: readonly ExplanationSentence[]
  /** Those with a step belong to `body`, and are skipped here. */
  readonly notes: readonly Note[]
  readonly above: readonly FrameEntry[]
  readonly body: readonly string[]
  /** Facts about the run. Advice follows them. */
  readonly below: readonly FrameEntry[]
  readonly isSummary: boolean
}

export function framedLines(frame: CounterexampleFrame, width: number, pen: Pen): string[] {
  const { reasons, notes, above, body, below, isSummary } = frame
  const entries = (some: readonly FrameEntry[]): string[] => some.flatMap((entry) => entryLines(entry, width, pen))
  // The steps show every change, so a summary does not repeat which were the last.
  const sentences = reasons.filter(({ kind }) => !isSummary || kind !== 'changes')
  const closing = notes.filter((note) => !isHeadline(note) && note.step === undefined)
  return [
    ...wrapPhrases(titlePhrases(frame), width, pen, { separator: '', indent: 2 }).map(({ printed }) => printed),
    ...sentences.flatMap(({ parts }) => paragraphLines([phrase(partsToProse(parts))], width, pen)),
    ...entries([...notes.filter(isHeadline).map(noteEntry), ...above]),
    ...(body.length === 0 ? [] : ['', ...body, '']),
    ...entries([
      ...closing.filter(continuesSteps).map(noteEntry),
      ...below,
      ...closing.filter((note) => !continuesSteps(note)).map(noteEntry),
    ]),
  ]
}

const SCRIPT_TITLES = { followed: 'FOLLOWED', impossible: '✗ IMPOSSIBLE', undecided: '? NOT FOLLOWED' }

function titlePhrases(frame: CounterexampleFrame): Phrase[] {
  const { property, verdict, target, origin } = frame
  const failure = verdict === 'unknown' ? '? NO PROGRESS' : '✗ VIOLATED'
  const pass = isJudgedOnAnyRun(property) ? 'HOLDS' : 'NOT VIOLATED'
  const ordinary = verdict !== 'holds' ? failure : isWitness(frame) ? 'REACHED' : pass
  const result = origin?.script === undefined ? ordinary : SCRIPT_TITLES[origin.script]
  return [
    phrase(
      `${result}: ${titleName(propertyTitle(property))}`,
      verdict === 'holds' && !isUnfollowed(origin) ? 'good' : 'bad',
    ),
    phrase(`(${property.kind}) · ${titleName(target)}`, 'dim'),
  ]
}

export const noteEntry = (note: Note): FrameEntry => ({
  label: noteTitle(note),
  items: [phrase(partsToProse(noteParts(note)))],
  command: note.command,
})

export function entryLines({ label, items, command }: FrameEntry, width: number, pen: Pen): string[] {
  if (items.length === 0) return []
  const lines = paragraphLines([phrase(`${label}:`, 'strong'), ...withSemicolons(items)], width, pen)
  return command === undefined ? lines : [...lines, `    try it: ${pen.clean(command)}`]
}

const paragraphLines = (phrases: readonly Phrase[], width: number, pen: Pen): string[] =>
  wrapPhrases(phrases, width - 2, pen, { separator: '', indent: 2 }).map(({ printed }) => `  ${printed}`)
