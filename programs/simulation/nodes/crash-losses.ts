/** The inputs that a crash of a program may drop: any request, and one operation of each client. */
import { Transition } from '../../../kernel/index.js'
import { CRASHED } from '../../../kernel/system/index.js'
import { isReplyMessage } from './messages.js'
import { type ProgramState, pendingOperationsOf } from './node-state.js'
import type { LoadedProgram, NodeContext } from './program.js'
import { isResponseSegment } from './segments.js'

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

/** Tells each server to which the node has sent something that the connections of this life are gone. */
export function crashNoticesOf(program: LoadedProgram, state: ProgramState, context: NodeContext) {
  if (program.servers.size === 0) return []
  // A connection that the step has closed stays open at the server if the crash comes before that effect.
  const step = program.stepOf(state.step, context)
  const closing = step.parts
    .slice(step.parts.length - state.partsLeft)
    .flatMap(({ message }) => (message?.kind === 'segment' ? message.to : []))
  const servers = new Set([...step.connections.filter(({ isUsed }) => isUsed).map(({ to }) => to), ...closing])
  return [...servers].map((to) => ({ effect: 'send' as const, to, message: { type: 'disconnect', $life: state.life } }))
}
