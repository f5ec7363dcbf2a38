/** The inputs that a crash of a program may drop: any request, and one operation of each client. */
import { Transition } from '../../../kernel/index.js'
import { CRASHED } from '../../../kernel/system/index.js'
import { logsUsedBy } from './log-calls.js'
import { isCallMessage, isReplyMessage, replyMessageOf } from './messages.js'
import { type Caller, type ProgramState, pendingOperationsOf } from './node-state.js'
import type { LoadedProgram, NodeContext } from './program.js'
import { isResponseSegment } from './segments.js'
import { encodedError } from './values.js'

const clientOf = (operation: string): string => operation.replace(/#.*/, '')
const interruptedOperations = ({ interrupted }: ProgramState): string[] =>
  interrupted === '' ? [] : interrupted.split(',')

const withInterrupted = (state: ProgramState, operations: readonly string[]): ProgramState =>
  state.set('interrupted', [...interruptedOperations(state), ...operations.map(clientOf)].sort().join())

export const crashLosses = {
  crashed: (before: ProgramState, reset: ProgramState) =>
    withInterrupted(
      reset,
      pendingOperationsOf(before).map(([, { id }]) => id),
    ),
  /** The restarted node ignores a reply anyway. */
  mayLoseMessage: (message: object) => !isReplyMessage(message) && !isResponseSegment(message),
  mayLoseOperation: (state: ProgramState, operation: string) =>
    !interruptedOperations(state).includes(clientOf(operation)),
  loseOperation: (state: ProgramState, { id }: { readonly id: string }) =>
    new Transition(withInterrupted(state, [id]), [{ effect: 'info', operation: id, error: CRASHED }]),
}

/** The end of a process resets the connections of its HTTP clients. Other callers learn nothing. */
export function resetsOf(isProcess: boolean, self: string, callers: Iterable<Caller>) {
  const error = encodedError(`connection to ${self} reset`, 'ECONNRESET')
  return [...callers].flatMap(({ from, id, isRequest }) =>
    from !== undefined && (isProcess || isRequest)
      ? { effect: 'send' as const, to: from, message: replyMessageOf(id, 'fetch', { error }) }
      : [],
  )
}

/** The caller of a message, if it awaits a reply. */
export function callerOf(message: { readonly type: string; readonly from: string }): Caller | undefined {
  if (!isCallMessage(message) || message.$call === undefined) return undefined
  const { from, $call: id, type, $operation } = message
  return $operation === undefined ? { from, id, method: type } : { from, id, method: $operation, isRequest: true }
}

/** Tells each server or log to which the node has sent something that the connections of this life are gone. */
export function crashNoticesOf(
  program: LoadedProgram,
  state: Pick<ProgramState, 'step' | 'partsLeft' | 'life'>,
  context: NodeContext,
) {
  if (program.servers.size + program.logs.size === 0) return []
  // A connection that the step has closed stays open at the server if the crash comes before that effect.
  const step = program.stepOf(state.step, context)
  const closing = step.parts
    .slice(step.parts.length - state.partsLeft)
    .flatMap(({ message }) => (message?.kind === 'segment' ? message.to : []))
  const servers = new Set([...step.connections.filter(({ isUsed }) => isUsed).map(({ to }) => to), ...closing])
  return [...servers, ...logsUsedBy(program, step, context)].map((to) => ({
    effect: 'send' as const,
    to,
    message: { type: 'disconnect', $life: state.life },
  }))
}
