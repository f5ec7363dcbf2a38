/** The parts of the `exhaust` report that differ for a symbolic search, which counts no transitions or depths. */

import { relianceText } from '../../explore/exhaustive/explicit/reduction/index.js'
import { nameEndingViolation, type SearchReport } from '../../explore/exhaustive/index.js'
import { count, withCommas } from '../../traces/render/index.js'

/** Whether symbolic search does not support the model, so that there are no statistics. */
export const isRefused = ({ order, diagrams }: SearchReport): boolean => order === 'symbolic' && diagrams === undefined

export const interruptionText = ({ failedAssertion }: SearchReport): string =>
  failedAssertion === undefined
    ? 'interrupted'
    : `stopped at the ${failedAssertion.assertion === undefined ? 'exception' : 'failed assertion'}`

function endText(report: SearchReport): string {
  if (report.end === 'complete') return 'every reachable state'
  if (report.end === 'violation') return `stopped at ${nameEndingViolation(report)}`
  return report.end === 'reached' ? 'stopped at the first witness' : interruptionText(report)
}

/** Example: `['1,246,822 states', 'symbolic', 'every reachable state']`. */
export function symbolicPhrases(report: SearchReport): string[] {
  if (isRefused(report)) return ['nothing was searched']
  const { distinct, declarations } = report
  const states = Number.isSafeInteger(distinct) ? count(distinct, 'state') : `about ${distinct.toPrecision(6)} states`
  return [states, 'symbolic', endText(report) + relianceText(declarations)]
}

export function diagramsText({ diagrams, quiescentStates }: SearchReport): string {
  const { contexts = 0, vertices = 0 } = diagrams ?? {}
  const size = `${count(contexts, 'context')}; ${withCommas(vertices)} diagram vertices in memory`
  return quiescentStates > 0 ? `${size}; ${count(quiescentStates, 'quiescent state')}` : size
}
