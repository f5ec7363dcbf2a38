/** Reads the input and the result of CSV rows and flat JSON operations for a user's specification. */
import type { Value } from '../../../kernel/base/index.js'
import type { EventMarks } from '../formats/event-marks.js'
import { isZeroValue } from '../formats/outcome-conflicts.js'
import type { Outcome, OutcomeReader } from '../formats/outcome-fields.js'
import { readOperations, type TimedOperation, type TimedOperations } from '../formats/timed.js'
import type { OpenCall, OwnReading } from './reading.js'

export const STATUS_ADVICE = 'give it a "status": fail if it had no effect, or info if that is unknown'

/** A field that the row lacks is undefined, and an empty one is nil. */
export interface ValueCells {
  readonly input?: Value | undefined
  readonly value?: Value | undefined
  readonly output?: Value | undefined
}

export type TimedInvocation = Pick<TimedOperation, 'process' | 'f' | 'key' | 'start' | 'end' | 'line'> & EventMarks

export const invocationOf = ({ f, key }: Pick<TimedInvocation, 'f' | 'key'>, input: Value): OpenCall =>
  key === undefined ? { f, input, process: 0 } : { f, key, input, process: 0 }

const isConventionalRead = (f: string): boolean => readOperations.includes(f.toLowerCase())

/**
 * `value` is the input. If no operation of a name has a result, `value` is the result as well, or for a read instead.
 * That is known only after the last row.
 */
export class OwnColumns {
  readonly #namesWithResults = new Set<string>()
  /** By name, the operations that have only a `value`. */
  readonly #withoutResult = new Map<string, number[]>()
  /** By name, the first read whose `value` may replace an empty result. */
  readonly #emptyResults = new Map<string, { readonly value: Value; readonly line: number }>()

  constructor(
    private readonly own: OwnReading,
    private readonly operations: TimedOperations,
    private readonly outcomes: OutcomeReader,
  ) {}

  /** Adds an operation, and returns how it was read. */
  add(timed: TimedInvocation, cells: ValueCells, outcome: Outcome): { type: Outcome['type']; result: Value } {
    const { f, line } = timed
    const { error } = outcome
    const invocation = invocationOf(timed, cells.input ?? cells.value ?? null)
    const hasReturned = Number.isFinite(timed.end)
    const type =
      hasReturned && outcome.isInferred ? this.own.typeOfError(invocation, error!, line, STATUS_ADVICE) : outcome.type
    const isOk = hasReturned && type === 'ok'
    const recorded = isOk ? this.#recordedResult(f, cells, outcome) : null
    const output = isOk ? this.applyFlags(invocation, recorded, outcome, line) : null
    if (output === undefined) this.#withoutResult.getOrInsertComputed(f, () => []).push(this.operations.length)
    if (output === undefined && cells.output === null)
      this.#emptyResults.getOrInsertComputed(f, () => ({ value: invocation.input, line }))
    this.operations.add({ input: invocation.input, output: output ?? null, type, error, ...timed })
    return { type, result: output === undefined ? invocation.input : output }
  }

  /** Returns `undefined` if `value` may be the result. */
  #recordedResult(
    f: string,
    { input = null, value = null, output }: ValueCells,
    { exists }: Outcome,
  ): Value | undefined {
    // A table may have its reads under `value`, and a result column for the other operations.
    const mayUseValue = output === undefined || (output === null && !this.own.isAsRecorded && isConventionalRead(f))
    if (mayUseValue) return input !== null || value === null || exists === false ? value : undefined
    this.#namesWithResults.add(f)
    return output
  }

  /** Combines a result with the flags beside it, which say whether a key was found or a value swapped. */
  applyFlags(
    invocation: OpenCall,
    result: Value | undefined,
    { ok, exists }: Outcome,
    line: number,
  ): Value | undefined {
    const { own } = this
    const { f, input } = invocation
    const lose = (what: string): void => {
      own.loss ??= `the specification did not get ${what} of ${f} (line ${line}); record the result as one object, and set asRecorded: true`
    }
    if (f.toLowerCase() === 'cas' && (ok !== undefined || own.expectsSwapFlag(invocation))) {
      if (ok !== undefined && !isZeroValue(result) && result !== ok) lose('the value beside the flag')
      const flag = this.outcomes.readSwapResult(ok ?? result ?? input, line)
      if (ok === undefined && result !== undefined && result !== null) own.noteRewriting(result, flag, line)
      return flag
    }
    if (exists === undefined || own.rulesOf(f)?.kind === 'write') return result
    if (!isConventionalRead(f)) {
      if (exists === ((result ?? null) === null)) lose('the flag for a missing key')
      return result
    }
    if (!exists && !isZeroValue(result)) lose('the value beside the flag')
    return exists ? result : null
  }

  /** Call it after the last row. */
  finish(): void {
    for (const [f, indices] of this.#withoutResult) {
      if (this.#namesWithResults.has(f)) continue
      const empty = this.#emptyResults.get(f)
      if (empty !== undefined) this.own.noteRewriting(null, empty.value, empty.line)
      for (const at of indices) this.operations.useInputAsResult(at, { keepsInput: !isConventionalRead(f) })
    }
  }
}
