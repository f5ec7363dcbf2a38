/** Reads the events of a table or of an array by position, without converting one to the other. */
import { type EventType, type History, type HistoryEvent, type Value, valueKey } from '../../kernel/base/index.js'
import { ByProcess } from './paired.js'
import { ABSENT, EventTable, eventTypes } from './table.js'

export interface EventView {
  readonly length: number
  /** Whether any event is marked as a final read. */
  readonly hasFinals: boolean
  /** All events as objects, which a table creates on first access. */
  readonly history: History
  event(at: number): HistoryEvent
  nameAt(at: number): string
  /** Stands for the key in a `Set` or a `Map`. */
  keyIdAt(at: number): unknown
  /** `undefined` if the event has no value, which is not the same as nil. */
  valueAt(at: number): Value | undefined
  isFinal(at: number): boolean
  has(type: EventType): boolean
  /** Visits each `ok` event that has an invocation, in order. O(events). */
  forEachSuccess(visit: (completed: number, invoked: number) => void): void
}

export const viewOfEvents = (events: History | EventTable): EventView =>
  events instanceof EventTable ? new TableView(events) : new ArrayView(events)

const [INVOKE, OK] = [0, 1]
const NOT_INVOKED = -1

class TableView implements EventView {
  constructor(readonly table: EventTable) {}

  get length(): number {
    return this.table.length
  }

  get hasFinals(): boolean {
    return this.table.finals.size > 0
  }

  get history(): History {
    return this.table.history
  }

  event(at: number): HistoryEvent {
    return this.table.event(at)
  }

  nameAt(at: number): string {
    return this.table.valueOf(this.table.names[at]!) as string
  }

  keyIdAt(at: number): unknown {
    return this.table.keys?.[at]
  }

  valueAt(at: number): Value | undefined {
    const code = this.table.values[at]!
    return code === ABSENT ? undefined : this.table.valueOf(code)
  }

  isFinal(at: number): boolean {
    return this.table.finals.has(at)
  }

  has(type: EventType): boolean {
    return this.table.types.subarray(0, this.length).includes(eventTypes.indexOf(type))
  }

  forEachSuccess(visit: (completed: number, invoked: number) => void): void {
    const { types, processes, length } = this.table
    const invocations = new ByProcess(length, NOT_INVOKED)
    for (let at = 0; at < length; at += 1) {
      if (types[at] === INVOKE) invocations.set(processes[at]!, at)
      const invoked = types[at] === OK ? invocations.get(processes[at]!) : NOT_INVOKED
      if (invoked !== NOT_INVOKED) visit(at, invoked)
    }
  }
}

class ArrayView implements EventView {
  constructor(readonly history: History) {}

  get length(): number {
    return this.history.length
  }

  get hasFinals(): boolean {
    return this.history.some(({ final }) => final)
  }

  event(at: number): HistoryEvent {
    return this.history[at]!
  }

  nameAt(at: number): string {
    return this.history[at]!.f
  }

  keyIdAt(at: number): unknown {
    const { key } = this.history[at]!
    return typeof key === 'object' ? valueKey(key) : key
  }

  valueAt(at: number): Value | undefined {
    return this.history[at]!.value
  }

  isFinal(at: number): boolean {
    return this.history[at]!.final === true
  }

  has(type: EventType): boolean {
    return this.history.some((event) => event.type === type)
  }

  forEachSuccess(visit: (completed: number, invoked: number) => void): void {
    const invocations = new Map<number, number>()
    for (let at = 0; at < this.history.length; at += 1) {
      const { type, process } = this.history[at]!
      if (type === 'invoke') invocations.set(process, at)
      const invoked = type === 'ok' ? invocations.get(process) : undefined
      if (invoked !== undefined) visit(at, invoked)
    }
  }
}
