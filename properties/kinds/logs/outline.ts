/**
 * The types of a model that its suite carries, so that `logFormat` can check a mapping.
 *
 * A user exports the suite, and `tsc --declaration` must then be able to write its type. It cannot name an interface that another file
 * keeps to itself, so these types are copies of the model's that name nothing.
 */
import type { ConfigOf, MessageOf, Protocol, Request, StatesOf, TimerOf } from '../../../kernel/index.js'
import type { Machine } from '../../../kernel/machine/index.js'
import type { Reading } from '../../../kernel/machine/internal.js'

type Method = (...parameters: never[]) => unknown

type Unbranded<Value, Primitive> = keyof Value extends keyof Primitive ? Value : Primitive

/** The data of a value, without its methods. A type may be recursive, so whatever lies deeper than five levels is unknown. */
type Outline<Value, Depth extends readonly 0[] = []> = unknown extends Value
  ? Value
  : Value extends string
    ? Unbranded<Value, string>
    : Value extends number
      ? Unbranded<Value, number>
      : Value extends object
        ? Depth['length'] extends 5
          ? unknown
          : Value extends readonly unknown[]
            ? { readonly [Index in keyof Value]: Outline<Value[Index], [...Depth, 0]> }
            : // Of Immutable's values, only a Record has no `size`.
              Value extends Iterable<infer Element> & { readonly size: number }
              ? Iterable<Outline<Element, [...Depth, 0]>> & { readonly size: number }
              : Value extends { readonly keys: readonly unknown[]; get(key: never): infer Entry }
                ? { get(key: never): Outline<Entry, [...Depth, 0]> }
                : {
                    readonly [Field in keyof Value as Field extends symbol
                      ? never
                      : unknown extends Value[Field]
                        ? Field
                        : NonNullable<Value[Field]> extends Method
                          ? never
                          : Field]: Outline<Value[Field], [...Depth, 0]>
                  }
        : Value

export type ProtocolOutline<P> =
  P extends Protocol<infer V, infer R, infer _Observers>
    ? {
        readonly message: Outline<MessageOf<V>>
        readonly timer: Outline<TimerOf<V>>
        readonly operation: Outline<Request<V>>
        readonly state: Outline<StatesOf<R>[keyof R]>
        readonly config: Outline<ConfigOf<V>>
      }
    : never

export type MachineOutline<M> =
  M extends Machine<infer C, infer V> ? { readonly config: Outline<C>; readonly state: Outline<Reading<V>> } : never
