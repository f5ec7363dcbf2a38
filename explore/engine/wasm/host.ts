/**
 * Host functions through which the engine queries the model. Results are memoised in tables. During a parallel phase
 * the tables are frozen and no thread queries the model: a cache miss defers the state to the main thread.
 */

/** Sentinel for a missing value or a disabled transition. */
export const NO_NUMBER: u32 = u32.MAX_VALUE

/** Returns the address of a node's possible reactions to a stimulus (see `nodes.ts`). */
export declare function queryReactions(local: u32, stimulus: u32): u32
/** Returns the address of a node's timer and fault events, as pairs of gate and stimulus. */
export declare function queryEvents(local: u32): u32
/** Returns the address of the events enabled by a client or environment word (see `cluster.ts`). */
export declare function queryFieldEvents(word: u32, value: u32): u32
/** Applies a registered change to a value. Returns `NO_NUMBER` if the change is disabled. */
export declare function queryChange(change: u32, value: u32): u32
export declare function queryIsDead(local: u32, envelope: u32): bool
/** Tests an event whose precondition depends on the whole state at `row`. */
export declare function queryIsEnabled(event: u32, row: usize): bool
/** Returns the address of the tick in the state at `row`, as an environment event, or 0 if time waits. */
export declare function queryTick(row: usize): u32
/** Evaluates a state function at `row`. Returns the address of its result and read set (see `trees.ts`). */
export declare function queryTree(tree: u32, row: usize): u32
export declare function reportImpure(tree: u32): void
/** Reports a state that matches a watch. Returns `true` if the search may stop. */
export declare function reportMatch(watch: u32, index: u32, row: usize): bool
/** Reports a state with a transition that matches a step watch. */
export declare function reportStep(watch: u32, index: u32): void
/** Reports the first state in which a reaction is taken that the host has flagged. */
export declare function reportReaction(reaction: u32, index: u32): void
export declare function queryIsLess(word: u32, a: u32, b: u32): bool
export declare function queryCanonical(row: usize): void
export declare function reportOutOfMemory(): void
/** Copies `count` spilled keys, starting at state `from`, from disk to the address `to`. */
export declare function readSpilled(from: u32, count: u32, to: usize): void
export declare function writeSpilled(from: u32, count: u32, at: usize): void
/**
 * Blocks until a notification, unless the word differs from `value`. It replaces `atomic.wait`, for which the baseline
 * compiler of Node 20 on x64 emits code that zeroes one of the caller's locals.
 */
export declare function wait(address: usize, value: i32): void

export let isFrozen: bool = false
export let hasMissed: bool = false

export function freeze(frozen: bool): void {
  isFrozen = frozen
}

/** Records a cache miss while the tables are frozen. */
export function recordMiss(): u32 {
  hasMissed = true
  return NO_NUMBER
}

export function clearMiss(): void {
  hasMissed = false
}
