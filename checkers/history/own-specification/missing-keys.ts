/**
 * Chooses the result that stands for "not found" in a user's specification. A pass counts only if the specification
 * can tell that result from a key that exists.
 */
import { sameValue, showValue, type Value, valueKey } from '../../../kernel/base/index.js'
import { operationNames } from '../formats/fields.js'
import { type Operation, operationOf } from '../operation.js'
import { Pairs } from '../pairs.js'
import type { EventTable } from '../table.js'
import type { OwnReading } from './reading.js'
import { type Sample, type SampleCall, sampleOf } from './sample.js'

/** The ways in which a read may say that there is nothing. */
const EMPTY_VALUES: readonly Value[] = [null, '', 0, [], false]

const NIL_ADVICE = 'let it accept nil for a missing key, and only then'

export class MissingKeys {
  readonly #sample: Sample
  readonly #used: ReadonlySet<string>
  /** By the name and the result of a read. */
  readonly #canFail = new Map<string, boolean>()
  /** By empty value, and then by object. */
  readonly #writes = new Map<Value, Map<string, Operation[]>>()

  constructor(
    private readonly own: OwnReading,
    private readonly table: EventTable,
  ) {
    this.#sample = sampleOf(table, own.probe)
    this.#used = operationNames(table)
  }

  /** The empty value that the read with these two events would return before any write. */
  resultOf(invoked: number, at: number, error: string): Value | undefined {
    const { own, table } = this
    const failed = operationOf(at, table.event(invoked), invoked, table.event(at), at)
    const what = `${failed.f} with the error ${showValue(error)} (line ${table.lines[at]})`
    if (!own.isLookup(failed.f)) {
      own.loss ??= `the specification did not get ${what}; record that as its result, or set failed to 'constrains' or 'ignored'`
      return undefined
    }
    const candidates = EMPTY_VALUES.map((output): SampleCall => ({ ...failed, status: 'ok', error, output })).filter(
      (call) => own.probe.acceptsInitially(call) && !own.probe.ignoresState(call),
    )
    const read = candidates.find((call) => this.#isRefutable(call))
    if (read === undefined)
      own.loss ??= `the specification has no result for ${what} that a write would rule out; ${NIL_ADVICE}`
    else if (own.loss === undefined && this.#mayBeStored(read))
      own.loss = `the specification cannot tell ${what} from a read of the ${showValue(read.output!)} that was written; ${NIL_ADVICE}`
    // A write outside the sample may still show a violation.
    return (read ?? candidates[0])?.output
  }

  /** Whether some write rules out this result. The read's own key may never be written, so others are tried too. */
  #isRefutable(read: SampleCall): boolean {
    const { probe } = this.own
    const { calls, changes } = this.#sample
    if (changes.length === 0) return true
    return this.#canFail.getOrInsertComputed(valueKey([read.f, read.output!]), () =>
      changes.some(({ call: write, state }) => {
        const inputs = [read.input, write.output ?? null, ...partsOf(write.input)]
        return [read, ...inputs.map((input) => ({ ...write, input })), ...(calls.get(read.f) ?? [])]
          .map((call) => ({ ...read, ...call, f: read.f, output: read.output }))
          .some((call) => probe.acceptsInitially(call) && !probe.accepts(state, call))
      }),
    )
  }

  /** Whether an earlier operation may have stored the very value that stands for "not found". Writing nil deletes. */
  #mayBeStored(read: SampleCall): boolean {
    const { output = null } = read
    if (output === null) return false
    const writes =
      this.#writes.getOrInsertComputed(output, () => this.#writesOf(output)).get(this.#objectOf(read)) ?? []
    return writes.some((write) => write.invoked < read.completed! && this.own.probe.acceptsAfter(write, read))
  }

  /** For each object, the updates that have the value in their input, without repetitions. O(events). */
  #writesOf(value: Value): Map<string, Operation[]> {
    const pairs = new Pairs(this.table)
    const writes = new Map<string, Operation[]>()
    const seen = new Set<string>()
    for (let i = 0; i < pairs.count; i += 1) {
      const call = pairs.operation(i)
      if (call.status === 'fail' || this.own.isLookup(call.f) || this.own.isRemoval(call.f)) continue
      if (!partsOf(call.input).some((part) => sameValue(part, value))) continue
      const object = this.#objectOf(call)
      const identity = valueKey([object, call.f, call.input])
      if (!seen.has(identity)) writes.getOrInsertComputed(object, () => []).push(call)
      seen.add(identity)
    }
    return writes
  }

  #objectOf(call: Operation): string {
    return valueKey(this.own.probe.objectOf(call, this.#used) ?? call.key ?? null)
  }
}

const partsOf = (input: Value): Value[] =>
  input !== null && typeof input === 'object' ? [input, ...(Object.values(input) as Value[])] : [input]
