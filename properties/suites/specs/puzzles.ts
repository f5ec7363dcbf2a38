/** Puzzles: a property says that there is no solution, and its counterexample is the solution. */
import { dieHardSpec, riverCrossingSpec } from '../../../models/specs/index.js'
import { machineSuite } from '../../kinds/machine-suite.js'
import { always } from '../../kinds/property.js'

/** Other sizes of a puzzle may have no solution, so nothing is expected of them. */
const SOLVED = 'the counterexample is the solution'

export const dieHardSpecSuite = machineSuite(dieHardSpec, [
  always('the big jug never holds 4 gallons', ({ big }) => big !== 4, {
    refuted: ({ big, small }) => (big === 5 && small === 3 ? SOLVED : null),
    explain: ({ small }) => `The big jug holds 4 gallons, and the small one ${small}.`,
  }),
  always('no jug holds more than it can', ({ big, small, config }) => big <= config.big && small <= config.small, {
    title: 'no jug exceeds its capacity',
  }),
])

export const riverCrossingSpecSuite = machineSuite(riverCrossingSpec, [
  always('somebody is still on the east bank', ({ bankOf }) => bankOf.keys.some((who) => bankOf.get(who) === 'east'), {
    refuted: ({ missionaries, cannibals }) => (missionaries === 3 && cannibals === 3 ? SOLVED : null),
    explain: () => 'Everyone has crossed.',
  }),
])
