/** A brute-force oracle for the progress of generated exchanges. */
import type { AnyProtocol } from '../../kernel/index.js'
import { Reference } from '../reference/implementation.js'
import { canonical, type ReferenceState, written } from '../reference/state.js'
import { type ExchangeShape, isGood, type Peer } from './exchanges.js'

/** `open`: the states are infinite, and those within the oracle's limits lack the goal. */
type Reach = 'found' | 'closed' | 'open'

const IN_FLIGHT_MAX = 5
const TICKS_MAX = 7

export class ProgressOracle {
  readonly #reference: Reference
  /** The states within the budgets, or `undefined` if they exceed `statesMax`. */
  readonly states: readonly ReferenceState[] | undefined

  constructor(
    readonly shape: ExchangeShape,
    protocol: AnyProtocol,
    readonly statesMax: number,
  ) {
    this.#reference = new Reference(protocol)
    this.states = this.#reachable(() => true)
  }

  holds = ({ nodes }: ReferenceState): boolean =>
    isGood(
      this.shape,
      Object.values(nodes).map(({ state }) => state),
    )

  /** Nothing is in flight, nothing will restart, and timers change nothing but timers. */
  isQuiescent = (state: ReferenceState): boolean => {
    const isDown = Object.values(state.nodes).some(({ up }) => !up)
    if (state.flight.length > 0 || (isDown && 'restart' in this.shape.faults)) return false
    const contentOf = ({ nodes, flight }: ReferenceState) =>
      written([Object.values(nodes).map((node) => node.state), flight])
    return this.reach(state, (later) => contentOf(later) !== contentOf(state), { ticksMax: Infinity }) === 'closed'
  }

  /** The states that are reached before the property has held. */
  pendingStates(): readonly ReferenceState[] {
    return this.#reachable((state) => !this.holds(state))!
  }

  /** Searches the fault-free continuation, with unlimited timeouts and, by default, recoveries. */
  reach(
    start: ReferenceState,
    isGoal: (state: ReferenceState) => boolean,
    { ticksMax = TICKS_MAX, recoveries = Infinity } = {},
  ): Reach {
    const budgets = { timeout: Infinity, heal: recoveries, restart: 'restart' in this.shape.faults ? recoveries : 0 }
    const found = new Map([['', { ...start, budgets } as ReferenceState]])
    let result: Reach = 'closed'
    for (const state of found.values()) {
      if (isGoal(state)) return 'found'
      const ticks = Object.values(state.nodes).reduce((sum, node) => sum + (node.state as Peer).ticks, 0)
      if (state.flight.length > IN_FLIGHT_MAX || ticks > ticksMax || found.size > this.statesMax) result = 'open'
      else for (const later of this.#reference.successors(state)) found.set(this.#keyOf(later), later)
    }
    return result
  }

  #reachable(isKept: (state: ReferenceState) => boolean): ReferenceState[] | undefined {
    const { initial } = this.#reference
    const found = new Map(isKept(initial) ? [[this.#keyOf(initial), initial]] : [])
    for (const state of found.values()) {
      if (found.size > this.statesMax) return undefined
      for (const later of this.#reference.successors(state).filter(isKept)) found.set(this.#keyOf(later), later)
    }
    return [...found.values()]
  }

  #keyOf(state: ReferenceState): string {
    return canonical(state, this.shape.order === 'fifo')
  }
}
