/** Labelled transitions of a plain machine. Each action instance is one label. */
import { actionWords } from '../../../traces/machine/index.js'
import type { MachineJudge } from '../machine-judge.js'
import type { FairModel, Steps } from './steps.js'

export function fairMachine(judge: MachineJudge): FairModel {
  const { system } = judge
  const names = system.actions.map(({ label }) => label.replace(/\(.*$/s, ''))
  const labels = system.actions.map(({ label }, i) => ({
    kinds: [...new Set([names[i]!, label, actionWords(label)])],
    isBounded: false,
  }))
  const steps: Steps = {
    labels,
    equivalence: null,
    of: (state, visitor) =>
      system.successors(state, (words, length) => visitor.step(system.lastAction, words, length, system.lastAction, 0)),
  }
  return {
    name: system.machine.name,
    fairness: { weak: names },
    undecidable: system.constraint && "the machine's constraint hides steps that liveness may depend on",
    fairnessFlaw: ({ weak = [], strong = [] }) => {
      const unknown = [...weak, ...strong].find((kind) => !labels.some(({ kinds }) => kinds.includes(kind)))
      return unknown && `expected fairness of actions (${[...new Set(names)].join(', ')}), got ${unknown}`
    },
    stepsUnder: () => steps,
    predicate: (name, holds) => {
      const property = { name, holds }
      return (state) => judge.answer(property, state)
    },
  }
}
