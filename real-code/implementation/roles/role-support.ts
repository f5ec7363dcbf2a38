/** What hosted and compared roles share: events for the adapter, the model's initial state, and notes on assumptions. */

import type { RecordOf } from 'immutable'
import {
  callUntracked,
  guardState,
  makeWarning,
  type SourceLocation,
  type WarningCode,
} from '../../../kernel/guards/index.js'
import { type ErasedRole, type Json, ModelError, Transition, toJson } from '../../../kernel/index.js'
import { findLostPart, lostByToJson } from '../../../kernel/value/index.js'
import type { HostContext, HostEvent, ImplementationHost } from '../events/host.js'
import type { AdapterAction, AdapterReply } from '../wire.js'
import type { ModelWords } from './model-words.js'
import type { ModelFields } from './node-state.js'

export interface RoleSetting {
  readonly name: string
  readonly model: ErasedRole
  readonly host: ImplementationHost
  /** The roles that implementations run. */
  readonly realRoles: readonly string[]
  readonly assumes: readonly string[]
  /** For a kit: the scenarios that its check does not cover. */
  readonly leavesOut?: readonly string[] | undefined
  readonly words: ModelWords
  /** The place to which notes refer. */
  readonly location: SourceLocation
}

export type ModelTimer = string | { readonly type: string }

export interface ClientOperation {
  readonly id: string
  readonly f: string
  readonly client?: string
}

export const invokeInput = ({ client: _, ...operation }: ClientOperation): HostEvent => ({
  kind: `invoke ${operation.f}`,
  fields: `"type":"invoke","operation":${JSON.stringify(toJson(operation))}`,
})

export const receiveInput = (type: string, from: string, messageText: string): HostEvent => ({
  kind: `receive ${type}`,
  fields: `"type":"receive","from":${JSON.stringify(from)},"message":${messageText}`,
})

export function timeoutInput(timer: ModelTimer): HostEvent {
  const { type, ...data } =
    typeof timer === 'string' ? { type: timer } : (toJson(timer) as { type: string; [field: string]: Json })
  const rest = typeof timer === 'string' ? '' : `,"data":${JSON.stringify(data)}`
  return { kind: `timeout ${type}`, fields: `"type":"timeout","timer":${JSON.stringify(type)}${rest}` }
}

export const actionInput = (action: AdapterAction): HostEvent => ({
  kind: 'action',
  fields: `"type":"action",${JSON.stringify(typeof action === 'string' ? { label: action } : action).slice(1, -1)}`,
})

export const tableOf = <T>(names: readonly string[], entry: (name: string) => T): Record<string, T> =>
  Object.fromEntries(names.map((name) => [name, entry(name)]))

/** Runs the model's `init`, whose effects the caller may discard. */
export function modelStart(model: ErasedRole, context: HostContext): Transition<RecordOf<ModelFields>> {
  return callUntracked(() => {
    const result = model.init(context as never)
    const given = model.addFields?.(result) ?? result
    return given instanceof Transition ? given : new Transition(given, [])
  })
}

/** Reports a mistake in a role's options. */
export function refuseMapping({ name }: RoleSetting, problem: string): never {
  guardState.scope?.refuse(problem, undefined)
  throw new ModelError(name, problem)
}

/** Converts what the function `option` of a mapping has returned, and refuses what that would lose. */
export function mappedJson(role: RoleSetting, option: string, value: unknown): Json {
  const loss = findLostPart(value, 'its result', lostByToJson)
  return loss === undefined
    ? toJson(value)
    : refuseMapping(role, `expected ${role.name}.${option} to return plain data, but ${loss}`)
}

const noted = new WeakMap<object, Set<string>>()

/** Adds a note or a warning to the result of the current check, once for each subject. */
function note(
  { name, location }: RoleSetting,
  code: WarningCode,
  subject: string,
  message: () => string,
  topic?: string,
): void {
  const diagnostics = guardState.scope?.diagnostics
  if (diagnostics === undefined) return
  if (!noted.has(diagnostics)) noted.set(diagnostics, new Set())
  const subjects = noted.get(diagnostics)!
  if (subjects.size < subjects.add(`${name} ${subject}`).size)
    diagnostics.warn({ ...makeWarning(code, message(), location), ...(topic !== undefined && { topic }) })
}

/** `specific` has the clauses that apply only to this kind of role. */
export function noteAssumptions(role: RoleSetting, specific: readonly string[] = []): void {
  const general = [
    'the adapter reports every message, write and exception',
    'each event is one atomic step, with no crash inside it',
    'its random numbers come from its seed (a proof covers one stream of them, and a few others are sampled)',
    ...(role.host.hasClock
      ? []
      : ['it does not depend on elapsed time, except through timers (the protocol has no clock)']),
    ...(role.model.reliable ? ['its nodes never crash, pause or degrade (the role is reliable in the model)'] : []),
    ...specific,
  ]
  const message = () => `the result for role ${role.name} assumes that ${[...general, ...role.assumes].join('; ')}`
  // What the user has declared stays visible.
  note(role, 'adapter-assumptions', 'general', message, role.assumes.length === 0 ? 'the adapter' : undefined)
  if (role.leavesOut) note(role, 'adapter-assumptions', 'gaps', () => `not checked: ${role.leavesOut!.join('; ')}`)
}

const FOREIGN_MESSAGE = 'untranslated message'
const translationFact = (type: string): string => `translated message ${type}`

export function noteTranslatedMessage(type: string): void {
  guardState.scope?.diagnostics.facts.add(translationFact(type))
}

export const isTranslated = (type: string, facts: readonly string[]): boolean =>
  !facts.includes(FOREIGN_MESSAGE) || facts.includes(translationFact(type))

export function noteForeignMessage(role: RoleSetting): void {
  guardState.scope?.diagnostics.facts.add(FOREIGN_MESSAGE)
  const message = () =>
    `for properties and observers, the messages that ${role.name}.messages.toModel does not translate keep their real types`
  note(role, 'adapter-assumptions', 'messages', message)
}

export function noteUnpairedMessage(role: RoleSetting): void {
  const message = () =>
    `role ${role.name} sends messages that the model does not send; they count as lost, so their effect is not checked`
  note(role, 'adapter-assumptions', 'unpaired', message)
}

export function noteReply(role: RoleSetting, { fingerprint, exception }: AdapterReply): void {
  if (fingerprint !== undefined)
    note(
      role,
      'adapter-assumptions',
      'fingerprint',
      () =>
        `states of role ${role.name} with equal fingerprints are merged; that they behave alike is spot-checked, not proved`,
    )
  // The built-in property may not be among those selected.
  if (exception !== undefined)
    note(
      role,
      'stopped-node',
      'exception',
      () =>
        `a node of role ${role.name} raised an exception; other properties are not checked on what it would do afterwards`,
    )
}
