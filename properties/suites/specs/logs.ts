/** Properties of the specifications that replicated logs and sinks refine. */
import { agreedLogSpec, effectOnceSpec } from '../../../models/specs/index.js'
import { machineSuite } from '../../kinds/machine-suite.js'
import { always, sometimes } from '../../kinds/property.js'

export const agreedLogSpecSuite = machineSuite(agreedLogSpec, [
  always('terms never decrease along the log', ({ log }) =>
    log.every((entry, i) => i === 0 || log.get(i - 1)!.term <= entry.term),
  ),
  sometimes('the log has entries of two terms', ({ log }) => log.first()?.term !== log.last()?.term),
])

export const effectOnceSpecSuite = machineSuite(effectOnceSpec, [
  always('no record takes effect twice', ({ effects }) => effects.keys.every((record) => effects.get(record) <= 1)),
  sometimes('every record takes effect', ({ effects }) => effects.keys.every((record) => effects.get(record) === 1)),
])
