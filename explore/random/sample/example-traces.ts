/** Judges a run that was picked as an example, and records it. */
import { isLiveness, isReachability } from '../../../kernel/base/property-kinds/index.js'
import { systemKind } from '../../../kernel/index.js'
import { exceptionsPlaceholder } from '../../../properties/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { propertyTitle, recordTrace, type Trace, traceProperty } from '../../../traces/index.js'
import { withoutStartStep } from '../../../traces/machine/index.js'
import { checkedTrace, reachedTrace } from '../../judging/recorded.js'
import type { ExampleEnd, ExampleRun } from './example-runs.js'
import type { Sampler } from './sampler.js'

export interface RecordedRun {
  readonly trace: Trace
  readonly end: ExampleEnd | 'violated'
  /** The violations that the suite expects, each with the title of its property. They do not end the run. */
  readonly expectedViolations: readonly { readonly property: string; readonly step: number }[]
}

interface ExampleSetting {
  readonly seed: number
  readonly modelFile: string | null
  readonly until: AnyProperty | undefined
  /** The names of the properties that the suite allows a run to violate. */
  readonly excused: readonly string[]
}

/** A run that violates a property unexpectedly ends there. It is not shrunk, since the user asked to see a run. */
export function recordExample(
  { judge, properties }: Sampler,
  { run, index, end }: ExampleRun,
  { seed, modelFile, until, excused }: ExampleSetting,
): RecordedRun {
  const violations = properties
    .filter((each) => !isLiveness(each) && !isReachability(each))
    .flatMap((property) => {
      const at = judge.failsAt(run, property)
      if (at === undefined) return []
      // A property that throws is broken, which is not the violation that its suite expects.
      return [{ property, at, isExpected: excused.includes(property.name) && !judge.thrownAt(run, at, property) }]
    })
    .sort((a, b) => a.at - b.at)
  const failure = violations.find(({ isExpected }) => !isExpected)
  const shown = run.prefix(failure?.at ?? run.length)
  const origin = { seed, run: index, steps: shown.length }
  const context = { modelFile, minimality: 'unshrunk', origin } as const
  const setupSteps = systemKind(run.system).setupSteps(run.system)
  const expectedViolations = violations
    .filter(({ at, isExpected }) => isExpected && at <= shown.length)
    .map(({ property, at }) => ({ property: propertyTitle(property), step: Math.max(0, at - setupSteps) }))
  if (failure !== undefined)
    return { trace: checkedTrace(shown, failure.property, judge, context), end: 'violated', expectedViolations }
  if (until !== undefined && isReachability(until))
    return { trace: reachedTrace(judge.leaps.untilDecidingTick(run, until), until, context), end, expectedViolations }
  const property = traceProperty(exceptionsPlaceholder)
  const plain = { ...context, origin: { ...origin, by: 'run' }, property, verdict: 'holds', why: [] } as const
  return { trace: withoutStartStep(recordTrace(run, plain)), end, expectedViolations }
}
