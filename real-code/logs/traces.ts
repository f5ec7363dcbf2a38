/** Records the traces of a report: the steps before a refusal, and the counterexample of a violation. */
import { confirmViolation } from '../../explore/following/index.js'
import { Judge, shrunkTrace } from '../../explore/index.js'
import { checkedTrace } from '../../explore/judging/index.js'
import { catchModelError, EVENT, type Json, kindOf, type Run, System } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { recordTrace, shrinkRun, type Trace } from '../../traces/index.js'
import { withoutStartStep } from '../../traces/machine/index.js'
import type { Confirmation, RunExcerpt } from './confirm.js'
import { type Line, locationOf } from './lines.js'
import { isInvocation } from './protocol/clients.js'
import type { SafetyJudgement } from './safety.js'

/** The end of a matched run, with the line of each step as `RunExcerpt` has it. */
export interface LastSteps {
  readonly trace: Trace
  readonly locations: readonly string[]
}

const locationText = (line: Line | null | undefined): string =>
  line === null ? '' : line ? locationOf(line) : 'unlogged'

/** The trace is for display only, since it may begin anywhere. */
export function recordLastSteps(
  confirmation: Confirmation,
  count: number,
  end: Trace['origin']['script'] & string,
): LastSteps {
  const { run, lines } = confirmation.excerpt(confirmation.length - count, confirmation.length)
  const trace = withoutStartStep(
    recordTrace(run, {
      modelFile: null,
      property: { name: 'the log', kind: 'script' },
      verdict: 'holds',
      minimality: 'unshrunk',
      origin: { seed: null, run: null, steps: run.length, by: 'log', script: end },
      why: [],
    }),
  )
  const shown = lines.slice(run.length - trace.steps.length)
  return { trace: withLoggedClients(forDisplay(trace, false), shown), locations: shown.map(locationText) }
}

const UNNAMED_CLIENT = 'client'

/** Calls each client as the log does. The kernel needs a client for every operation, and those that it made up are drawn as one. */
function withLoggedClients(trace: Trace, lines: RunExcerpt['lines']): Trace {
  const names = new Map<string, string>()
  for (const [i, { event }] of trace.steps.entries()) {
    const fields = lines[i]?.fields
    if (event.type === 'invoke' && fields && isInvocation(fields))
      names.set(event.client, fields.client ?? UNNAMED_CLIENT)
  }
  const nameOf = (client: string): string => names.get(client) ?? client
  const used = trace.steps.flatMap((step) => step.client.map(({ client }) => trace.clients[client]!))
  const clients = [...new Set(trace.clients.filter((client) => used.includes(client)).map(nameOf))]
  const steps = trace.steps.map((step) => ({
    ...step,
    event: 'client' in step.event ? { ...step.event, client: nameOf(step.event.client) } : step.event,
    client: step.client.map((each) => ({ ...each, client: clients.indexOf(nameOf(trace.clients[each.client]!)) })),
  }))
  return { ...trace, clients, steps }
}

/** Leaves out the workload, which is as long as the log, observers that did not see the whole run, and responses to earlier operations. */
function forDisplay({ workload: _, ...trace }: Trace, hasObservers: boolean): Trace {
  const invoked = new Set(
    trace.steps.flatMap(({ client }) => client.flatMap(({ type, operation }) => (type === 'invoke' ? operation : []))),
  )
  const steps = trace.steps.map((step) => ({
    ...step,
    observed: hasObservers ? step.observed : [],
    client: step.client.filter(({ operation }) => invoked.has(operation)),
  }))
  return { ...trace, steps }
}

/** Shrinking replays the run for each candidate, so a longer one is shrunk from this many steps before its end. */
const SHRUNK_STEPS_MAX = 600
/** In such an excerpt, each candidate may have to judge all the history before it. This limits the candidates times the steps. */
const EXCERPT_WORK = 20_000_000
const EXCERPT_LENGTHS = [16, 64, 256]

export interface Counterexample {
  readonly trace: Trace
  /** Set if the trace does not begin in the initial state: the first line after the state in which it begins. */
  readonly beginsAt?: Line | undefined
}

export function shrinkViolation(
  { confirmation, judge }: SafetyJudgement,
  property: AnyProperty,
  steps: number,
  context: { readonly modelFile: string | null; readonly shouldStop: () => boolean },
): Counterexample {
  const { system, start } = confirmation.space
  const { modelFile, shouldStop } = context
  const origin = { seed: null, run: null, steps, by: 'log' } as const
  const shrink = (run: Run, own: Judge): Counterexample => ({
    trace: shrunkTrace(run, property, own, { ...context, origin }),
  })
  if (start === system.origin && steps <= SHRUNK_STEPS_MAX) return shrink(confirmation.excerpt(0, steps).run, judge)
  // Most incidents need little of what came before them, and so happen in a fresh cluster too.
  for (const length of EXCERPT_LENGTHS) {
    const { run } = confirmation.excerpt(steps - length, steps)
    const fresh = new Judge(withInvokedOperations(run))
    const found = start === system.origin && catchModelError(() => confirmViolation(run, property, fresh))
    if (found && !(found instanceof Error)) return shrink(found, fresh)
  }
  const from = Math.max(0, steps - EXCERPT_LENGTHS[1]!)
  let candidatesLeft = EXCERPT_WORK / steps
  const { run, isMinimal } = shrinkRun(confirmation.excerpt(from, steps).run, (each) => judge.failsAt(each, property), {
    isQuick: true,
    shouldStop: () => candidatesLeft-- <= 0 || shouldStop(),
  })
  const trace = checkedTrace(run, property, judge, {
    modelFile,
    origin,
    minimality: isMinimal ? '1-minimal' : 'unshrunk',
  })
  return { trace: forDisplay(trace, confirmation.kept.has('observers')), beginsAt: confirmation.lineAfter(from + 1) }
}

/** A new system whose clients have only the operations that an excerpt invokes. */
function withInvokedOperations({ system, choices, states }: Run): System {
  const { protocol, config, configName, budgets, lastTick, workload } = system.cluster
  const lanes = workload!.map((): Json[] => [])
  for (const [i, { event }] of choices.entries()) {
    if (kindOf(event) !== EVENT.invoke) continue
    const { client, position } = system.reactions.operations[system.operationInvokedBy(states[i]!, event)]!
    lanes[client]!.push(workload![client]![position]!)
  }
  const operations =
    lanes.length === 0 ? {} : { workload: lanes.slice(0, lanes.findLastIndex(({ length }) => length > 0) + 1) }
  return new System(protocol, { config: configName ?? config, faults: budgets, lastTick, ...operations })
}
