/** The text around the steps of a counterexample. Protocols, simulations and machines share it. */
import { type ExplanationSentence, partsToProse } from '../explanation/index.js'
import { continuesSteps, describesSetup, isHeadline, isReadingAid, type Note, noteParts, noteTitle } from '../notes.js'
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
  /** Whether a summary may leave it out, if it has no room. */
  readonly isOptional?: boolean
}

/** The failure of one property takes at most this many lines after its diagram, so that the diagram stays on the screen. */
export const LINES_AFTER_DIAGRAM_MAX = 12

export interface SummaryOptions {
  /** Says how to get what was cut or left out. */
  readonly hint: string
  /** The lines that the caller needs after the text. If given, optional entries give way to keep the limit of lines. */
  readonly reservedLines?: number
}

export interface CounterexampleFrame extends Pick<Trace, 'property' | 'verdict'>, Partial<Pick<Trace, 'origin'>> {
  /** For example `raft/commits-earlier-terms`. */
  readonly target: string
  readonly reasons: readonly ExplanationSentence[]
  /** Those with a step belong to `body`, and are skipped here. */
  readonly notes: readonly Note[]
  readonly above: readonly FrameEntry[]
  readonly body: readonly string[]
  /** Facts about the run, of which the last is never optional. Advice follows them. */
  readonly below: readonly FrameEntry[]
  /** Undefined for the full text. */
  readonly summary: SummaryOptions | undefined
}

export function framedLines(frame: CounterexampleFrame, width: number, pen: Pen): string[] {
  const { reasons, notes, above, body, summary } = frame
  // The steps show every change, so a summary does not repeat which were the last.
  const sentences = reasons.filter(({ kind }) => summary === undefined || kind !== 'changes')
  const opening = notes.filter((note) => isHeadline(note) || (summary !== undefined && describesSetup(note)))
  const closing = notes.filter((note) => !opening.includes(note) && note.step === undefined)
  return [
    ...wrapPhrases(titlePhrases(frame), width, pen, { separator: '', indent: 2 }).map(({ printed }) => printed),
    ...sentences.flatMap(({ parts }) => paragraphLines([phrase(partsToProse(parts))], width, pen)),
    ...[...opening.map(noteEntry), ...above].flatMap((entry) => entryLines(entry, width, pen)),
    ...(body.length === 0 ? [] : ['', ...body, '']),
    ...closingLines(frame, closing, width, pen),
  ]
}

/** Leaves out optional entries, from the first on, until the rest fit. The last fact then says how to get them. */
function closingLines(
  { below, summary }: CounterexampleFrame,
  notes: readonly Note[],
  width: number,
  pen: Pen,
): string[] {
  const all = [
    ...notes.filter(continuesSteps).map(noteEntry),
    ...below,
    ...notes.filter((note) => !continuesSteps(note)).map(noteEntry),
  ]
  let lines = all.flatMap((entry) => entryLines(entry, width, pen))
  if (summary?.reservedLines === undefined) return lines
  const lastFact = below.at(-1)!
  const items = [...lastFact.items.filter(({ text }) => text !== summary.hint), phrase(summary.hint, 'dim')]
  let kept = all.map((entry) => (entry === lastFact ? { ...entry, items } : entry))
  for (const optional of all.filter((entry) => entry.isOptional && entry.items.length > 0)) {
    // The empty line below the steps counts too.
    if (1 + lines.length + summary.reservedLines <= LINES_AFTER_DIAGRAM_MAX) break
    kept = kept.filter((entry) => entry !== optional)
    lines = kept.flatMap((entry) => entryLines(entry, width, pen))
  }
  return lines
}

const SCRIPT_TITLES = { followed: 'FOLLOWED', impossible: '✗ IMPOSSIBLE', undecided: '? NOT FOLLOWED' }

function titlePhrases(frame: CounterexampleFrame): Phrase[] {
  const { property, verdict, target, origin } = frame
  if (origin?.by === 'run') return [phrase(`RUN: ${titleName(target)}`, 'strong')]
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
    ...(origin?.generatedWorkload ? [phrase('· generated workload', 'dim')] : []),
  ]
}

const noteEntry = (note: Note): FrameEntry => ({
  label: noteTitle(note),
  items: [phrase(partsToProse(noteParts(note)))],
  command: note.command,
  isOptional: isReadingAid(note),
})

export function entryLines({ label, items, command }: FrameEntry, width: number, pen: Pen): string[] {
  if (items.length === 0) return []
  const lines = paragraphLines([phrase(`${label}:`, 'strong'), ...withSemicolons(items)], width, pen)
  return command === undefined ? lines : [...lines, `    try it: ${pen.clean(command)}`]
}

const paragraphLines = (phrases: readonly Phrase[], width: number, pen: Pen): string[] =>
  wrapPhrases(phrases, width - 2, pen, { separator: '', indent: 2, isProse: true }).map(({ printed }) => `  ${printed}`)
