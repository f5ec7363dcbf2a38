/** All that the rest of the checker needs of a step property on a system. One entry point lets a page omit the code. */
import type { AnyView, Run } from '../../../kernel/index.js'
import { tickEvent } from '../../../kernel/system/time/index.js'
import type { ExplanationSentence } from '../../../traces/explanation/index.js'
import type { Trace } from '../../../traces/index.js'
import { isLeap } from '../tick-by-tick.js'
import { explainRunStep, stepReaderOf } from './explain.js'
import { withAbstractRun } from './explain-refinement.js'
import { SystemSteps } from './system-steps.js'

/** Each method expects a run that ends in its first violation. */
export class ExplainedSteps extends SystemSteps {
  explain(run: Run): ExplanationSentence[] {
    return explainRunStep(this, withLastTickAlone(run))
  }

  readerOf(run: Run): (view: AnyView) => unknown {
    return stepReaderOf(this, withLastTickAlone(run))
  }

  annotate(trace: Trace, run: Run): Trace {
    return {
      ...trace,
      steps: withAbstractRun(trace.steps, this.judge, this.pathOf(run), this.pathOf(withLastTickAlone(run))),
    }
  }
}

/**
 * If the run ends with a leap, its last tick is the violation. The result shows that tick in the leap's place, and keeps the numbers of
 * the steps. So its last two states are right, but the state before them does not lead to them: it serves only to explain.
 */
function withLastTickAlone(run: Run): Run {
  const { system, length, last, choices } = run
  if (length === 0 || !isLeap(choices[length - 1]!.event)) return run
  const shown = run.prefix(length - 1)
  shown.states[length - 1] = system.withTime(last, system.timeAt(last) - 1)
  shown.take({ event: tickEvent(), alternative: 0 })
  return shown
}
