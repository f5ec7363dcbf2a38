/** Records, for traces, what a step does on the connections to real servers. */
import type { ServerTraffic, State, System } from '../../../kernel/index.js'
import { type Reaction, STIMULUS, stimulusKind, stimulusOperand } from '../../../kernel/system/index.js'

/** `details` has the statements and rows of `traffic` as lines of text, for the renderers that know nothing of servers. */
export function annotateTraffic(
  system: System,
  state: State,
  { before, after, stimulus, choice }: Reaction,
): { traffic?: ServerTraffic; details?: string[] } {
  const { cluster, locals, messages } = system
  const node = locals.nodeOf(before)
  const { definition, context } = cluster.nodes[node]!
  if (!locals.isUp(after)) return {}
  const isMessage = stimulusKind(stimulus) === STIMULUS.receive
  const message = isMessage ? messages.receivedForm(stimulusOperand(stimulus)) : undefined
  const traffic = definition.runtime?.traffic?.(
    locals.stateOf(before) as never,
    locals.stateOf(after) as never,
    { message, choice, now: system.nowAt(state, node) },
    context as never,
  )
  if (traffic === undefined) return {}
  const { statements = [], rows = [] } = traffic
  const lines = statements.map(
    ({ connection, text, outcome }) => `${connection && `${connection}: `}${text}${outcome ? ` → ${outcome}` : ''}`,
  )
  return { traffic, ...(lines.length + rows.length > 0 && { details: [...lines, ...rows] }) }
}
