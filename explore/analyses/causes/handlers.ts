/** Repeats the handler call of a step. */
import { type ErasedRole, type Run, systemKind } from '../../../kernel/index.js'
import { type Reaction, STIMULUS, stimulusKind, stimulusOperand } from '../../../kernel/system/index.js'
import { type HandlerTables, handlerOf } from '../../judging/coverage/handlers.js'

interface Call {
  /** The handler's name, as in `ModelKind.functions`. */
  readonly name: string
  /** The reaction id. Equal ids mean the same call. */
  readonly reaction: number
  readonly repeat: () => unknown
}

/** Returns the handler call of step `at`, counted from 0, or `undefined` if the step ran no handler. */
export function callAt({ system, states, reactions }: Run, at: number): Call | undefined {
  const id = reactions[at]!
  if (id < 0) return undefined
  const { cluster, locals } = system
  const reaction = system.reactions.reaction(id)
  const name = handlerOf(system, reaction)
  if (name === undefined) return undefined
  const node = locals.nodeOf(reaction.before)
  const { definition, context } = cluster.nodes[node]!
  const { repeatCall } = systemKind(system)
  const repeat = (): unknown => {
    if (repeatCall) return repeatCall(system, id)
    cluster.clock?.reader.show(system.nowAt(states[at]!, node))
    return callHandlerOf(system, reaction, definition, context)
  }
  return { name, reaction: id, repeat }
}

/** Calls a handler of `definition` with the input of a reaction, which must be one that runs a handler. */
export function callHandlerOf(
  { cluster, locals, messages, reactions }: HandlerTables,
  { before, stimulus }: Reaction,
  definition: ErasedRole,
  context: object,
): unknown {
  const state = locals.stateOf(before)
  const operand = stimulusOperand(stimulus)
  const call = (handler: unknown, ...args: readonly unknown[]): unknown =>
    (handler as (...args: readonly unknown[]) => unknown)(state, ...args, context)
  switch (stimulusKind(stimulus)) {
    case STIMULUS.receive:
      return call(definition.receive?.[messages.typeOf(operand)], messages.receivedForm(operand))
    case STIMULUS.timeout: {
      const timer = cluster.timers.of(operand)
      return typeof timer === 'string'
        ? call(definition.timeout?.[timer])
        : call(definition.timeout?.[timer.type], timer)
    }
    case STIMULUS.invoke: {
      const { f, invocation } = reactions.operations[operand]!
      return call(definition.invoke?.[f], invocation)
    }
    default:
      return call(definition.recover)
  }
}
