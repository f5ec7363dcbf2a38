/** The effect on verdicts of a simulated operation that may or may not wait for ever. */
import { isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import type { DiagnosticReport } from '../../kernel/guards/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'

/** Returns why a `finally` cannot pass: the states of such a wait are not quiescent, so it was never judged there. */
export function undecidedWaitOf({ kind }: AnyProperty, report: DiagnosticReport | undefined): string | undefined {
  if (!isQuiescenceProperty({ kind })) return undefined
  const waits = report?.suspicions.filter(({ warning }) => warning.code === 'undecided-wait')
  return waits?.map(({ warning }) => warning.message).sort()[0]
}
