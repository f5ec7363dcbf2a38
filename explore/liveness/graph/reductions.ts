/** The reductions that are incompatible with liveness checking. */

import { type AnyProperty, isLiveness } from '../../../properties/kinds/index.js'

/**
 * Returns why these properties cannot be checked under these reductions, if so. Symmetry merges states that differ in
 * node identities, which creates spurious cycles and hides the starvation of one node. Dropping messages changes the
 * enabled steps, on which fairness depends.
 */
export function reductionFlaw(
  properties: readonly Pick<AnyProperty, 'name' | 'kind'>[],
  { symmetry = false, obsolete = false }: { readonly symmetry?: boolean; readonly obsolete?: boolean },
): string | undefined {
  const names = properties.filter(isLiveness).map(({ kind, name }) => `${kind} '${name}'`)
  if (names.length === 0 || !(symmetry || obsolete)) return undefined
  const what = symmetry ? 'symmetry reduction' : 'reduction of obsolete messages'
  return `expected no ${what} with liveness (${names.join(', ')}), for which it is unsound; search without it, or choose other properties (--property)`
}
