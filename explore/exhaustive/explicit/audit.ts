/**
 * The audit of an explicit search. A counterexample is confirmed by replaying it, but a proof rests on the engine alone, so
 * the stored states are checked for signs of a race, a miscompiled instruction or a damaged checkpoint.
 *
 * - The count and the sum of the hash slots must match the keys of all states in memory. This finds a lost slot or an overwritten key.
 * - No key may occur twice. All states in memory are compared whenever the table is rebuilt, and a sample at the end.
 * - The numbers of checked and expanded states must match those of stored states. This finds skipped work, and checkpoints
 *   carry the counts.
 * - The successors of evenly spaced states, and of the last ones, must be in memory, or on disk exactly once. This finds an
 *   early end, or lost states.
 *
 * The successors of an expanded state come from the engine's caches, so a passing audit runs no handler.
 */
import { KernelBug } from '../../../kernel/index.js'
import { type Engine, OutOfSpace } from '../../engine/engine.js'
import type { RowModel } from '../../engine/rows.js'
import { countSpilledCopies } from '../../engine/spilled-keys.js'
import type { States } from '../../state-space/states.js'

/** The expansions on which the result of a search relies. */
export interface Expansions {
  /** Number of states that must have been expanded. */
  readonly due: number
  /** Number of states that the engine has expanded, by its own count. */
  readonly counted: number
  /** The states that must have been expanded are those before `end` that satisfy `isDue`. */
  readonly end: number
  isDue(state: number): boolean
}

interface AuditedSearch {
  readonly model: RowModel
  readonly set: States
  readonly judged: number
  readonly expansions: Expansions | undefined
  readonly cut: { readonly by: 'depth' | 'states' | 'stop' } | undefined
  readonly resumed?: object | undefined
}

/** One state in `SAMPLE_STRIDE` is expanded again, within these bounds on the size of the sample. */
const SAMPLE_STRIDE = 128
const SAMPLE_MIN = 64
const SAMPLE_MAX = 2048
/** The last states are all sampled, because a search that ends early lacks their successors. */
const TAIL_STATES = 32
/** V8 switches to optimised WebAssembly only between calls, so a long pass is split into parts of this many states. */
const PART_STATES = 2 ** 15

/**
 * Throws `KernelBug` if a search that is complete, or complete up to its limits, is inconsistent. A search that was stopped, or
 * that ended at a deciding state, proves nothing and is not audited.
 */
export function auditSearch(search: AuditedSearch, isDecided: boolean): void {
  const { cut, judged, set } = search
  const hasReachedLimit = cut !== undefined && judged === set.size
  if (cut?.by === 'stop' || (isDecided && !hasReachedLimit)) return
  const flaw = findFlaw(search)
  if (flaw === undefined) return
  const hint = search.resumed === undefined ? '' : '. Its checkpoint may be damaged, so search again without it'
  throw new KernelBug(`the search failed its audit, and has no verdict: ${flaw}${hint}`)
}

function findFlaw({ model: { engine }, judged, expansions }: AuditedSearch): string | undefined {
  const { wasm } = engine
  if (!doSlotsMatchKeys(engine)) return 'the hash table does not match the stored states'
  if (!wasm.areKeysDistinct()) return 'a state is stored twice, or cannot be looked up'
  // Unlike the size of the set, this includes any states that are still waiting to be compared with those on disk.
  const stored = wasm.held() + wasm.stored()
  if (judged !== stored) return `${judged} of ${stored} states were checked`
  if (expansions === undefined) return undefined
  if (expansions.counted !== expansions.due) return `${expansions.counted} of ${expansions.due} states were expanded`
  return findSuccessorFlaw(engine, sampleBefore(expansions.end).filter(expansions.isDue))
}

/** Whether the occupied slots have the count and the sum that the keys imply. */
function doSlotsMatchKeys({ wasm }: Engine): boolean {
  const parts = 1 + Math.floor(wasm.held() / PART_STATES)
  let count = 0
  let difference = 0
  for (let part = 0; part < parts; part++) {
    count += wasm.countSlots(part, parts)
    difference = (difference + wasm.sumSlots(part, parts) - wasm.sumExpectedSlots(part, parts)) | 0
  }
  return count === wasm.held() && difference === 0
}

function sampleBefore(end: number): number[] {
  const tail = Math.max(0, end - TAIL_STATES)
  const count = Math.min(tail, SAMPLE_MAX, Math.max(SAMPLE_MIN, Math.floor(tail / SAMPLE_STRIDE)))
  const sample: number[] = []
  for (let i = 0; i < count; i++) sample.push(Math.floor((i * tail) / count))
  for (let state = tail; state < end; state++) sample.push(state)
  return sample
}

/** Each successor of the sample must be in memory, or else on disk exactly once. */
function findSuccessorFlaw(engine: Engine, sample: readonly number[]): string | undefined {
  const describeLoss = (parent: number): string => `a successor of state ${parent} is not stored`
  const spilled = engine.wasm.stored()
  const parents = new Map<bigint, number>()
  for (const state of sample) {
    try {
      const keys = engine.absentSuccessors(state)
      if (keys === undefined) return describeLoss(state)
      for (const key of keys) parents.set(key, state)
    } catch (error) {
      if (error instanceof OutOfSpace) throw error
      // The search claims to have expanded this state without an error, so the model is not to blame.
      return `state ${state} cannot be expanded again (${error})`
    }
    if (spilled === 0 && parents.size > 0) return describeLoss(state)
  }
  if (parents.size === 0) return undefined
  for (const [key, copies] of countSpilledCopies(engine.disk!, spilled, [...parents.keys()])) {
    if (copies === 0) return describeLoss(parents.get(key)!)
    if (copies > 1) return `a successor of state ${parents.get(key)} is stored ${copies} times on disk`
  }
  return undefined
}
