/**
 * Lists the steps of a minimal counterexample that its violation needs. That is all of them, except that a shortest run may
 * drop a message only because this reaches quiescence sooner than the delivery and the replies would.
 */
import { catchModelError, EVENT, kindOf, type Run } from '../../kernel/index.js'
import { labelsOf } from '../follow/index.js'
import { withoutEvents } from './candidates.js'
import type { FailsAt } from './shrink.js'

/** The most steps that are tried after the end of the run. Beyond that, the drops count as needed. */
const EXTRA_STEPS_MAX = 200

/** Steps count from 1. */
export function neededStepsOf(run: Run, failsAt: FailsAt): number[] {
  const isDrop = (index: number): boolean => kindOf(run.choices[index]!.event) === EVENT.drop
  const all = [...run.choices.keys()]
  const failsWithoutDrops = (): boolean => mayGoOnToFail(withoutEvents(run, labelsOf(run), 'content', isDrop), failsAt)
  const areDropsNeedless = all.some(isDrop) && catchModelError(failsWithoutDrops) === true
  return all.filter((index) => !(areDropsNeedless && isDrop(index))).map((index) => index + 1)
}

/** Searches depth first for a violation that takes no further fault. */
function mayGoOnToFail(start: Run, failsAt: FailsAt): boolean {
  const { system } = start
  const seen = new Set<string>()
  const pending = [start]
  for (let run = pending.pop(); run !== undefined && seen.size < EXTRA_STEPS_MAX; run = pending.pop()) {
    if (seen.has(run.last.join())) continue
    seen.add(run.last.join())
    if (failsAt(run) !== undefined) return true
    const steps: number[] = []
    system.enabled(run.last, steps, [])
    for (const event of steps.reverse())
      for (let alternative = system.alternativeCount(run.last, event) - 1; alternative >= 0; alternative--) {
        const next = run.prefix(run.length)
        next.take({ event, alternative })
        pending.push(next)
      }
  }
  return false
}
