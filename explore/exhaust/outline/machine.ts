/** The outline source of a plain machine. */

import { actionWords } from '../../../traces/machine/index.js'
import type { MachineInstance } from '../../model/machine-instance.js'
import type { States } from '../states.js'
import type { OutlineSource } from './outline.js'

export function machineOutline({ rows: { system }, judge, properties }: MachineInstance, set: States): OutlineSource {
  const always = properties.filter(({ kind }) => kind === 'always')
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
