/** A state of a protocol, with the values in it as its handlers and observers returned them. */

import { Map as ImmutableMap } from 'immutable'
import { separateRepeats } from '../../kernel/guards/index.js'
import { type AnyView, type NodeId, type State, type System, viewOf } from '../../kernel/index.js'
import { defineInspection, observerTable, type Transition } from '../../kernel/internal.js'
import type { ValueForm } from './direct-model.js'

interface ReturnedValues {
  readonly nodes: readonly unknown[]
  readonly observers: readonly unknown[]
  /** By envelope. Equal messages on one link have the form of the last. */
  readonly messages: ImmutableMap<number, object>
}

const idsBySystem = new WeakMap<System, AnyView['ids']>()

export class ClusterValues {
  readonly #views = new Map<ValueForm, AnyView>()

  constructor(
    readonly system: System,
    readonly stored: State,
    readonly returned: ReturnedValues = { nodes: [], observers: [], messages: ImmutableMap() },
  ) {}

  with(returned: Partial<ReturnedValues>, stored = this.stored): ClusterValues {
    return new ClusterValues(this.system, stored, { ...this.returned, ...returned })
  }

  withTransition(node: number, { state, effects }: Transition<unknown>): ClusterValues {
    const nodes = [...this.returned.nodes]
    nodes[node] = state
    let { messages } = this.returned
    for (const effect of effects)
      if (effect.effect === 'send') messages = messages.set(this.#envelopeOf(node, effect), effect.message)
    return this.with({ nodes, messages })
  }

  node(node: number, form: ValueForm): unknown {
    const { cluster, locals } = this.system
    return form(cluster.nodes[node]!.role, this.returned.nodes[node], locals.stateOf(this.stored[node]!))
  }

  observer(index: number, form: ValueForm): unknown {
    const { observers, at } = this.system
    const stored = observers.valueOf(this.stored[at.observers]!, index)
    return form(`observers.${observers.names[index]}`, this.returned.observers[index], stored)
  }

  /** No handler has returned a forged message. */
  message(envelope: number, form: ValueForm): object {
    const stored = this.system.messages.bodyOf(envelope)
    return form('message', this.returned.messages.get(envelope) ?? stored, stored) as object
  }

  received(envelope: number, form: ValueForm): object {
    const { cluster, messages } = this.system
    return { ...this.message(envelope, form), from: cluster.nodes[messages.senderOf(envelope)]!.id }
  }

  view(form: ValueForm): AnyView {
    if (!this.#views.has(form)) this.#views.set(form, this.#createView(form))
    return this.#views.get(form)!
  }

  #createView(form: ValueForm): AnyView {
    const { system, stored } = this
    const ids = idsBySystem.getOrInsertComputed(system, () => viewOf(system, stored).ids)
    const stateOf = (id: NodeId): unknown => this.node(this.#indexOf(id), form)
    const nodes = {}
    defineInspection(nodes, () => ['', { ...nodes }])
    // As in searches, each read gives a new array, in which `a === b` means the same element.
    for (const [role, own] of Object.entries(ids))
      Object.defineProperty(nodes, role, { enumerable: true, get: () => separateRepeats(own.map(stateOf)) })
    const observers = system.observers.names.map((_, index) => this.observer(index, form))
    let entries: readonly object[] | undefined
    const listInFlight = (): object[] => {
      entries ??= viewOf(system, stored).inFlight.map((entry) => ({
        ...entry,
        message: this.message(this.#envelopeOf(this.#indexOf(entry.from), entry), form),
      }))
      return [...entries]
    }
    return {
      ids,
      config: system.cluster.config,
      time: system.timeAt(stored),
      isUp: (id: NodeId) => system.isUp(stored, this.#indexOf(id)),
      nodes,
      stateOf,
      observers: observerTable(system.observers.names, (index) => observers[index]),
      get inFlight() {
        return listInFlight()
      },
      get history() {
        return separateRepeats(system.histories.eventsOf(stored[system.at.history]!))
      },
    } as unknown as AnyView
  }

  #indexOf(id: string): number {
    return this.system.cluster.nodes.findIndex((node) => node.id === id)
  }

  #envelopeOf(from: number, { to, message }: { readonly to: string; readonly message: unknown }): number {
    return this.system.messages.envelopeOf(from, this.#indexOf(to), message, this.system.cluster.guards.model)
  }
}
