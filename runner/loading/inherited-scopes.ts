/** Gives a variant the scopes that its base declares for `exhaust`, since its first configuration is often too large for a proof. */
import { isLiveness, isReachability } from '../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, isShipped } from '../../kernel/index.js'
import { addedTimersOf, baseOf } from '../../kernel/internal.js'
import type { Exhaustive } from '../../properties/internal.js'
import type { AnyProperty, Suite } from '../../properties/kinds/index.js'
import { shippedSuite } from './shipped.js'

/** Returns none if the suite declares its own. The base's suite is one of `suites`, or a shipped one. */
export async function inheritedScopesOf(suite: Suite, suites: readonly Suite[]): Promise<Exhaustive[]> {
  const { variant, definition } = suite.protocol
  const base = variant === null || suite.exhaustive.length ? undefined : await declaringSuite(suite.protocol, suites)
  if (base === undefined) return []
  const added = suite.properties.filter(({ name }) => !base.properties.some((each) => each.name === name))
  // The first is the default, and a known violation would end its search.
  const isViolated = ({ found }: Exhaustive): number => Number(found?.length !== undefined)
  const scopes = base.exhaustive.toSorted(
    (a, b) => Number(Boolean(a.large)) - Number(Boolean(b.large)) || isViolated(a) - isViolated(b),
  )
  return scopes.flatMap(({ found: _, ...scope }): Exhaustive[] => {
    const { name, config, without = [] } = scope
    if (!Object.hasOwn(definition.configs, config)) return []
    // The name of a configuration keeps meaning that configuration, with all its properties.
    if (Object.hasOwn(definition.configs, name)) return without.length === 0 ? [scope] : []
    // The scope was made small without regard to the variant's own properties.
    const lacksLiveness = base.properties.some((each) => isLiveness(each) && without.includes(each.name))
    const isUnfit = (property: AnyProperty): boolean =>
      isReachability(property) || (lacksLiveness && isLiveness(property))
    // Like that of a configuration, the scope's bound was chosen for the timers of the base.
    const isBounded = scope.faults?.timeout !== undefined && addedTimersOf(definition).length > 0
    const faults = isBounded && { faults: { ...scope.faults, freeTimers: 1 } }
    return [{ ...scope, ...faults, without: [...without, ...added.filter(isUnfit).map((each) => each.name)] }]
  })
}

async function declaringSuite(protocol: AnyProtocol, suites: readonly Suite[]): Promise<Suite | undefined> {
  const base = baseOf(protocol)
  if (base === undefined) return undefined
  const candidates = isShipped(base) ? [...suites, await shippedSuite(base.name)] : suites
  const own = candidates.find((each) => each?.protocol.definition === base.definition && each.exhaustive?.length)
  return own ?? (base.variant === null ? undefined : declaringSuite(base, suites))
}
