/** A machine whose levels are wide enough for a parallel search. Only the last of its 32 ** 4 states is a violation. */
import { each, oneOf, range, variables } from 'faultline/machine'
import { always, machineSuite } from 'faultline/properties'

const COUNTERS = range(0, 3)
const LAST = 31

const { machine, forSome } = variables(() => ({ counts: each(COUNTERS, oneOf(...range(0, LAST))) }))
const counters = machine({
  name: 'counters',
  configs: { only: {} },
  init: () => ({ counts: 0 }),
  actions: () => ({
    Increment: forSome(COUNTERS, (counter) => ({ counts }) => ({
      counts: counts.set(counter, (counts.get(counter) + 1) % (LAST + 1)),
    })),
  }),
})

export const checks = machineSuite(counters, [
  always('one is below the last value', ({ counts }) => COUNTERS.some((counter) => counts.get(counter) < LAST)),
])
