/**
 * Merges ticks into leaps, and shortens leaps. Within the declared horizon each tick stays a step of its own, as in the searches that
 * prove a run shortest.
 */
import { EVENT, kindOf, type Run } from '../../kernel/index.js'
import { hasLeap, tickOf, ticksOf } from '../../kernel/system/time/index.js'
import { continueWith, labelsOf } from '../follow/index.js'

/** Returns the failing prefix of a candidate, or `undefined` if it passes or shrinking has been stopped. */
type Attempt = (candidate: Run) => Run | undefined

export const mayLeap = (run: Run): boolean => run.system.cluster.lastTick !== undefined || hasLeap(run)

/** The ticks that pass in each step, which is 0 for any other event. */
const ticksByStep = ({ choices }: Run): number[] =>
  choices.map(({ event }) => (kindOf(event) === EVENT.tick ? ticksOf(event) : 0))

/** Timestamps change with the time, so messages are matched by position. A tick that gets 0 is left out. */
function withTicks(run: Run, ticks: readonly number[]): Run {
  const labels = labelsOf(run).flatMap((label, i) => {
    if (label.scheduled.type !== 'tick') return [label]
    return ticks[i] === 0 ? [] : [{ scheduled: tickOf(ticks[i]!), position: 0 }]
  })
  return continueWith(run.prefix(0), labels, 'same')
}

/** Yields the run with all adjacent ticks merged, and then with the ticks of one step moved to the next tick or the previous one. */
export function* withTicksMerged(run: Run): IterableIterator<Run> {
  if (!mayLeap(run)) return
  const ticks = ticksByStep(run)
  const merged = [...ticks]
  for (let i = 1; i < ticks.length; i++) if (ticks[i]! > 0) [merged[i - 1], merged[i]] = [0, merged[i - 1]! + ticks[i]!]
  if (merged.some((each, i) => each !== ticks[i])) yield withTicks(run, merged)
  const steps = [...ticks.keys()].filter((i) => ticks[i]! > 0)
  for (const [i, later] of steps.slice(1).entries()) {
    const earlier = steps[i]!
    const sum = ticks[earlier]! + ticks[later]!
    yield withTicks(run, ticks.with(earlier, 0).with(later, sum))
    yield withTicks(run, ticks.with(earlier, sum).with(later, 0))
  }
}

/** Bisects each leap, which finds the shortest that fails if all longer ones fail too. Returns the given run if none can be shortened. */
export function withShortLeaps(failing: Run, attempt: Attempt): Run {
  if (!hasLeap(failing)) return failing
  let best = failing
  for (let step = 0; step < best.length; step++) {
    const lengthNow = (): number => ticksByStep(best)[step] ?? 0
    for (let tooShort = 0; lengthNow() - tooShort > 1;) {
      const middle = Math.floor((tooShort + lengthNow()) / 2)
      const shorter = attempt(withTicks(best, ticksByStep(best).with(step, middle)))
      if (shorter === undefined) tooShort = middle
      else best = shorter
    }
  }
  return best
}
