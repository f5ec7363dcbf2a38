/** Judges liveness on a direct run that has come to an end. */
import { isLiveness, isPersistence } from '../../kernel/base/property-kinds/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { AS_RETURNED, type DirectStep } from './direct-model.js'

/** Whether a run that stays in its last state forever violates a liveness property. */
export function endsWithObligation(run: readonly DirectStep[], property: AnyProperty): boolean {
  if (!isLiveness(property) || run.length === 0) return false
  const hasTrigger = property.from !== null
  const judged = isPersistence(property) ? run.slice(-1) : run
  const answers = judged.map((step) => step.evaluate(property).map(({ direct }) => direct(AS_RETURNED)))
  for (let goal = 0; goal < answers[0]!.length; goal += hasTrigger ? 2 : 1) {
    const lastMet = answers.findLastIndex((state) => state[goal])
    const isOpen = hasTrigger ? answers.slice(lastMet + 1).some((state) => state[goal + 1]) : lastMet < 0
    if (isOpen && !run.at(-1)!.evaluate(property)[goal]!.holdsLater?.()) return true
  }
  return false
}
