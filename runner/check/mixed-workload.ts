/**
 * A failure with a mix of the clients' operations is `unknown`, since the mix may break a rule that only the author knows
 * (see `explore/vary/workload-rules.ts`).
 */
import type { PropertyVerdict } from '../../explore/index.js'
import { isUnexpected } from '../../explore/vary/index.js'
import { assumptionAdviceText } from '../../kernel/base/assumption-advice/index.js'
import { ModelError } from '../../kernel/index.js'
import type { Trace } from '../../traces/index.js'
import type { Target } from '../loading/targets.js'

export const hasMixedWorkload = ({ generatedWorkload }: Target): boolean => generatedWorkload?.standing === 'mixed'

/** After such a failure, the search goes on with whole lists alone. That is the trial of this advice. */
const wholeListsAdvice = (field: string): string =>
  assumptionAdviceText({
    question: 'Do real clients never do that?',
    edit: `give the field ${field} the option whole: true`,
    unchecked: 'such workloads',
  }).slice(0, -1)

/** Turns the failures of a target with a mixed workload into `unknown`. An error of the model is such a failure too. */
export function withDoubtsOfWorkload<Verdict extends PropertyVerdict>(
  target: Target,
  properties: Verdict[],
  error: Error | undefined,
): { readonly properties: Verdict[]; readonly error: Error | undefined } {
  if (!hasMixedWorkload(target)) return { properties, error }
  const thrown = error instanceof ModelError && error.missingTool === undefined ? error : undefined
  return { properties: properties.map((each) => doubtFailure(target, each, thrown)), error: thrown ? undefined : error }
}

function doubtFailure<Verdict extends PropertyVerdict>(target: Target, found: Verdict, thrown?: Error): Verdict {
  const isStall = found.cause === 'no-progress'
  if (!isUnexpected(found) && !isStall && (thrown === undefined || found.verdict === 'invalid')) return found
  const failure = isStall
    ? 'no progress'
    : isUnexpected(found)
      ? 'violated'
      : `an error (${thrown!.message.split('\n')[0]})`
  const advice = wholeListsAdvice(target.generatedWorkload!.field)
  const reason = `${failure} when clients leave the order of their lists, or reuse a key or id. ${advice}`
  return { ...found, verdict: 'unknown', cause: isStall ? found.cause : 'unlisted', reason }
}

/** The writers of traces recognise one by its identity, so each gets only one marked copy. */
const markedTraces = new WeakMap<Trace, Trace>()

/** Records in the trace that its workload was generated, if that of the target was. */
export function withWorkloadOrigin({ generatedWorkload }: Target, trace: Trace): Trace {
  if (generatedWorkload === undefined || trace.origin.generatedWorkload) return trace
  return markedTraces.getOrInsertComputed(trace, () => ({
    ...trace,
    origin: { ...trace.origin, generatedWorkload: true },
  }))
}
