/**
 * Memoized DFS for a legal total order that respects program order. A configuration consists of each process's progress
 * and each object's state.
 *
 * Read-only operations are placed as soon as they are legal, which excludes no solution. A process's last operation is
 * optional if indeterminate. Candidates are tried in invocation order, which favours orders close to real time.
 */

import { Sequences } from '../../kernel/base/integers/index.js'
import type { OperationIndex } from '../linearizability/explanation/index.js'
import { type Problem, REJECTED } from '../linearizability/search/index.js'

interface Frame {
  /** Number of operations placed on entering this frame, including eager ones. */
  readonly placed: number
  readonly candidates: readonly number[]
  next: number
}

const LONGEST_ORDERS_MAX = 4

export class SequentialSearch<State> {
  /** A few of the longest legal prefixes, without trailing indeterminate operations. */
  longest: (readonly OperationIndex[])[] = []
  readonly placed: OperationIndex[] = []
  private readonly programs: readonly (readonly OperationIndex[])[]
  private readonly reached: Int32Array
  private readonly states: number[]
  /** Undo log: a (process index, previous state) pair per placed operation. */
  private readonly before: number[] = []
  private readonly visited = new Sequences()
  private readonly entry: Int32Array
  private readonly frames: Frame[] = []
  private readonly requiredCount: number
  private requiredPlaced = 0
  private longestLength = -1

  constructor(private readonly problems: readonly Problem<State>[]) {
    const processes = new Map<number, OperationIndex[]>()
    const all = problems.flatMap(({ operations }, object) => operations.map((_, at) => ({ object, at })))
    all.sort((a, b) => this.invoked(a) - this.invoked(b))
    for (const index of all) {
      const { process } = this.operation(index)
      const program = processes.get(process)
      if (program) program.push(index)
      else processes.set(process, [index])
    }
    this.programs = [...processes.values()]
    this.reached = new Int32Array(this.programs.length)
    this.states = problems.map(({ transitions }) => transitions.initial)
    this.entry = new Int32Array(this.programs.length + problems.length)
    this.requiredCount = all.filter((index) => this.isRequired(index)).length
  }

  /** Cost in configurations, weighted by their size. */
  get cost(): number {
    const weight = this.problems.reduce((sum, { transitions }) => sum + transitions.weight, 0)
    return this.visited.size * (1 + (this.entry.length >> 5)) + weight
  }

  state(object: number): number {
    return this.states[object]!
  }

  /** @throws Interrupted from inside a step */
  run(budget: number): 'legal' | 'illegal' | 'unfinished' {
    if (this.enter()) return 'legal'
    while (this.frames.length > 0) {
      if (this.cost >= budget) return 'unfinished'
      const frame = this.frames.at(-1)!
      const program = frame.candidates[frame.next]
      if (program === undefined) {
        this.frames.pop()
        this.undo(this.frames.at(-1)?.placed ?? 0)
        continue
      }
      frame.next += 1
      const index = this.head(program)!
      const next = this.step(index)
      if (next === REJECTED || (!this.isRequired(index) && next === this.states[index.object])) continue
      this.place(program, index, next)
      if (this.enter()) return 'legal'
    }
    return 'illegal'
  }

  /**
   * Places eager operations and pushes a frame if the configuration is new. Returns `true` if the order is complete.
   */
  private enter(): boolean {
    for (let moved = true; moved;) {
      moved = false
      for (let program = 0; program < this.programs.length; program += 1) {
        for (let index = this.head(program); index && this.isEager(index); index = this.head(program)) {
          const next = this.step(index)
          if (next === REJECTED) break
          this.place(program, index, next)
          moved = true
        }
      }
    }
    if (this.requiredPlaced === this.requiredCount) return true
    this.entry.set(this.reached)
    this.entry.set(this.states, this.reached.length)
    const isNew = this.visited.add(this.entry, this.entry.length)
    if (this.visited.size % 256 === 0) this.problems[0]!.transitions.throwIfStopped()
    if (!isNew) {
      this.undo(this.frames.at(-1)?.placed ?? 0)
      return false
    }
    const open = this.programs.map((_, program) => program).filter((program) => this.head(program) !== undefined)
    open.sort((a, b) => this.invoked(this.head(a)!) - this.invoked(this.head(b)!))
    this.note(open)
    this.frames.push({ placed: this.placed.length, candidates: open, next: 0 })
    return false
  }

  private note(open: readonly number[]): void {
    const length = this.placed.length + open.filter((program) => !this.isRequired(this.head(program)!)).length
    if (length < this.longestLength) return
    if (length > this.longestLength) this.longest = []
    this.longestLength = length
    if (this.longest.length < LONGEST_ORDERS_MAX) this.longest.push([...this.placed])
  }

  private undo(length: number): void {
    while (this.placed.length > length) {
      const index = this.placed.pop()!
      this.states[index.object] = this.before.pop()!
      const program = this.before.pop()!
      this.reached[program]! -= 1
      if (this.isRequired(index)) this.requiredPlaced -= 1
    }
  }

  private place(program: number, index: OperationIndex, next: number): void {
    this.before.push(program, this.states[index.object]!)
    this.placed.push(index)
    this.states[index.object] = next
    this.reached[program]! += 1
    if (this.isRequired(index)) this.requiredPlaced += 1
  }

  private head(program: number): OperationIndex | undefined {
    return this.programs[program]![this.reached[program]!]
  }

  private step({ object, at }: OperationIndex): number {
    const { transitions, calls } = this.problems[object]!
    return transitions.step(this.states[object]!, calls[at]!)
  }

  private isEager({ object, at }: OperationIndex): boolean {
    return this.problems[object]!.eager[at]!
  }

  private isRequired({ object, at }: OperationIndex): boolean {
    return this.problems[object]!.required[at]!
  }

  private operation({ object, at }: OperationIndex) {
    return this.problems[object]!.operations[at]!
  }

  private invoked(index: OperationIndex): number {
    return this.operation(index).invoked
  }
}
