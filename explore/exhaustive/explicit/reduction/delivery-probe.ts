/** Finds out whether delivering a dropped message would have an effect, without filling the kernel's memo tables. */

import { is } from 'immutable'
import type { GuardScope } from '../../../../kernel/guards/index.js'
import { catchModelError, ModelError, protocolName, type System, Transition } from '../../../../kernel/index.js'
import { isStoppedObserver } from '../../../../kernel/internal.js'
import { callOnce, type Handler } from '../../../../kernel/system/index.js'

const NO_EFFECTS: readonly never[] = Object.freeze([])

export class DeliveryProbe {
  readonly #observers: readonly { readonly observe: Handler }[]
  readonly #scope: GuardScope

  constructor(readonly system: System) {
    this.#scope = system.cluster.guards.scopeOf(
      `${protocolName(system.cluster.protocol)}: delivery of an obsolete message`,
    )
    this.#observers = Object.values(system.cluster.protocol.definition.observers ?? {})
  }

  /** Describes the effect on the receiver; `undefined` if there is none. */
  effectOn(local: number, envelope: number, now: number): string | undefined {
    const { cluster, locals, messages, obsolete } = this.system
    const { definition, context } = cluster.nodes[locals.nodeOf(local)]!
    const state = locals.stateOf(local)
    const handler = definition.receive?.[messages.typeOf(envelope)]
    cluster.clock?.reader.show(now)
    const outcome =
      handler &&
      catchModelError(() => callOnce(this.#scope, handler, [state, messages.receivedForm(envelope), context]))
    if (outcome instanceof Transition && outcome.state === state && outcome.effects.length === 0) return undefined
    const effect = catchModelError(() => obsolete.effectOf(local, envelope, now))
    return effect instanceof ModelError ? `fails (${effect.message})` : effect
  }

  /** The envelopes whose delivery changes observer `index`, given that the receiver ignores them. */
  noticedBy(index: number, observers: number, local: number, envelopes: readonly number[]): number[] {
    const { cluster, locals, messages } = this.system
    const { id, role } = cluster.nodes[locals.nodeOf(local)]!
    const state = locals.stateOf(local)
    const before = this.system.observers.valueOf(observers, index)
    if (isStoppedObserver(before)) return []
    const noticed: number[] = []
    for (const envelope of envelopes) {
      let isMessageRead = false
      const event = {
        type: 'receive',
        get message() {
          isMessageRead = true
          return messages.receivedForm(envelope)
        },
      }
      const observation = {
        node: id,
        role,
        event,
        before: state,
        after: state,
        sent: NO_EFFECTS,
        completed: NO_EFFECTS,
      }
      const after = catchModelError(() => callOnce(this.#scope, this.#observers[index]!.observe, [before, observation]))
      if (!is(before, after)) noticed.push(envelope)
      // An observer that does not read the message gives the same result for all envelopes.
      else if (!isMessageRead) break
    }
    return noticed
  }
}
