/** The inputs to which a node reacts. */

/** The kinds of input to a node. A stimulus packs its kind with an operand: an envelope, a timer or an operation. */
export const STIMULUS = {
  receive: 0,
  timeout: 1,
  invoke: 2,
  restart: 3,
  crash: 4,
  powerLoss: 5,
  start: 6,
  wipe: 7,
  callFailure: 8,
  proceed: 9,
  act: 10,
}
const OPERAND_BITS = 26
const OPERAND_MASK = (1 << OPERAND_BITS) - 1

export const stimulusOf = (kind: number, operand: number): number => (kind << OPERAND_BITS) | operand
export const stimulusKind = (stimulus: number): number => stimulus >> OPERAND_BITS
export const stimulusOperand = (stimulus: number): number => stimulus & OPERAND_MASK

/** The tables in which the operands of stimuli are interned. */
interface Operands {
  readonly messages: { typeOf(envelope: number): string }
  readonly cluster: { readonly timers: { nameOf(timer: number): string } }
  readonly operations: readonly { readonly f: string }[]
}

/** Names the entry of a role that handles a stimulus, such as `receive.vote`. */
export function entryOf({ messages, cluster, operations }: Operands, stimulus: number): string {
  const operand = stimulusOperand(stimulus)
  switch (stimulusKind(stimulus)) {
    case STIMULUS.receive:
      return `receive.${messages.typeOf(operand)}`
    case STIMULUS.timeout:
      return `timeout.${cluster.timers.nameOf(operand)}`
    case STIMULUS.invoke:
      return `invoke.${operations[operand]!.f}`
    case STIMULUS.restart:
      return 'recover'
    case STIMULUS.callFailure:
      return 'callFailure'
    case STIMULUS.proceed:
      return 'proceed'
    case STIMULUS.act:
      return 'act'
    default:
      return 'crash'
  }
}
