/**
 * Configurations that exhaustive search completes in seconds: a named configuration, possibly reduced to fewer operations
 * and smaller budgets. Each may record the counts of its search, for regression tests.
 */
import { suggestName } from '../../kernel/base/index.js'
import { type AnyProtocol, ModelError, unknownNameError } from '../../kernel/index.js'
import type { AnyProperty } from './property-types.js'

export interface ExhaustiveOptions<Config extends object = object> {
  /** The base configuration. Default: the one in which the planted bug is caught, or the first. */
  readonly config?: string
  /** Field overrides for the base configuration. */
  readonly fields?: Partial<Config>
  /** Budget overrides: faults, `timeout` and `giveUp`. */
  readonly faults?: Readonly<Record<string, number>>
  /** Use symmetry reduction: identify states that differ only by a permutation of symmetric nodes. Default: false. */
  readonly symmetry?: boolean
  /** Names of properties to skip, such as `sometimes` properties that are unreachable in the reduced configuration. */
  readonly without?: readonly string[]
  /** Too large for the searches that `check` makes by itself: it runs only when `exhaust` names it. Default: false. */
  readonly large?: boolean
  readonly found?: SearchCounts
}

/** Counts of a search with obsolete messages dropped, up to the first violation (for a planted bug, of `caughtBy`). */
export interface SearchCounts {
  readonly distinct: number
  readonly generated: number
  /** Number of states on the longest shortest path. */
  readonly depth: number
  /** Steps of the shortest counterexample, if there is one. */
  readonly length?: number
}

export interface Exhaustive extends ExhaustiveOptions {
  /** The name used on the command line and in reports. */
  readonly name: string
  readonly config: string
}

/** Validates and names the searches. One that has the name of a configuration must be exactly that configuration. */
export function exhaustiveOf(
  { name: owner, definition }: AnyProtocol,
  given: Readonly<Record<string, ExhaustiveOptions | undefined>> | undefined,
  configDefault: string,
  properties: readonly AnyProperty[],
): Exhaustive[] {
  const configs = Object.keys(definition.configs)
  return Object.entries(given ?? {}).flatMap(([name, options]) => {
    if (options === undefined) return []
    const isNamed = configs.includes(name)
    const made = { config: isNamed ? name : configDefault, ...options, name }
    const { config, fields, faults, without = [] } = made
    if (!configs.includes(config)) throw unknownNameError(owner, 'a config', config, configs, ` in exhaustive ${name}`)
    if (isNamed && (config !== name || fields !== undefined || faults !== undefined))
      throw new ModelError(owner, `expected exhaustive ${name} to be the config of that name, got another one`)
    const names = properties.map((known) => known.name)
    const odd = without.find((property) => !names.includes(property))
    if (odd !== undefined)
      throw new ModelError(
        owner,
        `expected exhaustive ${name} to leave out properties by name, got '${odd}'; ${suggestName(odd, names)}`,
      )
    return made
  })
}

/** Returns the `System` options of an exhaustive configuration. */
export function exhaustiveSystem({ definition }: AnyProtocol, { config, fields, faults }: Exhaustive) {
  return {
    config: fields === undefined ? config : { ...definition.configs[config], ...fields },
    ...(faults === undefined ? {} : { faults }),
  }
}
