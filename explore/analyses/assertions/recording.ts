/**
 * Derives a model in which one kind of failure, a failed assertion or an exception, is a step. The step keeps the user's state and
 * records the failure, so an ordinary invariant detects it, and shrinking, traces and replay need no special case. The other kind is
 * still thrown, so shrinking cannot turn one into the other.
 */
import { Record } from 'immutable'
import { callUntracked } from '../../../kernel/guards/index.js'
import {
  type AnyProtocol,
  type AnyView,
  canonicalText,
  catchModelError,
  type ErasedRole,
  markShipped,
  Transition,
  toJson,
} from '../../../kernel/index.js'
import { type RoleHandler, wrapHandlers } from '../../../kernel/internal.js'
import { type AnyMachine, anyValue } from '../../../kernel/machine/index.js'
import { watchChoices } from '../../../kernel/machine/internal.js'
import { type ErasedStep, wrapActions } from '../../../kernel/machine-adapter/internal.js'
import {
  describeFailure,
  enforceAssertions,
  FAILURE_MARKERS,
  failedAssertionOf,
  type StepFailureKind,
} from '../../../kernel/vocabulary/assertions/index.js'
import { type Past, suiteOf } from '../../../properties/internal.js'
import { FAILURE_PROPERTIES } from '../../../properties/kinds/failures/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'

export interface RecordingModel {
  readonly protocol: AnyProtocol
  /** Violated from the failing step on. */
  readonly property: AnyProperty
}

/** `start` builds the system of the original protocol, to find out whether an assertion fails in `init`. */
export function recordFailures(kind: StepFailureKind, protocol: AnyProtocol, start: () => unknown): RecordingModel {
  const { machine } = protocol.definition
  if (machine !== undefined) return recordingMachine(kind, machine)
  return recordingProtocol(kind, protocol, failedAssertionOf(catchModelError(start))?.[kind] !== undefined)
}

function catchFailure<T>(kind: StepFailureKind, call: () => T, onFailure: (description: string) => T): T {
  try {
    // Untracked, because the effects that were created before a failure are dropped.
    return callUntracked(() => enforceAssertions(call))
  } catch (error) {
    const description = describeFailure(kind, error)
    if (description === undefined) throw error
    return onFailure(description)
  }
}

/** The start of the explanation. A machine has no nodes. */
function failureText(kind: StepFailureKind, node?: string): string {
  if (kind === 'assertion') return node === undefined ? 'An assertion failed' : `An assertion of ${node} failed`
  return node === undefined ? 'An action threw' : `A handler of ${node} threw`
}

const NO_STATE = Record({})()

/**
 * The failing node sends the failure to itself. Observers are left out: they cannot influence a run, and may not expect a
 * step without its effects. If `init` fails, a node has no state, and the nodes of a role must agree, so none gets one.
 */
function recordingProtocol(kind: StepFailureKind, protocol: AnyProtocol, failsInInit: boolean): RecordingModel {
  const marker = FAILURE_MARKERS[kind]
  const record =
    (name: string, handler: RoleHandler): RoleHandler =>
    (...args) => {
      if (name === 'init' && !failsInInit) return handler(...args)
      const state = name === 'init' ? NO_STATE : args[0]
      const { self } = args.at(-1) as { readonly self: string }
      return catchFailure(
        kind,
        () => {
          const result = handler(...args)
          return name === 'init' ? state : result
        },
        (description) => {
          const message = { type: marker, description }
          return new Transition(state, [{ effect: 'send', to: self, message }])
        },
      )
    }
  const recordingRole = (role: ErasedRole): ErasedRole => {
    // A simulated program reports its own failures.
    if (role.runtime !== undefined) return role
    const { obsolete: _, symmetric: __, ...wrapped } = wrapHandlers(role, record)
    const receive = { ...wrapped.receive, [marker]: (state: unknown) => new Transition(state, []) }
    return { ...wrapped, receive, ...(failsInInit && { durable: [] }) }
  }
  const { observers: _, ...definition } = protocol.definition
  const roles = Object.entries(definition.roles).map(([name, role]) => [
    name,
    { ...role, definition: recordingRole(role.definition) },
  ])
  return {
    protocol: { ...protocol, definition: { ...definition, roles: Object.fromEntries(roles) } },
    property: protocolProperty(kind),
  }
}

function protocolProperty(kind: StepFailureKind): AnyProperty {
  const failureIn = ({ inFlight }: AnyView) => inFlight.find(({ message }) => message.type === FAILURE_MARKERS[kind])
  return {
    kind: 'always',
    name: FAILURE_PROPERTIES[kind],
    holds: (view) => failureIn(view) === undefined,
    explain: (view, past) => {
      const { from, message } = failureIn(view)!
      const step = past.since((earlier) => failureIn(earlier) !== undefined)
      const { description } = message as { readonly type: string; readonly description: string }
      return `${failureText(kind, from)} ${past.at(step)}: ${description}`
    },
  }
}

type RecordedVariables = { readonly [marker: string]: string | null }

/** An action may give a function from keys to values. It is called now, so that its failure is caught too. */
function withValuesOfKeys<Result>(result: Result, variables: object): Result {
  const entries = typeof result === 'object' && result !== null && !Array.isArray(result) ? Object.entries(result) : []
  const computed = entries.flatMap(([name, given]) => {
    const keys: unknown = typeof given === 'function' ? Reflect.get(variables, name)?.keys : undefined
    if (!Array.isArray(keys)) return []
    const values = new Map(keys.map((key) => [key, given(key)]))
    return [[name, (key: unknown) => values.get(key)]]
  })
  return computed.length === 0 ? result : { ...result, ...Object.fromEntries(computed) }
}

/** The failing action sets one more variable. */
function recordingMachine(kind: StepFailureKind, original: AnyMachine): RecordingModel {
  const marker = FAILURE_MARKERS[kind]
  const { symmetric: _, ...definition } = original.definition
  const record =
    (step: ErasedStep): ErasedStep =>
    (variables) => {
      // The step changes no variable that would show its choices. The stored state of a failed assertion has none.
      const chosen: (() => string)[] = []
      const note = (label: string, option: unknown) => chosen.push(() => `${label} = ${canonicalText(toJson(option))}`)
      const call = () => withValuesOfKeys(step(variables), variables)
      return catchFailure(kind, kind === 'exception' ? () => watchChoices(note, call) : call, (description) => ({
        [marker]:
          chosen.length === 0
            ? description
            : `${description}, after choosing ${chosen.map((text) => text()).join(', ')}`,
      }))
    }
  const machine: AnyMachine = {
    ...original,
    definition: {
      ...definition,
      variables: (config) => ({ ...definition.variables(config), [marker]: anyValue() }),
      init: (config) => [definition.init(config)].flat().map((start) => ({ ...start, [marker]: null })),
      actions: wrapActions(definition.actions, record),
    },
  }
  const holds = (variables: RecordedVariables): boolean => variables[marker] === null
  markShipped(holds)
  const explain = (variables: RecordedVariables, past: Past<RecordedVariables>): string =>
    `${failureText(kind)} ${past.at(past.since((earlier) => earlier !== undefined && !holds(earlier)))}: ${variables[marker]}`
  const { protocol, properties } = suiteOf({
    machine,
    properties: [{ kind: 'always', name: FAILURE_PROPERTIES[kind], holds, explain: explain as never }],
    file: null,
  })
  return { protocol, property: properties[0]! }
}
