/** The steps of a machine, for a log. Its constraint is lifted, and a step that changes nothing may match a line. */

import {
  type AnyProtocol,
  canonicalText,
  catchModelError,
  EVENT,
  eventOf,
  type State,
  System,
  toJson,
} from '../../kernel/index.js'
import type { MachineSystem } from '../../kernel/machine/index.js'
import {
  Combinations,
  isOptionList,
  type Options,
  type Picker,
  variableToJson,
  withPicker,
} from '../../kernel/machine/internal.js'
import {
  type ActionMessage,
  type DrawnOutcome,
  machineOf,
  packedStateOf,
  protocolOf,
  START,
} from '../../kernel/machine-adapter/internal.js'
import { shortValueWords } from '../../traces/render/index.js'
import { expectKnownName, type Line, lineError, type StepFields } from './lines.js'
import {
  failedStepText,
  type Kernel,
  type LogSpace,
  type MatchState,
  type Miss,
  type Move,
  type NextLines,
  type PathEntry,
  type Replay,
  type SearchTurn,
  type SpaceSettings,
} from './space.js'
import { agrees, fromJson, hasValue, type LineDifference } from './values.js'

export interface MachineSettings extends SpaceSettings {
  readonly start: { readonly state?: object } | undefined
}

interface MachineStep {
  readonly action: number
  /** Absent unless the action chooses. */
  readonly picks: DrawnOutcome['picks'] | undefined
}

/** The most combinations of options that are tried for one action, where a line does not fix them. */
const COMBINATIONS_MAX = 10_000
const MISSES_MAX = 100

export class MachineSpace implements LogSpace<MachineStep> {
  readonly system: System
  readonly initial: MatchState[] = []
  readonly start: State
  readonly absent: readonly string[]
  blindSpot: string | undefined
  readonly #machine: MachineSystem
  readonly #instances = new Map<string, readonly number[]>()
  /** By sequence, the actions that run freely once it has ended. */
  readonly #actionsOf: readonly ReadonlySet<number>[]
  readonly #absentActions: readonly number[]
  /** The labels of the choices that any action has made so far. */
  readonly #labels = new Set<string>()

  constructor(
    protocol: AnyProtocol,
    private readonly settings: MachineSettings,
    sequences: readonly (readonly Line[])[],
  ) {
    const { config, start, unlogged } = settings
    const machine = protocol.definition.machine!
    const { constraint: _, ...definition } = machine.definition
    for (const name in start) expectKnownName('start', 'a part of the start', name, ['state'])
    const init = (given: never) =>
      [definition.init(given)].flat().map((values) => ({ ...(values as object), ...start?.state }))
    const lifted = { ...machine, definition: { ...definition, ...(start && { init }) } }
    this.system = new System(protocolOf(lifted), config === undefined ? {} : { config })
    this.start = start === undefined ? this.system.origin : [...this.system.origin]
    this.#machine = machineOf(this.system).system
    this.#machine.initial((words) => void this.initial.push(Array.from(words)))
    const names = this.#machine.layout.variables.map(({ name }) => name)
    const named = this.#withProcesses(new Set(unlogged.map((pattern) => this.#named(pattern, 'unlogged'))))
    for (const line of sequences.flat())
      for (const name in line.fields.state) expectKnownName(line, 'a variable', name, names)
    this.#actionsOf = sequences.map((lines) =>
      this.#withProcesses(new Set(lines.map((line) => this.#named(line.fields, line)))),
    )
    const isAbsent = (i: number): boolean =>
      this.#processOf(i) !== undefined && ![named, ...this.#actionsOf].some((actions) => actions.has(i))
    this.#absentActions = settings.complete ? [] : [...this.#machine.actions.keys()].filter(isAbsent)
    this.absent = [...new Set(this.#absentActions.map((i) => this.#processOf(i)!))]
  }

  #named({ action, parameters }: StepFields, where: Line | string): readonly number[] {
    const key = parameters === undefined ? `${action}` : canonicalText([action ?? null, toJson(parameters)])
    return this.#instances.getOrInsertComputed(key, () => {
      const { actions } = this.#machine
      const namesOf = (i: number): string[] => [actions[i]!.action, ...(actions[i]!.origin?.groups ?? [])]
      if (action !== undefined)
        expectKnownName(where, 'an action', action, [...new Set(actions.flatMap((_, i) => namesOf(i)))])
      const named = [...actions.keys()].filter((i) => action === undefined || namesOf(i).includes(action))
      const instances = named.filter((i) => parameters === undefined || agrees(parameters, actions[i]!.parameters))
      if (instances.length > 0) return instances
      const got = JSON.stringify(parameters)
      throw lineError(
        where,
        `expected parameters as in ${actions[named[0]!]!.label}, got ${got}; is the configuration large enough?`,
      )
    })
  }

  /** Names the process of an action, if it has one. Its id is the first parameter, if it has several. */
  #processOf(i: number): string | undefined {
    const { actions, translation } = this.#machine
    const { action, origin, parameters } = actions[i]!
    const process = origin && translation!.processes.find(({ name }) => action.startsWith(`${name}.`))
    return process && process.ids.length > 1
      ? `${process.name}(${canonicalText(toJson(parameters[0]))})`
      : process?.name
  }

  /** A file that has one step of a process speaks for the whole process. */
  #withProcesses(named: ReadonlySet<readonly number[]>): Set<number> {
    const { actions } = this.#machine
    const ownerOf = (i: number): string => this.#processOf(i) ?? actions[i]!.label
    const owners = new Set([...named].flat().map(ownerOf))
    return new Set(actions.keys().filter((i) => owners.has(ownerOf(i))))
  }

  namesEvent({ fields: { action, choices } }: Line): boolean {
    const isProcess = this.#machine.translation?.processes.some(({ name }) => name === action)
    return (action !== undefined && !isProcess) || hasValue(choices)
  }

  /** With `isLenient`, a choice that is missing or whose logged option is not on offer does not rule a step out. */
  *#moves(
    before: MatchState,
    actions: Iterable<number>,
    choices: StepFields['choices'] = {},
    isLenient = false,
  ): Generator<Move<MachineStep>> {
    const labels = isLenient ? [] : Object.keys(choices)
    for (const action of actions) {
      const combinations = new Combinations()
      const pick = (label: string, options: Options): number => {
        this.#labels.add(label)
        if (!Object.hasOwn(choices, label)) return combinations.pick(label, options)
        const index = indexOfOption(choices[label], options)
        return index < 0 && isLenient ? combinations.pick(label, options) : index
      }
      do {
        if (combinations.passed === COMBINATIONS_MAX) {
          this.blindSpot ??= `${this.#machine.actions[action]!.label} has too many outcomes to try; give the options that it takes as choices`
          break
        }
        const moves = catchModelError(() => this.#outcomes(before, action, pick))
        // The search may only have guessed the step, so it goes on without it.
        if (moves instanceof Error) this.blindSpot ??= failedStepText(moves)
        else yield* moves.filter(({ step }) => labels.every((name) => step.picks?.some(({ label }) => label === name)))
      } while (combinations.advance())
    }
  }

  #outcomes(before: MatchState, action: number, pick: Picker): Move<MachineStep>[] {
    const draw = this.#machine.draw(action, before, pick)
    if (draw !== undefined)
      return draw.next === undefined ? [] : [{ state: draw.next, step: { action, picks: draw.picks } }]
    const moves: Move<MachineStep>[] = []
    const step = { action, picks: undefined }
    this.#machine.successorsBy(action, before, (words) => void moves.push({ state: Array.from(words), step }))
    return moves
  }

  #fits(state: MatchState, { state: logged }: StepFields, found?: LineDifference[]): boolean {
    if (logged === undefined) return true
    const shown = this.#machine.layout.variables.filter(({ name }) => name in logged)
    return agrees(
      logged,
      Object.fromEntries(shown.map((each) => [each.name, fromJson(variableToJson(state, each))])),
      'state',
      found,
    )
  }

  matches(state: MatchState, line: Line): Iterable<Move<MachineStep>> {
    const { fields } = line
    return this.#moves(state, this.#named(fields, line), fields.choices).filter((move) =>
      this.#fits(move.state, fields),
    )
  }

  /** All steps share the variables, so none can wait. */
  turn(state: MatchState, heads: NextLines, sequences: readonly number[]): SearchTurn<MachineStep> {
    return { sequences, unlogged: () => this.#unlogged(state, heads, sequences) }
  }

  *#unlogged(state: MatchState, heads: NextLines, open: readonly number[]): Generator<Move<MachineStep>> {
    for (const pattern of this.settings.unlogged)
      yield* this.#moves(state, this.#named(pattern, 'unlogged'), pattern.choices)
    if (this.settings.complete) return
    if (this.settings.freesAbsent) yield* this.#moves(state, this.#absentActions)
    const ended = this.#actionsOf.filter((_, i) => heads[i] === undefined).flatMap((actions) => [...actions])
    yield* this.#moves(
      state,
      ended.filter((action) => !open.some((i) => this.#actionsOf[i]!.has(action))),
    )
  }

  misses(before: MatchState, line: Line): Miss[] {
    const [{ fields }, named] = [line, this.#named(line.fields, line)]
    const { choices = {} } = fields
    const fixed = this.#moves(before, named, choices).take(MISSES_MAX).toArray()
    const blindSpot = this.blindSpot
    const moves = fixed.length > 0 ? fixed : this.#moves(before, named, choices, true).take(MISSES_MAX).toArray()
    this.blindSpot = blindSpot
    // Labels are not declared. One is misspelt if no step has had it, and this step has a choice that the line leaves open.
    if (moves.some(({ step }) => step.picks?.some(({ label }) => !Object.hasOwn(choices, label))))
      for (const label in choices) expectKnownName(line, 'the label of a choice', label, [...this.#labels])
    return moves.map(({ state, step: { action, picks = [] } }) => {
      const differences = Object.entries(choices).flatMap(([label, logged]): LineDifference[] => {
        const options = picks.find((pick) => pick.label === label)?.options
        if (options !== undefined && indexOfOption(logged, options) >= 0) return []
        const note = options ? `the model allows ${optionsText(options)}` : 'the model makes no such choice here'
        return [{ path: `choices.${label}`, logged, model: undefined, note }]
      })
      if (differences.length === 0) this.#fits(state, fields, differences)
      return { step: this.#machine.actions[action]!.label, differences }
    })
  }

  obstacle(path: readonly PathEntry<MachineStep>[], line: Line): string | undefined {
    const [{ actions }, { state }, named] = [this.#machine, path.at(-1)!, this.#named(line.fields, line)]
    if (!this.#moves(state, named, line.fields.choices, true).next().done) return undefined
    const isEnabled = (action: number): boolean => !this.#moves(state, [action]).next().done
    const other = named.find(isEnabled)
    if (other !== undefined) return `${actions[other]!.label} is enabled, but not with these choices.`
    const enabled = [...new Set([...actions.keys()].filter(isEnabled).map((i) => actions[i]!.action))]
    const { label, step } = actions[named[0]!]!
    const read = catchModelError(() =>
      withPicker(
        () => 0,
        () => this.#machine.readBy(step as never, state),
      ),
    )
    if (read instanceof Error) return undefined
    const because = read === undefined ? '' : ` where ${shortValueWords(read, 160)}`
    return `${label} is not enabled${because}. Enabled: ${enabled.join(', ') || 'nothing'}.`
  }

  kindOf({ action }: MachineStep): string {
    return this.#machine.actions[action]!.action
  }

  replay(path: readonly PathEntry<MachineStep>[]): Replay {
    const { system } = this
    const labelOf = (envelope: number): string => (system.messages.bodyOf(envelope) as ActionMessage).label
    const envelopes = new Map(system.inFlight(system.origin).map((envelope) => [labelOf(envelope), envelope]))
    const follow = (index: number, kernel: Kernel): boolean => {
      const { state, step } = path[index]!
      const isReached = (after: State): boolean =>
        packedStateOf(system, after)?.every((word, i) => word === state[i]) === true
      // The kernel has no event for a step that changes nothing.
      if (isReached(kernel.state)) return true
      const envelope = envelopes.get(step === undefined ? START : this.#machine.actions[step.action]!.label)!
      const event = eventOf(EVENT.deliver, envelope)
      const drawn = step?.picks && system.native!.withPicks(kernel.state[0]!, envelope, step.picks)
      const alternatives =
        drawn === undefined ? Array(system.alternativeCount(kernel.state, event)).keys() : [drawn].values()
      const alternative = alternatives.find((each) => isReached(system.successor(kernel.state, event, each)))
      return alternative !== undefined && kernel.take({ event, alternative })
    }
    return { follow, withoutUnused: (state) => state, hasLostResponse: false }
  }
}

function optionsText(options: Options): string {
  if (isOptionList(options))
    return `${options.length > 1 ? 'one of' : 'only'} ${shortValueWords(toJson(options.length > 1 ? options : options[0]), 70)}`
  return options.length > 1 ? `${options.first} to ${options.first + options.length - 1}` : `only ${options.first}`
}

/** Returns -1 if the option is not on offer, which disables the action. */
function indexOfOption(logged: unknown, options: Options): number {
  if (isOptionList(options)) return options.findIndex((option) => agrees(logged, option))
  const index = Number.isInteger(logged) ? (logged as number) - options.first : -1
  return index >= 0 && index < options.length ? index : -1
}
