/** Labelled transitions of a plain machine. */

import { actionFairnessLabel, machineFairness } from '../../liveness/graph/labels.js'
import type { FairModel, LabelledSteps } from '../../liveness/graph/steps.js'
import type { MachineJudge } from '../explicit/machine-judge.js'

export function fairMachine(judge: MachineJudge): FairModel {
  const { system } = judge
  const fairness = machineFairness(system)
  const labels = system.actions.map(actionFairnessLabel)
  // `forSome` over a list with repeats gives several instances, which a trace cannot tell apart.
  const firstIndices = new Map(system.actions.map(({ label }, i) => [label, i] as const).reverse())
  const labelIds = system.actions.map(({ label }) => firstIndices.get(label)!)
  const steps: LabelledSteps = {
    labels,
    equivalence: null,
    of: (state, visitor) =>
      system.successorsExcept(
        () => false,
        state,
        (words, length) => visitor.step(labelIds[system.lastAction]!, words, length, system.lastAction, 0),
        () => visitor.exit(labelIds[system.lastAction]!),
      ),
  }
  return {
    name: system.machine.name,
    scope: { config: system.config },
    fairnessOf: (property) => property.fairness ?? fairness,
    fairnessFlaw: ({ weak = [], strong = [] }) => {
      const isElsewhere = (kind: string): boolean =>
        system.actionsInAnyConfig.some((action) => actionFairnessLabel(action).kinds.includes(kind))
      const unknown = [...weak, ...strong].find(
        (kind) => !labels.some(({ kinds }) => kinds.includes(kind)) && !isElsewhere(kind),
      )
      return unknown && `expected fairness of actions (${fairness.weak!.join(', ')}), got ${unknown}`
    },
    stepsUnder: () => steps,
    predicate: (liveness, role) => {
      const property = { name: liveness.name, holds: liveness[role]! }
      return (state) => judge.answer(property, state)
    },
  }
}
