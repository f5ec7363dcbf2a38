/** Tells the expectations that a suite has from the catalogue from those that its author wrote. */
import { isShipped, modelKind, predicateOf } from '../../kernel/index.js'
import { ofMachine } from '../../properties/internal.js'
import type { AnyProperty, Suite } from '../../properties/kinds/index.js'
import { inheritedFrom, originalsOfProperty } from '../../properties/kinds/origin/index.js'
import { isInCatalogue } from './copies.js'
import { shippedSuite } from './shipped.js'

/** Whether the property has expectations, and a shipped suite is their source: as the suite itself, its base or its original. */
export async function hasShippedExpectation(suite: Suite, property: AnyProperty): Promise<boolean> {
  const { expectation, refuted = {}, refutedBecause } = property
  if ((expectation ?? refutedBecause) === undefined && Object.keys(refuted).length === 0) return false
  const { protocol, copiedFrom } = suite
  const origin = inheritedFrom(suite, property) ?? protocol
  const parts = [modelKind(origin).declaredModel(origin), predicateOf(ofMachine(property) ?? property)]
  if (parts.every(isShipped)) return true
  if (originalsOfProperty(suite, property.name).length > 0) return true
  // Only a copy whose model is edited has its properties paired with the shipped ones.
  const original = copiedFrom !== undefined && isInCatalogue(copiedFrom) ? await shippedSuite(copiedFrom) : undefined
  return original?.properties.some(({ name }) => name === property.name) === true
}
