/**
 * Shrinks a failing world together with its run. A smaller world first follows the run, which is cheap, and otherwise gets a few
 * random runs. The result is the smallest world in which a numbered run fails, since a command can repeat that.
 *
 * Time shrinks in one step, to the horizon. The leaps of a run that needs them are shortened with its counterexample.
 */
import { isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import type { Run } from '../../kernel/index.js'
import { shrinkRun } from '../../traces/shrink/index.js'
import type { FailingRun, NumberedFailure, WorldRuns } from './world-runs.js'
import { scalesOfRun } from './world-time.js'

type Config = Readonly<Record<string, unknown>>

/** A run that violates a property which must hold, or in which the model throws. */
export interface WorldFailure extends Pick<FailingRun, 'symptom'> {
  /** As `--config`, `--seed` and `--path` take them. */
  readonly config: string | object
  readonly seed: number
  readonly path: number
  /** Absent if the model threw. */
  readonly property?: string
}

export interface ShrunkWorld extends WorldFailure {
  /** The fields of the smallest world that failed. `config` is larger if no numbered run was found to fail there. */
  readonly smallest: Config
}

export const failureIn = (
  config: string | object,
  seed: number,
  { path, property, symptom }: NumberedFailure,
): WorldFailure => ({
  config,
  seed,
  path,
  ...(property && { property: property.name }),
  ...(symptom && { symptom }),
})

interface ShrinkContext {
  smallerThan(config: Config): readonly Config[]
  abbreviate(config: Config): string | object
  /** Judges only the property that has failed. Returns `undefined` if that need not hold there, or the world is rejected. */
  runsIn(config: string | object, scales: readonly number[]): WorldRuns | undefined
  shouldStop(): boolean
}

/** Limits in the units of `WorldRuns.work`. */
const WORK = {
  all: 120_000,
  /** The random runs of a candidate. One that lacks only an operation gets none, since there are many such, and they follow well. */
  candidate: 4_000,
  /** The search for a numbered run in a world that has only followed one. */
  numbering: 15_000,
}

export function shrinkWorld(start: Config, failure: WorldFailure, context: ShrinkContext): ShrunkWorld {
  const shrinker = new WorldShrinker(failure, context)
  let world = start
  shrinker.tryWithinHorizon()
  // After a success, the candidates before it are left for the next pass, because most of them would fail again.
  for (let position = 0, hasShrunk = false; !shrinker.isSpent;) {
    const candidates = context.smallerThan(world)
    const next = candidates.findIndex((each, i) => i >= position && shrinker.accepts(context.abbreviate(each)))
    if (next >= 0) [world, position, hasShrunk] = [candidates[next]!, next, true]
    else if (hasShrunk) [position, hasShrunk] = [0, false]
    else break
  }
  shrinker.tryWithinHorizon()
  return { ...shrinker.smallestNumbered(), smallest: world }
}

/** Whether the second world is the first without one item of a list, such as an operation. */
function lacksOneItem({ sampler: before }: WorldRuns, { sampler: after }: WorldRuns): boolean {
  const itemsIn = ({ system }: typeof before): number =>
    Object.values(system.cluster.config).filter(Array.isArray).flat(2).length
  return itemsIn(after) === itemsIn(before) - 1
}

/** A configuration, and how far time leaps in it. */
interface Candidate {
  readonly config: string | object
  readonly scales: readonly number[]
}

class WorldShrinker {
  /** The latest failing run, if following it can show the failure. */
  #run: Run | undefined
  /** The smallest world that has failed so far, and its runs. */
  #current: Candidate & { readonly runs: WorldRuns }
  /** The worlds that were accepted after `numbered`, from the largest. They fail in the followed run, which has no number. */
  #followed: Candidate[] = []
  #work = 0
  readonly #tried = new Set<string>()

  constructor(
    private numbered: WorldFailure,
    private readonly context: ShrinkContext,
  ) {
    const { config, seed, path } = numbered
    const scales = scalesOfRun(path)
    const runs = context.runsIn(config, scales)!
    this.#run = this.#shorten(runs.runAt(seed, path) ?? {}, runs)
    this.#current = { config, scales, runs }
  }

  get isSpent(): boolean {
    return this.#work >= WORK.all || this.context.shouldStop()
  }

  /** Whether the world has the failure too. It then becomes the current one. */
  accepts(config: string | object, scales = this.#current.scales): boolean {
    const candidate = { config, scales }
    const key = JSON.stringify(candidate)
    if (this.isSpent || this.#tried.has(key)) return false
    this.#tried.add(key)
    const runs = this.context.runsIn(config, scales)
    if (runs === undefined) return false
    const fails = this.#follows(candidate, runs) || this.#failsAfresh(candidate, runs)
    this.#work += runs.work + runs.reserveWork
    if (fails) this.#current = { ...candidate, runs }
    return fails
  }

  tryWithinHorizon(): void {
    if (this.#current.scales.length > 0) this.accepts(this.#current.config, [])
  }

  /** A world without slack may make the violation rare, so ever larger ones are tried. */
  smallestNumbered(): WorldFailure {
    const { seed } = this.numbered
    for (let back = 1; back <= this.#followed.length && !this.context.shouldStop(); back *= 2) {
      const { config, scales } = this.#followed.at(-back)!
      const found = this.context.runsIn(config, scales)!.sample(seed, WORK.numbering)
      if (this.#isSame(found)) return failureIn(config, seed, found)
    }
    return this.numbered
  }

  #follows(candidate: Candidate, runs: WorldRuns): boolean {
    const found = runs.ifAffordable(() => this.#run && runs.follow(this.#run))
    if (!this.#isSame(found)) return false
    this.#run = found.run
    this.#followed.push(candidate)
    return true
  }

  #failsAfresh({ config }: Candidate, runs: WorldRuns): boolean {
    const isSlight = this.#run !== undefined && lacksOneItem(this.#current.runs, runs)
    const { seed } = this.numbered
    const found = isSlight ? undefined : runs.sample(seed, runs.work + WORK.candidate)
    if (!this.#isSame(found)) return false
    this.#run = this.#shorten(found, runs)
    this.numbered = failureIn(config, seed, found)
    this.#followed = []
    return true
  }

  #isSame<Found extends FailingRun>(found: Found | undefined): found is Found {
    // A property whose answers have changed fails in every world from then on.
    return found !== undefined && found.symptom !== 'changed answer' && found.property?.name === this.numbered.property
  }

  #shorten({ property, run }: FailingRun, runs: WorldRuns): Run | undefined {
    // A run that must end quiescent loses hardly any steps until its world has fewer nodes and operations.
    if (run === undefined || isQuiescenceProperty(property!)) return run
    const { shouldStop } = this.context
    const failsAt = (each: Run): number | undefined => runs.sampler.judge.failsAt(each, property!)
    return runs.ifAffordable(() => shrinkRun(run, failsAt, { isQuick: true, shouldStop }).run) ?? run
  }
}
