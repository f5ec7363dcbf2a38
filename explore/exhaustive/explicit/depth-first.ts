/**
 * Depth-first search. It visits exactly the states of a breadth-first search and reaches deep violations earlier, but
 * its counterexamples are not shortest. The frontier is a stack of two integers per state.
 *
 * Under a depth limit, a state is expanded again whenever a shorter path to it is found. The limit therefore has the
 * same meaning as in breadth-first search: all states within that many steps, and no others.
 */

import { Int32Vector } from '../../../kernel/base/integers/index.js'
import { isLiveness } from '../../../properties/kinds/index.js'
import type { RowModel } from '../../engine/rows.js'
import { FoundStates, type States } from '../../state-space/states.js'
import type { Expansions } from './audit.js'
import type { RangeJudge, SearchCutoff, SearchLimits, SearchState } from './breadth-first.js'

/** States popped between two checks for a stop request. */
const POLL_INTERVAL = 1024

const UNSEEN = -1

export type SearchOrder = 'breadth-first' | 'depth-first'

/** Rejects liveness in a bounded depth-first search, which does not record which states are fully expanded. */
export function orderFlaw(
  properties: readonly { readonly name: string; readonly kind: string }[],
  order: SearchOrder | undefined,
  limits: SearchLimits,
): string | undefined {
  const isCut = limits.depth !== undefined || limits.states !== undefined
  const name = properties.find(isLiveness)?.name
  return order === 'depth-first' && isCut && name !== undefined
    ? `expected no bound on depth or states for a depth-first search that checks liveness ('${name}'), got one`
    : undefined
}

/** Stores parents explicitly, because the engine's parent encoding assumes breadth-first order. */
class DepthFirstStates extends FoundStates {
  readonly parents = new Int32Vector()

  override parentOf(index: number): number {
    return this.parents.at(index)
  }
}

export class DepthFirst implements SearchState {
  readonly set: States
  /** State count by the length of the discovery path; under a depth limit, of the shortest path. */
  readonly levels: number[] = []
  judged = 0
  cut: SearchCutoff | undefined
  /** Number of states without successors. In breadth-first search the engine counts these. */
  deadEnds = 0
  branchingMax = 0
  readonly #parents: Int32Vector
  /** The frontier, as pairs of state index and path length. */
  readonly #stack = new Int32Vector()
  /** Shortest known path length per state. Kept only under a depth limit. */
  readonly #depths: Int32Vector | undefined
  /** Path length at each state's last visit, or `UNSEEN`. Kept only under a depth limit. */
  readonly #visitedDepths: Int32Vector | undefined
  #initial = 0
  #repeatedExpansions = 0

  constructor(
    readonly model: RowModel,
    readonly limits: SearchLimits = {},
  ) {
    const states = new DepthFirstStates(model)
    this.set = states
    this.#parents = states.parents
    const isBounded = limits.depth !== undefined
    this.#depths = isBounded ? new Int32Vector() : undefined
    this.#visitedDepths = isBounded ? new Int32Vector() : undefined
  }

  get generated(): number {
    return this.#initial + this.model.engine.wasm.steps()
  }

  get expanded(): number {
    return this.judged
  }

  /** `undefined` at the state limit, where the result claims nothing about successors. */
  get expansions(): Expansions | undefined {
    if (this.cut?.by === 'states') return undefined
    const depthMax = this.limits.depth ?? Infinity
    return {
      due: this.set.size - (this.levels[depthMax] ?? 0),
      counted: (this.model.engine.wasm.expansions() - this.#repeatedExpansions) >>> 0,
      end: this.set.size,
      isDue: (state) => this.#depths === undefined || this.#depths.at(state) < depthMax,
    }
  }

  /** Length of the longest path, in steps. */
  get depth(): number {
    return this.levels.length - 1
  }

  /**
   * Expands states until the stack is empty, a limit is hit, `judge` ends the search, or `poll` returns a reason to
   * stop. Throws `ModelError` if a handler fails.
   */
  run(judge: RangeJudge = (_, to) => to, poll: () => string | undefined = () => undefined): SearchState {
    const { set, limits } = this
    const { engine } = this.model
    const stack = this.#stack
    const depthMax = limits.depth ?? Infinity
    this.model.initial(() => {
      this.#initial++
      this.#discover(engine.wasm.add(), -1, 0)
    })
    reversePairs(stack, 0)
    for (let taken = 0; stack.length > 0; taken++) {
      if (taken % POLL_INTERVAL === 0) {
        const reason = poll()
        if (reason !== undefined) {
          this.cut = { by: 'stop', reason }
          break
        }
      }
      const path = stack.pop()
      const index = stack.pop()
      if (this.#depths !== undefined && this.#depths.at(index) < path) continue // a shorter path was found since
      const before = this.#recordVisit(index, path)
      if (before === UNSEEN && judge(index, index + 1) === index) break
      if (path >= depthMax) continue
      if (set.size >= (limits.states ?? Infinity)) this.cut = { by: 'states' }
      else {
        const outDegree = this.#expand(index, path)
        if (before !== UNSEEN && before < depthMax) this.#repeatedExpansions++
        else if (outDegree === 0) this.deadEnds++
      }
    }
    if (this.cut === undefined && this.depth >= depthMax) this.cut = { by: 'depth' }
    return this
  }

  /** Counts the state at this depth. Returns the depth of its previous visit, or `UNSEEN`. */
  #recordVisit(index: number, path: number): number {
    const before = this.#visitedDepths?.at(index) ?? UNSEEN
    while (this.levels.length <= path) this.levels.push(0)
    this.levels[path]!++
    this.#visitedDepths?.set(index, path)
    if (before === UNSEEN) this.judged++
    else {
      this.levels[before]!--
      while (this.levels.at(-1) === 0) this.levels.pop()
    }
    return before
  }

  /** Pushes a state's successors and returns its out-degree. */
  #expand(index: number, path: number): number {
    const from = this.#stack.length
    const successors = this.model.engine.successors(index)
    this.branchingMax = Math.max(this.branchingMax, successors.length)
    for (const successor of successors) this.#discover(successor, index, path + 1)
    // Pop the successors in event order.
    reversePairs(this.#stack, from)
    return successors.length
  }

  #discover(index: number, parent: number, path: number): void {
    const isNew = index === this.#parents.length
    if (isNew) {
      this.#parents.push(parent)
      this.#depths?.push(path)
      this.#visitedDepths?.push(UNSEEN)
    } else {
      if (this.#depths === undefined || this.#depths.at(index) <= path) return
      this.#depths.set(index, path)
      this.#parents.set(index, parent)
    }
    this.#stack.push(index)
    this.#stack.push(path)
  }
}

/** Reverses the order of the pairs from `start` on, keeping each pair intact. */
function reversePairs({ values, length }: Int32Vector, start: number): void {
  for (let low = start, high = length - 2; low < high; low += 2, high -= 2) {
    const [a, b] = [values[low]!, values[low + 1]!]
    values[low] = values[high]!
    values[low + 1] = values[high + 1]!
    values[high] = a
    values[high + 1] = b
  }
}
