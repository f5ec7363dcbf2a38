/** Loads built-in suites. Only the requested ones, because the whole catalogue takes longer to load than a small search. */

import { suiteOf } from '../../properties/internal.js'
import type { Suite } from '../../properties/kinds/index.js'
import { importBuilt } from '../platform/image/index.js'
import { shippedSuitesNamed } from './model-specifier.js'

export const loadCatalogue = async (): Promise<readonly Suite[]> =>
  (await import('../../properties/index.js')).catalogue

async function loadSpecs(): Promise<readonly Suite[]> {
  const { actorSpecs, machineSpecs } = await import('../../properties/suites/specs/index.js')
  return [...actorSpecs, ...machineSpecs.map(suiteOf)]
}

/**
 * Returns suites by name: at least those that have a protocol or planted bug called `wanted`. If none has, it returns
 * all, so that an error can suggest a name.
 */
export async function shippedSuites(wanted?: string): Promise<Map<string, Suite>> {
  const owners = wanted === undefined ? [] : shippedSuitesNamed(wanted)
  const groups =
    owners.length === 0
      ? [loadCatalogue(), loadSpecs()]
      : owners.map(async (owner) =>
          owner === null ? loadSpecs() : [(await importBuilt(owner.path))[owner.name] as Suite],
        )
  return new Map((await Promise.all(groups)).flat().map((suite) => [suite.protocol.name, suite]))
}

export const shippedSuite = async (name: string): Promise<Suite | undefined> => (await shippedSuites(name)).get(name)
