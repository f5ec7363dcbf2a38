/**
 * A columnar history, which uses about 30 bytes per event instead of one object each.
 *
 * Values are stored as codes: an odd code is an inline integer, and an even code indexes a pool. Values are interned
 * when that is cheap. Operation names, nodes and errors are always interned, so they can be compared by code.
 */
import type { EventType, History, HistoryEvent, Value } from '../../kernel/base/index.js'

/** The code of an absent field. */
export const ABSENT = -2

export const eventTypes: readonly EventType[] = ['invoke', 'ok', 'fail', 'info']

const [INTEGER_MIN, INTEGER_MAX] = [-(2 ** 30), 2 ** 30 - 1]
/** Maximum length of an interned value. Longer ones are not worth the lookup. */
const SHARED_MAX = 64

const INITIAL_CAPACITY = 64

type Column = Int32Array | Float64Array | Uint32Array | Uint8Array

/** By each array that a table has handed out, and by events of it. */
const tables = new WeakMap<History | HistoryEvent, EventTable>()

export class EventTable {
  length = 0
  types = new Uint8Array(INITIAL_CAPACITY)
  processes = new Int32Array(INITIAL_CAPACITY)
  names = new Int32Array(INITIAL_CAPACITY)
  values = new Int32Array(INITIAL_CAPACITY)
  lines = new Uint32Array(INITIAL_CAPACITY)
  /** Rarely used columns are allocated on first use. */
  keys?: Int32Array
  times?: Float64Array
  nodes?: Int32Array
  errors?: Int32Array
  /** Positions of the events with the marks `final` and `seekToBeginning`. */
  finals = new Set<number>()
  /** @internal */
  seeks = new Set<number>()
  readonly #pool: Value[] = []
  readonly #texts = new Map<string, number>()
  /** Codes by serialised value. */
  readonly #shared = new Map<string, number>()
  #history: History | undefined
  /** Disables interning of lists, for readers that distinguish equal-looking lists of different types. */
  areListsFresh = false
  /** @internal Lets `behind` find the table from any part of its history. That costs memory for each event. */
  tracesEveryEvent = false

  /** `client` is a name that replaces the process number while the table is being filled. */
  add(event: HistoryEvent, line: number, client?: string): void {
    const { process, type, f, value, key, time = Number.NaN, node, error } = event
    this.push(
      eventTypes.indexOf(type),
      client === undefined ? this.processCode(process) : this.codeOf(client),
      this.codeOf(f),
      this.codeOf(value),
      this.codeOf(key),
      this.codeOf(node),
      this.codeOf(error),
      line,
    )
    this.setTime(time)
    if (event.final) this.finals.add(this.length - 1)
    if (event.seekToBeginning) this.seeks.add(this.length - 1)
  }

  /** Appends an event from its field codes. Call `setTime` afterwards if it has a time. */
  push(
    type: number,
    process: number,
    name: number,
    value: number,
    key: number,
    node: number,
    error: number,
    line: number,
  ): void {
    const at = this.length
    if (at === this.types.length) this.#grow()
    this.types[at] = type
    this.processes[at] = process
    this.names[at] = name
    this.values[at] = value
    this.lines[at] = line
    if (key !== ABSENT) this.keys ??= this.#column()
    if (node !== ABSENT) this.nodes ??= this.#column()
    if (error !== ABSENT) this.errors ??= this.#column()
    if (this.keys) this.keys[at] = key
    if (this.nodes) this.nodes[at] = node
    if (this.errors) this.errors[at] = error
    this.length = at + 1
  }

  /** Appends a copy of an earlier event with a different line. */
  repeat(at: number, line: number): void {
    this.push(
      this.types[at]!,
      this.processes[at]!,
      this.names[at]!,
      this.values[at]!,
      this.keys?.[at] ?? ABSENT,
      this.nodes?.[at] ?? ABSENT,
      this.errors?.[at] ?? ABSENT,
      line,
    )
    this.setTime(this.times?.[at] ?? Number.NaN)
  }

  /** Keeps only the events at these positions, in this order. Positions may repeat. */
  rearrange(order: readonly number[]): void {
    const before = this.length
    for (const at of order) this.repeat(at, this.lines[at]!)
    const { types, processes, names, values, lines, keys, times, nodes, errors } = this
    for (const column of [types, processes, names, values, lines, keys, times, nodes, errors])
      column?.copyWithin(0, before, this.length)
    this.length = order.length
    const moved = (marks: Set<number>) =>
      marks.size === 0 ? marks : new Set([...order.keys()].filter((at) => marks.has(order[at]!)))
    this.finals = moved(this.finals)
    this.seeks = moved(this.seeks)
  }

  /** @internal */
  replaceValue(at: number, value: Value): void {
    this.values[at] = this.codeOf(value)
    this.#history = undefined
  }

  /** @internal Turns a failure into a success that keeps its error. */
  replaceFailure(at: number, result: Value, error: string): void {
    this.types[at] = eventTypes.indexOf('ok')
    this.errors ??= this.#column()
    this.errors[at] = this.codeOf(error)
    this.replaceValue(at, result)
  }

  /** @internal The table whose `history` this is or begins with, if any. The caller may have edited the array. */
  static behind(history: History): EventTable | undefined {
    return tables.get(history) ?? tables.get(history[0]!)
  }

  /** Sets the time of the last event. NaN means no time. */
  setTime(time: number): void {
    if (Number.isNaN(time)) return
    this.times ??= new Float64Array(this.types.length).fill(Number.NaN)
    this.times[this.length - 1] = time
  }

  /** Encodes a value. Equal strings, numbers, nil, booleans, and short lists and objects share a code. */
  codeOf(value: Value | undefined): number {
    if (value === undefined) return ABSENT
    if (typeof value === 'number' && Number.isInteger(value) && value >= INTEGER_MIN && value <= INTEGER_MAX) {
      if (!Object.is(value, -0)) return value * 2 + 1
    }
    // Interning other numbers would only fill the table.
    if (typeof value === 'number') return this.fresh(value)
    if (typeof value === 'string') return this.#share(this.#texts, value, value)
    if (this.areListsFresh && typeof value === 'object' && value !== null) return this.fresh(value)
    const text = JSON.stringify(value)
    return text.length > SHARED_MAX ? this.fresh(value) : this.#share(this.#shared, value, text)
  }

  /** Allocates a new code without interning. */
  fresh(value: Value): number {
    this.#pool.push(value)
    return (this.#pool.length - 1) * 2
  }

  valueOf(code: number): Value {
    return code & 1 ? code >> 1 : this.#pool[code >> 1]!
  }

  event(at: number): HistoryEvent {
    const event: { -readonly [field in keyof HistoryEvent]: HistoryEvent[field] } = {
      process: this.valueOf(this.processes[at]!) as number,
      type: eventTypes[this.types[at]!]!,
      f: this.valueOf(this.names[at]!) as string,
    }
    const key = this.keys?.[at] ?? ABSENT
    if (key !== ABSENT) event.key = this.valueOf(key)
    if (this.values[at] !== ABSENT) event.value = this.valueOf(this.values[at]!)
    const time = this.times?.[at] ?? Number.NaN
    if (!Number.isNaN(time)) event.time = time
    const node = this.nodes?.[at] ?? ABSENT
    if (node !== ABSENT) event.node = this.valueOf(node) as string
    const error = this.errors?.[at] ?? ABSENT
    if (error !== ABSENT) event.error = this.valueOf(error) as string
    if (this.finals.size > 0 && this.finals.has(at)) event.final = true
    if (this.seeks.size > 0 && this.seeks.has(at)) event.seekToBeginning = true
    return event
  }

  /** All events as objects, created on first access. */
  get history(): History {
    if (this.#history !== undefined) return this.#history
    this.#history = Array.from({ length: this.length }, (_, at) => this.event(at))
    tables.set(this.#history, this)
    for (const event of this.tracesEveryEvent ? this.#history : this.#history.slice(0, 1)) tables.set(event, this)
    return this.#history
  }

  *events(): Generator<HistoryEvent> {
    for (let at = 0; at < this.length; at += 1) yield this.event(at)
  }

  /** Equal process numbers share a code, however large they are. */
  processCode(process: number): number {
    const isSmall = process >= 0 && process <= INTEGER_MAX
    return isSmall ? this.codeOf(process + 0) : this.#share(this.#shared, process, String(process))
  }

  #share(shared: Map<string, number>, value: Value, text: string): number {
    const known = shared.get(text)
    if (known !== undefined) return known
    const code = this.fresh(value)
    shared.set(text, code)
    return code
  }

  #column(): Int32Array {
    return new Int32Array(this.types.length).fill(ABSENT)
  }

  #grow(): void {
    const length = this.types.length * 2
    this.types = copyInto(this.types, new Uint8Array(length))
    this.processes = copyInto(this.processes, new Int32Array(length))
    this.names = copyInto(this.names, new Int32Array(length))
    this.values = copyInto(this.values, new Int32Array(length))
    this.lines = copyInto(this.lines, new Uint32Array(length))
    if (this.keys) this.keys = copyInto(this.keys, new Int32Array(length).fill(ABSENT))
    if (this.times) this.times = copyInto(this.times, new Float64Array(length).fill(Number.NaN))
    if (this.nodes) this.nodes = copyInto(this.nodes, new Int32Array(length).fill(ABSENT))
    if (this.errors) this.errors = copyInto(this.errors, new Int32Array(length).fill(ABSENT))
  }
}

function copyInto<C extends Column>(old: C, fresh: C): C {
  fresh.set(old)
  return fresh
}
