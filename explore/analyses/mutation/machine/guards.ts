/**
 * Weakens the guard of an action without its source. Where the action is disabled, it is shown the same state with one other
 * value, and is taken if that enables it. A value that the action itself assigns is never replaced: it is typically a program
 * counter or a bound, and the action would compute the new value from the false one.
 */
import {
  type ErasedStep,
  type PackedField,
  VariablesView,
  viewBehind,
  type Write,
} from '../../../../kernel/machine/internal.js'
import { changesVariable, isDisabled, outcomesOf, tryCall, writesTo } from './trial-calls.js'

/** Only the first values of a larger domain are tried. */
const VALUES_MAX = 32
/** A loop over the variables may never end in a state that cannot be reached. */
const READS_MAX = 100_000

/** Shows the state of another view, except for one field. That view records the reads, so results are memoised correctly. */
class AlteredView extends VariablesView {
  #altered: Write | undefined
  #reads = 0

  constructor(private readonly real: VariablesView) {
    super(real.layout, real.config)
  }

  override get location(): string {
    return this.real.location
  }

  alter(write: Write | undefined): void {
    this.#altered = write
    this.#reads = 0
    this.read.length = 0
  }

  override codeOf(field: PackedField): number {
    if (++this.#reads > READS_MAX) throw new RangeError('the changed action does not return')
    if (!this.read.includes(field)) this.read.push(field)
    return field === this.#altered?.field ? this.#altered.code : this.real.codeOf(field)
  }
}

const alteredViews = new WeakMap<VariablesView, AlteredView>()

const alteredViewOf = (view: VariablesView): AlteredView =>
  alteredViews.getOrInsertComputed(view, () => new AlteredView(view))

/** Returns the fields that the action reads if it is disabled before it has made a choice, and otherwise none. */
function blockingFields(step: ErasedStep, view: VariablesView): PackedField[] {
  const shown = alteredViewOf(view)
  shown.alter(undefined)
  const { result, hasChosen, hasThrown } = tryCall(() => step(shown.variables as never))
  return !hasChosen && !hasThrown && (result === undefined || isDisabled(result)) ? [...shown.read] : []
}

function isEnabledBy(write: Write, step: ErasedStep, view: VariablesView): boolean {
  const shown = alteredViewOf(view)
  shown.alter(write)
  const { result } = tryCall(() => {
    const assignments = outcomesOf(step(shown.variables as never)).flatMap((outcome) => Object.entries(outcome))
    const writes = assignments.flatMap(([name, value]) => writesTo(view, name, value))
    if (writes.some(({ field }) => field === write.field)) return false
    return assignments.some(([name, value]) => changesVariable(view, name, value))
  })
  return result === true
}

/** Returns the first other value of one of the fields that enables the action. Only a declared domain has known values. */
function findEnablingWrite(step: ErasedStep, view: VariablesView, fields: readonly PackedField[]): Write | undefined {
  for (const field of fields.filter(({ count }) => count !== Infinity))
    for (let code = 0; code < Math.min(field.count, VALUES_MAX); code++)
      if (code !== view.codeOf(field) && isEnabledBy({ field, code }, step, view)) return { field, code }
  return undefined
}

/** For each variable that alone keeps the action disabled, returns a value that enables it. `only` selects one variable. */
export function enablingWrites(
  step: ErasedStep,
  view: VariablesView,
  only?: string,
): { readonly variable: string; readonly write: Write }[] {
  const blocking = blockingFields(step, view)
  return view.layout.variables.flatMap(({ name, fields }) => {
    const own = (only ?? name) === name ? blocking.filter((field) => fields.includes(field)) : []
    const write = findEnablingWrite(step, view, own)
    return write === undefined ? [] : [{ variable: name, write }]
  })
}

export const withUncheckedVariable =
  (step: ErasedStep, variable: string): ErasedStep =>
  (variables: object) => {
    const view = viewBehind(variables)
    const [found] = enablingWrites(step, view, variable)
    if (found === undefined) return step(variables as never)
    const shown = alteredViewOf(view)
    shown.alter(found.write)
    return step(shown.variables as never)
  }
