/**
 * EDN histories of Jepsen, Knossos and Elle: a sequence of operation maps, optionally in one vector or list:
 *
 *     {:process 0, :type :invoke, :f :cas, :value [2 3], :time 10474104701, :index 0}
 *
 * File order is time order. `:index` must increase, but `:time` may decrease slightly, because Jepsen reads the clock
 * before it logs the event.
 *
 * Semantics: `clients.ts` identifies clients; a file without processes has a single client. Registers start at nil, and
 * a read of nil found no value. A failed operation had no effect (Knossos drops it, even a compare-and-set). The
 * value of an `:ok` completion is authoritative, and invocations may be missing (`completions.ts`). In
 * `jepsen.independent` pairs, the first element is the key. A list of steps without `:f` is a transaction. Other fields
 * are ignored, unless they contradict the type (`outcome-conflicts.ts`).
 */

import type { Value } from '../../../kernel/base/index.js'
import { previewText } from '../bytes/encoding.js'
import { eachForm, formOf } from '../bytes/forms.js'
import { EventScanner } from '../bytes/scan.js'
import { EdnError, parseEdn } from '../edn.js'
import {
  Collector,
  type FormatDefaults,
  type HistoryFormat,
  type ReaderOptions,
  type RecordedHistory,
} from '../recorded.js'
import { peek, type Source } from '../source.js'
import type { EventTable } from '../table.js'
import { addInvocations, completeWrites } from './completions.js'
import { EdnValues, toDisplayValue } from './edn-value.js'
import { operationNames } from './fields.js'
import { splitPairs } from './independent.js'
import { EventReader } from './jepsen-event.js'
import { suggestedModel } from './suggest.js'
import { numberUnnamedEvents } from './unnamed-clients.js'

export const jepsenEdn: HistoryFormat = {
  name: 'edn',
  description: 'EDN histories of Jepsen, Knossos and Elle: {:process 0, :type :invoke, :f :read, :value nil}',
  recognise: (head) => /^(\s|,|;[^\n]*(\n|$))*([[(](\s|,|;[^\n]*(\n|$))*)?(#[\w.]+\s*)?(\{\s*(:|\}|$)|$)/.test(head),
  read: (source, options) => readEdn(source, 'edn', options),
}

/** First line of `writeEdn` output. It declares that keys are separate fields and not part of the values. */
export const KEYS_MARK = '; faultline: keys are fields'

/** `defaultsOf` may override this format's defaults. */
export function readEdn(
  given: Source,
  format: string,
  options: ReaderOptions,
  defaultsOf: (collector: Collector) => FormatDefaults | undefined = () => undefined,
): RecordedHistory {
  const { head, source } = peek(given)
  const hasKeysMark = previewText(head.subarray(0, 2 * KEYS_MARK.length)).includes(KEYS_MARK)
  const collector = new Collector(format, source, options.specification)
  const { table } = collector
  const values = new EdnValues()
  const scanner = new EventScanner(table, { notation: 'edn', parse: createValueParser(values) })
  const reader = new EventReader(collector, values, scanner.times)
  eachForm(
    source,
    'edn',
    (bytes, start, end, number, indent) => {
      // The first operation may be `init`, whose rows the scanner would parse as an ordinary map.
      const isQuick = table.length >= 2 && !reader.isNameless && scanner.scan(bytes, start, end)
      if (isQuick && collector.findOrderError(scanner.index, Number.NaN, false) === undefined) {
        reader.sawClient()
        return scanner.push(number)
      }
      reader.read(formOf(source, bytes, start, end, number, indent))
    },
    (line) => collector.note(`the file is cut off: what begins in line ${line} is left out`),
  )
  if (!hasKeysMark) {
    const assumed = [addInvocations(table, reader.isNameless)]
    if (reader.isNameless && assumed[0] === undefined) numberUnnamedEvents(collector)
    splitPairs(collector, values.hasTuples)
    assumed.push(completeWrites(collector))
    for (const sentence of assumed) if (sentence !== undefined) collector.note(sentence)
  }
  collector.edn = values
  const defaults = defaultsOf(collector)
  return collector.finish((table) => defaults ?? defaultsOfEdn(table))
}

function createValueParser(values: EdnValues): (text: string, isName?: boolean) => Value {
  return (text, isName = false) => {
    const { value, end } = parseEdn(text)
    if (end !== text.length) throw new EdnError('the end of the value', end)
    return isName ? toDisplayValue(value) : values.of(value)
  }
}

export function defaultsOfEdn(table: EventTable): FormatDefaults {
  const names = operationNames(table)
  const model = suggestedModel(table)
  // Knossos tests a compare-and-set register, even if a history contains no compare-and-set.
  if ((model === 'register' || model === 'cas-register') && (names.has('write') || names.has('cas')))
    return { model: 'cas-register' }
  return model === undefined || model === 'register' ? {} : { model }
}
