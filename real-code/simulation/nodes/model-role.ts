/**
 * Lets programs call a pure role. A call runs the role's handler for the client operation of that name, and the response
 * to that operation, from whichever node gives it, becomes the reply.
 */
import { callUntracked } from '../../../kernel/guards/index.js'
import { Choice, type ErasedEffect, type ErasedRole, Transition } from '../../../kernel/index.js'
import { isCallMessage, replyMessageOf } from './messages.js'
import { encodedError, encodeKernelValue, UNDEFINED } from './values.js'

type Handler = (...args: unknown[]) => unknown

/** The id of an operation that stands for a call: `app.write#2`, or `app.write@1#2` after one restart. */
const CALL_OPERATION = /^(.+)\.([^.@]+)(?:@(\d+))?#(\d+)$/

function operationIdOf(from: string, f: string, call: string): string {
  const [life, number] = call.split('.')
  return `${from}.${f}${life === '0' ? '' : `@${life}`}#${number}`
}

function asReply(effect: ErasedEffect): ErasedEffect {
  if (!(effect instanceof Object && 'operation' in effect)) return effect
  const [, to, method, life = 0, number] = CALL_OPERATION.exec(effect.operation) ?? []
  if (to === undefined) return effect
  const result =
    effect.effect === 'ok'
      ? { value: effect.value === undefined ? UNDEFINED : encodeKernelValue(effect.value) }
      : {
          error: encodedError(
            effect.error ?? `${method} failed`,
            effect.effect === 'fail' ? 'FAILED' : 'INDETERMINATE',
          ),
        }
  return { effect: 'send', to, message: replyMessageOf(`${life}.${number}`, method!, result) }
}

function withReplies(outcome: unknown): unknown {
  if (outcome instanceof Choice)
    return new Choice(outcome.options.map(([label, option]) => [label, withReplies(option) as Transition<unknown>]))
  return outcome instanceof Transition ? new Transition(outcome.state, outcome.effects.map(asReply)) : outcome
}

/** The rewritten effects would look like dropped ones, so the handler's results are not tracked. */
const replying =
  (handler: Handler): Handler =>
  (...args) =>
    withReplies(callUntracked(() => handler(...args)))

const mapHandlers = (table: object = {}): Record<string, Handler> =>
  Object.fromEntries(Object.entries(table).map(([name, handler]) => [name, replying(handler)]))

/** Symmetry is dropped: renaming a node would have to rename it inside the memory of the programs. */
export function callableRoleOf({ symmetric: _, obsolete, recover, ...role }: ErasedRole): ErasedRole {
  const [invoke, receive] = [mapHandlers(role.invoke), mapHandlers(role.receive)]
  const calls = Object.keys(invoke).map((f): [string, Handler] => [
    f,
    (state, message, context) => {
      const { from } = message as { readonly from: string }
      if (!isCallMessage(message as object)) {
        if (receive[f] === undefined) throw new Error(`${f} is an operation: use call, not send`)
        return receive[f](state, message, context)
      }
      const { $args, $call } = message as { readonly $args: readonly object[]; readonly $call: string }
      return invoke[f]!(state, { ...$args[0], f, id: operationIdOf(from, f, $call), client: from }, context)
    },
  ])
  const isObsolete: Handler = (state, message, context) =>
    !isCallMessage(message as object) && (obsolete as Handler)(state, message, context)
  return {
    ...role,
    invoke,
    receive: { ...receive, ...Object.fromEntries(calls) },
    timeout: mapHandlers(role.timeout),
    ...(recover && { recover: replying(recover as Handler) }),
    ...(obsolete && { obsolete: isObsolete }),
  }
}
