/** Describes a model error together with the steps that led to it. */
import { locationSuffix } from '../kernel/guards/index.js'
import type { ModelError } from '../kernel/index.js'
import { withAdjacentTicksMerged } from '../kernel/system/time/index.js'
import { actionWords, stepRows } from './machine/index.js'
import { eventName } from './replay.js'

const HEADING = '\nafter these steps'

/** Returns the error's message, followed by one line per step. A message that has them already is unchanged. */
export function describeModelError({ message, place, schedule, machineSteps, handlerLocation }: ModelError): string {
  if (message.includes(HEADING)) return message
  const problem = message.replace(place, () => actionWords(place)) + locationSuffix(handlerLocation)
  if (machineSteps !== undefined)
    return [`${problem}${HEADING}:`, ...stepRows(machineSteps).map((row) => `  ${row}`)].join('\n')
  if (schedule.length === 0) return problem
  const blamed = place.includes(": property '") ? '' : ', the last of which is at fault'
  const lines = withAdjacentTicksMerged(schedule).map((event, i) => {
    const choice = event.type !== 'act' && 'choice' in event && event.choice !== undefined ? ` [${event.choice}]` : ''
    return `  ${String(i + 1).padStart(3)}  ${eventName(event)}${choice}`
  })
  return [`${problem}${HEADING}${blamed}:`, ...lines].join('\n')
}
