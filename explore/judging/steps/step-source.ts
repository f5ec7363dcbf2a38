/** What judging a step needs to know about a model. A slot is a part of a state that a view reads as a whole. */
import type { GuardScope } from '../../../kernel/guards/index.js'
import { implementationOf, type State, type System, viewOf } from '../../../kernel/index.js'
import type { MachineSystem } from '../../../kernel/machine/index.js'
import { readFieldCode, VariablesView } from '../../../kernel/machine-adapter/internal.js'
import { EVENT_TYPES, stepEventOf } from '../../../kernel/system/index.js'

export interface MovableView {
  readonly view: unknown
  show(state: State): void
}

export interface StepSource {
  readonly config: object
  /** The values that members of its events can have. */
  readonly eventNames: Readonly<Record<string, readonly string[]>>
  /** Parts of a view that are never the same object in two views, by path, each with code that compares their contents. */
  readonly collections: ReadonlyMap<string, string>
  scopeOf(property: string, isShipped: boolean): GuardScope
  createView(onRead: (slot: number) => void): MovableView
  eventOf(key: number): object
  /** Equal for two states exactly if they agree on the slot. */
  keyOf(state: State, slot: number): number
  /** Whether the slot shows that something has happened. */
  hasChanged(state: State, slot: number): boolean
}

/** The slot of all messages in flight. Observer `i` has the slot `OBSERVERS - i`. */
export const NETWORK = -1
const OBSERVERS = -2

export function clusterSource(system: System): StepSource {
  const { cluster, observers, at } = system
  const networks = new Map<string, number>()
  const keyOf = (state: State, slot: number): number => {
    if (slot >= 0) return state[slot]!
    if (slot !== NETWORK) return observers.partOf(state[at.observers]!, OBSERVERS - slot)
    const text = state
      .slice(at.network)
      .sort((a, b) => a - b)
      .join()
    if (!networks.has(text)) networks.set(text, networks.size)
    return networks.get(text)!
  }
  return {
    config: cluster.config,
    eventNames: { type: EVENT_TYPES },
    collections: new Map([
      ...Object.keys(cluster.protocol.definition.roles).map((role): [string, string] => [
        `nodes.${role}`,
        `before.nodes.${role}.every((state, i) => state.equals(after.nodes.${role}[i]))`,
      ]),
      ['inFlight', 'JSON.stringify(before.inFlight) === JSON.stringify(after.inFlight)'],
      ['history', 'before.history.length === after.history.length'],
    ]),
    scopeOf: (property, isShipped) => cluster.guards.propertyScope(property, isShipped),
    createView(onRead) {
      const shown = [...system.initial]
      const show = (state: State): void => {
        for (let i = 0; i < state.length; i++) shown[i] = state[i]!
        shown.length = state.length
      }
      return { view: viewOf(system, shown, onRead), show }
    },
    eventOf(key) {
      const event = stepEventOf(system, key)
      return implementationOf(cluster.protocol.definition)?.guardEvent(event) ?? event
    },
    keyOf,
    // An observer may record only violations, so a constant one is not suspicious.
    hasChanged: (state, slot) => slot < NETWORK || keyOf(state, slot) !== keyOf(system.initial, slot),
  }
}

/** A slot is the index of a field, and an event's key is the index of its action. */
export function machineSource(system: MachineSystem): StepSource {
  const { layout, config, guards, actions, machine } = system
  const fields = layout.variables.flatMap((variable) => variable.fields)
  const slots = new WeakMap(fields.map((field, slot) => [field, slot]))
  const spreadValues = new Map<string, number>()
  const keyOf = (state: State, slot: number): number => {
    const field = fields[slot]!
    if (field.spread === undefined) return readFieldCode(state, field)
    const { firstWord, wordCount } = field.spread
    return spreadValues.getOrInsert(
      `${state[field.word]} ${state.slice(firstWord, firstWord + wordCount)}`,
      spreadValues.size,
    )
  }
  let first: State | undefined
  const firstInitial = (): State => {
    if (first === undefined)
      system.initial((words) => {
        first ??= [...words]
      })
    return first!
  }
  return {
    config,
    eventNames: { type: ['action'], action: system.actionNames },
    collections: new Map(
      layout.variables.flatMap(({ name, kind, sets }): [string, string][] => {
        const [before, after] = [`before.${name}`, `after.${name}`]
        const sameSet = (a: string, b: string): string => `${a}.universe.every((x) => ${a}.has(x) === ${b}.has(x))`
        if (kind === 'subset-of') return [[name, sameSet(before, after)]]
        if (kind !== 'each') return []
        const [a, b] = [`${before}.get(key)`, `${after}.get(key)`]
        return [[name, `${before}.keys.every((key) => ${sets === undefined ? `${a} === ${b}` : sameSet(a, b)})`]]
      }),
    ),
    scopeOf: (property, isShipped) => guards.propertyScope(property, isShipped),
    createView(onRead) {
      const view = new VariablesView(layout, config, (field) => onRead(slots.get(field)!))
      return { view: view.variables, show: (state) => view.show(state, machine.name) }
    },
    eventOf: (key) => ({ type: 'action', action: actions[key]!.action, parameters: actions[key]!.parameters }),
    keyOf,
    hasChanged: (state, slot) => keyOf(state, slot) !== keyOf(firstInitial(), slot),
  }
}
