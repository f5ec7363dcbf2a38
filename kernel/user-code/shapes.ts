/** What is known about the members of each kind of value that a property can read. */

/**
 * - `fixed`: an object of the kernel, whose only other members are `optional`.
 * - `config`, `setting`: a configuration, and an object inside it.
 * - `message`: a message, whose fields depend on its type.
 * - `data`: any other plain object or array of the model.
 * - `list`: an array of the kernel, or one that the property derived.
 * - `collection`: an Immutable collection.
 * - `row`, `hash`: a Map in a server's `data`, whose keys are fixed, or come and go.
 */
export type ShapeKind = 'fixed' | 'config' | 'setting' | 'message' | 'data' | 'list' | 'collection' | 'row' | 'hash'

export interface Shape {
  readonly kind: ShapeKind
  /** Names the value in messages. */
  readonly noun: string
  readonly optional?: readonly string[]
  /** Shapes of the members that have their own. */
  readonly members?: Readonly<Record<string, Shape>>
  /** Shape of the other members and of the elements. Default: this one. */
  readonly rest?: Shape
  /** The value is the user's own object, and not a copy, so code may compare it with a constant by identity. */
  readonly hasIdentity?: boolean
  /** The array may hold one object for several equal elements. */
  readonly hasRepeats?: boolean
}

export const DATA: Shape = { kind: 'data', noun: 'an object' }
export const DOMAIN_VALUE: Shape = { ...DATA, noun: "a variable's value", hasIdentity: true }
export const LIST: Shape = { kind: 'list', noun: 'an array', rest: DATA }
export const DOMAIN_VALUES: Shape = { ...LIST, rest: DOMAIN_VALUE }
export const COLLECTION: Shape = { kind: 'collection', noun: 'an Immutable collection' }
export const WATCH_RESULTS: Shape = { kind: 'row', noun: "the server's data" }
export const ROW: Shape = { kind: 'row', noun: 'a row' }
export const HASH: Shape = { kind: 'hash', noun: 'a hash' }

export const CONFIG: Shape = {
  kind: 'config',
  noun: 'config',
  rest: { kind: 'setting', noun: 'an object in config', hasIdentity: true },
}

const listOf = (noun: string, rest: Shape): Shape => ({ kind: 'list', noun, rest })
const fixed = (noun: string, optional: string[] = [], members: Record<string, Shape> = {}): Shape => ({
  kind: 'fixed',
  noun,
  optional,
  members,
  rest: DATA,
})

export const VIEW = fixed('the view')
export const OBSERVERS = fixed('observers')
export const NODES = fixed('nodes')
export const IDS: Shape = { ...fixed('ids'), rest: LIST }
export const roleShape = (role: string): Shape => ({ ...listOf(`the array nodes.${role}`, DATA), hasRepeats: true })

const message: Shape = { kind: 'message', noun: 'a message', rest: DATA }
export const IN_FLIGHT = listOf('the array inFlight', fixed('an entry of inFlight', [], { message }))
export const HISTORY: Shape = {
  ...listOf('the array history', fixed('a history event', ['key', 'value', 'error', 'time', 'node', 'final'])),
  hasRepeats: true,
}
export const OBSERVATION = fixed('the observation', [], {
  event: fixed('the event', ['message', 'timer', 'operation'], { message }),
  sent: listOf('the array sent', fixed('an entry of sent', [], { message })),
  completed: listOf('the array completed', fixed('an entry of completed', ['value'])),
})

const EVENT_MEMBERS = ['node', 'from', 'to', 'message', 'timer', 'client', 'operation', 'unsynced', 'by', 'groups']
export const STEP_EVENT = fixed('the event', [...EVENT_MEMBERS, 'bridge', 'oneWay'], { message })

/** Whether the language or Immutable looks for this member on any object, so that a read of it is no slip. */
export const isRoutineName = (name: string): boolean => /^(@@|__|(toJSON|hashCode|equals|then)$)/.test(name)
