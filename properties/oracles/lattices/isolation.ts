/** The whole lattice of isolation levels as properties of a protocol whose clients run transactions. */

import type { Value } from '../../../checkers/history/index.js'
import { type IsolationLevel, implies, isolation, isolationLevels } from '../../../checkers/index.js'
import { knownLevel } from '../../../checkers/internal.js'
import { hierarchyOf } from '../../../checkers/isolation/index.js'
import type { ConfigIn } from '../../kinds/conditions.js'
import { historyDeclaredBy } from '../../kinds/property.js'
import type { Property } from '../../kinds/property-types.js'
import type { RemedyOptions } from '../../kinds/remedy.js'
import { expectations, type Pinned, type Pins } from './pinned.js'
import { strongestFirst } from './strongest-first.js'

/**
 * Returns one history property per isolation level, named after it and using Adya's definitions. `pinned` gives the
 * strongest levels for each configuration. These and the levels that they imply are expected to hold, and all others to
 * be refuted. Unlisted configurations are skipped. Operations are transactions, whose values are lists of steps
 * `[r | w | append, key, value]`. `options` apply to every level: the remedies, and `initial` as for `isolation`.
 */
export function isolationLattice<View>(
  pinned:
    | Readonly<Record<string, readonly IsolationLevel[] | Pinned<IsolationLevel>>>
    | Extract<Pins<IsolationLevel, ConfigIn<View>>, (config: never) => unknown>,
  levels: readonly IsolationLevel[] = isolationLevels,
  options: RemedyOptions<ConfigIn<View>> & { readonly initial?: Value } = {},
): Property<View>[] {
  const pins: Pins<IsolationLevel, ConfigIn<View>> = typeof pinned === 'function'
    ? pinned
    : Object.fromEntries(
        Object.entries(pinned).map(([config, pin]) => [config, 'strongest' in pin ? pin : { strongest: pin }]),
      )
  const known = levels.map(knownLevel)
  const { initial, ...advice } = options
  const own = known.map((level) => isolation(level, initial === undefined ? {} : { initial }))
  // A subset of the levels may have no single strongest one.
  const top = known.findIndex((level) => known.every((other) => implies(level, other)))
  const checkers = top < 0 ? own : strongestFirst(own[top]!, own)
  // Only predicate reads separate repeatable read from serializable. Without the latter, it is the top of the lattice.
  const hierarchy = hierarchyOf({ hasPredicates: known.includes('serializable') })
  const expected = expectations<IsolationLevel, View>(known, pins, hierarchy, knownLevel)
  return known.map((level, i) =>
    historyDeclaredBy<View>(isolationLattice, level, checkers[i]!, { ...expected[i], ...advice }),
  )
}
