/**
 * What is asked of the model, once each time: the answers lie in tables from then on. Where several threads search at once
 * nobody asks, and no table changes: whatever is missing is noted, and the state is left to the main thread.
 */

/** In place of a number: there is none, or it cannot be. */
export const NO_NUMBER: u32 = u32.MAX_VALUE

/** The ways a node may react in a state: where they lie (see `nodes`). */
export declare function askReactions(local: u32, question: u32): u32
/** What may happen to a node by itself: a list of gates and questions. */
export declare function askEvents(local: u32): u32
/** What may happen that is the business of no node: see `cluster`. */
export declare function askFieldEvents(word: u32, value: u32): u32
/** What becomes of a value by a change; `NO_NUMBER` where the change cannot happen. */
export declare function askChange(change: u32, value: u32): u32
export declare function askIsDead(local: u32, envelope: u32): bool
/** Whether an event that depends on the state as a whole can happen in the state at `row`. */
export declare function askMayHappen(event: u32, row: usize): bool
/** What a function says of the state at `row`: where its answer, and what it read, lie (see `trees`). */
export declare function askTree(tree: u32, row: usize): u32
/** A function read other parts of equal states. */
export declare function tellImpure(tree: u32): void
/** A state that a property is waiting for. `true`: enough is known. */
export declare function tellSeen(watch: u32, index: u32, row: usize): bool
/** Whether a value of a word comes before another one. */
export declare function askIsLess(word: u32, a: u32, b: u32): bool
/** Puts the state that stands for the one at `row` in its place. */
export declare function askForm(row: usize): void
export declare function tellFull(): void
/** Brings the keys of so many states, from one on, from outside memory to a place; and the other way. */
export declare function askStored(from: u32, count: u32, to: usize): void
export declare function tellStored(from: u32, count: u32, at: usize): void

export let isFrozen: bool = false
export let hasMissed: bool = false

export function freeze(frozen: bool): void {
  isFrozen = frozen
}

/** To be called where something is not known that nobody may ask now. */
export function missed(): u32 {
  hasMissed = true
  return NO_NUMBER
}

export function forgetMissed(): void {
  hasMissed = false
}
