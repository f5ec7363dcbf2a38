/**
 * A per-thread cache of the rules of a narrow machine (see `action-index.ts`) whose steps have been judged, keyed by the bits
 * that step watches have read. A rule sets each bit of the successor from the same bit of the parent. So its step has the
 * same verdicts from every state that agrees on those bits.
 *
 * As in `watch-cache.ts`, the mask only grows, which keeps earlier entries valid.
 */
import { allocate } from './memory'
import { INDEX_BUILDS, STEP_BITS, STEP_CACHE, THREAD_BYTES, THREAD_STORAGE } from './memory-map'
import { hashOf } from './slots'
import { threadBase } from './thread-local'

const CACHE_BITS: u32 = 17
/** Entry: the masked key, the judged rules, and a tag of the index and the group that number them. */
const ENTRY: usize = 24

/** Workers cannot allocate, so the main thread does it for them. */
export function reserveStepCaches(workers: u32): void {
  for (let thread: u32 = 0; thread <= workers; thread++) {
    const address = THREAD_STORAGE + <usize>thread * THREAD_BYTES + STEP_CACHE
    if (load<usize>(address) === 0) store<usize>(address, allocate(ENTRY << CACHE_BITS))
  }
}

/** Records that a step watch has read a field, which is given by its position in a row. */
export function noteStepRead(word: u32, shift: u32, mask: u32): void {
  store<u64>(STEP_BITS, load<u64>(STEP_BITS) | ((<u64>mask) << (<u64>((word << 4) + shift))))
}

function tagOf(group: u32): u32 {
  return (load<u32>(INDEX_BUILDS) << 3) | group
}

function entryFor(masked: u64, group: u32): usize {
  return load<usize>(threadBase + STEP_CACHE) + <usize>((<u32>hashOf(masked) + group) & ((1 << CACHE_BITS) - 1)) * ENTRY
}

export function judgedRules(key: u64, group: u32): u64 {
  if (load<usize>(threadBase + STEP_CACHE) === 0) return 0
  const masked = key & load<u64>(STEP_BITS)
  const entry = entryFor(masked, group)
  return load<u64>(entry) === masked && load<u32>(entry, 16) === tagOf(group) ? load<u64>(entry, 8) : 0
}

export function cacheJudgedRules(key: u64, group: u32, rules: u64): void {
  if (load<usize>(threadBase + STEP_CACHE) === 0) return
  const masked = key & load<u64>(STEP_BITS)
  const entry = entryFor(masked, group)
  store<u64>(entry, masked)
  store<u64>(entry, rules, 8)
  store<u32>(entry, tagOf(group), 16)
}
