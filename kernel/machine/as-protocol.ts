/**
 * Adapts a machine to a protocol of one node, so that every protocol tool also works on machines. The node holds the
 * machine's state. Each action instance is a message that is always in flight, and is delivered only if it changes the
 * state.
 */
import { Record } from 'immutable'
import { ModelError } from '../errors.js'
import type { ScheduledEvent } from '../event.js'
import { guardState } from '../guards/scope.js'
import type { ModelKind } from '../model-kind.js'
import type { AnyProtocol } from '../protocol.js'
import { ALTERNATIVES_MAX } from '../system/calls.js'
import type { State } from '../system/layout.js'
import type { System } from '../system/system.js'
import type { Json } from '../value/json.js'
import { Choice, type ErasedEffect, Transition } from '../vocabulary.js'
import { actionsOf } from './actions.js'
import { toModelError } from './definition-errors.js'
import type { AnyMachine } from './machine.js'
import { type MachineState, MachineSystem, type MachineTrace } from './machine-system.js'
import { StateTexts } from './state-text.js'
import { createVariables, VariablesView } from './variables-view.js'

export const MACHINE_NODE = 'machine'

export const ACTION_PREFIX = `${MACHINE_NODE}.receive.`

/** The pseudo-action that chooses an initial state. The parentheses keep it apart from real action names. */
export const START = '(start)'

export interface ActionMessage {
  readonly type: string
  /** The action with its arguments, as in `Prepare(rm1)`. */
  readonly label: string
}

/** Size of the successor cache, in states. The kernel queries a state's successors one action at a time. */
const CACHED_STATES_MAX = 100_000

const protocols = new WeakMap<AnyMachine, AnyProtocol>()

/** Returns the machine's protocol. The result is cached per machine. */
export function protocolOf(machine: AnyMachine): AnyProtocol {
  const known = protocols.get(machine)
  if (known !== undefined) return known
  const { name, source, definition } = machine
  const role = {
    init: ({ config }: { readonly config: object }) => runningMachineFor(machine, config).start(),
    // Listing the actions runs user code, so it is deferred until they are needed.
    get receive() {
      const react = (node: NodeState, message: ActionMessage, { config }: { readonly config: object }) =>
        runningMachineFor(machine, config).react(node, message)
      const names = Object.values(definition.configs).flatMap((config) => Object.keys(actionsOf(machine, config)))
      return Object.fromEntries([START, ...names].map((action) => [action, react]))
    },
  }
  const protocol: AnyProtocol = {
    name,
    variant: null,
    definition: {
      name,
      ...(source === null ? {} : { source }),
      machine,
      modelKind: MACHINE_KIND,
      runningMachine: (config) => runningMachineFor(machine, config),
      roles: { [MACHINE_NODE]: { definition: role } },
      configs: definition.configs,
      cluster: () => ({ [MACHINE_NODE]: 1 }),
      workload: () => [],
      network: { delivery: 'repeated', ignored: 'kept' },
    },
  }
  protocols.set(machine, protocol)
  return protocol
}

const running = new WeakMap<AnyMachine, WeakMap<object, RunningMachine>>()

/** Returns the cached instance of a machine in a configuration. Throws `ModelError` if the machine is inconsistent. */
export function runningMachineFor(machine: AnyMachine, config: object): RunningMachine {
  const known = running.get(machine) ?? new WeakMap<object, RunningMachine>()
  running.set(machine, known)
  const made = known.get(config) ?? new RunningMachine(new MachineSystem(machine, { config }))
  known.set(config, made)
  return made
}

/** The machine's state as a string, which is cheap to compare; null until an initial state is chosen. */
interface NodeState {
  readonly state: string | null
}
const NodeState = Record<{ state: string | null }>({ state: null })

type ActionResults = ReadonlyMap<string, Transition<NodeState> | Choice<NodeState>>

const NO_ACTION_RESULTS: ActionResults = new Map()

/** A machine in one configuration, behind the handler interface of a node. */
export class RunningMachine {
  readonly #texts: StateTexts
  readonly #reader: Reader
  readonly #actionResults = new Map<string, ActionResults>()
  #cachedStates = 0
  #initialResults = NO_ACTION_RESULTS

  constructor(readonly system: MachineSystem) {
    this.#texts = new StateTexts(system.layout)
    this.#reader = new Reader(system)
  }

  /** Starts with all actions in flight. If there are several initial states, the first step chooses one. */
  start(): Transition<NodeState> {
    const initial: string[] = []
    this.system.initial((words, length) => void initial.push(this.#texts.textOf(words, length)))
    const actions = new Map(this.system.actions.map(({ action, label }) => [label, action]))
    const sends = [...actions].map(([label, type]) => sendToMachine({ type, label }))
    if (initial.length === 1) return new Transition(NodeState({ state: initial[0]! }), sends)
    this.#initialResults = new Map([[START, this.#toAnyOf(initial, START)]])
    return new Transition(NodeState(), [sendToMachine({ type: START, label: START }), ...sends])
  }

  react(node: NodeState, { label }: ActionMessage): Transition<NodeState> | Choice<NodeState> {
    const moves = node.state === null ? this.#initialResults : this.#resultsFrom(node.state)
    return moves.get(label) ?? new Transition(node, [])
  }

  #toAnyOf(states: readonly string[], label: string): Transition<NodeState> | Choice<NodeState> {
    if (states.length > ALTERNATIVES_MAX) {
      const [what, hint] = label === START ? ['initial', ''] : ['next', 'write the choice as forSome(values, …), or ']
      throw new ModelError(
        `${this.system.machine.name}: ${label}`,
        `expected at most ${ALTERNATIVES_MAX} ${what} states to choose from, got ${states.length}; ${hint}search the machine: exhaust takes any number`,
      )
    }
    const transitions = states.map((state) => new Transition(NodeState({ state }), []))
    return states.length === 1 ? transitions[0]! : new Choice(transitions.map((next, i) => [String(i + 1), next]))
  }

  /** Evaluates a function of the variables. Returns `undefined` before an initial state is chosen. */
  evaluate<T>({ state }: NodeState, compute: (variables: never) => T): T | undefined {
    if (state === null) return undefined
    try {
      return compute(this.#reader.at(this.#texts.stateOf(state)) as never)
    } catch (error) {
      // A key or element outside its domain is a mistake in the model, unlike an exception, which is a violation.
      const { scope } = guardState
      if (error instanceof ModelError && scope !== undefined) scope.failure ??= toModelError(error, scope.place)
      throw error
    }
  }

  /** Returns a view of the variables that stays valid, or `undefined` before an initial state is chosen. */
  variablesOf({ state }: NodeState): object | undefined {
    return state === null ? undefined : new Reader(this.system, this.#reader.read).at(this.#texts.stateOf(state))
  }

  /** Returns the names of the variables that `judge` reads, in any state. */
  readIn(judge: () => unknown): readonly string[] {
    this.#reader.read.clear()
    judge()
    return [...this.#reader.read]
  }

  /** Expects the initial state to have been chosen. */
  stateOf({ state }: NodeState): MachineState {
    return this.#texts.stateOf(state!).slice()
  }

  /** Returns the variables by name, as JSON. */
  jsonOf({ state }: NodeState): { readonly [variable: string]: Json } {
    if (state !== null) return this.system.jsonOf(this.#texts.stateOf(state))
    return Object.fromEntries(this.system.layout.variables.map(({ name }) => [name, null]))
  }

  /** Omits the actions that can only stutter, and duplicate successors of the same action. */
  #resultsFrom(source: string): ActionResults {
    const known = this.#actionResults.get(source)
    if (known !== undefined) return known
    const { system } = this
    const found = new Map<string, Set<string>>()
    system.successors(this.#texts.stateOf(source), (words, length) => {
      const target = this.#texts.textOf(words, length)
      const { label } = system.actions[system.lastAction]!
      const others = found.get(label)
      if (others === undefined) found.set(label, new Set([target]))
      else others.add(target)
    })
    for (const [label, states] of found) if (states.size === 1 && states.has(source)) found.delete(label)
    const moves = new Map([...found].map(([label, states]) => [label, this.#toAnyOf([...states], label)]))
    if (this.#cachedStates >= CACHED_STATES_MAX) {
      this.#actionResults.clear()
      this.#cachedStates = 0
    }
    this.#actionResults.set(source, moves)
    this.#cachedStates++
    for (const states of found.values()) this.#cachedStates += states.size
    return moves
  }
}

/** A reusable view of the variables that records which ones are read. */
class Reader {
  readonly #variables: object
  readonly #view: VariablesView

  constructor(
    readonly system: MachineSystem,
    readonly read = new Set<string>(),
  ) {
    const { layout, config } = system
    this.#view = new VariablesView(layout, config)
    this.#variables = createVariables(config)
    const valueOf = (name: string): unknown => {
      read.add(name)
      return Reflect.get(this.#view.variables, name)
    }
    for (const { name } of layout.variables)
      Object.defineProperty(this.#variables, name, { enumerable: true, get: () => valueOf(name) })
  }

  at(state: MachineState): object {
    this.#view.show(state, guardState.scope?.place ?? this.system.machine.name)
    return this.#variables
  }
}

export const hasInitialState = ({ locals }: System, state: State): boolean =>
  (locals.stateOf(state[0]!) as NodeState).state !== null

export const MACHINE_KIND: ModelKind = {
  terms: {
    kind: 'machine',
    model: 'machine',
    step: 'action',
    handlers: 'actions',
    ran: 'happened',
    hadEffect: 'changed anything',
    runEnds: { rest: 'ended where no action changes anything', depth: 'reached the depth limit' },
    noStep: 'no action changes anything in the initial state',
    unchanged: () => 'no variable ever changed',
  },
  hasFaults: false,
  hasNetwork: false,
  hasVariants: false,
  labelsAlternatives: false,
  recordsWholeStates: true,
  exposesView: false,
  traceTag: { machine: true },
  declaredModel: ({ definition }) => definition.machine!,
  setupSteps: (system) => (hasInitialState(system, system.initial) ? 0 : 1),
  localJson: (system, local) => machineOf(system).jsonOf(system.locals.stateOf(local) as NodeState),
  variables: (system) => machineOf(system).system.layout.variables.map(({ name }) => name),
  blame(error, run) {
    const machine = machineOf(run.system)
    const path = run.states
      .filter((state) => hasInitialState(run.system, state))
      .map((state) => machine.stateOf(run.system.locals.stateOf(state[0]!) as NodeState))
    const own = unwrapActionError(error) as ModelError
    // All actions are evaluated at once, so the event that met the error need not be the one at fault.
    own.schedule = run.schedule()
    return machine.system.blame(own, path)
  },
  functions({ definition }, config) {
    const { init, actions } = definition.machine!.definition
    const bodies = Object.entries(actions(config as never)).map(
      ([name, action]) => [ACTION_PREFIX + name, typeof action === 'function' ? action : action.body] as const,
    )
    return new Map([[`${MACHINE_NODE}.init`, init], [ACTION_PREFIX + START, init], ...bodies])
  },
}

/** Returns the machine that a system runs. Expects the system of an adapter. */
export const machineOf = ({ cluster: { protocol, config } }: System): RunningMachine =>
  protocol.definition.runningMachine!(config)

/** Unwraps the error of an action from that of the adapter's node. Other errors are returned unchanged. */
export const unwrapActionError = (error: unknown): unknown =>
  error instanceof ModelError && error.place.includes(`: ${MACHINE_NODE}.`) && error.cause instanceof ModelError
    ? error.cause
    : error

/** Returns the events of the adapter that take these steps. */
export const scheduleOfSteps = (steps: MachineTrace): ScheduledEvent[] =>
  steps.flatMap(({ action: label }) =>
    label === null
      ? []
      : {
          type: 'deliver',
          from: MACHINE_NODE,
          to: MACHINE_NODE,
          message: { type: label.replace(/\(.*$/s, ''), label },
        },
  )

const sendToMachine = (message: ActionMessage): ErasedEffect => ({ effect: 'send', to: MACHINE_NODE, message })
