/** Finds the serial run that is nearest to an outcome that none has, for the explanation of a violation. */
import { planOfRequests } from './attempts.js'
import type { Entry } from './entries.js'
import { type ObservedOutcome, observedRepliesFor } from './observed-outcome.js'
import type { SerialOutcomes } from './serial-outcomes.js'
import { NO_EARLY_TIMERS, type SerialRun } from './serial-runs.js'
import type { StoredData } from './stored-data.js'
import { type ValueTree, withoutEqual } from './value-tree.js'

/** A serial run, and the entries that only one side has. */
export interface SerialDifference {
  readonly run: SerialRun
  readonly observed: readonly Entry[]
  readonly serial: readonly Entry[]
  readonly isAfterTimers?: boolean
  /** A sentence on the cause. */
  readonly remark?: string
}

const CANDIDATES_MAX = 200
/** Only for this many of the candidates are the generated values found, which takes further runs. */
const FINALISTS_MAX = 6

const COLLISION = 'Requests in the same millisecond store less than those that come one after the other.'
const OTHER_ID = 'An attempt was told another id than the one that is stored.'

const sizeOf = ({ observed, serial }: SerialDifference): number => observed.length + serial.length
const nearestFirst = (a: SerialDifference, b: SerialDifference): number =>
  sizeOf(a) - sizeOf(b) || b.run.done.length - a.run.done.length

const exactDifference = (run: SerialRun, observed: readonly Entry[], serial: readonly Entry[]): SerialDifference => ({
  run,
  observed: withoutEqual(observed, serial),
  serial: withoutEqual(serial, observed),
})

/** Returns the run that differs in the fewest entries. Among equals, it has the most operations. */
export function findNearestRun(
  outcomes: SerialOutcomes,
  outcome: ObservedOutcome,
  data: StoredData,
  moment: 'now' | 'settled',
): SerialDifference {
  const { world } = outcomes
  /** Of the attempts of a request, it takes one that `isAlike` to the serial reply, if there is one. */
  const entriesOf = (run: SerialRun, isAlike: (serial: ValueTree, observed: ValueTree, i: number) => boolean) => {
    const own = world.repliesOf(run)
    const pairs = observedRepliesFor(outcome, run, world.entries).flatMap(({ compared }, i) =>
      compared.length === 0
        ? []
        : { serial: own[i]!, observed: compared.find((each) => isAlike(own[i]!, each, i)) ?? compared[0]! },
    )
    const stored = world.dataAt(run.state, moment).entries
    return [
      [...pairs.map(({ observed }) => observed), ...data.entries],
      [...pairs.map(({ serial }) => serial), ...stored],
    ] as const
  }
  const isEqual = (a: ValueTree, b: ValueTree) => a.key === b.key
  const candidates = new Map<string, SerialDifference>()
  let count = 0
  for (const run of world.runs.search(
    planOfRequests(outcome.requests, () => true),
    NO_EARLY_TIMERS,
  )) {
    const difference = exactDifference(run, ...entriesOf(run, isEqual))
    const key = JSON.stringify([
      run.done.length,
      ...[difference.observed, difference.serial].map((each) => each.map(({ key }) => key)),
    ])
    if (!candidates.has(key)) candidates.set(key, difference)
    if (++count === CANDIDATES_MAX) break
  }
  const finalists = [...candidates.values()].sort(nearestFirst).slice(0, FINALISTS_MAX)
  const [nearest] = finalists
    .map(({ run }): SerialDifference => {
      const matcher = outcomes.matcherOf(run, moment, data, 'form')
      const observed = [...entriesOf(run, (_, reply, i) => matcher.matchesAlone(matcher.outcome.replies[i]!, reply))[0]]
      const { replies, data: stored } = matcher.outcome
      const isCompared = observedRepliesFor(outcome, run, world.entries).map(({ compared }) => compared.length > 0)
      const own = [...replies.filter((_, i) => isCompared[i]), ...stored.items] as Entry[]
      const exact = exactDifference(run, observed, own)
      const unpaired = [...exact.observed]
      const serial = exact.serial.filter((entry) => {
        const partner = unpaired.findIndex((each) => matcher.matchesAlone(entry, each))
        return partner < 0 || unpaired.splice(partner, 1).length === 0
      })
      return { run, observed: unpaired, serial }
    })
    .sort(nearestFirst)
  if (sizeOf(nearest!) > 0) return nearest!

  // Each entry has a counterpart, so the difference lies in how generated values relate.
  const { run } = nearest!
  const [observed, serial] = entriesOf(run, isEqual)
  const timed = outcomes.withoutCollision(run)
  if (timed !== undefined) return { ...exactDifference(run, observed, timed), remark: COLLISION }
  const own = world.repliesOf(run)
  const retried = observedRepliesFor(outcome, run, world.entries).flatMap(({ successes }, i) =>
    successes.some(({ key }) => key !== successes[0]!.key) ? { successes, serial: own[i]! } : [],
  )
  if (retried.length === 0) return exactDifference(run, observed, serial)
  return {
    run,
    observed: retried.flatMap(({ successes }) => successes),
    serial: retried.map((each) => each.serial),
    remark: OTHER_ID,
  }
}
