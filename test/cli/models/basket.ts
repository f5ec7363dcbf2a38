/** A plain machine with several initial states, a violated property, and an action that never occurs. */

import { anyValue, oneOf, range, subsetOf, variables } from 'faultline/machine'
import { always, eventually, machineSuite, sometimes } from 'faultline/properties'
import { Set } from 'immutable'

const FRUIT = ['apple', 'pear']
const { machine, forSome } = variables(({ most }: { most: number }) => ({
  paid: oneOf(...range(0, most)),
  held: subsetOf(FRUIT),
  seen: anyValue<Set<string>>(),
}))

export const basket = machineSuite(
  machine({
    name: 'basket',
    configs: { small: { most: 2 }, large: { most: 4 } },
    init: ({ most }) => range(0, most - 1).map((paid) => ({ paid, held: [], seen: Set() })),
    actions: ({ most }) => ({
      Pay: ({ paid }) => paid < most && [{ paid: paid + 1 }, { paid: most }],
      Take: forSome(FRUIT, (fruit) => ({ held, seen }) => ({ held: held.add(fruit), seen: seen.add(fruit) })),
      PutBack: forSome(
        FRUIT,
        (fruit) =>
          ({ held }) =>
            held.has(fruit) && { held: held.delete(fruit) },
      ),
      Haggle: ({ paid }) => paid > most && {},
    }),
  }),
  [
    always('whoever has seen both has paid', ({ paid, seen }) => paid > 0 || seen.size < 2, {
      explain: ({ seen }) => `Nothing was paid, and ${seen.size} kinds of fruit were seen.`,
    }),
    always('nobody pays too much', ({ paid, config }) => paid <= config.most),
    sometimes('both are held', ({ held }) => held.size === 2),
    eventually('all is paid', ({ paid, config }) => paid === config.most, { fairness: { weak: ['Pay'] } }),
  ],
)
