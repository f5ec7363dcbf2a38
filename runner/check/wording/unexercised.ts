/**
 * Reports what a model declares and no run or search exercised, such as a fault that never occurred or an operation
 * that never succeeded. A pass says nothing about those, so they are listed as warnings and in JSON, and such faults
 * are left out of the budgets that a report presents as covered. `explore/verdicts/unexercised/` finds them.
 */
import { mergeActivities } from '../../../explore/judging/coverage/index.js'
import type { Unexercised } from '../../../explore/verdicts/unexercised/index.js'
import type { Budgets } from '../../../kernel/index.js'
import { configName } from '../../loading/targets.js'
import type { TargetOutcome } from '../target-outcome.js'

type WithUnexercised = Pick<TargetOutcome, 'unexercised'>
type ExercisedOutcome = Pick<TargetOutcome, 'target' | 'properties' | 'unexercised' | 'activity' | 'searched'>

/** Returns one line per message, with all the configurations that it concerns. `info` entries need `verbose`. */
export function unexercisedLines(outcomes: readonly ExercisedOutcome[], verbose: boolean): string[] {
  const lines = new Map<string, { readonly head: string; readonly message: string; readonly configs: Set<string> }>()
  for (const { target, properties, unexercised = [] } of outcomes) {
    // A planted bug that was caught has served its purpose.
    if (properties.some(({ name, verdict }) => name === target.caughtBy && verdict === 'invalid')) continue
    const siblings = outcomes.filter((each) => each.target.protocol === target.protocol && each.target !== target)
    for (const entry of unexercised) {
      const { message } = entry
      const severity = entry.severity === 'warning' && isExercisedIn(siblings, entry) ? 'info' : entry.severity
      if (severity === 'info' && !verbose) continue
      const head = `${severity === 'info' ? 'note' : 'warning'}: ${target.name}`
      const line = lines.get(head + message) ?? { head, message, configs: new Set() }
      line.configs.add(configName(target))
      lines.set(head + message, line)
    }
  }
  return [...lines.values()].map(({ head, configs, message }) => `${head} (${[...configs].join(', ')}): ${message}`)
}

/**
 * Whether other configurations of the model exercised the operation or action. Each configuration may be meant to test
 * only a part of the model, so the warning then becomes a note.
 */
function isExercisedIn(outcomes: readonly ExercisedOutcome[], { kind, names }: Unexercised): boolean {
  const activities = outcomes
    .flatMap(({ activity, searched }) => [activity ?? [], searched?.requested.activity ?? []])
    .flat()
  const { succeeded = [], refinements = [] } = mergeActivities(activities) ?? {}
  if (kind === 'operation') return names.every((name) => succeeded.includes(name))
  const isMapped = (name: string): boolean => refinements.every(({ actionsNever }) => !actionsNever.includes(name))
  return kind === 'action' && refinements.length > 0 && names.every(isMapped)
}

export const unexercisedWarnings = ({ unexercised = [] }: WithUnexercised): string[] =>
  unexercised.flatMap(({ severity, message }) => (severity === 'info' ? [] : [message]))

export const unexercisedJson = ({
  unexercised = [],
}: WithUnexercised): { readonly unexercised?: readonly Unexercised[] } =>
  unexercised.length === 0 ? {} : { unexercised }

/** The budgets that a report may present as covered: those of the faults that occurred. */
export function coveredBudgets(budgets: Budgets | undefined, outcome: WithUnexercised): Budgets | undefined {
  const faults = (outcome.unexercised ?? []).flatMap(({ kind, names }) => (kind === 'fault' ? names : []))
  return budgets && { ...budgets, ...Object.fromEntries(faults.map((name) => [name, 0])) }
}
