/** Predicates on traces, used to list what an export omits. */
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { propertyTitle } from '../property.js'
import { variantName } from '../render/header.js'
import type { Report } from '../report/index.js'
import type { Trace, TraceStep } from '../trace.js'

export type Loss = readonly [isLost: boolean, phrase: string]

export const lossPhrases = (losses: readonly Loss[]): string[] =>
  losses.filter(([isLost]) => isLost).map(([, phrase]) => phrase)

export const hasStep = ({ steps }: Trace, ...types: readonly TraceStep['event']['type'][]): boolean =>
  steps.some(({ event }) => types.includes(event.type))

export const hasChanges = ({ steps }: Trace | Report): boolean => steps.some(({ changes = [] }) => changes.length > 0)
export const hasObserved = ({ steps }: Trace): boolean => steps.some(({ observed }) => observed.length > 0)
export const hasTimers = ({ steps, initially }: Trace): boolean =>
  (initially?.timers.length ?? 0) > 0 || steps.some(({ timers }) => timers.length > 0)
export const hasTime = ({ steps }: Trace | Report): boolean => steps.some(({ time }) => time !== undefined)

/** Only the trace file holds these, so no export can be replayed. */
export const SCENARIO_LOSS = 'configuration, budgets and minimality: it cannot be replayed'

/** Returns a title: `two-phase-commit/impatient-participant violates “…” (always) in 7 steps`. */
export function titleOf(run: Trace | Report): string {
  const { property, steps, verdict } = run
  const [name, kind] = [propertyTitle(property), property.kind]
  const who = 'target' in run ? run.target : variantName(run)
  const count = `${steps.length} ${steps.length === 1 ? 'step' : 'steps'}`
  const fails = verdict === 'unknown' ? 'makes no progress towards' : 'violates'
  const script = 'target' in run ? run.script : run.origin.script
  if (script !== undefined)
    return `${who} ${script === 'followed' ? 'follows' : 'follows only a part of'} “${name}” (${kind}) in ${count}`
  const does = verdict !== 'holds' ? fails : isReachability({ kind }) ? 'reaches' : 'does not violate'
  return `${who} ${does} “${name}” (${kind}) in ${count}`
}
