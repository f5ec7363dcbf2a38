/** Checks which sort keys preserve causal order under clock skew. */
import type { ViewOf } from '../../../kernel/index.js'
import { precedes } from '../../../models/event-order/clocks.js'
import { EVENTS } from '../../../models/event-order/configs.js'
import * as model from '../../../models/event-order/index.js'
import { eventOrder } from '../../../models/event-order/index.js'
import { MAX_SKEW } from '../../../models/event-order/model.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, sometimes } from '../../kinds/property.js'

type View = ViewOf<typeof eventOrder>
type Config = View['config']

const logOf = ({ nodes }: View) => nodes.broker[0]!.log

/** The number of the first event that does not sort before the one that it caused, or -1. */
function misordered(view: View): number {
  const { sortBy } = view.config
  const entries = EVENTS.map((name) => logOf(view).get(name))
  return entries.findIndex((cause, i) => {
    const effect = entries[i + 1]
    if (cause === undefined || effect === undefined) return false
    return sortBy === 'offset' ? cause.offset >= effect.offset : !precedes(sortBy, cause.stamp, effect.stamp)
  })
}

function misorderedBecause({ sortBy, clockJumps, passesClock, waitsForAck, partitionBy }: Config): string | undefined {
  if (sortBy === 'timestamp')
    return clockJumps > 0
      ? 'the clocks of two producers differ by more than the time between their events, so the later event has the earlier timestamp'
      : undefined
  if (sortBy !== 'offset')
    return passesClock
      ? undefined
      : 'a logical clock orders two events only if it is passed along from the cause to the effect'
  if (partitionBy === 'producer')
    return 'each partition counts its own offsets, so they do not order events of different partitions'
  return waitsForAck
    ? undefined
    : 'offsets record the order of arrival, and an event that is not yet acknowledged can be overtaken by its effect'
}

const causal = always<View>('a cause sorts before its effect', (view) => misordered(view) < 0, {
  title: 'an event is ordered after the event that caused it',
  remedies: ({ sortBy }) =>
    sortBy === 'offset'
      ? [{ waitsForAck: true, partitionBy: 'order' }]
      : [{ sortBy: sortBy === 'timestamp' ? 'hybrid' : sortBy, passesClock: true }],
  refuted: misorderedBecause,
  explain: (view, past) => {
    const { sortBy } = view.config
    const pair = EVENTS.slice(misordered(view)).slice(0, 2)
    const descriptions = pair.map((name) => {
      const { partition, offset, stamp } = logOf(view).get(name)!
      const key =
        sortBy === 'offset'
          ? `offset ${offset} of partition ${partition}`
          : sortBy === 'timestamp'
            ? `timestamp ${stamp.first()}`
            : `${sortBy} clock [${stamp.join(', ')}]`
      return `'${name}' was appended ${past.at(past.since((then) => logOf(then).has(name)))} with ${key}.`
    })
    return [
      ...descriptions,
      `The order was ${pair[0]} before it was ${pair[1]}, but sorting does not put '${pair[0]}' first.`,
    ]
  },
})

export const eventOrderSuite = catalogueSuite(
  eventOrder,
  [
    causal,
    always(
      'a hybrid clock is ahead of true time by no more than the skew',
      ({ nodes, time }) => nodes.producer.every(({ stamp }) => stamp.get(0, 0) <= time + MAX_SKEW),
      {
        title: 'a hybrid clock leads true time by at most the maximum skew',
        only: ({ sortBy }) => sortBy === 'hybrid',
      },
    ),
    sometimes('every event is published', (view) => logOf(view).size === view.config.events),
    sometimes(
      'an event is stamped in the future',
      (view) => logOf(view).some(({ stamp }) => stamp.first()! > view.time),
      {
        title: 'an event has a timestamp ahead of true time',
        only: ({ sortBy, clockJumps }) => clockJumps > 0 && sortBy !== 'lamport' && sortBy !== 'vector',
      },
    ),
  ],
  {
    summary:
      'events sorted by timestamp, offset, or Lamport, vector and hybrid clocks: when each puts an effect before its cause',
    exhaustive: {
      timestamp: {},
      lamport: {},
      vector: {},
      hybrid: {},
      'hybrid-side-channel': {},
      offset: {},
      'offset-unacknowledged': {},
      'offset-two-partitions': {},
    },
    variants: [
      {
        variant: model.clockNotMerged,
        caughtBy: causal.name,
        about: 'each producer counts its own events and ignores the clock of its caller',
        fix: 'take the maximum of the local and the received clock, then add one',
        config: 'lamport',
        exhaustive: { lamport: {} },
      },
      {
        variant: model.counterNotMerged,
        caughtBy: causal.name,
        about: 'only the physical part of the hybrid clock is merged, so cause and effect can get the same timestamp',
        fix: 'pass the counter along with the time, and increase it when the time has not advanced',
        config: 'hybrid',
        exhaustive: { hybrid: {} },
      },
    ],
  },
)
