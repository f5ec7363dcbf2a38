/**
 * Decides whether a state is a deadlock: nothing but a fault can change it, and some process is neither done nor allowed to wait.
 * A step that changes nothing, such as a busy wait, is no way out. One that leaves the constraint is.
 *
 * The answer is a pure function of the variables that a property receives, so searches memoise it on the fields that it reads, like
 * any invariant. It calls the actions of the system that shows the state, so a mutant is judged by its own.
 */
import { describeValue } from '../../base/describe.js'
import { ModelError } from '../../base/errors.js'
import { TooManyOutcomes } from '../../base/wide-work.js'
import type { ModelGuards } from '../../guards/model-guards.js'
import { withLocation } from '../../user-code/error-location.js'
import { callUnguarded } from '../../user-code/scope.js'
import { enforceAssertions } from '../../vocabulary/assertions/assert.js'
import type { ActionInstance } from '../actions.js'
import { ANY_CODE, type Write, writesOf } from '../assignments.js'
import { type Picker, withPicker } from '../choose.js'
import { forEachCombination } from '../combinations.js'
import type { ProcessTranslation, UnfinishedProcess } from '../erased-machine.js'
import { machineLayoutOf } from '../fields.js'
import { GuardedCalls, ImpureCall, isPurityCheckDue } from '../guarded-calls.js'
import type { AnyMachine } from '../machine.js'
import { MirroredView } from '../mirrored-view.js'
import { OUTCOMES_MAX } from '../outcomes.js'
import { firstOption, lastOption, randomPicker } from '../pickers.js'
import { generatedActionOf, isAtOtherLabel, isOutcome } from './step-action.js'

/** The parts of a `MachineSystem` that say what can happen. */
interface SystemWithProcesses {
  readonly machine: AnyMachine
  readonly config: object
  readonly actions: readonly ActionInstance[]
  readonly guards: ModelGuards
  readonly constraint: ((variables: never) => boolean) | undefined
}

/** A process that cannot go on. */
export interface WaitingProcess extends Omit<UnfinishedProcess, 'mayWait' | 'locate'> {
  readonly isAllowed: boolean
}

/** An action that chooses is drawn this often before its combinations are listed. */
const DRAWS_MAX = 32

/** Ends the listing of combinations at the first change. */
const CHANGE_FOUND = Symbol('a change was found')

// The table is global because a property may come from another copy of this module than the system.
const shared = globalThis as { [key: symbol]: WeakMap<object, DeadlockFinder> | undefined }
const KEY = Symbol.for('faultline.deadlock-finders.1')
shared[KEY] ??= new WeakMap()
const finders = shared[KEY]

/** Returns `undefined` unless `variables` show a state of a machine with processes. */
export const deadlockFinderOf = (variables: object): DeadlockFinder | undefined => finders.get(variables)

export class DeadlockFinder {
  #prepared: { readonly view: MirroredView; readonly calls: GuardedCalls } | undefined
  readonly #steps: readonly ActionInstance[]

  constructor(
    private readonly system: SystemWithProcesses,
    private readonly translation: ProcessTranslation,
  ) {
    this.#steps = system.actions.filter(({ origin }) => origin === undefined || origin.groups.length > 0)
  }

  /** Lets a property that receives `variables` find this finder. */
  serve(variables: object): void {
    finders.set(variables, this)
  }

  /** Lists the unfinished processes if the state is a deadlock, and otherwise none. */
  waitingIn(variables: object): WaitingProcess[] {
    this.#show(variables)
    return this.#findWaiting(variables)
  }

  /**
   * One test for each process, all of which hold in a deadlock. Each reads only what its own process does, so a search that memoises
   * them separately need not learn every combination of the processes' positions.
   */
  listConditions(): ((variables: object) => boolean)[] {
    const generated = this.#steps.flatMap((action) => {
      const origin = generatedActionOf(action.step)
      return origin === undefined ? [] : { action, id: origin.self }
    })
    return [...Map.groupBy(generated, ({ id }) => id).values()].map((steps) => (variables) => {
      this.#show(variables)
      return !steps.some(({ action }) => this.#changesAtOnce(action, variables, firstOption))
    })
  }

  #show(variables: object): void {
    const { machine, config, guards } = this.system
    this.#prepared ??= callUnguarded(() => {
      const view = new MirroredView(
        machineLayoutOf(machine.name, machine.definition.variables(config as never)),
        config,
      )
      return { view, calls: new GuardedCalls(view, guards) }
    })
    this.#prepared.view.mirror(variables)
  }

  #changesAtOnce(action: ActionInstance, shown: object, pick: Picker): boolean {
    // That is true of nearly all steps, and a guarded call of each would take most of a search.
    if (callUnguarded(() => isAtOtherLabel(action.step, shown))) return false
    return this.#mayChange(action, (changes) => changes(pick))
  }

  /** Most states are settled by the first action that is enabled, so the costly questions come last. */
  #findWaiting(shown: object): WaitingProcess[] {
    const choosing: ActionInstance[] = []
    for (const action of this.#steps) {
      let hasChosen = false
      const noting: Picker = (label, options) => {
        hasChosen = true
        return firstOption(label, options)
      }
      if (this.#changesAtOnce(action, shown, noting)) return []
      if (hasChosen) choosing.push(action)
    }
    if (choosing.some((action) => this.#mayChange(action, hasDrawnChange)) || !this.#isWithinConstraint()) return []
    const waiting = this.#call(this.system.machine.name, (variables) => this.translation.unfinishedIn(variables)).map(
      (each) => ({ ...each, isAllowed: this.#mayWait(each) }),
    )
    if (waiting.every(({ isAllowed }) => isAllowed)) return []
    return choosing.some((action) => this.#mayChange(action, (changes) => hasListedChange(action, changes)))
      ? []
      : waiting
  }

  /** As in TLC, a state beyond the constraint is never expanded, so nothing is claimed of its steps. */
  #isWithinConstraint(): boolean {
    const { machine, constraint } = this.system
    return constraint === undefined || this.#call(`${machine.name}: constraint`, constraint)
  }

  #mayWait({ process, step, mayWait, locate }: UnfinishedProcess): boolean {
    const place = `${this.system.machine.name}: mayWait of ${process}.${step}`
    const answer = this.#call(place, mayWait)
    if (typeof answer === 'boolean') return answer
    throw withLocation(new ModelError(place, `expected true or false, got ${describeValue(answer)}`), locate)
  }

  /**
   * `search` tries combinations of the action's choices. An action that fails, or has too many combinations, may be a way out. No proof
   * rests on that, because a search meets the same obstacle when it expands the state, and reports it.
   */
  #mayChange({ place, step }: ActionInstance, search: (changes: (pick: Picker) => boolean) => boolean): boolean {
    const { view, calls } = this.#prepared!
    const compute = (variables: never): boolean =>
      enforceAssertions(() => search((pick) => withPicker(pick, () => isChange(step(variables), view)) === true))
    try {
      return calls.checked(place, compute, [], () => isPurityCheckDue(calls.count))
    } catch (error) {
      if (error instanceof ImpureCall || !(error instanceof ModelError || error instanceof TooManyOutcomes)) throw error
      return true
    }
  }

  #call<T>(place: string, compute: (variables: never) => T): T {
    return this.#prepared!.calls.once(place, compute, [])
  }
}

function hasDrawnChange(changes: (pick: Picker) => boolean): boolean {
  const pick = randomPicker(0)
  return changes(lastOption) || Array.from({ length: DRAWS_MAX }).some(() => changes(pick))
}

function hasListedChange({ place }: ActionInstance, changes: (pick: Picker) => boolean): boolean {
  const stopAtChange = (pick: Picker): void => {
    if (changes(pick)) throw CHANGE_FOUND
  }
  try {
    forEachCombination(place, OUTCOMES_MAX, stopAtChange, stopAtChange)
    return false
  } catch (error) {
    if (error === CHANGE_FOUND) return true
    throw error
  }
}

/** A malformed result counts as a change, because the machine reports it. */
function isChange(result: unknown, view: MirroredView): boolean {
  if (result === false) return false
  const { layout, location } = view
  const writesIn = (outcome: unknown): Write[] | undefined => {
    if (!isOutcome(outcome)) return undefined
    const writes = Object.entries(outcome).map(([name, value]) => {
      const variable = layout.variables.find((each) => each.name === name)
      return variable && writesOf(variable, value, location)
    })
    return writes.every((each) => each !== undefined) ? writes.flat() : undefined
  }
  const differs = ({ field, code }: Write, i: number, all: readonly Write[]): boolean =>
    (code === ANY_CODE ? field.count > 1 : code !== view.codeOf(field)) &&
    all.findLastIndex((later) => later.field === field) === i
  // A function of the key may choose, and so disable the whole result. All of it is therefore converted first.
  return [result]
    .flat()
    .map(writesIn)
    .some((writes) => writes === undefined || writes.some(differs))
}
