/** The outline source of a plain machine. */

import { isInvariant } from '../../../../kernel/base/property-kinds/index.js'
import type { MachineProperty } from '../../../../properties/kinds/index.js'
import { actionWords } from '../../../../traces/machine/index.js'
import type { MachineRowModel } from '../../../engine/machine-rows.js'
import type { States } from '../../../state-space/states.js'
import type { MachineJudge } from '../machine-judge.js'
import type { OutlineSource } from './outline.js'

interface SearchedMachine {
  readonly rows: MachineRowModel
  readonly judge: MachineJudge
  readonly properties: readonly MachineProperty<never>[]
}

export function machineOutline({ rows: { system }, judge, properties }: SearchedMachine, set: States): OutlineSource {
  const always = properties.filter(isInvariant)
  return {
    set,
    stepsFrom: (state, found) =>
      system.successors(state, (words, length) => {
        const { label } = system.actions[system.lastAction]!
        found(Array.from(words.subarray(0, length)), {
          kind: label.replace(/\(.*$/s, ''),
          full: () => actionWords(label),
        })
      }),
    fieldsOf: (state) => Object.entries(system.jsonOf(state)).map(([name, value]) => ({ name, value })),
    violatedIn: (state) => always.filter((property) => judge.answer(property, state) !== true).map(({ name }) => name),
  }
}
