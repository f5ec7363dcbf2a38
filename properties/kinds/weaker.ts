/** Adds to a suite the weaker properties that take the place of those which it gives up. */
import type { AnyProperty } from './property-types.js'
import { findProperty } from './waivers.js'

/** `acceptedAnomalies` is the option as given, because it may name a property that only this function adds. */
export function withWeakerProperties(listed: readonly AnyProperty[], acceptedAnomalies: unknown): AnyProperty[] {
  const keys = Object.keys(acceptedAnomalies ?? {})
  const all = [...listed]
  // The loop also visits the properties that it adds.
  for (const property of all)
    if (keys.some((key) => findProperty(all, key) === property))
      all.push(...(property.weaker ?? []).filter(({ name }) => !all.some((each) => each.name === name)))
  return all
}

/** The properties, and all the weaker ones that a suite could add for them. */
export const withAllWeaker = (properties: readonly AnyProperty[]): AnyProperty[] =>
  properties.flatMap((property) => [property, ...withAllWeaker(property.weaker ?? [])])
