/** The counter of `roles.check.ts`, written as a plain machine. */
import { always } from 'faultline'
import { each, oneOf, range, variables } from 'faultline/machine'
import { machineSuite } from 'faultline/properties'

const WORKERS = range(1, 3)
const { machine, forSome } = variables(() => ({
  count: oneOf(...range(0, 3)),
  seen: each(WORKERS, oneOf('nothing', 'done', ...range(0, 3))),
}))
const counter = machine({
  name: 'counter',
  configs: { default: {} },
  init: () => ({ count: 0, seen: 'nothing' }),
  actions: () => ({
    Get: forSome(
      WORKERS,
      (w) =>
        ({ count, seen }) =>
          seen.get(w) === 'nothing' && { seen: seen.set(w, count) },
    ),
    Swap: forSome(WORKERS, (w) => ({ count, seen }) => {
      if (typeof seen.get(w) !== 'number') return false
      return seen.get(w) === count ? { count: count + 1, seen: seen.set(w, 'done') } : { seen: seen.set(w, 'nothing') }
    }),
  }),
})
export const checks = machineSuite(counter, [
  always('all count', ({ count, seen }) => WORKERS.some((w) => seen.get(w) !== 'done') || count === 3),
])
