/** Says why a search that a limit has ended is large: which parts of the state have the most values, and which of them grow. */
import { type ComponentGrowth, isGrowing, type SearchReport, type ValueCount } from '../../explore/exhaustive/index.js'
import { eventOfBudget } from '../../kernel/base/events/index.js'
import { listText } from '../../kernel/base/index.js'
import { countOfBudget } from '../../runner/check/wording/index.js'
import { count, withCommas } from '../../traces/render/index.js'
import type { LabelledLine } from './coverage-text.js'

/** A limit that leaves fewer states than this was not meant to contain a large search. */
const LARGE_STATES_MIN = 100
const PARTS_MAX = 4

export function growthLines(report: SearchReport): LabelledLine[] {
  const { end, order, distinct, fastest, distinctValues = [], error, failedAssertion } = report
  const isInterrupted = end === 'stop' || end === 'running'
  const isLimited = (end === 'states' || end === 'depth') && distinct >= LARGE_STATES_MIN
  if ((error ?? failedAssertion) !== undefined || !(isInterrupted || isLimited)) return []
  const values = distinctValues.slice(0, PARTS_MAX).map(valuesText)
  const lines: LabelledLine[] = values.length === 0 ? [] : [['values', `most distinct: ${values.join(', ')}`]]
  // A symbolic search has no order of states in which anything could grow.
  if (order === 'symbolic') return lines
  return [
    ...lines,
    ['growth', fastest ? growthText(fastest) : 'too few states to measure growth'],
    ...budgetLines(report),
  ]
}

/** Every budget multiplies the states, although it may add no value to any field. */
function budgetLines({ budgets, activity }: SearchReport): LabelledLine[] {
  const spent = activity?.budgets ?? []
  const repeated = spent.filter((name) => eventOfBudget(name).isFault && budgets[name] > 1 && budgets[name] < Infinity)
  const texts = [
    ...(spent.includes('timeout') && budgets.timeout === Infinity
      ? ['timeouts have no bound, which --bounds can set']
      : []),
    ...(repeated.length === 0
      ? []
      : [
          `${listText(repeated.map((name) => countOfBudget(name, budgets[name])))} multiply the states, and --faults can lower them`,
        ]),
  ]
  return texts.map((text) => ['growth', text])
}

/** Example: `server.log 412 (up to 9 entries, growing)`. */
function valuesText({ part, values, earlier, entries, isSampled }: ValueCount): string {
  const remarks = [
    ...(entries === undefined ? [] : [`up to ${count(entries, 'entry')}`]),
    ...(earlier !== undefined && isGrowing(earlier, values) ? ['growing'] : []),
  ]
  return `${part} ${withCommas(values)}${isSampled ? ' or more' : ''}${remarks.length === 0 ? '' : ` (${remarks.join(', ')})`}`
}

function growthText({ part, from, to, states, settled }: ComponentGrowth): string {
  if (settled)
    return `no part of the state is still growing; new states only recombine known values; largest: ${part}, ${withCommas(to)}`
  return `fastest: ${part}, from ${withCommas(from)} to ${withCommas(to)} while the states went from ${states.map(withCommas).join(' to ')}`
}
