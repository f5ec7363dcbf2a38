/** Compares the job's state and the table with the input orders. */

import { cityOf } from '../../../models/stream-checkpoints/index.js'
import { always, finallyHolds } from '../../kinds/property.js'
import {
  type CheckpointsView,
  givenEnoughTimeouts,
  orderLostBecause,
  recountedBecause,
  replayedTwiceBecause,
  stateLostBecause,
} from './conditions.js'
import { atLeastOnceAdvice, exactlyOnceAdvice } from './remedies.js'

type Counts = Iterable<readonly [string, number]>
export const countsText = (counts: Counts) => {
  const parts = [...counts].sort().map(([city, count]) => `${city} ${count}`)
  return parts.length === 0 ? 'nothing' : parts.join(', ')
}
export const countsOf = (orders: readonly string[]) => {
  const counts = new Map<string, number>()
  for (const order of orders) counts.set(cityOf(order), (counts.get(cityOf(order)) ?? 0) + 1)
  return counts
}

const expectedCounts = ({ config }: CheckpointsView) => countsOf(config.partitions.flat())

/** For each city, the table's count minus the actual number of orders. */
const surplus = (view: CheckpointsView): number[] =>
  [...expectedCounts(view)].map(([city, count]) => view.nodes.table[0]!.counts.get(city, 0) - count)

const differences = (view: CheckpointsView, holder: string, counts: Counts): string =>
  [...expectedCounts(view)]
    .map(([city, orders]) => ({ city, orders, counted: new Map(counts).get(city) ?? 0 }))
    .filter(({ orders, counted }) => orders !== counted)
    .map(
      ({ city, orders, counted }) =>
        `The input has ${orders} order${orders === 1 ? '' : 's'} from ${city}, but ${holder} counts ${counted}.`,
    )
    .join(' ')
const explainTable = (view: CheckpointsView): string => differences(view, 'the table', view.nodes.table[0]!.counts)
const cause = (reason: string | null | undefined): string[] => (reason ? [`Cause: ${reason}.`] : [])

export const sameCountsAsFailureFree = finallyHolds<CheckpointsView>(
  'the result equals that of a run without failures',
  (view) => surplus(view).every((more) => more === 0),
  {
    ...exactlyOnceAdvice,
    refuted: givenEnoughTimeouts((config) => {
      const [recounted, lost] = [recountedBecause(config), orderLostBecause(config)]
      return recounted && lost ? `${lost}; or ${recounted}` : (recounted ?? lost)
    }),
    explain: explainTable,
  },
)

export const allArrive = finallyHolds<CheckpointsView>(
  'every order reaches the table',
  (view) => surplus(view).every((more) => more >= 0),
  {
    ...atLeastOnceAdvice,
    refuted: givenEnoughTimeouts(orderLostBecause),
    explain: (view) => [explainTable(view), ...cause(orderLostBecause(view.config))],
  },
)

export const noSurplus = always<CheckpointsView>(
  'the table never shows more orders than there are',
  (view) => surplus(view).every((more) => more <= 0),
  {
    title: 'the table never counts more orders than the input has',
    ...exactlyOnceAdvice,
    refuted: givenEnoughTimeouts(recountedBecause),
    explain: (view) => [explainTable(view), ...cause(recountedBecause(view.config))],
  },
)

const miscountedBecause = (config: CheckpointsView['config']) =>
  stateLostBecause(config) ?? replayedTwiceBecause(config)

export const exactState = finallyHolds<CheckpointsView>(
  "the operator's state counts each order once",
  (view) => countsText(view.nodes.operator[0]!.counts) === countsText(expectedCounts(view)),
  {
    only: ({ faults: { crash = 0, restart = 0 } }) => crash <= restart,
    ...exactlyOnceAdvice,
    refuted: givenEnoughTimeouts(miscountedBecause),
    explain: (view) => [
      differences(view, "the operator's state", view.nodes.operator[0]!.counts),
      ...cause(miscountedBecause(view.config)),
    ],
  },
)
