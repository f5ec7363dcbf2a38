/** The type of an arbitrary for the user's fast-check, which may be another major version than Faultline's. */
import type * as fc from 'fast-check'

/** An `Arbitrary<T>` of fast-check 4 and of fast-check 5. */
export type PortableArbitrary<T> = PortableMethods<T> & fc.Arbitrary<T>

/** The methods of an arbitrary whose types differ between the versions. */
interface PortableMethods<T> {
  generate(random: { nextInt(min: number, max: number): number }, biasFactor: number | undefined): fc.Value<T>
  /** Returns an iterator. Version 4 calls only the methods of one, but expects the type of its own class `Stream`. */
  // biome-ignore lint/suspicious/noExplicitAny: no other type is assignable to a class that has private members
  shrink(value: T, context: unknown): any
  filter<U extends T>(refinement: (value: T) => value is U): PortableArbitrary<U>
  filter(predicate: (value: T) => boolean): PortableArbitrary<T>
  map<U>(mapper: (value: T) => U, unmapper?: (value: unknown) => T): PortableArbitrary<U>
  chain<U>(chainer: (value: T) => { generate(...args: never[]): { readonly value: U } }): PortableArbitrary<U>
}
