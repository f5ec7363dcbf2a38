/**
 * Finds the settings of a configuration: the fields that define its design, such as the quorums.
 *
 * Every field is a setting, unless the protocol hands it on as its workload or as a budget, which reports state in their own words.
 * Names say nothing about that, so each field is changed once, to see what follows it. A field that is in doubt is a setting.
 */
import { isRecord } from '../../kernel/base/index.js'
import { type AnyProtocol, catchModelError } from '../../kernel/index.js'
import { perConfig } from '../../kernel/system/index.js'

export interface DesignSetting {
  readonly name: string
  /** An object lacks the entries that are not settings. */
  readonly value: unknown
  /** Whether the value is the number of nodes of a role. */
  readonly isNodeCount: boolean
}

/** Returns the whole configuration, with another value for one field or entry. */
type Replace = (value: unknown) => object

export function designSettings(protocol: AnyProtocol, config: object): DesignSetting[] {
  return Object.entries(config).flatMap(([name, given]) => {
    const replace: Replace = (other) => ({ ...config, [name]: other })
    const value = designPart(protocol, given, replace)
    return value === undefined ? [] : { name, value, isNodeCount: isHandedOn(protocol, 'cluster', value, replace) }
  })
}

/** Returns what is left of a value without its operations and budgets, or undefined if nothing is. */
function designPart(protocol: AnyProtocol, value: unknown, replace: Replace): unknown {
  if (Array.isArray(value)) return isWorkload(protocol, value, replace) ? undefined : value
  if (isHandedOn(protocol, 'faults', value, replace) || isHandedOn(protocol, 'bounds', value, replace)) return undefined
  if (!isRecord(value) || Object.getPrototypeOf(value) !== Object.prototype) return value
  const entries = Object.entries(value)
    .map(([key, entry]) => [key, designPart(protocol, entry, (other) => replace({ ...value, [key]: other }))])
    .filter(([, entry]) => entry !== undefined)
  return entries.length === 0 ? undefined : Object.fromEntries(entries)
}

/** Whether an entry of the option equals the number, and still does when the number changes. */
function isHandedOn(
  protocol: AnyProtocol,
  option: 'cluster' | 'faults' | 'bounds',
  value: unknown,
  replace: Replace,
): boolean {
  if (typeof value !== 'number') return false
  const other = value === Infinity ? 1 : value + 1
  const [before, after] = [value, other].map((each) => evaluate(protocol, option, replace(each)))
  if (!isRecord(before) || !isRecord(after)) return false
  return Object.keys(after).some((name) => before[name] === value && after[name] === other)
}

/** Whether the list is the source of all operations. An empty list is if an entry would add a client. */
function isWorkload(protocol: AnyProtocol, list: readonly unknown[], replace: Replace): boolean {
  const [without, withEntries] = [[], list.length === 0 ? [[]] : list].map((each) =>
    evaluate(protocol, 'workload', replace(each)),
  )
  if (!Array.isArray(without) || !Array.isArray(withEntries) || without.flat().length > 0) return false
  return withEntries.length > without.length || withEntries.flat().length > 0
}

/** The result is an error if the protocol refuses the changed configuration. */
const evaluate = (
  { name, definition }: AnyProtocol,
  option: 'cluster' | 'workload' | 'faults' | 'bounds',
  config: object,
): unknown => catchModelError(() => perConfig(name, option, definition[option], config))
