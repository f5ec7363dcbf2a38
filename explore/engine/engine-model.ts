/** What the engine asks of a model and of its properties. */

/**
 * One read of a row: either a bit field (word, shift, mask), or a projection (word, `PROJECTION` or change id,
 * `NO_NUMBER`), or a read of a machine's spread value, as `wasm/trees.ts` describes it.
 */
export type Read = readonly [word: number, look: number, mask: number, masks?: readonly number[]]

/** What takes the place of the mask in a read of a spread value. Must match `wasm/trees.ts`. */
export const SPREAD_READ = { bits: 0xfffffffe, count: 0xfffffffd, exceeds: 0xfffffffc, novelty: 0xfffffffb } as const

export interface RowAnswer {
  readonly answer: number
  readonly read: readonly Read[]
}

/**
 * A conjunction evaluated in each state. If all functions return `SEEN`, `seen` is called; it returns `true` if the
 * search may stop.
 */
export interface Watch {
  readonly functions: readonly (() => RowAnswer)[]
  seen(state: number): boolean
  /** Present if `seen` interns values. Interns the same ones and records nothing, to replay a retired match. */
  readonly intern?: () => void
  impure(): Error
}

/** A function of each transition, which reads a step row (see `wasm/steps.ts`). */
export interface StepWatchFunctions {
  /** Reduces a row to a number. `step` is then asked only about pairs of different numbers. */
  readonly mapping?: () => RowAnswer
  readonly step: () => RowAnswer
  /** Receives a state with a transition for which `step` returns `SEEN`. */
  seen(state: number): void
  impure(): Error
}

/** Keeps the ids of changes as they are in a checkpoint, although the properties that registered some have been replaced. */
export interface RetiredChanges {
  /** Takes up the free ids below `count`. `stored` returns their results. */
  reserve(count: number, stored: (change: number, value: number) => number): void
  /** Announces the id of a projection that a step property is about to register. It may be a reserved one. */
  expect(id: number): void
}

/** The queries that the engine makes. Returned lists are copied into its memory and cached. */
export interface EngineModel {
  /** Row length. The first `nodes` words belong to nodes. */
  readonly words: number
  readonly nodes: number
  readonly traits: number
  /** Plain machines only: one state function per action. The constraint takes the next tree id. */
  readonly actions?: readonly Watch['functions'][number][]
  readonly constraint?: Watch['functions'][number] | undefined
  reactions(local: number, stimulus: number): readonly number[]
  events(local: number): readonly number[]
  fieldEvents(word: number, value: number): readonly number[]
  changed(change: number, value: number): number
  /** Present if reads have registered changes as projections. */
  readonly changes?: RetiredChanges
  isDead(local: number, envelope: number): boolean
  mayHappen(event: number): boolean
  /** Present if messages age. Returns the address of the tick in the current row, or 0 if time waits. */
  agingTick?(): number
  /** Canonicalises the current row in place. Called only with `TRAIT.forms`. */
  canonicalise(): void
  /** Present if `canonicalise` may intern values. Returns the number of interned values. */
  readonly internedCount?: (() => number) | undefined
  isLess(word: number, a: number, b: number): boolean
  impure(action: number): Error
  /** Called when a reaction that the model has flagged is first taken, with the state. */
  readonly onFlagged?: ((reaction: number, state: number) => void) | undefined
}
