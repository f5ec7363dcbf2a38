/** The configurations that differ from a named one by one more fault, or in one field. */
import { type AnyField, type AnyProtocol, type Budgets, modelKind, samplesOf } from '../../../kernel/index.js'

export interface Neighbour {
  /** The named configuration, and the fields or fault budgets that differ from it. */
  readonly base: string
  readonly fields?: Readonly<Record<string, unknown>>
  readonly faults?: Readonly<Record<string, number>>
}

type Counts = Readonly<Record<string, number | undefined>>

/** Faults that any protocol can be given. The others are raised only where they already occur. */
const COMMON_FAULTS = ['loss', 'duplication', 'crash']
const RAISED_IF_USED = ['partition', 'pause', 'unsynced', 'wipe', 'clock', 'timeout', 'giveUp']

/** Each result raises one budget by 1. A crash comes with a restart, because it tests recovery. */
function raisedBudgets(now: Counts, isAllowed: (name: string) => boolean): Record<string, number>[] {
  const names = [...COMMON_FAULTS, ...RAISED_IF_USED.filter((name) => (now[name] ?? 0) > 0)]
  return names
    .map((name) => (name === 'crash' ? ['crash', 'restart'] : [name]).filter(isAllowed))
    .filter((raised) => raised.length > 0 && raised.every((name) => now[name] !== Infinity))
    .map((raised) => Object.fromEntries(raised.map((name) => [name, (now[name] ?? 0) + 1])))
}

function otherValues(field: AnyField | undefined, now: unknown, samples: readonly unknown[]): readonly unknown[] {
  if (field !== undefined && 'values' in field) return field.values
  if (field !== undefined && 'budgets' in field) return []
  if (typeof now === 'boolean') return [!now]
  if (typeof now === 'number') return [now + 1, ...(field !== undefined && 'least' in field ? [field.least] : [])]
  return [...((field?.tried as readonly unknown[] | undefined) ?? []), ...samples]
}

/** `budgets` are those of the configuration. The results may be invalid, or equal to a named configuration. */
export function neighboursOf(
  protocol: AnyProtocol,
  base: string,
  budgets: Budgets,
): { readonly byFault: Neighbour[]; readonly byField: Neighbour[] } {
  const { configs, fields = {} } = protocol.definition
  const config = configs[base] as Readonly<Record<string, unknown>>
  const [name, declared] = Object.entries(fields).find(([, field]) => 'budgets' in field) ?? []
  // Properties may depend on the faults in a configuration, so those are changed there if possible.
  const byFault =
    declared !== undefined && 'budgets' in declared
      ? raisedBudgets((config[name!] ?? {}) as Counts, (fault) => fault in declared.budgets).map(
          (raised): Neighbour => ({ base, fields: { [name!]: { ...(config[name!] as object), ...raised } } }),
        )
      : raisedBudgets(budgets, () => modelKind(protocol).hasFaults).map((faults): Neighbour => ({ base, faults }))
  const byField = Object.keys(config).flatMap((field) =>
    otherValues(fields[field], config[field], samplesOf(configs, field)).map(
      (value): Neighbour => ({ base, fields: { [field]: value } }),
    ),
  )
  return { byFault, byField }
}
