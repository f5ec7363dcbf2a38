/** Selects what the terminal says about a step: its event, then its changes, responses and remarks. */
import { sentencesOf } from '../explanation/index.js'
import { noteTitle } from '../notes.js'
import type { ClientEvent, TraceStep } from '../trace.js'
import { foldCalls } from './calls.js'
import { neededOvertakes, type Overtake } from './ingredients.js'
import { foldRounds, type RepeatedRounds } from './repeated-rounds.js'
import { shapedRows } from './row-shapes.js'
import { rowsOf, type StepRow } from './rows.js'
import { actorOf, isMarked, type Scene } from './scene.js'
import { foldSilentSteps } from './silent-steps.js'
import { widthOf } from './text.js'
import { Abbreviations } from './words/abbreviations.js'
import { callSourcePhrases, withCallResult } from './words/call.js'
import { codePhrases } from './words/code.js'
import {
  changePhrases,
  lostPhrases,
  lostTimerPhrases,
  observerPhrases,
  type Shortening,
  sendPhrases,
} from './words/effects.js'
import { firstLinePhrases } from './words/first-line.js'
import { isMicroOperationList, outcomeWords, responsePhrase } from './words/operation.js'
import { RepeatedRecords } from './words/repeated-records.js'
import { detailPhrases, isIdle, timerPhrases } from './words/step.js'
import type { WidthLimit } from './words/width-limit.js'
import { type Phrase, phrase } from './wrap.js'

export const EFFECT_INDENT = 2
/** Deeper than the effects, so that the rest of a payload is not mistaken for one. */
export const CONTINUATION_INDENT = 4

export interface StepParagraph {
  readonly phrases: readonly Phrase[]
  /** The end of an operation, if the paragraph states it. */
  readonly response?: ClientEvent
}

export class StepDescriber {
  private readonly overtakes: ReadonlyMap<number, Overtake>
  private readonly records: RepeatedRecords | undefined
  private readonly abbreviations: Abbreviations | undefined
  /** A written explanation states what the observers saw. A generated one has only their last values. */
  private readonly showsReadObservers: boolean

  constructor(
    readonly scene: Scene,
    readonly limit: WidthLimit,
    private readonly isSummary: boolean,
  ) {
    const sentences = sentencesOf(scene.trace)
    this.overtakes = new Map(neededOvertakes(scene).map((overtake) => [overtake.step, overtake]))
    this.records = isSummary ? new RepeatedRecords(scene.trace) : undefined
    this.abbreviations = isSummary ? new Abbreviations(scene) : undefined
    this.showsReadObservers = sentences.length === 0 || sentences.some(({ kind }) => kind === 'values')
  }

  /** Only a summary folds calls and silent steps. */
  rowsOf(steps: readonly TraceStep[]): readonly StepRow[] {
    const all = rowsOf(steps, this.scene.trace.lasso)
    const shown = this.isSummary ? foldCalls(this.scene, foldSilentSteps(this.scene, all)) : all
    if (shown.length < all.length) this.limit.noteCut()
    return shown
  }

  /** Only a summary folds repeated rounds. */
  withRoundsFolded(rows: readonly StepRow[]): readonly (StepRow | RepeatedRounds<StepRow>)[] {
    const shown = this.isSummary ? foldRounds(shapedRows(this.scene, rows)) : rows
    if (shown.length < rows.length) this.limit.noteCut()
    return shown
  }

  /** The first paragraph is the event. Rows must be described in order, since a record is shown in full only at first. */
  describe(row: StepRow, width: number): StepParagraph[] {
    const { scene, records, abbreviations } = this
    const { step } = row
    const isDeciding = isMarked(scene, row) || row.last === scene.trace.steps.length
    const limit = isDeciding || !this.isSummary ? this.limit.whole : this.limit.wide
    if (isDeciding) records?.forget()
    const shortened = (phrases: Phrase[], indent = 0): Phrase[] => {
      const short = phrases.map(({ text, tone }) => phrase(records?.shorten(text) ?? text, tone))
      return fitsOneLine(phrases, width - indent) ? phrases : short
    }
    const event = shortened(withCallResult(this.firstLineOf(row, limit, width), row, limit))
    for (const { text } of event) abbreviations?.noteShown(text)
    // The changes of a deciding step are never abbreviated.
    const effects = shortened(
      isDeciding ? this.effectsOf(step) : this.briefEffectsOf(step, width - EFFECT_INDENT),
      EFFECT_INDENT,
    )
    for (const { text } of effects) abbreviations?.noteShown(text)
    const responses = step.client.filter(({ type }) => type !== 'invoke')
    const immediate = immediateResponseOf(step)
    if (immediate !== undefined)
      event[0] = phrase(`${event[0]!.text} → ${outcomeWords(scene, immediate, limit)}`, event[0]!.tone)
    if (isIdle(step, effects.length + responses.length)) effects.push(phrase('changes nothing', 'dim'))
    const { location, condition } = codePhrases(scene, row, width - CONTINUATION_INDENT, this.isSummary)
    const source = callSourcePhrases(row, isDeciding)
    // The second line is for changes, except those of a call. Everything else joins the first, if it fits.
    const all = [...event, ...effects, ...location, ...source.location]
    const isOneLine = (step.changes.length === 0 || row.call !== undefined) && fitsOneLine(all, width)
    const [first, second] = isOneLine ? [all, []] : [event, all.slice(event.length)]
    return [
      { phrases: first, ...(immediate && { response: immediate }) },
      ...[second, condition, source.quote, ...detailPhrases(step).map((each) => [each])].map((phrases) => ({
        phrases,
      })),
      ...responses
        .filter((response) => response !== immediate)
        .map((response) => ({ phrases: [responsePhrase(scene, response, limit)], response })),
      ...remarkPhrases(scene, row).map((remark) => ({ phrases: [remark] })),
    ].filter(({ phrases }) => phrases.length > 0)
  }

  /** Only the message of a model is abbreviated: the arguments of a real call or an operation are what the user wrote. */
  private firstLineOf(row: StepRow, limit: WidthLimit, width: number): Phrase[] {
    const { scene, abbreviations } = this
    const phrasesWithin = (each: WidthLimit) => firstLinePhrases(scene, row, each, this.overtakes.get(row.last))
    const full = phrasesWithin(limit)
    const isMessage = row.step.event.type === 'deliver' && row.step.details === undefined
    if (abbreviations === undefined || !isMessage) return full
    // A step without changes has its effects on the same line.
    const rest = row.step.changes.length === 0 ? this.effectsOf(row.step) : []
    const brief = phrasesWithin(limit.untracked.abbreviating(abbreviations.ofMessage(row.step)))
    return this.savesLine([...full, ...rest], [...brief, ...rest], width) ? brief : full
  }

  private briefEffectsOf(step: TraceStep, width: number): Phrase[] {
    const { abbreviations } = this
    const full = this.effectsOf(step)
    if (abbreviations === undefined || fitsOneLine(full, width)) return full
    const brief = this.effectsOf(step, { abbreviations, width })
    return this.savesLine(full, brief, width) ? brief : full
  }

  /** An abbreviation is used only if it saves a line. The report then says that it has left something out. */
  private savesLine(full: readonly Phrase[], brief: readonly Phrase[], width: number): boolean {
    const isShorter = lineCount(brief, width) < lineCount(full, width)
    if (isShorter) this.limit.noteCut()
    return isShorter
  }

  /** A summary has every changed field of a node. It has other effects only where the step would look idle without them. */
  effectsOf(step: TraceStep, shortening?: Shortening): Phrase[] {
    const { scene, isSummary } = this
    const limit = isSummary ? this.limit.wide : this.limit.whole
    const changes = changePhrases(scene, step, limit, shortening)
    const synced = step.synced ? [phrase('syncs to disk', 'dim')] : []
    const lost = [...lostPhrases(scene, step, limit), ...(isSummary ? lostTimerPhrases(scene, step) : [])]
    // The details of real code locate its calls, so the calls must be named.
    const showsSends = !isSummary || changes.length === 0 || step.details !== undefined
    const main = [...changes, ...synced, ...(showsSends ? sendPhrases(scene, step, limit) : []), ...lost]
    if (!isSummary || main.length + step.client.length === 0)
      return [...main, ...timerPhrases(scene, step, actorOf(step.event)), ...observerPhrases(scene, step, limit, 'all')]
    return [...main, ...(this.showsReadObservers ? observerPhrases(scene, step, limit, 'read') : [])]
  }
}

const lineCount = (phrases: readonly Phrase[], width: number): number =>
  Math.ceil(widthOf(phrases.map(({ text }) => text).join('; ')) / width)

const fitsOneLine = (phrases: readonly Phrase[], width: number): boolean => lineCount(phrases, width) <= 1

/** The response to the operation that the step invokes. That of a transaction is too long to share its line. */
function immediateResponseOf({ event, client }: TraceStep): ClientEvent | undefined {
  const call = event.type === 'invoke' ? client.find(({ type }) => type === 'invoke') : undefined
  return client.find((each) => each !== call && each.operation === call?.operation && !isMicroOperationList(each.value))
}

export const remarkPhrases = ({ remarks }: Scene, { first, last }: StepRow): Phrase[] =>
  remarks
    .filter(({ step = 0 }) => first <= step && step <= last)
    .map((note) => phrase(`^ ${noteTitle(note)}: ${note.text}`, 'strong'))
