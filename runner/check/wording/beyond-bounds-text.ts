/**
 * Describes a violation that appeared only when a proved configuration was checked again with its bounds raised by one
 * (`../beyond-bounds.ts`), and builds the command that repeats it. It changes no verdict, so the sentence must name the
 * raised bounds under which it occurs.
 */

import { listText } from '../../../kernel/base/index.js'
import type { BudgetName } from '../../../kernel/system/index.js'
import { findTitle } from '../../../traces/index.js'
import { configName } from '../../loading/targets.js'
import { SEED_DEFAULT } from '../../options/index.js'
import type { BeyondBounds } from '../target-outcome.js'
import { commandForTarget } from './commands.js'
import { countOfBudget } from './faults-text.js'

/** Example: `with 2 timeouts, payments (default) violates 'charged at most once'`. */
export function beyondBoundsText({ raised, error, outcome }: BeyondBounds): string {
  const { target, properties, counterexamples } = outcome
  const isReached = ([name, limit]: [string, number]): boolean =>
    [...counterexamples.values()].some(({ steps }) => steps.filter(({ event }) => event.type === name).length >= limit)
  const all = Object.entries(raised)
  // Name only the bounds that a counterexample uses up. If there is none, as after an error, name all that were raised.
  const needed = all.some(isReached) ? all.filter(isReached) : all
  const bounds = needed.map(([name, limit]) => countOfBudget(name as BudgetName, limit))
  const titles = [...counterexamples.keys()].map((name) => `'${findTitle(properties, name)}'`)
  const failure = error === undefined ? `violates ${listText(titles)}` : 'stops with an error'
  return `with ${listText(bounds)}, ${target.name} (${configName(target)}) ${failure}`
}

export const beyondBoundsCommand = ({ faults, outcome: { target } }: BeyondBounds, seed: number): string =>
  commandForTarget('check', target, { config: target.config, faults }) +
  (seed === SEED_DEFAULT ? '' : ` --seed ${seed}`)
