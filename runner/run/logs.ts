/**
 * Finds what handlers log in each step of a trace. A handler is called any number of times for one step, and for steps that are
 * never taken. So the console is muted while the model runs, and each step of the trace is then repeated once.
 */
import { format } from 'node:util'
import { callAt } from '../../explore/analyses/causes/index.js'
import { guardState } from '../../kernel/guards/index.js'
import { type AnyProtocol, type Run, type System, systemKind } from '../../kernel/index.js'
import { systemOf, type Trace, traceKind } from '../../traces/index.js'
import type { LoggedLine } from '../../traces/logs/index.js'

const METHODS = ['debug', 'dir', 'error', 'info', 'log', 'table', 'trace', 'warn'] as const

/** The latest lines that are printed after all if an error leaves no trace to put them in. */
const LINES_BEFORE_ERROR = 10

type Listener = (text: string, print: () => void) => void

/** Returns the function that restores the console. */
function listenToConsole(listener: Listener): () => void {
  const originals = METHODS.map((name) => console[name] as (...values: unknown[]) => void)
  for (const [i, name] of METHODS.entries())
    console[name] = (...values: unknown[]) => listener(format(...values), () => originals[i]!.apply(console, values))
  return () => {
    for (const [i, name] of METHODS.entries()) console[name] = originals[i]!
  }
}

/** Returns what the handlers log in the steps of a trace that the protocol can take. */
export type LogReader = (trace: Trace, protocol: AnyProtocol) => LoggedLine[]

/** Load the model first, so that what its files log is printed. Properties and observers belong to no step, and are printed too. */
export async function withMutedHandlers<T>(action: (logsOf: LogReader) => T | Promise<T>): Promise<T> {
  const latest = new Map<string, () => void>()
  const restore = listenToConsole((text, print) => {
    const { scope } = guardState
    if (scope?.isProperty || scope?.slips !== undefined) return print()
    latest.delete(text)
    latest.set(text, print)
    if (latest.size > LINES_BEFORE_ERROR) latest.delete(latest.keys().next().value!)
  })
  try {
    // Most models log nothing, and then need no further replay. A simulated program has a console of its own.
    const mayLog = ({ definition }: AnyProtocol): boolean =>
      latest.size > 0 || Object.values(definition.roles).some((role) => role.definition.runtime?.logOf !== undefined)
    return await action((trace, protocol) => (mayLog(protocol) ? repeatSteps(trace, protocol) : []))
  } catch (error) {
    for (const print of latest.values()) print()
    throw error
  } finally {
    restore()
  }
}

function repeatSteps(trace: Trace, protocol: AnyProtocol): LoggedLine[] {
  const system = systemOf(trace, protocol)
  const { run, taken } = traceKind(trace).replayEnabled(trace, system)
  const setupSteps = systemKind(system).setupSteps(system)
  const linesAt = (step: number, texts: readonly string[]): LoggedLine[] =>
    texts.flatMap((text) => text.split('\n')).map((text) => ({ step, text }))
  return [
    ...linesAt(0, logOfStart(system)),
    ...taken.flatMap((step, at) => (at < setupSteps ? [] : linesAt(step, logOfStep(run, at)))),
  ]
}

function logOfStart({ cluster: { protocol, config, nodes }, locals, initial }: System): readonly string[] {
  const { machine } = protocol.definition
  if (machine !== undefined) return logOfCall(() => machine.definition.init(config as never))
  return nodes.flatMap(({ definition: { init, runtime }, context }, node) => {
    const repeat = () => init(context as never)
    if (runtime === undefined) return logOfCall(repeat)
    return runtime.logOf?.(locals.stateOf(initial[node]!) as never, context as never, repeat) ?? []
  })
}

function logOfStep(run: Run, at: number): readonly string[] {
  const { cluster, locals, reactions } = run.system
  if (run.reactions[at]! < 0) return []
  const reaction = reactions.reaction(run.reactions[at]!)
  const node = locals.nodeOf(reaction.before)
  const { definition, context } = cluster.nodes[node]!
  if (definition.runtime === undefined) return logOfCall(() => callAt(run, at)?.repeat())
  if (!locals.isUp(reaction.after)) return []
  const repeat = () => {
    cluster.clock?.reader.show(run.system.nowAt(run.states[at]!, node))
    reactions.repeat(reaction, { state: locals.stateOf(reaction.before) })
  }
  return definition.runtime.logOf?.(locals.stateOf(reaction.after) as never, context as never, repeat) ?? []
}

function logOfCall(call: () => unknown): string[] {
  const logged: string[] = []
  // A machine finds the choices of a step by guarded calls, and then makes the one that counts without guards.
  const restore = listenToConsole((text) => guardState.scope === undefined && logged.push(text))
  try {
    call()
  } finally {
    restore()
  }
  return logged
}
