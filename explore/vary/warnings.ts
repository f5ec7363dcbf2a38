/** Pools the warnings of generated scenarios: what one scenario leaves out, another may exercise. */
import { type ModelWarning, resolveWarnings } from '../../kernel/guards/index.js'
import type { Unexercised } from '../verdicts/unexercised/index.js'
import type { ScenarioResult } from './check.js'

export interface ScenarioWarnings {
  /** Likely mistakes in the model, and the assumptions of a simulation. Absent if there are none. */
  readonly warnings?: readonly ModelWarning[]
  /** What some scenario declared and none exercised. Absent if there is nothing. */
  readonly unexercised?: readonly Unexercised[]
}

function exercises(
  { activity, unexercised = [] }: ScenarioResult,
  { kind, status }: Unexercised,
  name: string,
): boolean {
  if (activity === undefined) return false
  const own = unexercised.filter((entry) => entry.kind === kind)
  if (kind === 'concurrency') return activity.hasWaited && own.length === 0
  if (own.some((entry) => entry.names.includes(name) && (kind !== 'role' || entry.status === status))) return false
  // A statement that fails throughout one scenario is reported, whatever it does in the others.
  if (kind === 'statement') return false
  if (kind === 'action') return activity.refinements !== undefined
  if (kind === 'route') return activity.routes?.succeeded.some(({ route }) => route === name) === true
  if (kind === 'fault') return activity.budgets.some((budget) => budget === name)
  return [...activity.succeeded, ...activity.invoked, ...(kind === 'role' ? activity.roles : [])].includes(name)
}

function neverExercised(results: readonly ScenarioResult[]): Unexercised[] {
  const seen = new Set<string>()
  const entries = results.flatMap(({ unexercised = [] }) => unexercised).filter(({ severity }) => severity !== 'info')
  return entries.flatMap((entry) => {
    const names = entry.names.filter((name) => {
      const key = entry.kind === 'concurrency' ? entry.kind : `${entry.kind} ${name}`
      const isNew = !seen.has(key)
      seen.add(key)
      return isNew && !results.some((result) => exercises(result, entry, name))
    })
    if (names.length === 0) return []
    // The message of a scenario may name what another one exercised, or blame a budget that was drawn as 0.
    const isAccidental = entry.kind === 'fault' && entry.status === 'impossible'
    const isWhole = entry.kind === 'concurrency' || names.length === entry.names.length
    const message = isWhole && !isAccidental ? entry.message : `no scenario exercised ${entry.kind} ${names.join(', ')}`
    return { ...entry, names, status: 'unobserved', severity: 'warning', message }
  })
}

export function scenarioWarnings(results: readonly ScenarioResult[]): ScenarioWarnings {
  const facts = results.flatMap(({ verdicts }) =>
    verdicts.flatMap(({ name, verdict }) => (verdict === 'invalid' ? `violated ${name}` : [])),
  )
  const warnings = resolveWarnings([{ suspicions: [], facts }, ...results.map(({ diagnostics }) => diagnostics)])
  const unexercised = neverExercised(results)
  return { ...(warnings.length > 0 && { warnings }), ...(unexercised.length > 0 && { unexercised }) }
}
