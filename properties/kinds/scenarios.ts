/** What a suite says about generated scenarios and worlds. Its generators are part of the suite, because worker threads load it from its file. */
import type { AnyOf } from '../../kernel/internal.js'

/** A fast-check `Arbitrary<T>`. The type is structural, so that an arbitrary from any copy of fast-check fits. */
export interface ArbitraryOf<T> {
  generate(...args: never[]): { readonly value: T }
  shrink(...args: never[]): unknown
}

/** Arbitraries that override the ones derived from the protocol. They must generate JSON values. */
export interface ScenarioOptions<Config = object, Operation = object> {
  /** Configuration fields. Fields that a generated object omits are still derived. */
  readonly config?: ArbitraryOf<Partial<Config>>
  /** Budgets that replace those of the protocol, like `--faults`. */
  readonly faults?: ArbitraryOf<Readonly<Record<string, number>>>
  /** One list of operations per client, which replaces the protocol's `workload`. */
  readonly workload?: ArbitraryOf<readonly (readonly (Operation | AnyOf<Operation>)[])[]>
}

/**
 * The largest size of each field in a generated world: the value of a number, the items of a list, the operations of a
 * workload, or the budget of each fault. `bounds` has the most to which a check raises `timeout` and `giveUp`.
 */
export type WorldLimits<Config = Readonly<Record<string, unknown>>> = {
  readonly [Field in keyof Config]?: number | Readonly<Record<string, number>>
} & Omit<{ readonly bounds?: { readonly timeout?: number; readonly giveUp?: number } }, keyof Config>
