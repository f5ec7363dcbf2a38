/** Describes the first step at which two protocols diverge. */
import { KernelBug, protocolName, type Run } from '../../kernel/index.js'
import { withoutStartStep } from '../machine/index.js'
import { recordTrace } from '../record.js'
import type { Minimality, Trace, TraceStep } from '../trace.js'
import { differingParts, type EffectPart } from './effects.js'
import { choicesOffered, type ProtocolPair } from './pair.js'

/** `property.kind` of a trace that distinguishes two protocols and has no property to evaluate. */
export const COMPARISON_KIND = 'comparison'

export type SideName = 'base' | 'variant'

/**
 * How two protocols diverge: in their `start` states, by an event that is `enabled` in only one, or in the `effects` of
 * an event that both can take.
 */
export type DivergenceKind = 'start' | 'enabled' | 'effects'

export interface Divergence {
  /** One-based step number; 0 if the initial states differ. */
  readonly step: number
  readonly kind: DivergenceKind
  /** The kinds of effects that differ. Empty if traces do not record the difference. */
  readonly differsIn: readonly EffectPart[]
  /** The side that the schedule came from. It can always take the step. */
  readonly foundIn: SideName
  /** Each side's trace ends with the step, or just before it if that side cannot take it. */
  readonly base: Trace
  readonly variant: Trace
  /**
   * The transitions that the other side offers instead, if the event is enabled there. For a machine that cannot start
   * in the same state, its initial states.
   */
  readonly offered?: readonly string[]
}

export interface DivergenceContext {
  /** Each side's model file; null for a built-in protocol. */
  readonly modelFiles: Readonly<Record<SideName, string | null>>
  readonly minimality: Minimality
  readonly origin: Trace['origin']
}

/** Expects a run on which the two systems diverge. Later steps are dropped. */
export function divergenceOf(found: Run, pair: ProtocolPair, { modelFiles, ...about }: DivergenceContext): Divergence {
  const divergencePoint = pair.findDivergence(found)
  if (!divergencePoint) throw new KernelBug('expected a run on which two protocols diverge')
  const { step, isEnabledInOther, other } = divergencePoint
  const run = found.prefix(step)
  const foundIn: SideName = run.system === pair.base ? 'base' : 'variant'
  const record = (of: Run, side: SideName) => {
    const to = side === 'base' ? pair.variant : pair.base
    const name = `does what ${protocolName(to.cluster.protocol)} does`
    const context = { ...about, modelFile: modelFiles[side], property: { name, kind: COMPARISON_KIND }, why: [] }
    return withoutStartStep(recordTrace(of, context))
  }
  const traces = {
    base: record(foundIn === 'base' ? run : other, 'base'),
    variant: record(foundIn === 'base' ? other : run, 'variant'),
  }
  // A machine's choice of initial state does not count as a step.
  const taken = traces[foundIn].steps.length
  const kind = taken === 0 ? 'start' : isEnabledInOther ? 'effects' : 'enabled'
  const offered = isEnabledInOther ? undefined : choicesOffered(run, step, other)
  return {
    step: taken,
    kind,
    differsIn:
      kind === 'effects' ? differingParts(traces.base.steps[taken - 1]!, traces.variant.steps[taken - 1]!) : [],
    foundIn,
    ...traces,
    ...(offered === undefined ? {} : { offered }),
  }
}

export const otherSide = (side: SideName): SideName => (side === 'base' ? 'variant' : 'base')

/** The same divergence, in which the base is called the variant and the variant the base. */
export const withSidesSwapped = (divergence: Divergence): Divergence => ({
  ...divergence,
  base: divergence.variant,
  variant: divergence.base,
  foundIn: otherSide(divergence.foundIn),
})

/** Returns a side's diverging step, or `undefined` if it cannot take it or the initial states differ. */
export function lastStep(divergence: Divergence, side: SideName): TraceStep | undefined {
  const { step } = divergence
  return step === 0 ? undefined : divergence[side].steps[step - 1]
}
