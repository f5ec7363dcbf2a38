/**
 * Keeps code that was written for listed operations from misreading `{ anyOf }`. A suite that looks for `f === 'read'` in its
 * configuration would find no read there, skip its properties about reads, and pass. So such a read throws.
 */
import { ModelError } from '../base/errors.js'

/** An option takes eight bits of an `invoke` event and of a client's word. */
export const OPTIONS_MAX = 256

interface OpenEntry {
  readonly anyOf: unknown
}

const isPlain = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype

/** An operation has an `f`, and may use the name `anyOf` for a field of its own. */
export const isOpenEntry = (value: unknown): value is OpenEntry =>
  isPlain(value) && Object.hasOwn(value, 'anyOf') && !Object.prototype.propertyIsEnumerable.call(value, 'f')

/** The options of an entry, without the `at` that it may give them. Any other entry is its own only option. */
export const optionsIn = (entry: unknown): unknown[] =>
  isOpenEntry(entry) && Array.isArray(entry.anyOf) ? entry.anyOf.flatMap(optionsIn) : [entry]

/** Other data with a field `anyOf`, such as a JSON schema, has no operations. */
const operationsIn = (entry: OpenEntry): Record<string, unknown>[] =>
  optionsIn(entry)
    .filter(isPlain)
    .filter((option) => typeof option.f === 'string')

const guardedConfigs = new WeakMap<object, object>()

/** Returns an equal configuration, whose `{ anyOf }` entries refuse to be read as operations. One without any is returned itself. */
export function guardOpenEntries<Config extends object>(config: Config): Config {
  if (!guardedConfigs.has(config)) guardedConfigs.set(config, guard(config, 'config', new Set()) as object)
  return guardedConfigs.get(config) as Config
}

function guard(value: unknown, path: string, ancestors: Set<unknown>): unknown {
  if ((!Array.isArray(value) && !isPlain(value)) || ancestors.has(value)) return value
  if (isOpenEntry(value) && operationsIn(value).length > 0) return guardEntry(value, path)
  ancestors.add(value)
  const parts = Object.entries(value)
  const guarded = parts.map(([key, part]) =>
    guard(part, Array.isArray(value) ? `${path}[${key}]` : `${path}.${key}`, ancestors),
  )
  ancestors.delete(value)
  if (guarded.every((part, i) => Object.is(part, parts[i]![1]))) return value
  return Array.isArray(value) ? guarded : Object.fromEntries(parts.map(([key], i) => [key, guarded[i]]))
}

function guardEntry(entry: OpenEntry, path: string): OpenEntry {
  const copy = { ...entry }
  for (const field of new Set(operationsIn(entry).flatMap(Object.keys))) {
    const get = (): never => {
      throw new ModelError(
        path,
        `expected one operation, since the model or its suite reads its ${field}, got anyOf; list the operations in this configuration, or check it with properties that do not read them`,
      )
    }
    if (!Object.hasOwn(copy, field)) Object.defineProperty(copy, field, { get })
  }
  return copy
}
