/** The jobs that change a failing design and search it again. */
import { recordFailures } from '../../../explore/analyses/assertions/index.js'
import {
  type BlameResult,
  FailingDesign,
  findBlame,
  findTriggers,
  ingredientsOf,
  type ShortEffort,
  stepNamesOf,
  type TriggerResult,
} from '../../../explore/analyses/blame/index.js'
import { type AnyProtocol, catchModelError, modelKind, System } from '../../../kernel/index.js'
import { isAssertionsProperty } from '../../../properties/internal.js'
import { failureKindNamed } from '../../../properties/kinds/failures/index.js'
import type { Trace } from '../../../traces/index.js'
import { changedBaseOf } from '../../loading/changed-base.js'
import { loadWireTarget, type WireTarget } from '../../loading/wire-target.js'
import { runWithinCpuTime } from '../../workers/watchdog.js'

interface FailureJob {
  /** Its properties are the goals that a change must keep. */
  readonly target: WireTarget
  readonly trace: Trace
  readonly effort: ShortEffort
}

export type BlameJob =
  | (FailureJob & { readonly type: 'blame'; readonly triesSettings: boolean })
  | (FailureJob & { readonly type: 'triggers' })

/** Null if the time ran out, or the design cannot start. */
interface BlameAnswers {
  blame: (BlameResult & { readonly takes: readonly string[] }) | null
  triggers: TriggerResult | null
}

declare module '../../workers/messages.js' {
  interface CommandJobs {
    blame: BlameJob
  }
  interface Answers extends BlameAnswers {}
}

/** The counts of the effort end the work long before this, unless the change has made a handler loop forever. */
const CPU_LIMIT_MS = { blame: 10_000, triggers: 120_000 }

export async function answerBlameJob(
  job: BlameJob,
  shouldStop: () => boolean,
): Promise<BlameAnswers[keyof BlameAnswers]> {
  const { trace, effort } = job
  const { name } = trace.property
  const { suite, protocol, properties: goals, options: setting } = await loadWireTarget(job.target)
  const judged = (design: AnyProtocol) =>
    isAssertionsProperty(suite, name)
      ? recordFailures(failureKindNamed(name), design, () => new System(design, setting))
      : { protocol: design, property: suite.properties.find((each) => each.name === name)! }
  const answer = () => {
    const failure = catchModelError(
      () => new FailingDesign({ protocol, setting, trace, judged, goals, effort, shouldStop }),
    )
    // An assertion that fails in `init` leaves no system to search.
    if (failure instanceof Error) return null
    if (job.type === 'triggers') return findTriggers(failure)
    // The handlers of a copy work on states of their own classes, so those of its original cannot take their place.
    const isVariant = suite.copiedFrom === undefined && protocol.variant !== null
    const result = findBlame(failure, {
      base: isVariant ? changedBaseOf(suite) : undefined,
      triesSettings: job.triesSettings,
    })
    const describe = modelKind(protocol).hasFaults ? ingredientsOf : stepNamesOf
    return { ...result, takes: result.other === undefined ? [] : [...new Set(describe(result.other.trace))] }
  }
  const limited = runWithinCpuTime(answer, CPU_LIMIT_MS[job.type])
  return 'result' in limited ? limited.result : null
}
