/** What hooks and views report to while a user's property runs. `SlipDetector` implements it. */
import type { Callee, CallSites } from './location.js'
import type { Shape } from './shapes.js'

export interface SlipListener {
  readonly sites: CallSites
  /** Whether the model was copied from the catalogue. */
  readonly isInCopy: boolean
  readonly builtInFields: ReadonlySet<string>
  readonly keys: {
    readonly isTracingHits: boolean
    resolve(key: object, collection: Keyed | readonly unknown[], hook: Callee): unknown
  }
  readonly numbers: { onConversion(hook: Callee): void }
  readonly predicates: { check(test: Callee, method: string, hook: Callee): Callee; isChecked(test: unknown): boolean }
  run(call: Callee, args: readonly unknown[]): unknown
  watch<T>(value: T, shape: Shape): T
  watchArray<T>(given: readonly T[], shape: Shape): readonly T[]
  watchMembers(value: object, shape: Shape): object
  watchServerData(data: unknown): void
  onCopyRead(): void
  onMissing(owner: object, name: string, shape: Shape, hook: Callee): void
  onMissingKey(map: { readonly size?: number }, key: string, hook: Callee): void
}

/** The field names in a model's source; see `SourceIndex`. */
export interface DeclaredNames {
  readonly keys: ReadonlySet<string>
  readonly optionalKeys: ReadonlySet<string>
  readonly messageKeys: ReadonlySet<string>
  readonly recordKeys: ReadonlySet<string>
  readonly words: ReadonlySet<string>
  readonly packages: readonly string[]
  readonly isPartial: boolean
}

export interface Keyed {
  readonly size: number
  keys(): Iterable<unknown>
}
