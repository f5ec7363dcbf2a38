/** Converts histories between formats and reports any information lost. */
import { type HistoryEvent, showValue, valueKey } from '../../kernel/base/index.js'
import { hasNilRead } from './check-defaults.js'
import { defaultsOfEdn } from './formats/jepsen.js'
import { formatSettingsLine } from './formats/settings-line.js'
import { suggestedModel } from './formats/suggest.js'
import { ednAnnotation, ednLine, KEYS_LINE } from './formats/write-edn.js'
import { annotationLine, jsonLine } from './formats/write-json-lines.js'
import type { Annotation, RecordedHistory } from './recorded.js'

export const writtenFormats = ['jsonl', 'edn'] as const
export type WrittenFormat = (typeof writtenFormats)[number]

export interface Conversion {
  /** The output lines, each ending in a newline. */
  readonly lines: Iterable<string>
  /** Information lost in the conversion, one sentence per item. */
  readonly losses: readonly string[]
}

/**
 * Converts a history. With `pairs`, EDN values are `[key value]` tuples, as in `jepsen.independent`.
 * @throws HistoryError while iterating the lines, for an event that the format cannot represent
 */
export function convertHistory(
  recorded: RecordedHistory,
  to: WrittenFormat,
  options: { readonly pairs?: boolean } = {},
): Conversion {
  const pairs = options.pairs === true
  if (to === 'edn') {
    const event = (event: HistoryEvent, index: number) => ednLine(event, index, pairs, recorded.edn)
    return {
      lines: linesOf(recorded, pairs ? [] : [KEYS_LINE], event, ednAnnotation),
      losses: losses(recorded, to, pairs),
    }
  }
  const isTimed = areTimesMonotonic(recorded)
  const event = isTimed ? jsonLine : ({ time: _, ...event }: HistoryEvent) => jsonLine(event)
  const note = isTimed ? annotationLine : ({ time: _, ...note }: Annotation) => annotationLine(note)
  const lost = losses(recorded, to, pairs)
  return {
    lines: linesOf(recorded, needsSettingsLine(recorded) ? [formatSettingsLine(recorded.defaults)] : [], event, note),
    losses: isTimed ? lost : [...lost, 'the times, which fall where the order of the events is another'],
  }
}

/** The native format treats line order as time order and rejects decreasing timestamps. */
function areTimesMonotonic({ table, annotations }: RecordedHistory): boolean {
  let last = Number.NEGATIVE_INFINITY
  let noted = 0
  const falls = (time = Number.NaN) => {
    if (time < last) return true
    if (!Number.isNaN(time)) last = time
    return false
  }
  for (let at = 0; at <= table.length; at += 1) {
    for (; noted < annotations.length && annotations[noted]!.position <= at; noted += 1)
      if (falls(annotations[noted]!.time)) return false
    if (at < table.length && falls(table.times?.[at])) return false
  }
  return true
}

/** Whether a settings line is needed, because a reader would infer different defaults from the operations. */
function needsSettingsLine({ table, defaults }: RecordedHistory): boolean {
  const { model, ...rest } = defaults
  return Object.keys(rest).length > 0 || (model !== undefined && model !== suggestedModel(table))
}

function* linesOf(
  { table, annotations }: RecordedHistory,
  header: readonly string[],
  eventLine: (event: HistoryEvent, index: number) => string,
  noteLine: (note: Annotation, index: number) => string,
): Generator<string> {
  yield* header
  let index = 0
  let noted = 0
  for (let at = 0; at <= table.length; at += 1) {
    while (noted < annotations.length && annotations[noted]!.position <= at) {
      yield noteLine(annotations[noted]!, index)
      noted += 1
      index += 1
    }
    if (at === table.length) return
    yield eventLine(table.event(at), index)
    index += 1
  }
}

function losses(recorded: RecordedHistory, to: WrittenFormat, pairs: boolean): readonly string[] {
  const { table, annotations, edn } = recorded
  const lost = [...(edn?.losses(to === 'edn') ?? [])]
  const doubt = recorded.own?.findDoubt()
  if (doubt !== undefined) lost.push(`that no pass is reliable: ${doubt}`)
  if (to === 'edn') lost.push(...describeChangedSettings(recorded))
  const others = new Set(annotations.map(({ process }) => process).filter((process) => process !== 'nemesis'))
  if (to === 'jsonl' && others.size > 0) lost.push(`the names of ${[...others].join(', ')}, who become the nemesis`)
  if (to === 'edn' && table.keys && !pairs) {
    lost.push('keys for readers that do not know the field :key, such as Jepsen (--pairs writes them as Jepsen does)')
  }
  return lost
}

function describeChangedSettings({ defaults, format, table }: RecordedHistory): readonly string[] {
  const { check, model, initial = null, nil = 'absent', failedCas = 'ignored' } = defaults
  const read = defaultsOfEdn(table)
  const lost: string[] = []
  if (check === 'sequential') lost.push('that it is checked for sequential consistency (--check sequential)')
  if (initial !== null) {
    lost.push(`that objects hold ${showValue(initial)} at first (judge with --initial '${valueKey(initial)}')`)
  }
  if (nil !== 'absent' && hasNilRead(table)) {
    lost.push(`what reading nil means (judge with --nil ${nil})`)
  }
  if (model !== undefined && model !== read.model && !(model === 'register' && read.model === 'cas-register')) {
    lost.push(`the specification that fits ${format} (judge with --model ${model})`)
  }
  const doubt = defaults.ambiguousOutcome ?? defaults.unmodelled
  if (doubt !== undefined) lost.push(`that no verdict is reliable: ${doubt}`)
  if (defaults.recording !== undefined)
    lost.push('the settings of the recording, and the test that enough of it succeeded')
  if (defaults.stopped !== undefined) lost.push(`that the recording is incomplete: ${defaults.stopped}`)
  if (defaults.splitClients) lost.push('that some clients were split into several processes')
  if (defaults.unnamedClients) lost.push('that the file names no clients, so that its process numbers are made up')
  if (failedCas === 'constrains') lost.push('that a failed compare-and-set is an observation')
  return lost
}
