/** `faultline replay <trace> --against <variant>`: replays a trace on two models and reports where they diverge. */

import type { Verdict } from '../../checkers/index.js'
import { toModel } from '../../explore/exhaustive/model/index.js'
import { Judge } from '../../explore/index.js'
import { type ContinuedOutcome, judgeContinuations } from '../../explore/verdicts/inherited/index.js'
import { isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import type { Run, System } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { describeNextStep } from '../../runner/check/causes/index.js'
import { comparedSide, isReversed, type SideNames, withVariant } from '../../runner/check/compare/index.js'
import { readTraceSource } from '../../runner/loading/index.js'
import type { OutputFlags } from '../../runner/options/index.js'
import { exitCodeOf, UsageError } from '../../runner/platform/index.js'
import { propertyOf, protocolOfTrace, replayOnModel } from '../../runner/replay/index.js'
import { COMPARISON_KIND, type Divergence, divergenceOf, ProtocolPair } from '../../traces/compare/index.js'
import { systemOf, type Trace, traceKind } from '../../traces/index.js'
import { print, printJson } from '../print.js'
import { divergenceJson, divergenceText } from '../text/divergence.js'
import { styleOf } from '../text/style.js'

type Flags = OutputFlags & { readonly modelFile?: string }

export async function compareTrace(file: string, against: string, flags: Flags): Promise<number> {
  const { trace } = readTraceSource(file)
  if (trace.lasso !== undefined) throw new UsageError(`expected a finite trace with --against, got a lasso in ${file}`)
  const own = await protocolOfTrace(trace, file, flags.modelFile)
  const { variant: planted } = own.suite.protocol === own.protocol ? { variant: null } : own.protocol
  const side = comparedSide({ file: own.file, suite: own.key, variant: planted }, own.suite)
  const { base, variant } = await withVariant(side, against)
  const names = { base: base.name, variant: variant.name }
  const pair = new ProtocolPair(systemOf(trace, base.protocol), systemOf(trace, variant.protocol))
  const run = replayOnModel(pair.base, trace, file)
  const modelFiles = { base: base.reference.file, variant: variant.reference.file }
  const divergence =
    pair.findDivergence(run) && withConfigOf(trace, divergenceOf(run, pair, divergenceContext(run, trace, modelFiles)))
  // A trace that came from a comparison has no property.
  const property = trace.property.kind === COMPARISON_KIND ? undefined : propertyOf(trace, file, base.suite)
  const outcome = judgeOnBoth(run, trace, pair.variant, property)
  const steps = trace.steps.length
  const verdict: Verdict = divergence ? 'invalid' : 'valid'
  const sides = { names, isReversed: isReversed({ base, variant }) }
  const next = divergence
    ? undefined
    : await describeNextStep(own, trace, variant.protocol, { own: base.name, other: variant.name })
  if (flags.json) {
    const config = trace.config.name ?? JSON.stringify(trace.config.value)
    const divergenceField = divergence === undefined ? {} : { divergence: divergenceJson(divergence, undefined) }
    printJson(
      { verdict, ...names, config, steps, property: outcome ?? null, ...divergenceField, ...(next && { next }) },
      flags,
    )
  } else print(text({ divergence, outcome, next, steps }, sides, flags), flags)
  return exitCodeOf(verdict)
}

const divergenceContext = (
  run: Run,
  { origin }: Trace,
  modelFiles: Readonly<Record<'base' | 'variant', string | null>>,
) => ({
  modelFiles,
  minimality: 'unshrunk' as const,
  origin: { ...origin, steps: run.length },
})

/** Keeps the configuration name that the trace uses. */
function withConfigOf({ config }: Trace, divergence: Divergence): Divergence {
  const { base, variant } = divergence
  return { ...divergence, base: { ...base, config }, variant: { ...variant, config } }
}

/** The result of the trace's property on both models. */
interface PropertyOutcome {
  readonly name: string
  /** The step of the trace after which the property is violated; null if it holds. */
  readonly base: number | null
  readonly variant: number | null
  /** Steps that are not enabled in the variant, and were skipped there. */
  readonly skipped: readonly number[]
  /** For a `finally` property, if the variant is not quiescent after these steps: what becomes of it there. */
  readonly continued?: ContinuedOutcome['type']
}

function judgeOnBoth(
  run: Run,
  trace: Trace,
  variant: System,
  property: AnyProperty | undefined,
): PropertyOutcome | undefined {
  if (!property) return undefined
  const { run: other, taken } = traceKind(trace).replayEnabled(trace, variant)
  const [judge, adopted] = [new Judge(variant), toModel(variant.cluster.protocol).adopt(property)]
  const failsAt = judge.failsAt(other, adopted)
  const isOpen = failsAt === undefined && isQuiescenceProperty(property) && !judge.isQuiescent(other.last, adopted)
  const failsInBase = new Judge(run.system).failsAt(run, property)
  // A machine's choice of initial state is a step of the run but not of the trace.
  const setupSteps = run.length - trace.steps.length
  return {
    name: property.name,
    base: failsInBase === undefined ? null : Math.max(0, failsInBase - setupSteps),
    variant: failsAt === undefined ? null : failsAt === 0 ? 0 : taken[failsAt - 1]!,
    skipped: trace.steps.map((_, i) => i + 1).filter((step) => !taken.includes(step)),
    ...(isOpen && { continued: judgeContinuations(judge, other.last, adopted).type }),
  }
}

interface ComparedTrace {
  readonly divergence: Divergence | undefined
  readonly outcome: PropertyOutcome | undefined
  /** How the two differ in a step that could follow the trace. */
  readonly next: string | undefined
  readonly steps: number
}

function text(
  { divergence, outcome, next, steps }: ComparedTrace,
  sides: { readonly names: SideNames; readonly isReversed: boolean },
  flags: Flags,
): string {
  const { names } = sides
  const style = styleOf(flags)
  const then = outcome === undefined ? [] : propertySentences(outcome, sides.isReversed)
  const headline = divergence
    ? `${style.mark('invalid')} ${names.base} and ${names.variant} differ ${divergence.step === 0 ? 'from the start' : `in step ${divergence.step} of ${steps}`}`
    : `${style.mark('valid')} ${names.base} and ${names.variant} do the same in all ${steps} steps${next === undefined ? '' : ', but differ in the next'}`
  if (flags.quiet) return `${headline}\n`
  if (divergence) return `${headline}\n${divergenceText(divergence, sides, then, style, flags)}`
  return `${[headline, ...[...(next === undefined ? [] : [next]), ...then].map((sentence) => `  ${sentence}`)].join('\n')}\n`
}

const CONTINUED_TEXTS = {
  holds: (side: string) => `can hold in the ${side}, once that has run on to quiescence`,
  violated: (side: string) => `is violated in the ${side}, once that has run on to quiescence`,
  unknown: (side: string) => `is undecided in the ${side}, which is not yet quiescent`,
}

function propertySentences(
  { name, base, variant, skipped, continued }: PropertyOutcome,
  isReversed: boolean,
): string[] {
  const [own, other] = isReversed ? ['variant', 'base'] : ['base', 'variant']
  const resultText = (step: number | null) => (step === null ? 'holds' : `is violated after step ${step}`)
  const steps = skipped.map((step) => `@${step}`).join(', ')
  const without =
    skipped.length === 0 ? '' : `, where the schedule continues without ${steps}, which cannot happen there`
  const otherText =
    continued === undefined ? `${resultText(variant)} in the ${other}` : CONTINUED_TEXTS[continued](other)
  return [`'${name}' ${resultText(base)} in the ${own}`, `'${name}' ${otherText}${without}`]
}
