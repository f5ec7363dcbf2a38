/** What handlers log, as details of the steps of a trace. Such a trace is only displayed. */
import type { Trace } from '../trace.js'

/** One line that a handler or an action logged. Step 0 is the call of `init`. */
export interface LoggedLine {
  readonly step: number
  readonly text: string
}

const PREFIX = 'logs: '

/** Returns the trace with each line among the details of its step. */
export function withLogs(trace: Trace, logs: readonly LoggedLine[]): Trace {
  const byStep = Map.groupBy(logs, ({ step }) => step)
  const steps = trace.steps.map((step, i) => {
    const lines = byStep.get(i + 1)?.map(({ text }) => PREFIX + text)
    return lines === undefined ? step : { ...step, details: [...lines, ...(step.details ?? [])] }
  })
  return { ...trace, steps }
}

/** The numbers of the steps with such lines. A summary must not fold them away. */
export const loggingSteps = ({ steps }: Trace): number[] =>
  steps.flatMap(({ details }, i) => (details?.some((text) => text.startsWith(PREFIX)) ? i + 1 : []))
