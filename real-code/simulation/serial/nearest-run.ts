/** Finds the serial run that is nearest to an outcome that none has, for the explanation of a violation. */
import { planOfRequests } from './attempts.js'
import type { Entry } from './entries.js'
import { type ObservedOutcome, observedRepliesFor } from './observed-outcome.js'
import type { SerialOutcomes } from './serial-outcomes.js'
import { NO_EARLY_TIMERS, type SerialRun } from './serial-runs.js'
import type { StoredData } from './stored-data.js'
import type { OutcomeTree } from './template.js'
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

/** Compares the entries of an outcome with those of serial runs. */
class EntryComparison {
  constructor(
    private readonly outcomes: SerialOutcomes,
    private readonly outcome: ObservedOutcome,
    private readonly data: StoredData,
    private readonly moment: 'now' | 'settled',
  ) {}

  /** Of the attempts of a request, takes one whose reply `isAlike` to the serial one, if there is one. */
  exactDifference(
    run: SerialRun,
    { replies, data }: OutcomeTree = this.outcomes.treeOf(this.outcomes.world, run, this.moment),
    isAlike = (own: ValueTree, other: ValueTree): boolean => own.key === other.key,
  ): SerialDifference {
    const [observed, serial]: [Entry[], Entry[]] = [[], []]
    for (const [i, { compared }] of observedRepliesFor(this.outcome, run, this.outcomes.world.entries).entries()) {
      if (compared.length === 0) continue
      observed.push(compared.find((each) => isAlike(replies[i]!, each)) ?? compared[0]!)
      serial.push(replies[i] as Entry)
    }
    return differenceOf(run, [...observed, ...this.data.entries], [...serial, ...(data.items as Entry[])])
  }

  /** Also leaves out the entries that differ only in generated values. */
  difference(run: SerialRun): SerialDifference {
    const matcher = this.outcomes.matcherOf(run, this.moment, this.data, 'form')
    const exact = this.exactDifference(run, matcher.outcome, (own, other) => matcher.matchesAlone(own, other))
    const observed = [...exact.observed]
    const serial = exact.serial.filter((entry) => {
      const partner = observed.findIndex((each) => matcher.matchesAlone(entry, each))
      if (partner >= 0) observed.splice(partner, 1)
      return partner < 0
    })
    return { run, observed, serial }
  }

  /** For a run in which each entry has a counterpart, so that the difference lies in how generated values relate. */
  relationDifference(run: SerialRun): SerialDifference {
    const { world } = this.outcomes
    const timed = this.outcomes.withoutCollision(run)
    if (timed !== undefined) return { ...differenceOf(run, this.data.entries, timed), remark: COLLISION }
    const own = world.repliesOf(run)
    const retried = observedRepliesFor(this.outcome, run, world.entries).flatMap(({ successes }, i) =>
      successes.some(({ key }) => key !== successes[0]!.key) ? { successes, reply: own[i]! } : [],
    )
    if (retried.length === 0) return this.exactDifference(run)
    const observed = retried.flatMap(({ successes }) => successes)
    return { run, observed, serial: retried.map(({ reply }) => reply), remark: OTHER_ID }
  }
}

const differenceOf = (run: SerialRun, observed: readonly Entry[], serial: readonly Entry[]): SerialDifference => ({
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
  const comparison = new EntryComparison(outcomes, outcome, data, moment)
  const plan = planOfRequests(outcome.requests, () => true)
  const candidates = new Map<string, SerialDifference>()
  let count = 0
  for (const run of outcomes.world.runs.search(plan, NO_EARLY_TIMERS)) {
    candidates.getOrInsertComputed(outcomes.keyOf(run, moment), () => comparison.exactDifference(run))
    if (++count === CANDIDATES_MAX) break
  }
  const finalists = [...candidates.values()].sort(nearestFirst).slice(0, FINALISTS_MAX)
  const nearest = finalists.map(({ run }) => comparison.difference(run)).sort(nearestFirst)[0]!
  return sizeOf(nearest) > 0 ? nearest : comparison.relationDifference(nearest.run)
}
