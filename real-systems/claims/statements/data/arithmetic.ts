/** Probabilities that claims quote, computed exactly. */
import { measured } from './experiment.js'
import { percent, times, withThousands } from './figures.js'

const basis = 'arithmetic'
/** Failure probability per machine and day. Machines are assumed to fail independently. */
const FAILURE = 0.001
const NEAR_CERTAIN = 0.95

const anyFailure = (machines: number, days = 1): number => 1 - (1 - FAILURE) ** (machines * days)

export const arithmeticExperiments = {
  'failure-odds': measured('the daily chance is 18% for 200 machines and 63% for 1,000', () => ({
    holds: percent(anyFailure(200), 0) === '18%' && percent(anyFailure(1_000), 0) === '63%',
    basis,
    summary: `It is ${percent(anyFailure(200))} and ${percent(anyFailure(1_000))}.`,
    tables: [],
  })),
  'failure-certain': measured(`the daily chance of a failure is at least ${percent(NEAR_CERTAIN, 0)}`, () => {
    const needed = Math.ceil(Math.log(1 - NEAR_CERTAIN) / Math.log(1 - FAILURE))
    const rows = [200, 1_000, needed].map((machines) => [
      withThousands(machines),
      ...[1, 7, 30].map((days) => percent(anyFailure(machines, days))),
    ])
    return {
      holds: anyFailure(200) >= NEAR_CERTAIN,
      basis,
      summary: `The daily chance of a failure is ${percent(anyFailure(200))}. Reaching ${percent(NEAR_CERTAIN, 0)} takes ${withThousands(needed)} machines.`,
      tables: [
        { title: 'chance of at least one failure', columns: ['machines', 'in a day', 'in a week', 'in 30 days'], rows },
      ],
    }
  }),
  'ten-stores-odds': measured('ten keys are more likely than not to fill ten partitions', () => {
    const chance = times(10, (taken) => 1 - taken / 10).reduce((product, free) => product * free)
    return {
      holds: chance > 0.5,
      basis,
      summary: `The chance is 10! / 10^10, or 1 in ${withThousands(Math.round(1 / chance))}.`,
      tables: [],
    }
  }),
}
