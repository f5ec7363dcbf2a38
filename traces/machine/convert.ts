/** Converts between machine traces and the runs of a machine wrapped as a protocol (see `protocolOf`). */

import {
  type ChosenEvent,
  canonicalText,
  describe,
  type Json,
  localJson,
  Run,
  type ScheduledEvent,
  type State,
  type System,
  systemKind,
} from '../../kernel/index.js'
import {
  type ActionMessage,
  hasInitialState,
  MACHINE_NODE,
  START,
  selfLoopChoice,
} from '../../kernel/machine-adapter/internal.js'
import {
  citeStep,
  type ExplanationSentence,
  explanationFields,
  isStepCitation,
  sentencesOf,
} from '../explanation/index.js'
import { nodeStates } from '../states.js'
import { TRACE_FORMAT, TRACE_VERSION, type Trace } from '../trace.js'
import {
  MACHINE_TRACE_FORMAT,
  MACHINE_TRACE_VERSION,
  type MachineTraceFile,
  type MachineTraceStep,
} from './machine-trace.js'
import { stateChanges } from './state-changes.js'

export const actionLabelOf = (event: ScheduledEvent): string =>
  event.type === 'deliver' ? (event.message as unknown as ActionMessage).label : event.type

/**
 * Drops the step that chooses a machine's initial state, so that the trace starts in that state. Other traces are
 * unchanged.
 */
export function withoutStartStep(trace: Trace): Trace {
  const [first, ...steps] = trace.steps
  if (!trace.machine || first === undefined || actionLabelOf(first.event) !== START) return trace
  const [, chosen] = nodeStates(trace)
  return {
    ...trace,
    nodes: trace.nodes.map((node) => ({ ...node, initial: chosen!.get(node.id)! })),
    steps,
    origin: { ...trace.origin, steps: trace.origin.steps - 1 },
    ...explanationFields(sentencesOf(trace).map(shiftCitations)),
    ...(trace.needs === undefined ? {} : { needs: steps.map((_, i) => i + 1) }),
  }
}

/** Returns a parsed trace's origin with its length counted in steps of `run`. Undoes the shift of `withoutStartStep`. */
export const originForRun = ({ system }: Run, { origin }: Trace): Trace['origin'] => ({
  ...origin,
  steps: origin.steps + systemKind(system).setupSteps(system),
})

/** Returns the machine's variables in each state, starting with the initial one. */
export const machineStatesOf = (trace: Trace): MachineTraceStep['state'][] =>
  [...nodeStates(trace)].map((nodes) => nodes.get(MACHINE_NODE) as MachineTraceStep['state'])

/** Expects a trace with `machine` set. */
export function machineTraceOf(whole: Trace): MachineTraceFile {
  const trace = withoutStartStep(whole)
  const {
    protocol,
    modelFile,
    config,
    property,
    verdict,
    minimality,
    searched,
    origin,
    why,
    explanation,
    steps,
    lasso,
  } = trace
  const states = machineStatesOf(trace)
  const isUnshrunk =
    origin.seed === null &&
    (origin.by ?? origin.script) === undefined &&
    !origin.isFromTest &&
    origin.steps === steps.length
  const isShortest = minimality === 'shortest' && (searched === undefined || searched.among === 'all')
  return {
    format: MACHINE_TRACE_FORMAT,
    version: MACHINE_TRACE_VERSION,
    machine: protocol,
    modelFile,
    config: { name: config.name, value: config.value },
    property,
    ...(verdict === 'holds' ? { verdict } : {}),
    minimality: minimality === 'shortest' && !isShortest ? '1-minimal' : minimality,
    searched: { states: searched?.states ?? states.length },
    // An absent origin means exhaustive search.
    ...(isUnshrunk ? {} : { origin }),
    steps: states.map((state, i) => {
      const { event, details } = steps[i - 1] ?? {}
      return { action: event === undefined ? null : actionLabelOf(event), state, ...(details && { details }) }
    }),
    why,
    ...(explanation === undefined ? {} : { explanation }),
    ...(lasso === undefined ? {} : { lasso: { start: lasso.start } }),
  }
}

/** Converts a machine trace without consulting the machine, so the alternatives taken remain unknown. */
export function traceOfMachine(file: MachineTraceFile): Trace {
  const { machine, modelFile, config, property, verdict, minimality, searched, steps, why, explanation, lasso } = file
  const states = steps.map(({ state }) => state)
  const taken = steps.slice(1).map(({ action, details }, i): Trace['steps'][number] => ({
    event: { type: 'deliver', from: MACHINE_NODE, to: MACHINE_NODE, message: { type: action!, label: action! } },
    ...(details && { details }),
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
    ...(explanation === undefined ? {} : { explanation }),
    ...(lasso === undefined ? {} : { lasso }),
    fingerprint: '',
  }
}

const shiftCitations = (sentence: ExplanationSentence): ExplanationSentence => ({
  ...sentence,
  parts: sentence.parts.map((part) => (isStepCitation(part) ? citeStep(part.step - 1) : part)),
})

/**
 * Replays a machine trace leniently: each action leads to its recorded state if possible, and disabled actions are
 * skipped. `stuckAt` is the zero-based index of the first step that was skipped or reached another state. `taken` holds
 * the indices of the steps in the run.
 */
export function runOfMachineTrace(
  { steps }: MachineTraceFile,
  system: System,
): { run: Run; taken: readonly number[]; stuckAt?: number } {
  const run = new Run(system)
  const taken: number[] = []
  let stuckAt: number | undefined
  for (const [i, step] of steps.entries()) {
    const { exact = stutteringChoice(run, step), all } = choicesLeadingTo(run, step.action ?? START, step.state)
    // A machine with a single initial state starts there without a step.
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

/** The adapter enables no action that changes nothing, but such a step may violate a step property. */
function stutteringChoice({ system, last }: Run, { action, state }: MachineTraceStep): ChosenEvent | undefined {
  if (action === null || !hasInitialState(system, last) || textAfter(system, last[0]!) !== canonicalText(state))
    return undefined
  return selfLoopChoice(system, last, action)
}

/** Returns all choices for an action in the run's last state, and the one that leads to `state`, if any. */
export function choicesLeadingTo(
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

/** Describes the changes that a choice makes, to distinguish the alternatives of one action. */
export function describeOutcome(system: System, state: State, { event, alternative }: ChosenEvent): string {
  const [before, after] = [state, system.successor(state, event, alternative)].map(
    ([local]) => localJson(system, local!) as MachineTraceStep['state'],
  )
  return stateChanges(hasInitialState(system, state) ? before : undefined, after!)
}

const textAfter = (system: System, local: number): string => canonicalText(localJson(system, local))

function choicesOf({ system, last }: Run, action: string): ChosenEvent[] {
  const enabled: number[] = []
  system.enabled(last, enabled, enabled)
  return enabled
    .filter((event) => actionLabelOf(describe(system, last, { event, alternative: 0 }, false)) === action)
    .flatMap((event) =>
      Array.from({ length: system.alternativeCount(last, event) }, (_, alternative) => ({ event, alternative })),
    )
}
