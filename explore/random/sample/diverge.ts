/** Searches for a schedule on which two protocols diverge, by replaying random runs of each on the other. */

import { drawValues } from '../../../kernel/draws/index.js'
import { type AnyProtocol, KernelBug, type Run, System, type SystemOptions } from '../../../kernel/index.js'
import {
  type Divergence,
  type DivergenceContext,
  divergenceOf,
  ProtocolPair,
  type SideName,
} from '../../../traces/compare/index.js'
import { shrinkRun } from '../../../traces/shrink/index.js'
import { locateRun, type Scheduler } from '../../walks/schedulers/index.js'
import { Schedules } from '../../walks/schedules.js'

export interface DivergeRequest {
  readonly seed: number
  readonly start: number
  readonly count: number
  readonly depth: number
}

/** Both sides share run indices: run i of the base is followed by run i of the variant. */
export interface DivergeResult {
  readonly runs: number
  readonly steps: number
  readonly found?: { readonly run: number; readonly side: SideName }
}

/** Number of interned values above which the systems are rebuilt between batches. */
const TABLE_MAX = 2_000_000
/**
 * Maximum runs generated per chunk. Seeking to a chunk takes time linear in its start index, which favours large
 * chunks. Most pairs diverge in the first runs, which favours small ones.
 */
const CHUNK_MAX = 64
const SIDES = ['base', 'variant'] as const

export class DivergenceSampler {
  #pair: ProtocolPair

  /** The variant uses the budgets of the base. Throws `ModelError` if the protocols are not comparable. */
  constructor(
    readonly protocols: Readonly<Record<SideName, AnyProtocol>>,
    readonly options: SystemOptions,
    readonly scheduler: Scheduler,
  ) {
    this.#pair = pairOf(protocols, options)
  }

  get pair(): ProtocolPair {
    return this.#pair
  }

  /** Stops at the first run that diverges. Throws `ModelError` if a handler fails. */
  batch({ seed, start, count, depth }: DivergeRequest): DivergeResult {
    if (this.#pair.size > TABLE_MAX) this.#pair = pairOf(this.protocols, this.options)
    let steps = 0
    for (let at = start, size = 1; at < start + count; at += size, size = Math.min(2 * size, CHUNK_MAX)) {
      const chunk = Math.min(size, start + count - at)
      const [base, variant] = SIDES.map((side) => this.#runs(side, seed, at, chunk, depth))
      for (let i = 0; i < chunk; i++)
        for (const [side, run] of [['base', base![i]!] as const, ['variant', variant![i]!] as const]) {
          steps += run.length
          if (this.#pair.findDivergence(run)) return { runs: at + i - start + 1, steps, found: { run: at + i, side } }
        }
    }
    return { runs: count, steps }
  }

  /** Regenerates one run. Runs of the base equal those of `check` with the same seed. */
  runAt(side: SideName, seed: number, index: number, depth: number): Run {
    return this.#runs(side, seed, index, 1, depth)[0]!
  }

  #runs(side: SideName, seed: number, start: number, count: number, depth: number): Run[] {
    const { scheduler, position } = locateRun(start, this.scheduler)
    const arbitrary = new Schedules(() => this.#pair[side], depth, scheduler)
    return drawValues(arbitrary, { seed, start: position, count })
  }

  /** Shrinks a diverging run until it is 1-minimal. The result diverges again when replayed. */
  divergence(found: Run, context: Omit<DivergenceContext, 'minimality'>, shouldStop?: () => boolean): Divergence {
    const divergesAt = (run: Run) => this.#pair.findDivergence(run)?.step
    const { run, isMinimal } = shrinkRun(found, divergesAt, shouldStop ? { shouldStop } : {})
    if (divergesAt(run) !== run.length) throw new KernelBug('the shrunk run no longer diverges')
    return divergenceOf(run, this.#pair, { ...context, minimality: isMinimal ? '1-minimal' : 'unshrunk' })
  }
}

/** Builds both systems with the same configuration and budgets. */
function pairOf({ base, variant }: Readonly<Record<SideName, AnyProtocol>>, options: SystemOptions): ProtocolPair {
  const system = new System(base, options)
  const faults = { ...system.cluster.budgets, freeTimers: Number(options.faults?.timeout === undefined) }
  return new ProtocolPair(system, new System(variant, { ...options, faults }))
}
