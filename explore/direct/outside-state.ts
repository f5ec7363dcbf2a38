/** Finds the properties that read a value which the model changes outside its state. */
import { declarationOf, locationSuffix, type ModelWarning, makeWarning } from '../../kernel/guards/index.js'
import { type AnyProtocol, modelKind } from '../../kernel/index.js'
import { findOutsideWrite } from '../../kernel/user-code/source/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { type UnknownVerdict, unknownVerdict } from '../judging/unknown-cause.js'

interface OutsideRead {
  readonly property: AnyProperty
  readonly gap: UnknownVerdict
  readonly warning: ModelWarning
}

/** Such a value holds what all runs have written so far. Calls cannot show that, because it soon stops changing. */
export function findOutsideReads(protocol: AnyProtocol, properties: readonly AnyProperty[]): OutsideRead[] {
  const { roles, runtime } = protocol.definition
  if (runtime !== undefined) return []
  const model = [modelKind(protocol).declaredModel(protocol), ...Object.values(roles)].flatMap(
    (part) => declarationOf(part) ?? [],
  )
  return properties.flatMap((property) => {
    const site = declarationOf(property)
    const write = site && findOutsideWrite(property.name, site, model)
    if (write === undefined) return []
    const problem = `reads a module-level value that the model changes with ${write.code}`
    const advice =
      "Searches neither store nor restore it, so it mixes all runs; keep it in a node's state or an observer"
    return {
      property,
      gap: unknownVerdict('undecided', `it ${problem}${locationSuffix(write.location)}`),
      warning: makeWarning('shared-state', `property '${property.name}' ${problem}. ${advice}`, write.location),
    }
  })
}
