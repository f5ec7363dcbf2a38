/** Measures what a failure in a generated world, or with raised bounds, uses beyond the configurations that the model names. */
import { isWorkloadField } from '../../../explore/vary/index.js'
import type { BudgetName } from '../../../kernel/base/events/index.js'
import { type AnyProtocol, catchModelError, samplesOf } from '../../../kernel/index.js'
import { buildCluster } from '../../../kernel/system/index.js'
import { limitsExceededBy, namedBoundsOf, sizeOfValue } from '../../../properties/kinds/world-limits/index.js'
import type { Trace } from '../../../traces/index.js'
import { count } from '../../../traces/render/index.js'
import type { TargetOutcome } from '../target-outcome.js'

type Config = Readonly<Record<string, unknown>>

/** One size, by its place in the suite's option `worlds`. */
export interface ExceededSize {
  readonly field: string
  /** Present if the field has a number for each fault or bound. */
  readonly budget?: BudgetName
  readonly used: number
  /** The most that a named configuration has, below `used`. */
  readonly declared: number
}

function holdsWorkload({ definition: { fields, configs } }: AnyProtocol, field: string): boolean {
  const declared = fields?.[field]
  return declared !== undefined && isWorkloadField(declared, samplesOf(configs, field))
}

/** Examples: `4 participants`, `12 operations`, `n = 5`. */
export function fieldSizeText(protocol: AnyProtocol, field: string, size: number): string {
  if (holdsWorkload(protocol, field)) return count(size, 'operation')
  const samples = samplesOf(protocol.definition.configs, field)
  if (samples.some((each) => Array.isArray(each) && each.some(Array.isArray))) return `${size} items in ${field}`
  return /^[a-z]+s$/.test(field) ? `${size} ${field}` : `${field} = ${size}`
}

/** Whether the value of the field is the bound on timeouts: the bound equals it, and grows with it. */
function isBoundOnTimeouts(protocol: AnyProtocol, config: Config, field: string): boolean {
  const own = config[field]
  const boundAt = (value: number) =>
    catchModelError(() => buildCluster(protocol, { config: { ...config, [field]: value } }).budgets.timeout)
  return typeof own === 'number' && [own, own + 1].every((value) => boundAt(value) === value)
}

const countOfEvents = ({ steps }: Trace, type: string): number =>
  steps.filter(({ event }) => event.type === type).length

/** The smallest world, without the operations, faults and timeouts that its counterexample does not use. */
function usedConfigOf({ target: { protocol }, world, counterexamples }: TargetOutcome): Config {
  const [trace] = counterexamples.values()
  const { smallest = {} } = world!
  if (trace === undefined || trace.lasso !== undefined) return smallest
  const used = (type: string): number => countOfEvents(trace, type)
  const usedOf = (field: string, value: unknown): unknown => {
    if (holdsWorkload(protocol, field)) return [(value as unknown[]).flat().slice(0, used('invoke'))]
    if (isBoundOnTimeouts(protocol, smallest, field)) return Math.min(value as number, used('timeout'))
    if (!('budgets' in (protocol.definition.fields?.[field] ?? {}))) return value
    return Object.fromEntries(
      Object.entries(value as object).map(([fault, most]) => [fault, Math.min(most, used(fault))]),
    )
  }
  return Object.fromEntries(Object.entries(smallest).map(([field, value]) => [field, value && usedOf(field, value)]))
}

/** The fields of the failed world, other than its operations. Empty for raised bounds. */
export const settingsOf = (outcome: TargetOutcome): Config =>
  Object.fromEntries(
    Object.entries(usedConfigOf(outcome)).filter(([field]) => !holdsWorkload(outcome.target.protocol, field)),
  )

export const exceededSizesOf = (outcome: TargetOutcome): ExceededSize[] =>
  outcome.target.raised ? raisedSizesOf(outcome) : worldSizesOf(outcome)

/** A field that sets the bound on timeouts counts as that bound, because a limit on the field would not keep the bound from rising. */
function worldSizesOf(outcome: TargetOutcome): ExceededSize[] {
  const { protocol } = outcome.target
  const config = usedConfigOf(outcome)
  const exceeded = limitsExceededBy(config, Object.values(protocol.definition.configs) as Config[])
  return Object.entries(exceeded).flatMap(([field, declared]): ExceededSize[] => {
    const used = sizeOfValue(config[field])!
    if (typeof used !== 'number')
      return (Object.entries(declared!) as [BudgetName, number][]).map(([budget, most]) => ({
        field,
        budget,
        used: used[budget]!,
        declared: most,
      }))
    const isBound = isBoundOnTimeouts(protocol, outcome.world!.smallest!, field)
    return [{ ...(isBound ? { field: 'bounds', budget: 'timeout' } : { field }), used, declared: declared as number }]
  })
}

/** A replaced bound is used only as far as the counterexample goes. One that a setting gives is used in full, since the model may read it. */
function raisedSizesOf({ target, counterexamples }: TargetOutcome): ExceededSize[] {
  const { protocol, raised, replacedBudgets = {} } = target
  const [trace] = counterexamples.values()
  const { budgets } = buildCluster(protocol, { config: raised!.config })
  const bounds = (Object.entries(raised!.bounds) as [BudgetName, number][]).flatMap(([budget, value]) => {
    const used = trace && budget in replacedBudgets ? Math.min(value, countOfEvents(trace, budget)) : value
    const declared = Math.max(budgets[budget], ...namedBoundsOf(protocol, budget).filter((each) => each < used))
    return used > budgets[budget] ? [{ field: 'bounds', budget, used, declared }] : []
  })
  const nodes = Object.entries(raised!.nodes ?? {}).map(([field, used]) => ({ field, used, declared: used - 1 }))
  return [...nodes, ...bounds]
}
