/** The run of a machine that was taken as a protocol (see `protocolOf`), as the trace of that machine; and a trace as a run. */
import {
  type ChosenEvent,
  canonicalText,
  describe,
  type Json,
  Run,
  type ScheduledEvent,
  type State,
  type System,
} from '../../kernel/index.js'
import { type ActionMessage, isBegun, localJson, MACHINE_NODE, START } from '../../kernel/machine/as-protocol.js'
import { nodeStates } from '../states.js'
import { TRACE_FORMAT, TRACE_VERSION, type Trace } from '../trace.js'
import {
  MACHINE_TRACE_FORMAT,
  MACHINE_TRACE_VERSION,
  type MachineTraceFile,
  type MachineTraceStep,
} from './machine-trace.js'
import { stateChanges } from './render.js'

/** What an event does: the label of an action. */
export const actionIn = (event: ScheduledEvent): string =>
  event.type === 'deliver' ? (event.message as unknown as ActionMessage).label : event.type

/** That an initial state is chosen is no step of a machine: the trace begins with it. Other traces stay as they are. */
export function startChosen(trace: Trace): Trace {
  const [first, ...steps] = trace.steps
  if (!trace.machine || first === undefined || actionIn(first.event) !== START) return trace
  const [, chosen] = nodeStates(trace)
  return {
    ...trace,
    nodes: trace.nodes.map((node) => ({ ...node, initial: chosen!.get(node.id)! })),
    steps,
    origin: { ...trace.origin, steps: trace.origin.steps - 1 },
    why: trace.why.map(oneStepEarlier),
    ...(trace.needs === undefined ? {} : { needs: steps.map((_, i) => i + 1) }),
  }
}

/** Where a trace that was read says that it was found, counted as the steps of this run are: see `startChosen`. */
export function originIn(run: Run, { origin }: Trace): Trace['origin'] {
  const { system } = run
  const isChosen = system.cluster.protocol.definition.machine !== undefined && !isBegun(system, system.initial)
  return isChosen ? { ...origin, steps: origin.steps + 1 } : origin
}

/** The states of a machine, from the start on, by its variables. */
export const statesIn = (trace: Trace): MachineTraceStep['state'][] =>
  [...nodeStates(trace)].map((nodes) => nodes.get(MACHINE_NODE) as MachineTraceStep['state'])

/** Expects the trace of a machine. */
export function machineTraceOf(whole: Trace): MachineTraceFile {
  const trace = startChosen(whole)
  const { protocol, modelFile, config, property, verdict, minimality, searched, origin, why, steps, lasso } = trace
  const states = statesIn(trace)
  const isAsFound = origin.seed === null && origin.by === undefined && origin.steps === steps.length
  const isShortest = minimality === 'shortest' && (searched === undefined || searched.among === 'all')
  return {
    format: MACHINE_TRACE_FORMAT,
    version: MACHINE_TRACE_VERSION,
    machine: protocol,
    modelFile,
    config: { name: config.name, value: config.value },
    property,
    ...(verdict === undefined ? {} : { verdict }),
    minimality: minimality === 'shortest' && !isShortest ? '1-minimal' : minimality,
    searched: { states: searched?.states ?? states.length },
    // Exhaustive search needs no words.
    ...(isAsFound ? {} : { origin }),
    steps: states.map((state, i) => ({ action: i === 0 ? null : actionIn(steps[i - 1]!.event), state })),
    why,
    ...(lasso === undefined ? {} : { lasso: { start: lasso.start } }),
  }
}

/** The run that the trace of a machine tells, as far as can be said without the machine: which alternatives were taken is not. */
export function traceOfMachine(file: MachineTraceFile): Trace {
  const { machine, modelFile, config, property, verdict, minimality, searched, steps, why, lasso } = file
  const states = steps.map(({ state }) => state)
  const taken = steps.slice(1).map(({ action }, i): Trace['steps'][number] => ({
    event: { type: 'deliver', from: MACHINE_NODE, to: MACHINE_NODE, message: { type: action!, label: action! } },
    sent: [],
    lost: [],
    changes: [{ node: MACHINE_NODE, path: [], before: states[i]!, after: states[i + 1]! }],
    observed: [],
    timers: [],
    client: [],
  }))
  return {
    machine: true,
    format: TRACE_FORMAT,
    version: TRACE_VERSION,
    protocol: machine,
    variant: null,
    modelFile,
    config,
    budgets: {},
    property,
    ...(verdict === undefined ? {} : { verdict }),
    minimality,
    searched: { ...searched, among: 'all' },
    origin: file.origin ?? { seed: null, run: null, steps: taken.length },
    nodes: [{ id: MACHINE_NODE, role: MACHINE_NODE, initial: states[0]! }],
    clients: [],
    steps: taken,
    why,
    ...(lasso === undefined ? {} : { lasso }),
    fingerprint: '',
  }
}

const oneStepEarlier = (sentence: string): string =>
  sentence.replace(/(after )?@(\d+)/g, (_, after = '', step: string) =>
    step === '1' ? 'at the start' : `${after}@${Number(step) - 1}`,
  )

/**
 * Takes the actions of a trace one after the other, to the states that it has where that can be; those that are not possible
 * any more are left out. `stuckAt` is the first of these, counted from 0, or the first that led to another state; `taken` has
 * the number of each step that the run has.
 */
export function runOfMachineTrace(
  { steps }: MachineTraceFile,
  system: System,
): { run: Run; taken: readonly number[]; stuckAt?: number } {
  const run = new Run(system)
  const taken: number[] = []
  let stuckAt: number | undefined
  for (const [i, step] of steps.entries()) {
    const { exact, all } = waysTo(run, step.action ?? START, step.state)
    // Of a machine with one initial state, that is where it is.
    if (i === 0 && all.length === 0) {
      if (textAfter(run.system, run.last[0]!) !== canonicalText(step.state)) stuckAt ??= 0
      continue
    }
    if (exact === undefined) stuckAt ??= i
    const chosen = exact ?? all[0]
    if (chosen === undefined) continue
    run.take(chosen)
    taken.push(i)
  }
  return { run, taken, ...(stuckAt === undefined ? {} : { stuckAt }) }
}

/** How an action, by its label, leads from where a run is to a state, if it does; and all ways in which it can be taken. */
export function waysTo(
  run: Run,
  action: string,
  state: Json,
): { exact: ChosenEvent | undefined; all: readonly ChosenEvent[] } {
  const { system, last } = run
  const wanted = canonicalText(state)
  const all = choicesOf(run, action)
  const leads = ({ event, alternative }: ChosenEvent) =>
    textAfter(system, system.successor(last, event, alternative)[0]!) === wanted
  return { exact: all.find(leads), all }
}

/** What a choice leads to, in words: for one of several that the same action has. */
export function outcomeWords(system: System, state: State, { event, alternative }: ChosenEvent): string {
  const [before, after] = [state, system.successor(state, event, alternative)].map(
    ([local]) => localJson(system, local!) as MachineTraceStep['state'],
  )
  return stateChanges(isBegun(system, state) ? before : undefined, after!)
}

const textAfter = (system: System, local: number): string => canonicalText(localJson(system, local))

function choicesOf({ system, last }: Run, action: string): ChosenEvent[] {
  const enabled: number[] = []
  system.enabled(last, enabled, enabled)
  return enabled
    .filter((event) => actionIn(describe(system, last, { event, alternative: 0 }, false)) === action)
    .flatMap((event) =>
      Array.from({ length: system.alternativeCount(last, event) }, (_, alternative) => ({ event, alternative })),
    )
}
