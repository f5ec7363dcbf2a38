/**
 * Breadth-first search. States are numbered in order of distance from the initial state, so the first violation found
 * has a shortest counterexample.
 */

import type { Encoding } from '../../../kernel/machine/members/index.js'
import type { Disk, SearchWorkers } from '../../engine/engine.js'
import type { EngineImage } from '../../engine/image.js'
import { ModelMismatch } from '../../engine/query-log.js'
import type { RowModel } from '../../engine/rows.js'
import { FoundStates, type States } from '../../state-space/states.js'
import type { Expansions } from './audit.js'
import type { GrowthLog } from './growth.js'
import type { ReductionDeclaration } from './reduction/index.js'
import { type StateLimits, stateLimitOf, type WorkCounts } from './state-limit.js'

export interface SearchLimits extends StateLimits {
  /** Maximum path length, in steps. Default: no limit. */
  readonly depth?: number
}

/** Why a search ended before it had expanded every reachable state. */
export type SearchCutoff = { readonly by: 'depth' | 'states' } | { readonly by: 'stop'; readonly reason: string }

export interface SearchState {
  readonly set: States
  /** Number of initial states and successors, including repeats. */
  readonly generated: number
  /** `levels[d]` is the number of states at distance `d` from an initial state. */
  readonly levels: readonly number[]
  /** Number of states whose properties were checked. */
  readonly judged: number
  /** Number of states whose successors have all been found. */
  readonly expanded: number
  readonly cut: SearchCutoff | undefined
  readonly resumed?: ResumeInfo | undefined
}

/**
 * Checks the states [from, to), once each and in order. Returns the first state at which the search may stop, or `to`.
 */
export type RangeJudge = (from: number, to: number) => number

/** The states [from, to) at one distance. Checkpoints store these fields by name. */
interface Level {
  readonly from: number
  readonly to: number
  /** `to` while the search is undecided. Only the states before it are expanded. */
  decidedAt: number
  /** The next state to check or, once `isJudged` is set, to expand. */
  next: number
  isJudged: boolean
}

/** A snapshot from which a search can resume. */
export interface Checkpoint {
  readonly progress: SearchProgress
  readonly image: EngineImage
  readonly growth: GrowthLog['marks']
}

export interface Checkpoints {
  readonly last?: Checkpoint | undefined
  /** Why the saved search could not be restored, so that this one starts over. */
  readonly restartReason?: string
  /** Judge the states of `last` again, instead of relying on what its properties found. Default: false. */
  readonly rejudges?: boolean
  /** Sets `last` aside and returns a `restartReason`, or returns `undefined` if the mismatch is the user's to resolve. */
  readonly setAside?: (mismatch: ModelMismatch) => string | undefined
  /** Switches to the way in which earlier releases gave ids to values, and back. It is tried if `last` does not fit otherwise. */
  readonly useFormerIds?: ((isUsed: boolean) => void) | undefined
  /** Called between batches. Calls `take` if a checkpoint is due. `cut` is given if the search is about to end unfinished. */
  offer(take: () => Checkpoint, cut?: SearchCutoff['by']): void
}

/** The work restored from a checkpoint: checked states and fully expanded levels. */
export interface ResumeInfo {
  readonly states: number
  readonly levels: number
  /** Set if the checkpoint could not be used and the search started over: the reason. */
  readonly restarted?: string
  /** Set if the properties had changed, so that the restored states were checked again. */
  readonly rejudged?: true
  /** Set if the checkpoint is older than the fault `unsent`, so that the search went on without it. */
  readonly withoutUnsent?: true
}

interface SearchProgress {
  readonly levels: readonly number[]
  readonly judged: number
  readonly expanded: number
  /** The engine's own count of `expanded`. Absent from the checkpoints of releases without an audit. */
  readonly expansions?: number
  readonly initial: number
  /** The stored name of `decidedAt` is `enough`. */
  readonly level: Omit<Level, 'decidedAt'> & { readonly enough: number }
  /** Only earlier releases took snapshots after a limit was reached. */
  readonly cut?: SearchCutoff
  /** Declarations that were dropped before this search started. */
  readonly dropped?: readonly ReductionDeclaration[]
  /** Absent if all values are stored whole. */
  readonly encoding?: Encoding
}

/** States per batch, between two checks for a stop request. Batches start small, so that short time limits are met. */
const BATCH_MIN = 1024
const BATCH_MAX = 32_768
/** Number of in-memory states at which spilling starts. The engine can hold a tenth more. */
const HELD_MAX = 180_000_000
/** State count at which workers start. Smaller searches finish before the workers would be ready. */
const PARALLEL_STATES_MIN = 30_000

export class BreadthFirst implements SearchState {
  readonly set: States
  readonly levels: number[] = []
  judged = 0
  expanded = 0
  cut: SearchCutoff | undefined
  resumed: ResumeInfo | undefined
  /** Called just before `cut` is set, which is the last moment for a snapshot that can resume with other limits. */
  onCut: ((by: SearchCutoff['by']) => void) | undefined
  #initial = 0
  #level: Level | undefined
  #heldAfterDeduplication = 0
  /** The states before this one were judged by other properties; 0 once they have been judged again. */
  #rejudgeEnd = 0
  /** Expansions before the checkpoint that the restored engine has not counted. */
  #uncountedExpansions = 0

  constructor(
    readonly model: RowModel,
    readonly limits: SearchLimits = {},
    /** Worker threads for large searches. They do not affect the result. Default: none. */
    readonly searchWorkers?: SearchWorkers | undefined,
    disk?: Disk | undefined,
    private readonly counts: WorkCounts = {},
  ) {
    this.set = new FoundStates(model)
    model.engine.disk = disk
  }

  get generated(): number {
    return this.#initial + this.model.engine.wasm.steps()
  }

  get expansions(): Expansions {
    const due = this.cut === undefined ? this.set.size : this.expanded
    const counted = this.#uncountedExpansions + (this.model.engine.wasm.expansions() >>> 0)
    return { due, counted, end: due, isDue: () => true }
  }

  /** Length of the longest shortest path, in steps. */
  get depth(): number {
    return this.levels.length - 1
  }

  /** Whether some restored states have yet to be judged again. Until then, the search cannot take a checkpoint. */
  get isRejudging(): boolean {
    return this.#rejudgeEnd > 0
  }

  /**
   * Expands states until none is left, a limit is hit, `judge` ends the search, or `shouldStop` returns a reason.
   * Throws `ModelError` if a handler fails.
   */
  run(judge: RangeJudge = (_, to) => to, shouldStop: () => string | undefined = () => undefined): SearchState {
    try {
      this.#explore(judge, shouldStop)
    } finally {
      this.model.engine.stopWorkers()
    }
    return this
  }

  #explore(judge: RangeJudge, shouldStop: () => string | undefined): void {
    const { limits } = this
    const { wasm } = this.model.engine
    const depthMax = limits.depth ?? Infinity
    if (this.#level === undefined) {
      this.model.initial(() => {
        this.#initial++
        wasm.addInitial()
      })
      this.#level = this.#levelFrom(0)
    }
    if (this.isRejudging && !this.#rejudge(judge, shouldStop)) {
      wasm.deduplicate()
      return
    }
    for (let level = this.#level; level.from < level.to; level = this.#levelFrom(level.to)) {
      this.#level = level
      if (!level.isJudged) {
        if (!this.#judgeLevel(level, judge, shouldStop)) break
        level.isJudged = true
        level.next = level.from
      }
      // At a limit, the states already found are still checked, but not expanded.
      if (this.cut === undefined && this.depth >= depthMax) this.#cutOff({ by: 'depth' })
      if (this.cut === undefined)
        this.#inBatches(level, level.decidedAt, shouldStop, (first, last) => {
          this.expanded = wasm.expand(first, last, this.#stateLimit()) >>> 0
          level.next = this.expanded
          if (this.expanded < last) this.#cutOff({ by: 'states' })
          return this.expanded
        })
      wasm.deduplicate()
      if (level.decidedAt < level.to || this.cut?.by === 'stop') break
      this.#startWorkersIfLarge()
    }
  }

  #cutOff(cut: SearchCutoff): void {
    this.onCut?.(cut.by)
    this.cut = cut
  }

  #stateLimit(): number {
    return stateLimitOf(this.limits, { states: this.set.size, levels: this.levels }, this.counts)
  }

  #startWorkersIfLarge(): void {
    if (this.searchWorkers !== undefined && this.set.size > (this.searchWorkers.from ?? PARALLEL_STATES_MIN))
      this.model.engine.initWorkers(this.searchWorkers)
  }

  /**
   * Judges the restored states level by level. As in a new search, the level of a deciding state is the last. Returns
   * whether the search goes on.
   */
  #rejudge(judge: RangeJudge, shouldStop: () => string | undefined): boolean {
    const current = this.#level!
    this.#startWorkersIfLarge()
    for (const size of this.levels) {
      const from = this.judged
      const to = Math.min(from + size, this.#rejudgeEnd)
      const level: Level = { from, to, decidedAt: to, next: from, isJudged: false }
      if (!this.#judgeLevel(level, judge, shouldStop)) return false
      if (level.decidedAt === to) continue
      if (from < current.from || current.isJudged) return false
      current.decidedAt = level.decidedAt
    }
    this.#rejudgeEnd = 0
    return true
  }

  /** Judges the rest of a level. Returns whether it finished. */
  #judgeLevel(level: Level, judge: RangeJudge, shouldStop: () => string | undefined): boolean {
    return this.#inBatches(level, level.to, shouldStop, (first, last) => {
      const end = judge(first, last)
      if (end < last && level.decidedAt === level.to) level.decidedAt = end
      this.judged = last
      return last
    })
  }

  /** Starts the level that consists of all states from `from` on. It may be empty. */
  #levelFrom(from: number): Level {
    const to = this.set.size
    if (to > from) this.levels.push(to - from)
    return { from, to, decidedAt: to, next: from, isJudged: false }
  }

  /** Applies `act` to the level up to `to` in batches, checking for a stop before each. Returns whether it finished. */
  #inBatches(
    level: Level,
    to: number,
    shouldStop: () => string | undefined,
    act: (first: number, last: number) => number,
  ): boolean {
    while (level.next < to) {
      const reason = shouldStop()
      if (reason !== undefined) {
        this.#cutOff({ by: 'stop', reason })
        return false
      }
      this.#spillIfNeeded(level.to)
      const last = Math.min(to, level.next + Math.min(BATCH_MAX, Math.max(BATCH_MIN, level.next)))
      const end = act(level.next, last)
      level.next = end
      if (end < last) return false
    }
    return true
  }

  /** If memory is short, spills the states before `end` to disk, or else removes duplicates of spilled states. */
  #spillIfNeeded(end: number): void {
    const { disk, wasm } = this.model.engine
    if (disk === undefined || (wasm.bytes() < disk.fromBytes && wasm.held() < HELD_MAX)) return
    if (wasm.storeBefore(end) === 1 || wasm.held() < 2 * this.#heldAfterDeduplication) return
    wasm.deduplicate()
    this.#heldAfterDeduplication = wasm.held()
  }

  /** Takes a snapshot. Call it only between batches, before any cut, and only if the engine has a query log. */
  checkpoint(): Omit<Checkpoint, 'growth'> {
    const { levels, judged, expanded } = this
    const { decidedAt, ...rest } = this.#level!
    const level = { ...rest, enough: decidedAt }
    const counts = { judged, expanded, expansions: this.expansions.counted, initial: this.#initial }
    return {
      progress: { levels: [...levels], ...counts, level },
      image: this.model.engine.image,
    }
  }

  /** Restores a checkpoint, from which `run` continues. See `Engine.restore`. */
  resume({ progress, image }: Omit<Checkpoint, 'growth'>, rejudges: boolean): void {
    const { levels, judged, expanded, expansions = expanded, initial, level, cut } = progress
    this.model.initial(() => this.model.engine.wasm.addInitial())
    const initialStates = this.#statesBefore(this.set.size)
    this.model.engine.restore(image, rejudges)
    // The query log covers transitions and properties, but not the initial states.
    if (
      initialStates.length !== levels[0] ||
      this.#statesBefore(levels[0]).some((each, i) => each !== initialStates[i])
    )
      throw new ModelMismatch('its initial states differ')
    this.levels.push(...levels)
    this.judged = rejudges ? 0 : judged
    this.#rejudgeEnd = rejudges ? judged : 0
    this.expanded = expanded
    this.#uncountedExpansions = expansions - (this.model.engine.wasm.expansions() >>> 0)
    this.#initial = initial
    const { enough: decidedAt, ...rest } = level
    this.#level = { ...rest, decidedAt }
    this.cut = cut
    this.resumed = { states: judged, levels: levels.length - 1, ...(rejudges && { rejudged: true }) }
  }

  #statesBefore(end: number): string[] {
    return Array.from({ length: end }, (_, index) => this.set.read(index).join())
  }
}
