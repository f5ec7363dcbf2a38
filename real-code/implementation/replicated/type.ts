/** The description of a replicated data type that `replicated` takes. */

type Awaitable<T> = T | PromiseLike<T>

/**
 * Every method may return a promise. Changes, saved states and versions are copied as they travel, so they must be data:
 * JSON, bytes, Maps, Sets, Dates or bigints. The type needs `apply`, or `merge` with `save` or `diff`.
 */
export interface ReplicatedType<Doc, Saved = unknown, Change = unknown, Version = unknown, Value = unknown> {
  /** Lower-case words joined by hyphens. */
  readonly name: string
  /** Makes an empty replica. If the type has `apply`, the replica passes each of its own changes to `emit`. */
  create(id: string, emit: (change: Change) => void): Awaitable<Doc>
  /** The updates that are possible now, by label. `fresh` is a letter that no other update of the run gets. */
  updates(doc: Doc, fresh: string): Awaitable<{ readonly [label: string]: (() => unknown) | undefined }>
  /** The value that an application sees, as data: an instance of a class needs `toJSON` or an iterator. The order of an object's keys, of a Map and of a Set does not count. */
  read(doc: Doc): Awaitable<Value>
  /** Must hold for every result of `read`, at every replica. Without it, replicas that agree on a wrong value pass. */
  invariant?(value: Value): Awaitable<boolean>
  /** Applies a change of another replica. */
  apply?(doc: Doc, change: Change): unknown
  /**
   * What the library asks of the network. `causal`: a change comes after those that its author had. `causal-once`: it also
   * never comes twice. Default: `any`.
   */
  readonly delivery?: 'any' | 'causal' | 'causal-once'
  /** Joins changes into one, as a server does for a replica that was offline. */
  combine?(changes: Change[]): Awaitable<Change>
  /** Returns the whole state. */
  save?(doc: Doc): Awaitable<Saved>
  /** Merges a saved state or a diff of another replica. */
  merge?(doc: Doc, saved: Saved): unknown
  /** Reopens a saved state under a new id. Default: `create`, then `merge`. */
  load?(saved: Saved, id: string, emit: (change: Change) => void): Awaitable<Doc>
  /** Describes what a replica has, such as its vector clock. */
  version?(doc: Doc): Awaitable<Version>
  /** Returns what a replica with this version lacks. */
  diff?(doc: Doc, version: Version): Awaitable<Saved>
  /** Default: 3. */
  readonly replicas?: number
  /** The most updates of one replica in a run. Default: 3. */
  readonly updatesEach?: number
}

export type AnyReplicatedType = ReplicatedType<unknown>

/** The values of `fresh`. */
export const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'
export const REPLICAS_DEFAULT = 3
export const UPDATES_DEFAULT = 3
