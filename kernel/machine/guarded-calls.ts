/** Calls the functions of a machine on a state: under the guards, with their reads recorded, and sometimes twice. */
import { describeNonBoolean } from '../base/describe.js'
import { ModelError } from '../base/errors.js'
import { isShipped } from '../base/shipped.js'
import { TooManyOutcomes } from '../base/wide-work.js'
import type { ModelGuards } from '../guards/model-guards.js'
import { runGuarded } from '../guards/run-guarded.js'
import { toModelError } from './definition-errors.js'
import type { MachineState, PackedField } from './packed-field.js'
import type { VariablesView } from './variables-view.js'

/** The result of a function of the variables, and the fields that it read, in order. */
export interface AnswerWithReads<T> {
  readonly answer: T
  readonly read: readonly PackedField[]
}

/** Purity check: the first `PURITY_CHECK_FIRST` calls of each function are repeated, and then one in `PURITY_CHECK_INTERVAL`. */
const PURITY_CHECK_FIRST = 100
const PURITY_CHECK_INTERVAL = 16

/** `calls` counts the calls of one function. */
export const isPurityCheckDue = (calls: number): boolean =>
  calls <= PURITY_CHECK_FIRST || calls % PURITY_CHECK_INTERVAL === 0

/** Two calls in equal states disagreed. Whether that happens again depends on how often the function is called. */
export class ImpureCall extends ModelError {}

export const impurityError = (location: string) =>
  new ImpureCall(location, 'it is impure: in equal states it read different variables, or gave different results')

export class GuardedCalls {
  /** Number of calls, excluding the repeats for the purity check. */
  count = 0

  constructor(
    readonly view: VariablesView,
    private readonly guards: ModelGuards,
  ) {}

  /** If `isRepeated` accepts the answer, a second call must read the same fields, and give an answer that `isSame`. */
  checked<T>(
    location: string,
    compute: (variables: never) => T,
    state: MachineState,
    isRepeated: (answer: T) => boolean,
    isSame: (first: T, second: T) => boolean = (first, second) => first === second,
  ): T {
    const { view } = this
    this.count++
    let answer: T
    let growth: number
    // A call that makes further members known would read differently if it were repeated.
    do {
      growth = this.#growth()
      answer = this.once(location, compute, state)
    } while (growth !== this.#growth())
    if (!isRepeated(answer)) return answer
    const read = [...view.read]
    const second = this.once(location, compute, state)
    const hasSameReads = read.length === view.read.length && read.every((field, i) => field === view.read[i])
    if (!isSame(answer, second) || !hasSameReads) throw impurityError(location)
    return answer
  }

  #growth(): number {
    let sum = 0
    for (const spread of this.view.layout.spreads) sum += spread.growth
    return sum
  }

  once<T>(location: string, compute: (variables: never) => T, state: MachineState): T {
    this.view.show(state, location)
    try {
      const scope = this.guards.scopeOf(location)
      // Slips are looked for only in code that the user can edit.
      if (isShipped(compute)) scope.slips = undefined
      const answer = runGuarded(scope, compute, [this.view.variables]) as T
      if (!scope.isProperty || typeof answer === 'boolean') return answer
      // The cause makes it a violation, as for a property that throws.
      throw new ModelError(location, describeNonBoolean(answer), { cause: new TypeError('not a boolean') })
    } catch (error) {
      throw error instanceof TooManyOutcomes ? error : toModelError(error, location)
    }
  }
}
