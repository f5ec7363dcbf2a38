/** The configuration as the conditions of properties see it, if the workload is open. */
import { type AnyProtocol, ModelError } from '../../kernel/index.js'
import { guardOpenEntries, isOpenEntry } from '../../kernel/system/workload/index.js'

const knownConfigs = new WeakMap<AnyProtocol, WeakMap<object, object>>()

/**
 * A condition that reads operations from the configuration would skip or excuse properties for the wrong workload. So it cannot
 * read an `{ anyOf }` as one operation, nor a list of operations that an open workload has replaced.
 */
export function configForConditions(protocol: AnyProtocol, config: object): object {
  const known = knownConfigs.getOrInsertComputed(protocol, () => new WeakMap<object, object>())
  return known.getOrInsertComputed(config, () => guardReplacedOperations(protocol, guardOpenEntries(config)))
}

const isListedWorkload = (value: unknown): boolean =>
  Array.isArray(value) &&
  value.every(Array.isArray) &&
  !value.flat().some(isOpenEntry) &&
  value.flat().some((item) => Object.keys(item ?? {}).includes('f'))

/** Listed operations do not describe an open workload, even one that is derived from them. */
function guardReplacedOperations({ name, definition }: AnyProtocol, config: object): object {
  const replaced = Object.entries(config).flatMap(([field, value]) => (isListedWorkload(value) ? field : []))
  if (replaced.length === 0 || !hasOpenWorkload(() => definition.workload(config as never))) return config
  const guarded = { ...config }
  for (const field of replaced) {
    const get = (): never => {
      throw new ModelError(
        name,
        `expected the workload to be config.${field}, since the suite's conditions read that, got another one with anyOf; check it with properties that do not read config.${field}`,
      )
    }
    Object.defineProperty(guarded, field, { get, enumerable: false })
  }
  return guarded
}

function hasOpenWorkload(workloadOf: () => unknown): boolean {
  try {
    return (workloadOf() as unknown[][]).flat().some(isOpenEntry)
  } catch {
    // Building the cluster reports this error, with its location.
    return false
  }
}
