/**
 * Tells an endless wait from a long one. The memory of a suspended function cannot be inspected, so the detector replays
 * a node and compares the values that its steps read. A wait that will end reads something that changes: a counter, the
 * clock, the length of a list or the next link of a chain.
 */
import { types } from 'node:util'
import v8 from 'node:v8'
import type { Sandbox } from '../sandbox/sandbox.js'
import type { InputStep } from './input-step.js'

/** The number of times that a cycle must be seen. */
const REPETITIONS_MIN = 3

function sizeOf(value: object): number | string {
  if (types.isProxy(value)) return ''
  if (Array.isArray(value)) return value.length
  if (types.isMap(value) || types.isSet(value)) return value.size
  if (Object.prototype.toString.call(value).startsWith('[object Temporal.')) return String(value)
  return types.isDate(value) ? Date.prototype.getTime.call(value) : ''
}

/** The position of a built-in iterator is hidden. */
const isBuiltInIterator = (value: object): boolean =>
  !types.isProxy(value) && /Iterator/.test(Object.prototype.toString.call(value))

/** Describes the values that each step reads, in a way that is equal for the same step of two rounds of a cycle. */
class ValueTrace {
  private readonly sandbox: Sandbox
  private firstSeen = new WeakMap<object, { readonly step: number; readonly serial: number }>()
  private serial = 0
  private step = 0
  /** Objects from before this step are told apart by identity, and later ones by age. */
  private recentFrom = 0
  private values: string[] | undefined

  constructor(sandbox: Sandbox) {
    this.sandbox = sandbox.observed((value) => this.observe(value))
  }

  /** Returns one text for each input from the index `from`. */
  record(inputs: readonly string[], recentFrom: number, from: number): string[] {
    this.firstSeen = new WeakMap()
    this.recentFrom = recentFrom
    const instance = this.sandbox.create()
    const stopHooks = v8.promiseHooks.createHook({
      init: (each) => this.see(each),
      settled: (each) => this.observe(each),
    })
    try {
      return inputs.flatMap((input, step) => {
        this.step = step
        this.values = step < from ? undefined : []
        this.sandbox.run(instance, [input], true)
        return this.values?.join('\0') ?? []
      })
    } finally {
      stopHooks()
    }
  }

  private see(value: object) {
    if (!this.firstSeen.has(value)) this.firstSeen.set(value, { step: this.step, serial: this.serial++ })
    return this.firstSeen.get(value)!
  }

  private observe<T>(value: T): T {
    if (Object(value) !== value) {
      this.values?.push(`${typeof value} ${String(value)}`)
      return value
    }
    const object = value as object
    const { step, serial } = this.see(object)
    if (this.values === undefined) return value
    if (step >= this.recentFrom) this.values.push(`age ${this.step - step} ${sizeOf(object)}`)
    else this.values.push(`object ${serial} ${isBuiltInIterator(object) ? this.step : sizeOf(object)}`)
    return value
  }
}

const traces = new WeakMap<Sandbox['bundle'], ValueTrace>()

function isPeriodic(steps: readonly string[]): boolean {
  for (let period = 1; period * REPETITIONS_MIN <= steps.length; period++)
    if (steps.every((step, i) => i < period || step === steps[i - period])) return true
  return false
}

/** Whether the second half of the `count` steps that end with `last` read the same values again and again. */
export function hasRepeatingReads(sandbox: Sandbox, last: InputStep, count: number): boolean {
  const inputs = last.history().map(({ input }) => input)
  if (inputs.length <= count) return false
  if (!traces.has(sandbox.bundle)) traces.set(sandbox.bundle, new ValueTrace(sandbox))
  const before = (share: number) => inputs.length - Math.floor(count * share)
  return isPeriodic(traces.get(sandbox.bundle)!.record(inputs, before(3 / 4), before(1 / 2)))
}
