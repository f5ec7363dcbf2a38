/**
 * Compares the watches of a checkpoint with those of the present properties, and replaces them if they differ. State watches
 * can be replaced, because the stored states can be judged again. Step watches cannot: transitions are not stored.
 */
import { SPREAD_READ } from './engine-model.js'
import { CannotRejudge, QUERY, type QueryEntry, rewriteLog } from './query-log.js'
import type { Exports } from './wasm-exports.js'

/** As in `wasm/host.ts`. */
const NO_NUMBER = 0xffffffff
/** A read's projection is a registered change if it is below the built-in ones. */
const CHANGES_END = NO_NUMBER - 2
/** Words of a tree's record before its reads, and words per read (see `wasm/trees.ts`). */
const [RECORD_HEADER, READ_WORDS] = [2, 3]

export const TRANSITIONS_NOT_STORED = 'step properties judge transitions, which a checkpoint does not store'

export interface WatchLayout {
  /** `count` is 0 once a watch has ended. */
  readonly watches: readonly { readonly first: number; readonly count: number }[]
  /** `step` is `NO_NUMBER` once a watch has ended, and `mapping` if there is none. */
  readonly stepWatches: readonly { readonly step: number; readonly mapping: number }[]
}

export const readWatchLayout = (wasm: Exports): WatchLayout => ({
  watches: Array.from({ length: wasm.watchCount() }, (_, number) => ({
    first: wasm.watchWord(number, 0),
    count: wasm.watchWord(number, 1),
  })),
  stepWatches: Array.from({ length: wasm.stepWatchCount() }, (_, number) => ({
    step: wasm.stepWatchWord(number, 0) >>> 0,
    mapping: wasm.stepWatchWord(number, 1) >>> 0,
  })),
})

/** Whether the watches in memory own the same trees as those of `present`. */
export function hasSameWatches(wasm: Exports, present: WatchLayout): boolean {
  const { watches, stepWatches } = readWatchLayout(wasm)
  if (watches.length !== present.watches.length || stepWatches.length !== present.stepWatches.length) return false
  const isSameWatch = ({ first, count }: WatchLayout['watches'][number], number: number): boolean => {
    const stored = watches[number]!
    if (stored.first !== first || stored.count > 0) return stored.first === first && stored.count === count
    // A watch ends at a match, for which its last tree was evaluated.
    wasm.reserveTrees(first + count)
    return wasm.rootAt(first + count - 1) !== 0
  }
  const isSameStepWatch = ({ step, mapping }: WatchLayout['stepWatches'][number], number: number): boolean =>
    [step, NO_NUMBER].includes(stepWatches[number]!.step) && stepWatches[number]!.mapping === mapping
  return present.watches.every(isSameWatch) && present.stepWatches.every(isSameStepWatch)
}

interface Replacement {
  readonly present: WatchLayout
  /** The trees below this id belong to the model. */
  readonly modelTrees: number
  readonly treeCount: number
  /** The engine's memory. */
  readonly words: Uint32Array
}

/**
 * Replaces the watches in memory by those of `present`. State watches start with empty trees. Step watches keep theirs, under
 * new ids, and a replay must confirm them. Returns the log to replay, which has the same digest as `log`.
 */
export function replaceWatches(wasm: Exports, log: Int32Array, replacement: Replacement): Int32Array {
  const { present, modelTrees, treeCount, words } = replacement
  const newIds = stepTreeIds(readWatchLayout(wasm), present)
  const roots = [...newIds].map(([stored, tree]) => [tree, wasm.rootAt(stored)] as const)
  wasm.clearWatches(modelTrees)
  wasm.reserveTrees(treeCount)
  for (const { first, count } of present.watches) wasm.watch(first, count)
  for (const { step, mapping } of present.stepWatches) wasm.watchSteps(step, mapping)
  for (const [tree, root] of roots) wasm.setRoot(tree, root)
  const announced = new Set<number>()
  return rewriteLog(log, (entry) => {
    const { kind, a, written } = entry
    if (kind === QUERY.step || kind === QUERY.reaction) throw violatedStepProperty()
    if (kind === QUERY.seen) return [{ ...entry, kind: QUERY.retiredMatch }]
    if (kind === QUERY.projection) return []
    if (kind !== QUERY.tree || a < modelTrees) return [entry]
    const record = recordAt(words, written[0]!)
    const projections = projectionsOf(record)
    if (!newIds.has(a)) return [note(QUERY.retiredTree, Math.max(-1, ...projections) + 1, [...record, written[0]!])]
    const fresh = projections.filter((id) => !announced.has(id) && announced.add(id))
    return [...fresh.map((id) => note(QUERY.projection, id, [])), { ...entry, a: newIds.get(a)! }]
  })
}

const note = (kind: number, a: number, row: readonly number[]): QueryEntry => ({ kind, a, b: 0, row, written: [] })

const violatedStepProperty = (): CannotRejudge =>
  new CannotRejudge(`a step property was violated and not checked further; ${TRANSITIONS_NOT_STORED}`)

/** Maps each tree of a stored step watch to its present id. */
function stepTreeIds(stored: WatchLayout, present: WatchLayout): Map<number, number> {
  if (stored.stepWatches.length !== present.stepWatches.length) throw new CannotRejudge(TRANSITIONS_NOT_STORED)
  const ids = new Map<number, number>()
  for (const [number, { step, mapping }] of stored.stepWatches.entries()) {
    const now = present.stepWatches[number]!
    if (step === NO_NUMBER) throw violatedStepProperty()
    if ((mapping === NO_NUMBER) !== (now.mapping === NO_NUMBER)) throw new CannotRejudge(TRANSITIONS_NOT_STORED)
    ids.set(step, now.step)
    if (mapping !== NO_NUMBER) ids.set(mapping, now.mapping)
  }
  return ids
}

/** The result of a `tree` query: the answer, the number of reads, the reads, and their further masks. */
function recordAt(words: Uint32Array, address: number): Uint32Array {
  const start = address / 4
  const end = start + RECORD_HEADER + READ_WORDS * words[start + 1]!
  let masks = 0
  for (let read = start + RECORD_HEADER; read < end; read += READ_WORDS)
    if (words[read + 2]! >= SPREAD_READ.novelty && words[read + 2]! <= SPREAD_READ.count)
      masks += words[read + 1]! >>> 16
  return words.subarray(start, end + masks)
}

/** The change ids by which a record's reads project their words, in order. */
function projectionsOf(record: Uint32Array): number[] {
  const projections: number[] = []
  for (let read = RECORD_HEADER; read < RECORD_HEADER + READ_WORDS * record[1]!; read += READ_WORDS)
    if (record[read + 2] === NO_NUMBER && record[read + 1]! < CHANGES_END) projections.push(record[read + 1]!)
  return projections
}
