/** Tells the engine where each message stands in an inbox, and when it can be delivered, lost, dropped or duplicated. */
import { EVENT, KINDS } from '../../../kernel/base/events/index.js'
import { eventOf } from '../../../kernel/index.js'
import { isExempt } from '../../../kernel/internal.js'
import { type Engine, NEVER_EXPLORED, NO_NUMBER } from '../engine.js'
import type { Environment } from './environment.js'

export class Envelopes {
  readonly #isRegistered: boolean[] = []

  constructor(
    readonly engine: Engine,
    readonly environment: Environment,
  ) {}

  rankOf(envelope: number): number {
    const { cluster, messages } = this.environment.system
    return cluster.fifo ? messages.linkOf(envelope) : envelope
  }

  /** Registers a message's rank and event gates with the engine, once. */
  register(envelope: number): void {
    if (this.#isRegistered[envelope]) return
    this.#isRegistered[envelope] = true
    const { environment } = this
    const { messages, budget } = environment.system
    const { wasm } = this.engine
    const isFollowed = environment.mayHappen(eventOf(EVENT.deliver, envelope))
    const reach = isFollowed ? environment.reach(messages.linkOf(envelope)) : NEVER_EXPLORED
    const delivery = environment.withAges(reach, `deliver ${envelope}`, (ages, word) =>
      ages.isExpired(word, envelope) ? NO_NUMBER : ages.afterRemoval(word, envelope),
    )
    const loss = environment.withAges(this.#gateOf(EVENT.lose, envelope), `lose ${envelope}`, (ages, word) =>
      ages.afterRemoval(word, envelope),
    )
    const duplication = this.#gateOf(EVENT.duplicate, envelope)
    wasm.registerEnvelope(envelope, this.rankOf(envelope), delivery, loss, duplication)
    if (budget.unsent.limit > 0) {
      const drop = environment.withAges(this.#gateOf(EVENT.drop, envelope), `drop ${envelope}`, (ages, word) =>
        ages.afterDrop(word, envelope),
      )
      wasm.registerDrop(envelope, drop, messages.senderOf(envelope), this.#whileDown())
    }
    if (environment.system.ages !== undefined)
      wasm.registerCopies(envelope, this.#copyChange(envelope, true), this.#copyChange(envelope, false))
  }

  /** Returns the change by which a duplicate gets its age. Its two positions share a gate, which therefore cannot do that. */
  #copyChange(envelope: number, isAdjacent: boolean): number {
    return this.environment.withAges(NO_NUMBER, `copy ${envelope} ${isAdjacent}`, (ages, word) =>
      ages.afterDuplicate(word, envelope, isAdjacent),
    )
  }

  #gateOf(fault: number, envelope: number): number {
    const { environment } = this
    const { system } = environment
    const { spends } = KINDS[fault]!
    const isExplored =
      spends.every((name) => system.budget[name].limit > 0) &&
      environment.mayHappen(eventOf(fault, envelope)) &&
      !isExempt(system, fault, envelope)
    return isExplored ? environment.spend(spends) : NEVER_EXPLORED
  }

  /** Returns a gate on a local state that is open while the node is down. */
  #whileDown(): number {
    const { system, changes, locals } = this.environment
    return changes.idOf('down', (local) => (system.locals.isUp(locals.localOf(local)) ? NO_NUMBER : local))
  }
}
