/**
 * The lines of a machine's script. An action is named as a whole, such as `Prepare`, or by an instance, such as `Prepare(rm1)`.
 * The name of a process or a block stands for any of its steps.
 */

import { canonicalText, EVENT, eventOf, operandOf, type State, type System, toJson } from '../../kernel/index.js'
import type { MachineSystem } from '../../kernel/machine/index.js'
import {
  type ActionInstance,
  type ActionMessage,
  hasSelfLoop,
  machineOf,
  packedStateOf,
} from '../../kernel/machine-adapter/internal.js'
import {
  type EventPattern,
  expectName,
  type LineError,
  type LineObstacle,
  type ScriptDialect,
  type StepFilter,
} from './dialect.js'
import { matchesPattern } from './patterns.js'
import { enabledIn } from './steps.js'

const FIELDS = ['type', 'action', 'parameters']

export class MachineDialect implements ScriptDialect {
  readonly limit: LineObstacle | undefined
  readonly #plain: MachineSystem

  constructor(private readonly system: System) {
    this.#plain = machineOf(system).system
    if (this.#plain.constraint !== undefined)
      this.limit = { text: "no way was found within the machine's constraint, which may hide one", doubt: 'limit' }
  }

  eventFilter(pattern: EventPattern, refuse: LineError): StepFilter {
    const { type = 'action', action, parameters } = pattern
    if (type !== 'action') throw refuse(`expected { action } in a line of a machine, got the type ${String(type)}`)
    for (const field of Object.keys(pattern)) expectName('a field of an action', field, FIELDS, refuse)
    const named = this.#instancesOf(action, refuse)
    const instances = named.filter((each) => parameters === undefined || matchesPattern(parameters, each.parameters))
    if (instances.length === 0 && named.length > 0) {
      expectName(`an instance of ${action}`, this.patternText(pattern), labelsOf(named), refuse)
      throw refuse(`expected the parameters of ${this.patternText(pattern)}, got values of other types`)
    }
    return this.#filterOf(instances)
  }

  flowFilter(among: readonly string[] | undefined, refuse: LineError): StepFilter {
    return this.#filterOf(among?.flatMap((name) => this.#instancesOf(name, refuse)) ?? this.#plain.actions)
  }

  #instancesOf(name: unknown, refuse: LineError): ActionInstance[] {
    const { actions, actionNames } = this.#plain
    const steps = actions.filter(({ origin }) => origin?.groups.includes(name as string))
    if (steps.length > 0) return steps
    const isLabel = typeof name === 'string' && name.includes('(') && !actionNames.includes(name)
    expectName('an action', name, isLabel ? labelsOf(actions) : actionNames, refuse)
    return actions.filter(({ action, label }) => name === (isLabel ? label : action))
  }

  #filterOf(instances: readonly ActionInstance[]): StepFilter {
    const labels = new Set(labelsOf(instances))
    return { allowsEvent: (_, event) => labels.has(this.#messageOf(event).label) }
  }

  idleEvents(state: State): number[] {
    const { system } = this
    const packed = packedStateOf(system, state)
    const enabled = new Set(enabledIn(system, state).map((event) => this.#messageOf(event).label))
    // All outcomes of an action that is not enabled are known.
    const loops = this.#plain.actions.filter(
      ({ label }, action) => !enabled.has(label) && hasSelfLoop(this.#plain, action, packed),
    )
    const labels = new Set(labelsOf(loops))
    const events = system.inFlight(state).map((envelope) => eventOf(EVENT.deliver, envelope))
    return events.filter((event) => labels.has(this.#messageOf(event).label))
  }

  pendingTimers(): string[] {
    return []
  }

  /** Every action is always in flight. */
  keyOf(state: State): string {
    return String(state[0])
  }

  findObstacle(): undefined {
    return undefined
  }

  patternText({ action, parameters }: EventPattern): string {
    if (parameters === undefined) return String(action)
    const texts = [parameters].flat().map((each) => (typeof each === 'string' ? each : canonicalText(toJson(each))))
    return `${action}(${texts.join(', ')})`
  }

  stepText(_: State, event: number): string {
    return this.#messageOf(event).label
  }

  briefTexts(state: State, events: readonly number[]): string[] {
    return events.map((event) => this.stepText(state, event))
  }

  isSimilar({ action }: EventPattern, event: number): boolean {
    return String(action).split('(')[0] === this.#messageOf(event).type
  }

  #messageOf(event: number): ActionMessage {
    return this.system.messages.bodyOf(operandOf(event)) as ActionMessage
  }
}

const labelsOf = (instances: readonly ActionInstance[]): string[] => instances.map(({ label }) => label)
