/**
 * Lists the steps of a minimal counterexample that its violation needs. That is all of them, except that a shortest run may
 * drop a message only because this reaches quiescence sooner than the delivery and the replies would, or because those would
 * undo the harm of a crash that could as well come after them.
 */
import { KINDS } from '../../kernel/base/events/index.js'
import { catchModelError, EVENT, kindOf, type Run } from '../../kernel/index.js'
import { labelsOf } from '../follow/index.js'
import { withoutEvents } from './candidates.js'
import type { FailsAt } from './shrink.js'

/** The most states of each search for a violation without drops. Beyond that, the drops count as needed. */
const STATES_MAX = 500

/** Steps count from 1. */
export function neededStepsOf(run: Run, failsAt: FailsAt): number[] {
  const isDrop = (index: number): boolean => kindOf(run.choices[index]!.event) === EVENT.drop
  const all = [...run.choices.keys()]
  const crash = run.choices.findIndex(({ event }) => KINDS[kindOf(event)]!.stopsNode)
  const ownEvents = new Set(run.choices.flatMap(({ event }, index) => (isDrop(index) ? [] : event)))
  const failsWithoutDrops = (): boolean =>
    mayGoOnToFail(withoutEvents(run, labelsOf(run), 'content', isDrop), new Set(), failsAt) ||
    (crash >= 0 && mayGoOnToFail(run.prefix(crash), ownEvents, failsAt))
  const areDropsNeedless = all.some(isDrop) && catchModelError(failsWithoutDrops) === true
  return all.filter((index) => !(areDropsNeedless && isDrop(index))).map((index) => index + 1)
}

/** Searches depth first for a violation that takes no other faults than these, and tries them as late as possible. */
function mayGoOnToFail(start: Run, allowedFaults: ReadonlySet<number>, failsAt: FailsAt): boolean {
  const { system } = start
  const seen = new Set<string>()
  const pending = [start]
  for (let run = pending.pop(); run !== undefined && seen.size < STATES_MAX; run = pending.pop()) {
    if (seen.has(run.last.join())) continue
    seen.add(run.last.join())
    if (failsAt(run) !== undefined) return true
    const steps: number[] = []
    const faults: number[] = []
    system.enabled(run.last, steps, faults)
    for (const event of [...steps, ...faults.filter((fault) => allowedFaults.has(fault))].reverse())
      for (let alternative = system.alternativeCount(run.last, event) - 1; alternative >= 0; alternative--) {
        const next = run.prefix(run.length)
        next.take({ event, alternative })
        pending.push(next)
      }
  }
  return false
}
