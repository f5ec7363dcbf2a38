/** Tells where a suite gives up a property with `acceptedAnomalies`. */
import { isAcceptance } from '../../properties/kinds/accepted-anomalies/index.js'
import { expectationAt, type Target } from './targets.js'

export function isAcceptedAt(target: Target, name: string): boolean {
  const property = target.suite.properties.find((each) => each.name === name)
  return target.caughtBy === null && property !== undefined && isAcceptance(expectationAt(target, property))
}
