/** The option `acceptedAnomalies`, with which a suite gives up a guarantee in some or all of its configurations. */
import { suggestName } from '../../../kernel/base/index.js'
import { type AnyProtocol, ModelError, unknownNameError } from '../../../kernel/index.js'
import { describeValue } from '../../../kernel/value/index.js'
import type { ResolvedConfig } from '../conditions.js'
import type { AnyProperty } from '../property-types.js'
import type { Acceptance, Suite } from '../suite-types.js'
import { findProperty } from '../waivers.js'

type AcceptingSuite = Pick<Suite, 'acceptedAnomalies'>

const acceptanceOf = ({ acceptedAnomalies = {} }: AcceptingSuite, name: string): Acceptance<never> | undefined =>
  Object.hasOwn(acceptedAnomalies, name) ? acceptedAnomalies[name] : undefined

export const isAcceptedEverywhere = (suite: AcceptingSuite, name: string): boolean =>
  typeof acceptanceOf(suite, name) === 'string'

/** Whether an expectation is one that this option has given. */
export const isAcceptance = (expected: { readonly type: string }): boolean => 'isAccepted' in expected

/** Whether the property is given up in a list of configurations, which says nothing about one that has no name. */
export const acceptsByName = (suite: AcceptingSuite, name: string): boolean =>
  typeof acceptanceOf(suite, name) === 'object'

/** Returns the reason for which the suite gives up the property in this configuration, if it does. */
export function acceptanceIn(suite: AcceptingSuite, property: string, resolved: ResolvedConfig): string | undefined {
  const given = acceptanceOf(suite, property)
  // Untyped code often writes `isCached && 'the reason'`.
  if (typeof given === 'function') return given(resolved.config as never) || undefined
  if (typeof given !== 'object') return given
  return resolved.name !== undefined && Object.hasOwn(given, resolved.name) ? given[resolved.name] : undefined
}

/** Validates the option, and returns it with each title replaced by the name of its property. */
export function resolveAcceptedAnomalies(
  protocol: AnyProtocol,
  given: unknown,
  properties: readonly AnyProperty[],
): Record<string, Acceptance<never>> {
  const refuse = (problem: string) => new ModelError(protocol.name, `expected acceptedAnomalies to ${problem}`)
  const [names, configs] = [properties.map(({ name }) => name), Object.keys(protocol.definition.configs)]
  if (!isTable(given)) throw refuse(`be { 'property': 'reason' }, got ${describeValue(given)}`)
  const entries = Object.entries(given).map(([key, acceptance]) => {
    const property = findProperty(properties, key)
    if (property === undefined) throw refuse(`name properties, got '${key}'; ${suggestName(key, names)}`)
    const byConfig = isTable(acceptance) ? Object.entries(acceptance) : []
    for (const [config] of byConfig)
      if (!configs.includes(config))
        throw unknownNameError(protocol.name, 'a config', config, configs, ` in acceptedAnomalies of '${key}'`)
    const reasons = byConfig.length > 0 ? byConfig.map(([, reason]) => reason) : [acceptance]
    for (const reason of typeof acceptance === 'function' ? [] : reasons)
      if (typeof reason !== 'string' || reason.trim() === '')
        throw refuse(`give a reason for '${key}', got ${describeValue(reason)}`)
    return [property.name, acceptance]
  })
  return Object.fromEntries(entries)
}

const isTable = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
