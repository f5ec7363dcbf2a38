/**
 * Finds the settings (fields of the configuration) on which an inherited expectation rests, and which the changed model
 * ignores. Such an expectation cannot excuse a violation.
 *
 * For example, the base may be expected to return stale reads because R + W ≤ N. If a variant computes its own quorums
 * and never reads R or W, that reason describes only the base, and the variant's stale read may be a bug of its own.
 */
import {
  type AnyProtocol,
  canonicalText,
  catchModelError,
  type Run,
  replayExactly,
  System,
  toJson,
} from '../../../kernel/index.js'
import { wrapAllHandlers } from '../../../kernel/internal.js'
import { expectedIn } from '../../../properties/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'

function recordingConfig(config: object, read: Set<string>): object {
  const get = (target: object, field: string | symbol): unknown => {
    if (typeof field === 'string') read.add(field)
    return Reflect.get(target, field)
  }
  return new Proxy(config, { get })
}

/** Returns the protocol whose handlers add the fields of the configuration that they use to `read`. */
export function recordingSettings(protocol: AnyProtocol, read: Set<string>): AnyProtocol {
  const contexts = new WeakMap<object, object>()
  const recordingContext = (context: { readonly config: object }): object =>
    contexts.getOrInsertComputed(context, () =>
      Object.create(Object.getPrototypeOf(context), {
        ...Object.getOwnPropertyDescriptors(context),
        config: { value: recordingConfig(context.config, read), enumerable: true },
      }),
    )
  // The context is the last argument of every handler.
  return wrapAllHandlers(
    protocol,
    (_role, _name, handler) =>
      (...args) =>
        handler(...args.with(-1, recordingContext(args.at(-1) as { readonly config: object }))),
  )
}

/**
 * Returns the fields on which the property's expectation rests. If the expectation is a function, those are the fields
 * that it reads. If it lists configurations by name, they are the fields in which this configuration differs from the
 * most similar one where the property holds.
 */
export function settingsBehind(property: AnyProperty, { cluster }: System): string[] {
  const { protocol, config, configName } = cluster
  const read = new Set<string>()
  expectedIn({ protocol }, property, { name: configName ?? undefined, config: recordingConfig(config, read) })
  if (read.size > 0) return [...read]
  const textOf = (each: object, field: string): string => canonicalText(toJson(Reflect.get(each, field) ?? null))
  const differences = Object.entries(protocol.definition.configs)
    .filter(([name]) => property.only?.includes(name) ?? true)
    .filter(([name, other]) => expectedIn({ protocol }, property, { name, config: other }).type === 'holds')
    .map(([, other]) => Object.keys(config).filter((field) => textOf(config, field) !== textOf(other, field)))
  return differences.sort((a, b) => a.length - b.length)[0] ?? []
}

/** Returns those of `settings` that neither the setup of the cluster nor any handler in these runs reads. */
export function ignoredAmong(settings: readonly string[], { cluster }: System, runs: Iterable<Run>): string[] {
  const { protocol, config, configName, budgets, workload } = cluster
  const { definition } = protocol
  const read = new Set<string>()
  const unread = (): string[] => settings.filter((field) => !read.has(field))
  for (const option of [
    definition.cluster,
    definition.workload,
    definition.faults,
    definition.bounds,
    definition.clock,
  ])
    if (typeof option === 'function') option(recordingConfig(config, read) as never)
  if (unread().length === 0) return []
  const options = { config: configName ?? config, faults: budgets, checkPurity: false, ...(workload && { workload }) }
  const system = new System(recordingSettings(protocol, read), options)
  for (const run of runs) {
    catchModelError(() => replayExactly(system, run.schedule()))
    if (unread().length === 0) break
  }
  return unread()
}
