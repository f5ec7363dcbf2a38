/** Finds the lines that an implementation logged in a step. They are not part of any state, which could then not merge. */
import { type ErasedEffect, type State, type System, Transition } from '../../../kernel/index.js'
import { FLAG, type Reaction, STIMULUS, stimulusKind, stimulusOperand } from '../../../kernel/system/index.js'
import type { AdapterReply } from '../wire.js'
import type { HostedState } from './node-state.js'

export class LoggedTransition extends Transition<HostedState> {
  constructor(
    state: HostedState,
    effects: readonly ErasedEffect[],
    readonly reply: AdapterReply,
  ) {
    super(state, effects)
  }
}

/** Calls the handler again, which takes the reply from the tree of histories. */
export function logOf(system: System, before: State, reaction: Reaction): readonly string[] {
  const { cluster, locals } = system
  // A gray node drops most input without running a handler.
  if (locals.has(reaction.before, FLAG.gray) && reaction.after === reaction.before) return []
  const node = locals.nodeOf(reaction.before)
  const { definition, context } = cluster.nodes[node]!
  cluster.clock?.reader.show(system.nowAt(before, node))
  const [handler, ...args] = definition.hidden === undefined ? [] : callOf(system, reaction)
  const outcome = handler?.(...([locals.stateOf(reaction.before), ...args, context] as never[]))
  return outcome instanceof Transition ? foldRepeatedLines((outcome as Partial<LoggedTransition>).reply?.log ?? []) : []
}

/** A library may log the same warning in each of its calls. */
export function foldRepeatedLines(lines: readonly string[]): string[] {
  const runs: { readonly line: string; count: number }[] = []
  for (const line of lines) {
    const last = runs.at(-1)
    if (last?.line === line) last.count += 1
    else runs.push({ line, count: 1 })
  }
  return runs.map(({ line, count }) => (count === 1 || line === '' ? line : `${line} (${count} times)`))
}

type Call = readonly [handler?: ((...args: never[]) => unknown) | undefined, ...args: unknown[]]

function callOf({ cluster, locals, messages, reactions }: System, { before, stimulus, choice }: Reaction): Call {
  const { definition } = cluster.nodes[locals.nodeOf(before)]!
  const operand = stimulusOperand(stimulus)
  switch (stimulusKind(stimulus)) {
    case STIMULUS.receive:
      return [definition.receive?.[messages.typeOf(operand)], messages.receivedForm(operand)]
    case STIMULUS.invoke: {
      const { f, invocation } = reactions.operations[operand]!
      return [definition.invoke?.[f], invocation]
    }
    case STIMULUS.timeout: {
      const timer = cluster.timers.of(operand)
      return typeof timer === 'string' ? [definition.timeout?.[timer]] : [definition.timeout?.[timer.type], timer]
    }
    case STIMULUS.act:
      return [definition.actions?.take, choice]
    default:
      return stimulusKind(stimulus) === STIMULUS.restart ? [definition.recover] : []
  }
}
