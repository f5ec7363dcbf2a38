/**
 * Takes the place of properties/shipped-suites.ts in the image, which can load a module without `await`. A model file that
 * imports `faultline/properties` thus loads only the suites that it names.
 */
import { inspect } from 'node:util'
import type { MachineSuite, Suite } from '../../properties/kinds/index.js'
import { ownImage } from '../platform/image/index.js'
import { shippedSuitesNamed } from './model-specifier.js'

/** An ES module reads all of its exports at once, so this array is filled only when it is first used. */
function listOnDemand<T>(path: string, name: string): readonly T[] {
  const list: T[] = []
  const fill = (): undefined => {
    if (list.length === 0) list.push(...(ownImage!.load(path)[name] as readonly T[]))
  }
  // Every operation on a proxy looks for a trap, and goes to the array if there is none.
  const proxy = new Proxy(list, new Proxy({}, { get: fill }))
  // `console.log` bypasses a proxy.
  Object.defineProperty(list, inspect.custom, { value: () => [...proxy] })
  return proxy
}

export const catalogue = listOnDemand<Suite>('properties/catalogue.js', 'catalogue')
export const actorSpecs = listOnDemand<Suite>('properties/suites/specs/index.js', 'actorSpecs')
export const machineSpecs = listOnDemand<MachineSuite>('properties/suites/specs/index.js', 'machineSpecs')

export function suitesAround(protocol: string): readonly Suite[] {
  const owners = shippedSuitesNamed(protocol).filter((owner) => owner !== null)
  const suites = owners.map(({ path, name }) => ownImage!.load(path)[name] as Suite)
  return suites.some((suite) => suite.protocol.name === protocol) ? suites : [...catalogue, ...actorSpecs]
}
