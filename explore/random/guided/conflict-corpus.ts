/**
 * The states that a guided search saves for their conflicts (see `ConflictDetector`). A cell is the multiset of a state's conflicts
 * of one kind. Selection prefers rare kinds, which tend to be a few steps from a violation of agreement.
 */
import { pick, type RandomSource } from '../../walks/schedulers/scheduler.js'
import type { ValueConflict } from './conflicts.js'
import type { SavedState } from './corpus.js'

interface Cell {
  saved: SavedState
  selections: number
}

interface ConflictKind {
  /** The number of rollouts in which it occurred, and the last of them. */
  rollouts: number
  lastRollout: number
  readonly cells: Cell[]
  readonly cellByHash: Map<number, Cell>
}

/** The numbers of random candidates that compete in one selection. */
const KIND_TOURNAMENT = 6
const CELL_TOURNAMENT = 8
const CELLS_PER_KIND_MAX = 5_000

export class ConflictCorpus {
  readonly #kinds = new Map<number, ConflictKind>()
  #cellCount = 0

  get cellCount(): number {
    return this.#cellCount
  }

  /** Returns true if a kind of conflict is new. */
  offer(conflicts: readonly ValueConflict[], saved: SavedState, rollout: number): boolean {
    const kindsBefore = this.#kinds.size
    const hashes = new Map<number, number>()
    for (const { kind, detail } of conflicts) hashes.set(kind, ((hashes.get(kind) ?? 0) + detail) | 0)
    // Sorted, because selection depends on the order in which the kinds were added.
    for (const [id, hash] of [...hashes].sort(([a], [b]) => a - b)) {
      const kind = this.#kinds.getOrInsertComputed(id, newKind)
      if (kind.lastRollout !== rollout) kind.rollouts++
      kind.lastRollout = rollout
      this.#save(kind, hash, saved)
    }
    return this.#kinds.size > kindsBefore
  }

  select(random: RandomSource): SavedState | undefined {
    if (this.#kinds.size === 0) return undefined
    const kind = tournament([...this.#kinds.values()], KIND_TOURNAMENT, random, (a, b) => a.rollouts < b.rollouts)
    const cell = tournament(kind.cells, CELL_TOURNAMENT, random, isPreferred)
    cell.selections++
    return cell.saved
  }

  /** Call when the system is rebuilt, because states hold its interned ids. */
  dropStates(): void {
    for (const { cells } of this.#kinds.values()) for (const { saved } of cells) saved.state = undefined
  }

  #save({ cells, cellByHash }: ConflictKind, hash: number, saved: SavedState): void {
    const known = cellByHash.get(hash)
    if (known !== undefined) {
      const gain = saved.budget - known.saved.budget
      if (gain > 0 || (gain === 0 && saved.depth < known.saved.depth)) Object.assign(known, { saved, selections: 0 })
    } else if (cells.length < CELLS_PER_KIND_MAX) {
      const cell = { saved, selections: 0 }
      cells.push(cell)
      cellByHash.set(hash, cell)
      this.#cellCount++
    }
  }
}

const newKind = (): ConflictKind => ({ rollouts: 0, lastRollout: -1, cells: [], cellByHash: new Map() })

/** Each further fault or timeout that a state has left doubles its share of the selections. */
const isPreferred = (a: Cell, b: Cell): boolean =>
  1 + a.selections < (1 + b.selections) * 2 ** (a.saved.budget - b.saved.budget)

function tournament<T>(all: readonly T[], size: number, random: RandomSource, beats: (a: T, b: T) => boolean): T {
  let best = pick(all, random)
  for (let i = 1; i < size; i++) {
    const rival = pick(all, random)
    if (beats(rival, best)) best = rival
  }
  return best
}
