/** Calls that only look at what an action would do. Their choices, errors and failed assertions are not part of any run. */
import {
  callUnguarded,
  isOutcome,
  type NamedValues,
  type VariablesView,
  type Write,
  withPicker,
  writesOf,
} from '../../../../kernel/machine/internal.js'

/** A loop that chooses whether to go on may never end if it always gets its first option. */
const CHOICES_MAX = 1_000

export interface TrialCall<T> {
  /** Undefined if the call threw, or had no option to choose. */
  readonly result: T | undefined
  readonly hasChosen: boolean
  readonly hasThrown: boolean
}

/** Answers every choice with its first option. */
export function tryCall<T>(call: () => T): TrialCall<T> {
  let choices = 0
  return callUnguarded(() => {
    try {
      const result = withPicker(() => (++choices > CHOICES_MAX ? -1 : 0), call)
      return { result, hasChosen: choices > 0, hasThrown: false }
    } catch {
      return { result: undefined, hasChosen: choices > 0, hasThrown: true }
    }
  })
}

/** Anything malformed is left out, because the machine reports it. */
export const outcomesOf = (result: unknown): NamedValues[] => [result].flat().filter(isOutcome)

export const isDisabled = (result: unknown): boolean =>
  result === false || (Array.isArray(result) && result.length === 0)

export function writesTo({ layout, location }: VariablesView, name: string, value: unknown): readonly Write[] {
  const variable = layout.variables.find((each) => each.name === name)
  return variable === undefined ? [] : writesOf(variable, value, location)
}

/** Whether an assignment may give a variable another value. It may be a function of the key, which may choose. */
export function changesVariable(view: VariablesView, name: string, value: unknown): boolean {
  const { result, hasChosen } = tryCall(() =>
    writesTo(view, name, value).some(({ field, code }) => code !== view.codeOf(field)),
  )
  return hasChosen || result === true
}
