/**
 * Calls the actions of another copy of a machine's source in states of the original. The two copies have their own
 * Record classes, which one table of values would refuse, so nothing is interned and the results are texts.
 */
import type { Json } from '../base/json.js'
import { pickedOutcome } from '../machine/action-call.js'
import type { Picker } from '../machine/choose.js'
import { WIDE } from '../machine/fields.js'
import type { MachineSystem } from '../machine/machine-system.js'
import { ActionOutcomes, applyWrites } from '../machine/outcomes.js'
import type { MachineState, PackedField } from '../machine/packed-field.js'
import { VariablesView } from '../machine/variables-view.js'
import { internedTextOf } from './content-text.js'

export class CopiedActions {
  readonly #outcomes: ActionOutcomes
  readonly #view: VariablesView
  /** The original's fields without a domain. In the copy, their codes are indices of `#values`. */
  readonly #wide: PackedField[]
  readonly #values: unknown[] = []

  /** Takes `copy` over: it can serve no search afterwards. */
  constructor(
    original: MachineSystem,
    private readonly copy: MachineSystem,
  ) {
    const wideFieldsOf = ({ layout }: MachineSystem): PackedField[] =>
      layout.variables.flatMap(({ fields }) => fields.filter(({ mask }) => mask === WIDE))
    this.#wide = wideFieldsOf(original)
    for (const field of wideFieldsOf(copy)) {
      field.codeOf = (value) => this.#values.push(value) - 1
      field.valueOf = (code) => this.#values[code]
    }
    this.#outcomes = new ActionOutcomes(copy.layout)
    this.#view = new VariablesView(copy.layout, copy.config)
    // In any run, `init` comes before the actions.
    copy.machine.definition.init(copy.config as never)
  }

  /** Returns all successors of a listed action, and the one that `pick` selects of a drawn action. */
  successorsBy(action: number, state: MachineState, pick: Picker): Json {
    const { step, place } = this.copy.actions[action]!
    const words = [...state]
    for (const field of this.#wide) words[field.word] = this.#values.push(field.valueOf(state[field.word]!)) - 1
    this.#view.show(words, place)
    const { outcomes } = pickedOutcome(
      {
        place,
        picks: [],
        step: () => step(this.#view.variables as never),
        pack: (result) => this.#outcomes.pack(result, place),
      },
      pick,
    )
    return outcomes.map((writes) => this.#describe(words, applyWrites(words, writes)))
  }

  /** Leaves out the values that stay equal, because a step changes few, and they may be large. */
  #describe(before: MachineState, after: MachineState): string {
    const parts: (number | string)[] = [...after]
    for (const { word } of this.#wide) {
      const textIn = (state: MachineState): string => internedTextOf(this.#values[state[word]!])
      parts[word] = after[word] === before[word] || textIn(after) === textIn(before) ? '' : textIn(after)
    }
    return parts.join(' ')
  }
}
