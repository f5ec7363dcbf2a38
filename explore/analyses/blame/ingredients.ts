/** Names the steps of a run by their kinds, and lists the faults and timers among them. */
import { eventDefinitionOf, KINDS } from '../../../kernel/base/events/index.js'
import { kindOf, nodeOf, timerOf } from '../../../kernel/index.js'
import type { Trace } from '../../../traces/index.js'
import { messageType } from '../../../traces/render/index.js'
import type { EventFilterOf } from '../../exhaustive/model/protocol-instance.js'

const withoutArguments = (label: string): string => label.replace(/[([].*/s, '')

const timerName = (role: string, name: string): string => `timer ${role}.${name}`

export const isTimer = (ingredient: string): boolean => ingredient.startsWith('timer ')

/** For each step, its type of message, its timer or its kind of event. The messages of a machine are its actions. */
export const stepNamesOf = ({ steps, nodes }: Trace): string[] =>
  steps.map(({ event }) => {
    if (event.type === 'deliver') return withoutArguments(messageType(event.message))
    if (event.type !== 'timeout') return event.type
    return timerName(nodes.find(({ id }) => id === event.node)!.role, withoutArguments(event.timer))
  })

/** The budgets of the run's faults, and its timers as `timer role.name`, in the order in which they first occur. */
export function ingredientsOf(trace: Trace): string[] {
  const names = stepNamesOf(trace)
  const all = trace.steps.flatMap(({ event }, i): readonly string[] => {
    const definition = eventDefinitionOf(event)
    return event.type === 'timeout' ? [names[i]!] : definition?.isFault ? definition.spends : []
  })
  return [...new Set(all)]
}

export const withoutTimers =
  (timers: readonly string[]): EventFilterOf =>
  ({ cluster }) =>
  (event) =>
    KINDS[kindOf(event)]!.of !== 'timer' ||
    !timers.includes(timerName(cluster.nodes[nodeOf(event)]!.role, cluster.timers.nameOf(timerOf(event))))
