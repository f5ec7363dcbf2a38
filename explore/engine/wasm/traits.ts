/** Feature flags of the model. Must match `TRAIT` in `engine.ts`. */
import { TRAITS } from './memory-map'

/** Messages between two nodes keep their order. */
export const FIFO: u32 = 1
/** The network is a set: a message stays in flight after delivery, and resending it has no effect. */
export const REPEATS: u32 = 2
/** Obsolete messages, and messages to a permanently crashed node, are dropped. */
export const DROPS: u32 = 4
/** Sending an obsolete message does not count as an effect. */
export const IGNORES_OBSOLETE_SENDS: u32 = 8
/** The host canonicalises states. */
export const HOST_CANONICALISES: u32 = 16
/** A machine of at most four 16-bit words, whose rows concatenate directly into keys. */
export const NARROW: u32 = 32
/** The fault `unsent` has a budget. */
export const UNSENT: u32 = 64
/** Messages age, which the environment word records. */
export const AGES: u32 = 128
/** A machine with spread values, whose words may have many bits and still few different values. */
export const SPARSE: u32 = 256

export function has(trait: u32): bool {
  return (load<u32>(TRAITS) & trait) !== 0
}
