/**
 * Decides which firings spend the bound on timeouts. That of an added timer is free, so that a flush or a queue works under a bound
 * that was meant for retries or elections. But a retry spends it like any other, or the search would never end.
 */
import { catchModelError } from '../base/catch-model-error.js'
import { type AddedTimer, addedRoleTimersOf, timerLabels } from '../protocol/changes/index.js'
import type { ErasedProtocol } from '../protocol/protocol.js'
import type { Reaction, Reactions } from './reactions.js'
import { STIMULUS, stimulusOf } from './stimuli.js'

export class FreeTimers {
  /** As reports and traces write them. */
  readonly names: readonly string[]
  readonly #added: readonly AddedTimer[]
  /** Whether a firing is a retry, by the id of its first reaction. */
  readonly #isRetry = new Map<number, boolean>()

  constructor(
    definition: ErasedProtocol,
    private readonly reactions: Reactions,
  ) {
    this.#added = addedRoleTimersOf(definition)
    this.names = timerLabels(definition, this.#added)
  }

  /** Whether a timer that is set in this local state fires without spending a timeout. It may call the timer's handler. */
  has(local: number, timer: number, now: number): boolean {
    if (this.#addedAs(local, timer) === undefined) return false
    const { reactions } = this
    // A handler that fails must fire, so that the failure is reported.
    const isRetry = catchModelError(() => {
      const first = reactions.alternatives(local, stimulusOf(STIMULUS.timeout, timer), now)
      const known =
        this.#isRetry.get(first) ?? reactions.idsFrom(first).every((id) => this.#retries(reactions.reaction(id), timer))
      this.#isRetry.set(first, known)
      return known
    })
    return isRetry !== true
  }

  #addedAs(local: number, timer: number): AddedTimer | undefined {
    const { cluster, locals } = this.reactions
    const [{ role }, name] = [cluster.nodes[locals.nodeOf(local)]!, cluster.timers.nameOf(timer)]
    return this.#added.find((each) => each.role === role && each.name === name)
  }

  /** Whether the reaction leaves its node's state unchanged, and sets an added timer. */
  #retries({ before, after }: Reaction, fired: number): boolean {
    const { locals, cluster } = this.reactions
    const waiting = cluster.timers.in(locals.timersOf(before)).filter((timer) => timer !== fired)
    const isSetAnew = (timer: number): boolean => {
      const added = waiting.includes(timer) ? undefined : this.#addedAs(before, timer)
      // Setting another timer that may be one of the base is no retry.
      return added !== undefined && (!added.mayBeRenamed || added === this.#addedAs(before, fired))
    }
    return locals.sameState(before, after) && cluster.timers.in(locals.timersOf(after)).some(isSetAnew)
  }
}
