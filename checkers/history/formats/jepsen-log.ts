/**
 * Jepsen's text logs: `history.txt`, and `jepsen.log`, where operations are mixed with other lines and have a
 * version-dependent logger prefix:
 *
 *     2<TAB>:invoke<TAB>:write<TAB>4
 *     INFO  jepsen.util - 2<TAB>:info<TAB>:write<TAB>4<TAB>:timeout
 *     INFO [2018-03-02 15:28:04,231] jepsen worker 2 - jepsen.util 2<TAB>:ok<TAB>:write<TAB>4
 *     2026-01-02 10:11:10,123{GMT}<TAB>INFO<TAB>[jepsen worker 2] jepsen.util: 2<TAB>:ok<TAB>:write<TAB>4
 *
 * An error may follow the value, or an error name may replace it. Lines from other loggers or without one are skipped.
 *
 * Operations have the same meaning as in `history.edn`, with one exception. Reads, writes and compare-and-sets of one
 * register in the second layout are logs of Jepsen's first etcd test, as shipped with porcupine. In those,
 * `:fail :cas [a b]` means that the register did not hold `a`, and reading nil means that it was unset.
 * Source: porcupine, test_data/jepsen and its reader (github.com/anishathalye/porcupine); `jepsen.util/log-op`.
 */

import type { EventType, Value } from '../../../kernel/base/index.js'
import { eachLine, lineOf } from '../bytes/lines.js'
import { NO_CODE, TokenCodes } from '../bytes/tokens.js'
import { EdnError, parseEdn, skipBlank } from '../edn.js'
import { HistoryError } from '../error.js'
import { Collector, type FormatDefaults, type HistoryFormat, type RawEvent } from '../recorded.js'
import { malformedError, type Source, type SourceLine, sourceLocation } from '../source.js'
import { eventTypes } from '../table.js'
import { completeWrites } from './completions.js'
import { EdnValues, toDisplayValue } from './edn-value.js'
import { operationNames } from './fields.js'
import { splitPairs } from './independent.js'
import { defaultsOfEdn } from './jepsen.js'

const FIRST = /^INFO\s+jepsen\.util\s+-\s+/
const loggers: readonly RegExp[] = [
  FIRST,
  /^\w+\s+\[[^\]]*\]\s+[^\t]*?\s-\s+jepsen\.util\s+/,
  /^\d{4}-\d\d-\d\d[ T][\d:.,]+(?:\{\w+\})?\s+\w+\s+\[[^\]]*\]\s+jepsen\.util:\s+/,
]
const operation = /^(?:\d+|:[\w-]+|"[^"]*")[ \t]+:[a-z]/
const logged =
  /^(?:INFO|WARN|ERROR|DEBUG)\s+(?:\[[^\]]*\]|jepsen\.)|^\d{4}-\d\d-\d\d[ T][\d:.,]+(?:\{\w+\})?\s+\w+\s+\[/

export const jepsenLog: HistoryFormat = {
  name: 'jepsen-log',
  description: "Jepsen's jepsen.log and history.txt: INFO  jepsen.util - 2 :invoke :write 4",
  recognise: (head) => {
    const first = head.trimStart()
    return (
      /^(?:\d+|:[\w-]+)[ \t]+:(?:invoke|ok|fail|info)[ \t]+:/.test(first) ||
      (logged.test(first) && /jepsen/.test(first))
    )
  },
  read: (source, options) => {
    const collector = new Collector('jepsen-log', source, options.specification)
    const reading = new LogReader(collector)
    eachLine(source, (bytes, start, end, number) => reading.read(bytes, start, end, number))
    const { table } = collector
    if (table.length === 0 && collector.annotations.length === 0) {
      const expected = '"INFO  jepsen.util - <process> :<type> :<operation> <value>" in some line'
      throw new HistoryError({ place: sourceLocation(source, 1, 1), expected, got: 'none' })
    }
    if (reading.others > 0) {
      const { others, firstOther } = reading
      collector.note(
        others === 1
          ? `line ${firstOther} of the log is not an operation`
          : `${others} lines of the log are no operations (the first is line ${firstOther})`,
      )
    }
    splitPairs(collector, false)
    const assumed = completeWrites(collector)
    if (assumed !== undefined) collector.note(assumed)
    const isEtcd = [...operationNames(table)].every((name) => ['read', 'write', 'cas'].includes(name)) && !table.keys
    if (!reading.isFirst || !isEtcd) return collector.finish(defaultsOfEdn)
    return collector.finish(() => ({ ...etcd, ...(reading.hasReasons ? { failedCas: 'ignored' } : {}) }))
  },
}

const etcd: FormatDefaults = { model: 'cas-register', initial: null, nil: 'absent', failedCas: 'constrains' }

class LogReader {
  isFirst = true
  hasReasons = false
  others = 0
  firstOther = 0
  readonly #values = new EdnValues()
  /** Line cache. Lines repeat because there are few clients and few values. */
  readonly #lineCache = new TokenCodes()

  constructor(readonly collector: Collector) {}

  read(bytes: Uint8Array, start: number, end: number, number: number): void {
    const { collector } = this
    const { table, source } = collector
    const same = this.#lineCache.codeOf(bytes, start, end)
    if (same !== NO_CODE) {
      table.repeat(same, number)
      return
    }
    const line = lineOf(source, bytes, start, end, number)
    const from = this.#operationAt(line.text)
    if (from === undefined) {
      this.others += 1
      this.firstOther ||= number
      return
    }
    const position = table.length
    if (collector.take(this.#event(source, line, from), number))
      this.#lineCache.learn(bytes.subarray(start, end), position)
  }

  #operationAt(text: string): number | undefined {
    const prefix = loggers.map((logger) => logger.exec(text)?.[0]).find((found) => found !== undefined)
    const from = prefix?.length ?? skipBlank(text, 0)
    if (!operation.test(text.slice(from))) return undefined
    this.isFirst &&= prefix !== undefined && FIRST.test(prefix)
    return from
  }

  #event(source: Source, line: SourceLine, from: number): RawEvent {
    try {
      const process = parseEdn(line.text, from)
      const type = parseEdn(line.text, process.end)
      const name = toDisplayValue(type.value)
      if (!eventTypes.includes(name as EventType)) {
        const expected = `a type (${eventTypes.map((type) => `:${type}`).join(' ')})`
        throw new EdnError(expected, type.value.offset)
      }
      const f = parseEdn(line.text, type.end)
      const event = {
        process: toDisplayValue(process.value),
        type: name as EventType,
        f: String(toDisplayValue(f.value)),
      }
      return { ...event, ...this.#payload(line.text, f.end, event) }
    } catch (error) {
      if (error instanceof EdnError) throw malformedError(source, line, error.offset, { expected: error.expected })
      throw error
    }
  }

  /** In a failed operation, a keyword in the value position, such as `:timed-out`, is the error. */
  #payload(text: string, from: number, { type, f }: RawEvent): { readonly value?: Value; readonly error?: string } {
    const { value, end } = parseEdn(text, from)
    const rest = text.slice(skipBlank(text, end)).trimEnd()
    const hasEnded = type === 'fail' || type === 'info'
    const edn = value.value
    if (hasEnded && rest === '' && edn !== null && typeof edn === 'object' && edn.type === 'keyword') {
      return { error: edn.name }
    }
    if (rest !== '' && !hasEnded) throw new EdnError('the end of the line', skipBlank(text, end))
    this.hasReasons ||= rest !== '' && type === 'fail' && f === 'cas'
    const stored = hasEnded ? toDisplayValue(value) : this.#values.of(value)
    return { value: stored, ...(rest === '' ? {} : { error: rest.replace(/^:/, '') }) }
  }
}
