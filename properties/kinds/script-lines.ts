/** The lines of a script, as its author writes them. */

import type { NodeId } from '../../kernel/index.js'
import type { Predicate } from './property-types.js'
import type { EventOf } from './step.js'

/** A value of which any field may be left out, at any depth. An array stands for a list or a set too. */
export type ValuePattern<Value> = unknown extends Value
  ? unknown
  : Value extends object
    ? Value | (Value extends Iterable<infer Element> ? CollectionPattern<Value, Element> : FieldsPattern<Value>)
    : Value

/** Of Immutable's values, only a Record has no `size`. */
type CollectionPattern<Value, Element> = Value extends { readonly size: number } | readonly unknown[]
  ? readonly ValuePattern<Element>[] | (Element extends readonly [unknown, infer Entry] ? EntriesPattern<Entry> : never)
  : FieldsPattern<Value>

interface EntriesPattern<Entry> {
  readonly [key: string]: ValuePattern<Entry>
}

type FieldsPattern<Value> = { readonly [Field in keyof Value]?: ValuePattern<Value[Field]> }

/** What a scheduled event says beyond the event of a step. */
type ExtraFields<Event> = Event extends { readonly type: 'partition' }
  ? { readonly bridge?: NodeId; readonly oneWay?: true }
  : { readonly choice?: string }

type EventLine<Event> = Event extends { readonly type: 'action' }
  ? { readonly type?: 'action'; readonly action: string; readonly parameters?: readonly unknown[] }
  : Event extends { readonly type: string }
    ? Pick<Event, 'type'> & FieldsPattern<Omit<Event, 'type' | 'timer'>> & TimerField<Event> & ExtraFields<Event>
    : never

type TimerField<Event> = Event extends { readonly type: 'timeout' }
  ? { readonly timer?: string | { readonly type?: string; readonly [field: string]: unknown } }
  : unknown

interface FlowLine<View> {
  /** The nodes that exchange messages and take client operations; for a machine, the actions that occur. Default: all. */
  readonly among?: readonly string[]
  /** The line ends in the first state that satisfies it. */
  readonly until: Predicate<View>
}

export type ScriptLine<View> = EventLine<EventOf<View>> | FlowLine<View>
