/**
 * Searches for a linearization of one object's operations.
 * Source: Wing & Gong, "Testing and verifying concurrent objects" (1993); Lowe, "Testing for linearizability" (2017).
 * Faithful: depth-first search over the calls that no unplaced return precedes, using a linked list of calls and
 * returns. Each configuration (placed set, state) is visited once.
 * Our extensions, and why they are sound:
 * - An indeterminate operation has a call but no return, and is optional: the search ends when all completed ones are
 *   placed. It is skipped if it has no effect, or if the next operation reaches the same state without it, because
 *   every continuation is then also valid without it.
 * - Among equal optional calls the earliest goes first, because swapping equal calls preserves validity. Optional calls
 *   are tried last, since most are not needed.
 * - An operation that does not change the state ("eager") is placed as soon as possible, without branching. Moving it
 *   earlier in any continuation changes no other operation's state and respects real time.
 * - If only growing operations can precede a read, and they cannot reach a state that accepts it, no continuation can
 *   place that read.
 * - If the state is overwritten before it is observed, all states are equivalent.
 */

import { Sequences } from '../../../kernel/base/integers/index.js'
import { Arena, CallList } from './call-list.js'
import { DeadEnds } from './dead-ends.js'
import { Overwrites } from './overwrites.js'
import type { Problem } from './problem.js'
import { REJECTED } from './transitions.js'
import { Windows } from './windows.js'

/** Integers per frame: the operation tried, and the configuration's trail start, state and lean state. */
const FRAME = 4
const READS_MAX = 4
const START_STATES_MAX = 8
const NONE = -1

/** A search that can be interrupted and resumed. Time exponential in concurrent operations, linear in history length. */
export class Search<State> {
  /** Up to four of the longest orders. */
  private readonly ends = new DeadEnds()
  private outcome: 'legal' | 'illegal' | undefined
  private readonly n: number
  private list!: CallList
  private isPlaced!: Int32Array
  /** Absent if all operations are completed. */
  private previousEqual: Int32Array | undefined
  private visited: Sequences | undefined
  private windows!: Windows
  /** The placed operations in order. The two counts below are of placed and of all required operations. */
  private readonly trail: number[] = []
  private placedCount = 0
  private readonly requiredCount: number
  private longestLength = -1

  // The stack of earlier configurations. The fields below hold the current one.
  private frames!: Int32Array
  private depth = 0
  private state: number
  /** Length of the trail before this configuration's eager operations. */
  private start = 0
  /** The state before an optional operation that nothing depends on yet, or `NONE`. */
  private stateBeforeOptional = NONE
  private open!: Int32Array
  private openCount = 0
  private bound = NONE
  /** The position of the scan for the next candidate. `nextState` is the last candidate's successor state. */
  private cursor = NONE
  private triesOptional = false
  private nextState = NONE
  private isDeadEnd = true

  /** Whether branches were pruned, in which case the known orders may not be the longest. */
  hasGivenUp = false
  private replaced!: Overwrites

  /**
   * @param goal `verdict` decides whether an order exists. `longest` finds the longest orders of an object known to be
   * illegal, and stops at one that lacks only a single operation.
   */
  constructor(
    readonly problem: Problem<State>,
    private readonly goal: 'verdict' | 'longest' = 'verdict',
  ) {
    this.n = problem.operations.length
    let requiredCount = 0
    for (const isRequired of problem.required) if (isRequired) requiredCount += 1
    this.requiredCount = requiredCount
    this.state = problem.transitions.initial
  }

  /** The number of configurations visited, plus the weight of their states. */
  get cost(): number {
    return (this.visited?.size ?? 0) + this.problem.transitions.weight
  }

  /** After `legal`: the order that was found. It proves a pass only once it has been replayed (`replay.ts`). */
  get solution(): readonly number[] {
    return this.trail
  }

  /** A sample of the longest orders so far. */
  get longest(): readonly (readonly number[])[] {
    return this.ends.list(this.trail)
  }

  /**
   * Runs until the cost has grown by `quantum` (at least 1).
   * @throws Interrupted from inside a step; the search cannot be resumed afterwards
   */
  run(quantum: number): 'legal' | 'illegal' | 'unfinished' {
    if (this.cursor === NONE) this.begin()
    const limit = this.cost + quantum
    while (this.outcome === undefined) {
      if (this.cost >= limit) return 'unfinished'
      const candidate = this.nextCandidate()
      if (candidate === NONE) this.backtrack()
      else this.advance(candidate)
    }
    return this.outcome
  }

  /** Allocates lazily, because an object decided by a fast algorithm is never searched. */
  private begin(): void {
    const { problem, n } = this
    const room = new Arena(CallList.arenaSize(n) + Windows.arenaSize(n) + (FRAME + 2) * n)
    this.list = new CallList(problem.operations, problem.required, room)
    this.windows = new Windows(this.list, problem.required, room)
    this.isPlaced = room.take(n)
    this.open = room.take(n)
    this.frames = room.take(FRAME * n)
    this.previousEqual = this.requiredCount < n ? previousEqualCalls(problem) : undefined
    this.replaced = new Overwrites(problem)
    this.visited = new Sequences(n >> 1)
    this.enter(NONE)
  }

  private advance(candidate: number): void {
    const { state, frames } = this
    const at = FRAME * this.depth
    frames[at] = candidate
    frames[at + 1] = this.start
    frames[at + 2] = state
    frames[at + 3] = this.stateBeforeOptional
    this.depth += 1
    this.state = this.nextState
    this.place(candidate)
    this.enter(this.problem.required[candidate] ? NONE : state)
  }

  /** Places eager operations, then checks for a solution or an already visited configuration. */
  private enter(stateBeforeOptional: number): void {
    this.start = this.trail.length
    let openCount = 0
    let node = this.list.first
    while (node < this.n) {
      const previous = this.list.before[node]!
      if (this.problem.eager[node] && this.step(this.state, node) !== REJECTED) this.place(node)
      else this.open[openCount++] = node
      node = this.isPlaced[node] ? this.list.after[previous]! : this.list.after[node]!
    }
    this.openCount = openCount
    this.stateBeforeOptional = this.trail.length === this.start ? stateBeforeOptional : NONE
    this.isDeadEnd = true
    this.cursor = this.list.first
    this.triesOptional = false
    if (this.placedCount === this.requiredCount) {
      this.outcome = 'legal'
      return
    }
    this.bound = node - this.n
    if (this.hasUnreachableRead()) {
      this.cursor = node
      this.triesOptional = true
      return
    }
    if (this.replaced.isStateIrrelevant(this.list)) this.state = this.problem.transitions.initial
    const isNew = this.visited!.add(
      this.windows.entry(this.bound, this.state, this.open, openCount),
      this.windows.length,
    )
    if (this.visited!.size % 1024 === 0) this.problem.transitions.throwIfStopped()
    if (isNew) return
    this.isDeadEnd = false
    this.cursor = node
    this.triesOptional = true
  }

  /**
   * Whether a current or later read is unreachable through the operations that can still precede it. Checks the first
   * few reads in return order, while only growing and overwriting operations precede them.
   */
  private hasUnreachableRead(): boolean {
    const { eager, calls, transitions, grows } = this.problem
    if (!transitions.hasReachabilityTest) return false
    /** Growth can start from the current state or from the result of an overwrite. */
    const starts = [this.state]
    let reads = 0
    for (let node = this.list.first; node < 2 * this.n; node = this.list.after[node]!) {
      if (node < this.n) {
        if (eager[node] || grows[node]) continue
        if (!this.replaced.isOverwrite(node) || starts.length === START_STATES_MAX) return false
        starts.push(this.step(this.state, node))
        continue
      }
      const read = node - this.n
      if (!eager[read]) continue
      const call = calls[read]!
      const isWithinReach = (state: number) =>
        transitions.step(state, call) !== REJECTED || transitions.withinReach(state, call)
      if (!starts.some(isWithinReach) && this.isBlockedByRead(read)) return true
      reads += 1
      if (reads === READS_MAX) return false
    }
    return false
  }

  /** Whether to prune for an unplaceable read. It also blocks every operation invoked after its return. */
  private isBlockedByRead(read: number): boolean {
    if (this.goal === 'longest')
      return this.begunBefore(this.problem.operations[read]!.completed!) - 1 <= this.longestLength
    this.isDeadEnd = false
    this.hasGivenUp = true
    return true
  }

  private begunBefore(position: number): number {
    const { operations } = this.problem
    let [low, high] = [0, this.n]
    while (low < high) {
      const middle = (low + high) >> 1
      if (operations[middle]!.invoked < position) low = middle + 1
      else high = middle
    }
    return low
  }

  /** Tries completed operations first, because most optional ones are not needed. */
  private nextCandidate(): number {
    const { required } = this.problem
    for (;;) {
      while (this.cursor < this.n) {
        const candidate = this.cursor
        this.cursor = this.list.after[candidate]!
        if (required[candidate] !== this.triesOptional && this.isWorthTrying(candidate)) return candidate
      }
      if (this.triesOptional || this.previousEqual === undefined) return NONE
      this.triesOptional = true
      this.cursor = this.list.first
    }
  }

  private isWorthTrying(candidate: number): boolean {
    // An unplaced eager operation was already rejected in this state.
    if (this.problem.eager[candidate]) return false
    const next = this.step(this.state, candidate)
    if (next === REJECTED) return false
    if (!this.problem.required[candidate]) {
      if (next === this.state) return false
      const twin = this.previousEqual![candidate]!
      if (twin !== NONE && !this.isPlaced[twin]) return false
    }
    this.nextState = next
    return this.stateBeforeOptional === NONE || this.step(this.stateBeforeOptional, candidate) !== next
  }

  private backtrack(): void {
    if (this.isDeadEnd) this.noteDeadEnd()
    if (this.outcome !== undefined) return
    while (this.trail.length > this.start) this.unplaceLast()
    if (this.depth === 0) {
      this.outcome = 'illegal'
      return
    }
    this.unplaceLast()
    this.depth -= 1
    const { frames } = this
    const at = FRAME * this.depth
    this.start = frames[at + 1]!
    this.state = frames[at + 2]!
    this.stateBeforeOptional = frames[at + 3]!
    const tried = frames[at]!
    this.cursor = this.list.after[tried]!
    this.triesOptional = !this.problem.required[tried]
    this.isDeadEnd = false
  }

  /** The length includes open optional operations, which can be appended. */
  private noteDeadEnd(): void {
    if (this.trail.length + this.openCount < this.longestLength) return
    let { length } = this.trail
    if (this.previousEqual)
      for (let i = 0; i < this.openCount; i += 1) if (!this.problem.required[this.open[i]!]) length += 1
    if (length < this.longestLength) return
    if (length > this.longestLength) this.ends.clear()
    this.longestLength = length
    this.ends.note(this.trail)
    // No order of an illegal object has all n operations, so this one is maximal.
    if (this.goal === 'longest' && length === this.n - 1) this.outcome = 'illegal'
  }

  private step(state: number, operation: number): number {
    return this.problem.transitions.step(state, this.problem.calls[operation]!)
  }

  private place(operation: number): void {
    this.list.unlink(operation)
    if (this.problem.required[operation]) {
      this.list.unlink(this.n + operation)
      this.placedCount += 1
    }
    this.isPlaced[operation] = 1
    this.trail.push(operation)
  }

  /** Links must be restored in reverse order of removal. */
  private unplaceLast(): void {
    const operation = this.trail.pop()!
    this.ends.noteUnplaced(operation, this.trail.length)
    this.isPlaced[operation] = 0
    if (this.problem.required[operation]) {
      this.list.relink(this.n + operation)
      this.placedCount -= 1
    }
    this.list.relink(operation)
  }
}

/** For each optional operation, the previous optional one with an equal call, or `NONE`. */
function previousEqualCalls<State>({ calls, required }: Problem<State>): Int32Array {
  const latest = new Map<number, number>()
  const twins = new Int32Array(calls.length)
  for (let i = 0; i < calls.length; i += 1) {
    if (required[i]) continue
    twins[i] = latest.get(calls[i]!) ?? NONE
    latest.set(calls[i]!, i)
  }
  return twins
}
