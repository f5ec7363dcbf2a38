/** The operations on the trace of a plain machine. */
import { MACHINE_KIND, START } from '../../kernel/machine-adapter/internal.js'
import { changesBetween } from '../changes.js'
import { escapeInvisible } from '../render/text.js'
import type { Report } from '../report/report.js'
import type { Trace } from '../trace.js'
import type { TraceKind } from '../trace-kind.js'
import { actionWords } from './action-words.js'
import { actionLabelOf, machineStatesOf, machineTraceOf, runOfMachineTrace } from './convert.js'
import { formatMachineTrace } from './machine-trace.js'
import { replayAsRun } from './replay.js'
import { stepWords } from './state-changes.js'

export const MACHINE_TRACE_KIND: TraceKind = {
  // A getter has no effect at load time, so a page can drop this object.
  get terms() {
    return MACHINE_KIND.terms
  },
  storesSchedule: false,
  toFile: machineTraceOf,
  format: (trace) => formatMachineTrace(machineTraceOf(trace)),
  inlineJson: (trace) => ({ reason: trace.why.join(' '), steps: machineTraceOf(trace).steps }),
  replay: (trace, system) => replayAsRun(machineTraceOf(trace), system),
  replayEnabled: (trace, system) => runOfMachineTrace(machineTraceOf(trace), system),
  describeEvents: () => (event) => ({ words: escapeInvisible(actionWords(actionLabelOf(event))), tone: 'plain' }),
  adaptReport: machineReport,
}

/** Adapts the report of a machine run as a protocol: steps become actions, and messages and budgets are dropped. */
function machineReport(report: Report, trace: Trace): Report {
  const states = machineStatesOf(trace)
  const [node] = report.nodes
  return {
    ...report,
    machine: true,
    budgets: [],
    messages: [],
    nodes: [{ ...node!, initial: states[0]! }],
    steps: report.steps.map(({ message: _, notes: __, ...step }, i) => {
      const action = actionLabelOf(trace.steps[i]!.event)
      const [before, after] = [states[i]!, states[i + 1]!]
      return {
        ...step,
        type: 'action',
        tone: 'plain',
        words: escapeInvisible(actionWords(action)),
        effects: [escapeInvisible(stepWords(action === START ? undefined : before, after))],
        changes: changesBetween(before, after).map((change) => ({ node: node!.id, ...change })),
      }
    }),
  }
}
