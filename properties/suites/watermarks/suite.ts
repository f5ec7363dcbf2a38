/** Guarantees of a watermark about late events and the closing of windows. */

import type { ViewOf } from '../../../kernel/index.js'
import { lateEventReopensWindow, unreadPartitionIgnored, watermarks } from '../../../models/watermarks/index.js'
import { windowEnd } from '../../../models/watermarks/model.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import type { Past } from '../../kinds/past.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'
import type { Remedy } from '../../kinds/remedy.js'
import { canBePassed, droppedInTimeBecause, dueWindows, eventDroppedBecause, stalledBecause } from './reasons.js'

type View = ViewOf<typeof watermarks>

/** Waits for the slowest partition, and keeps windows open for the worst disorder and clock error. */
function avoidDrops({ disorder, clockAhead, delay, allowedLateness }: View['config']): Remedy<View['config']>[] {
  const lateness = Math.max(allowedLateness, disorder + clockAhead - delay)
  return [{ watermark: 'per-partition', idleness: false, allowedLateness: lateness }]
}

const operatorOf = ({ nodes }: View) => nodes.operator[0]!
const windowName = (end: number, { config }: View): string =>
  `the window of minutes ${end - config.window} to ${end - 1}`

function explainDrop(view: View, past: Past<View>): string[] {
  const { dropped } = operatorOf(view)
  const { minute, lateBy } = dropped.last()!
  const end = windowEnd(minute, view.config)
  const closed = past.since((then) => operatorOf(then).watermark >= end + view.config.allowedLateness)
  const arrived = past.since((then) => operatorOf(then).dropped.size === dropped.size)
  const { clockAhead, partitions } = view.config
  const first = partitions[0]![0]
  return [
    ...(clockAhead > 0 && first !== undefined
      ? [`A fast clock stamps the event of minute ${first} as minute ${first + clockAhead}.`]
      : []),
    `The watermark reached minute ${operatorOf(past.view(closed)).watermark} ${past.at(closed)} and closed ${windowName(end, view)}.`,
    `The event of minute ${minute} arrived ${past.at(arrived)} and was dropped. Within its partition it was ` +
      `${lateBy === 0 ? 'not late at all' : `${lateBy} min late`}; the watermark delay is ${view.config.delay} min.`,
  ]
}

const timelyEventsCounted = always<View>(
  'an event within the watermark delay is counted',
  (view) => operatorOf(view).dropped.every(({ lateBy }) => lateBy > view.config.delay),
  {
    remedies: avoidDrops,
    refuted: droppedInTimeBecause,
    explain: explainDrop,
  },
)

const noneDropped = always<View>('no event is dropped', (view) => operatorOf(view).dropped.isEmpty(), {
  remedies: avoidDrops,
  refuted: eventDroppedBecause,
  explain: explainDrop,
})

const overwritten = (view: View) =>
  operatorOf(view).emitted.find((result, i, all) =>
    all.skip(i + 1).some(({ end, count }) => end === result.end && count <= result.count),
  )

const onlyGrows = always<View>('a window is emitted again only with a higher count', none(overwritten), {
  explain: (view, past) => {
    const result = overwritten(view)!
    const first = past.since((then) => operatorOf(then).emitted.includes(result))
    return `The count of ${windowName(result.end, view)} was emitted as ${result.count} ${past.at(first)}. After one more event it is emitted as ${operatorOf(view).emitted.last()!.count}.`
  },
})

const findStalledWindow = (view: View): number | undefined =>
  dueWindows(view.config).find((end) => end > operatorOf(view).watermark)

const windowsClose = finallyHolds<View>('a window closes once the stream has moved past it', none(findStalledWindow), {
  remedies: [{ idleness: true }],
  refuted: stalledBecause,
  explain: (view, past) => {
    const { newest, watermark } = operatorOf(view)
    const slowest = view.ids.partition.reduce((a, b) => (newest.get(b, -1) < newest.get(a, -1) ? b : a))
    return [
      `The stream reached minute ${newest.max()} ${past.at(past.since((then) => operatorOf(then).newest.max() === newest.max()))}, enough to close ${windowName(findStalledWindow(view)!, view)}.`,
      `${slowest} has no event${newest.has(slowest) ? ` after minute ${newest.get(slowest)}` : ''}, and holds the watermark at minute ${watermark}.`,
    ]
  },
})

export const watermarksSuite = catalogueSuite(
  watermarks,
  [
    timelyEventsCounted,
    noneDropped,
    onlyGrows,
    windowsClose,
    finallyHolds('every event is counted once, still waiting, or dropped', (view) => {
      const { emitted, buffered, dropped, watermark } = operatorOf(view)
      const latest = new Map(emitted.map(({ end, count }) => [end, count] as const))
      const counted = [...latest.values()].reduce((sum, count) => sum + count, 0)
      const waiting = buffered.count((minute) => windowEnd(minute, view.config) > watermark)
      return counted + waiting + dropped.size === view.config.partitions.flat().length
    }),
    sometimes('a window is emitted', (view) => operatorOf(view).emitted.size > 0, {
      only: (config) =>
        config.clockAhead === 0 && dueWindows(config).length > 0 && stalledBecause(config) === undefined,
    }),
    sometimes('an event waits in an open window', (view) => operatorOf(view).buffered.size > 0),
    sometimes(
      'an event is in flight to a closed window',
      (view) =>
        view.inFlight.some(({ message }) => windowEnd(message.minute, view.config) <= operatorOf(view).watermark),
      { only: (config) => canBePassed(config, config.disorder, 0) },
    ),
  ],
  {
    summary: 'event-time windows, like Flink: late events, allowed lateness, slow and idle partitions, a fast clock',
    exhaustive: {
      'within-delay': {},
      'beyond-delay': {},
      'allowed-lateness': {},
      'global-watermark': {},
      'fast-clock': {},
      'idle-partition': {},
      'idle-timeout': {},
    },
    variants: [
      {
        variant: unreadPartitionIgnored,
        caughtBy: timelyEventsCounted.name,
        about: 'the watermark ignores a partition until its first event is read, and by then that event is late',
        fix: 'register every assigned partition with the lowest watermark before reading any of them',
        config: 'idle-partition',
        exhaustive: { 'idle-partition': {} },
      },
      {
        variant: lateEventReopensWindow,
        caughtBy: onlyGrows.name,
        about: 'a late event reopens a window whose state is gone, and a count of that event alone replaces the result',
        fix: 'keep the state for as long as late events are accepted (allowedLateness), and divert later ones',
        config: 'idle-timeout',
        exhaustive: { 'idle-timeout': {} },
      },
    ],
  },
)
