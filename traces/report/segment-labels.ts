/** Labels the arrows to and from real servers with their statements and results. */
import type { Json } from '../../kernel/index.js'
import { isSegment } from '../render/words/shape.js'
import type { Trace } from '../trace.js'

/** The result is for display only: it cannot be replayed. A request that the server queues keeps its own type. */
export function withSegmentLabels(trace: Trace): Trace {
  if (trace.servers === undefined) return trace
  const labels = new Map<string | undefined, Json>()
  for (const { message, sent, traffic: { starts, statements = [] } = {} } of trace.steps) {
    const [first] = statements
    if (starts && first && message) labels.set(message, { type: first.text.split(/\s/)[0]! })
    const result = statements.findLast(({ connection }) => connection === first!.connection)?.outcome
    for (const { id, body } of sent)
      if (isSegment(body) && body.$answers)
        labels.set(id, { type: 'reply', ...(result && sent.length === 1 && { result }) })
  }
  const steps = trace.steps.map(({ event, sent, ...step }) => ({
    ...step,
    event: 'message' in event ? { ...event, message: labels.get(step.message) ?? event.message } : event,
    sent: sent.map((each) => ({ ...each, body: labels.get(each.id) ?? each.body })),
  }))
  return { ...trace, steps }
}
