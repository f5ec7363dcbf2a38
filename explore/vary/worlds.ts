/**
 * Checks one generated world with a few long runs, and shrinks one that fails. Only the properties that must hold in
 * the world are judged, so no expectation has to be compared with a base.
 */
import * as fc from 'fast-check'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { drawValues } from '../../kernel/draws/index.js'
import { type AnyProtocol, catchModelError, ModelError } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import type { Trace } from '../../traces/index.js'
import { reproduceRun } from '../following/reproduce.js'
import { storedRunOfTrace } from '../following/stored-run.js'
import { isBacklogRun } from '../walks/schedulers/index.js'
import { type DesignConstants, designConstantsOf, unreachedConstants } from './design-constants.js'
import { failureIn, type ShrunkWorld, shrinkWorld, type WorldFailure } from './shrink-world.js'
import { smallerWorlds } from './smaller-worlds.js'
import type { ScenarioSpace } from './space.js'
import { stretch } from './stretch.js'
import { extentOfWorld, NO_WORLDS, type WorldExtent } from './world-extent.js'
import type { ClearedSuspicions } from './world-progress.js'
import { type NumberedFailure, type WorldOptions, WorldRuns } from './world-runs.js'
import { scalesOfRun, scalesOfWorld } from './world-time.js'

type Config = Readonly<Record<string, unknown>>

/** Identifies a world and its runs. The result depends on nothing else. */
export interface WorldRequest {
  readonly seed: number
  /** The number of the world under the seed, from 0. */
  readonly index: number
  readonly depth: number
  /** The work of its runs. Default: enough for a few. */
  readonly work?: number
  readonly cleared?: ClearedSuspicions
}

export interface WorldResult {
  /** At least 1, so that a search ends even if no world can be judged. */
  readonly work: number
  /** Its count is 0 if the world got no runs: it is a named configuration, or no property must hold in it. */
  readonly extent: WorldExtent
  readonly failure?: WorldFailure
}

/**
 * Limits in the units of `WorldRuns.work`. Many worlds with few runs find more than the reverse, because a bug of size shows
 * in most runs of a world that is large enough.
 */
const WORK = {
  world: 300,
  /** The cost of generating a world and building its system. */
  setup: 30,
  /** The runs that look for the same failure in a base. */
  base: 5_000,
}

const runSeed = ({ seed, index }: WorldRequest): number => (seed + index) | 0

/** The configurations that the world with this number may get, as a fast-check arbitrary. The number decides what is large in them. */
class Worlds extends fc.Arbitrary<Config> {
  constructor(
    private readonly space: ScenarioSpace,
    private readonly constants: DesignConstants,
    private readonly index: number,
  ) {
    super()
  }

  generate(random: fc.Random): fc.Value<Config> {
    return new fc.Value(stretch(this.space, this.constants, this.index, random), undefined)
  }

  canShrinkWithoutContext(_: unknown): _ is Config {
    return true
  }

  shrink(config: Config): IteratorObject<fc.Value<Config>> {
    return Iterator.from(smallerWorlds(this.space, config)).map((smaller) => new fc.Value(smaller, undefined))
  }
}

/** A failure that another protocol may have too. */
export interface SharedFailure extends Omit<WorldFailure, 'property'> {
  readonly depth: number
  readonly faults?: Readonly<Record<string, number>> | undefined
  /** The counterexample, if there is one yet. Random runs would seldom repeat one that a search found. */
  readonly trace?: Trace | undefined
}

/**
 * Whether another protocol, such as the base of a variant, has the failure too. `property` is its version of the violated one, and
 * is absent if the failure is an error.
 */
export function failsToo(
  protocol: AnyProtocol,
  property: AnyProperty | undefined,
  { config, faults, seed, path, depth, trace }: SharedFailure,
): boolean {
  // No check decides a suspicion of the base, so it gets a longer walk, which one that is only slow finishes.
  const cleared = property && { [property.name]: 1 }
  const options = { depth, faults, scales: scalesOfRun(path), hasBacklog: isBacklogRun(path), cleared }
  const runs = catchModelError(() => new WorldRuns(protocol, property ? [property] : [], config, options))
  if (runs instanceof ModelError) return false
  const { system, judge } = runs.sampler
  if (trace && property && reproduceRun(storedRunOfTrace(trace, system), property, judge).type === 'reproduced')
    return true
  const found = runs.runAt(seed, path) ?? runs.sample(seed, runs.work + WORK.base)
  return found !== undefined && found.property === property
}

/**
 * Makes one run with a fault at the peak of the backlog, and one with a fault after its delivery. Their work is not charged to the
 * budget of the worlds, so they displace no world.
 */
function failureAfterBacklog(runs: WorldRuns, seed: number): NumberedFailure | undefined {
  const makeRun = (): NumberedFailure | undefined => runs.sample(seed, runs.work + 1)
  return makeRun() ?? makeRun()
}

export class WorldChecker {
  /** A copy of a model does not know its source, so it needs the `constants` of the original. */
  constructor(
    private readonly space: ScenarioSpace,
    private readonly constants: DesignConstants = designConstantsOf(space),
  ) {}

  check(request: WorldRequest): WorldResult {
    const config = this.space.abbreviate(this.generate(request))
    // A violation of the contract says more than that of a lemma.
    const properties = this.#promisesIn(config).toSorted((a, b) => Number(a.lemma ?? false) - Number(b.lemma ?? false))
    const { constants, space } = this
    const mayLeap = space.protocol.definition.clock !== undefined
    const { depth, cleared } = request
    const options = { depth, cleared, scales: mayLeap ? scalesOfWorld(request.index, constants.largest) : [] }
    const runs = typeof config === 'string' ? undefined : this.#runsIn(config, properties, options)
    if (runs === undefined) return { work: WORK.setup, extent: NO_WORLDS }
    const { cluster } = runs.sampler.system
    const exceedsLimit = cluster.clients.flat().length > constants.leastLimit
    const usual = runs.sample(runSeed(request), request.work ?? WORK.world)
    const backlogs =
      usual === undefined && exceedsLimit
        ? this.#runsIn(config, properties, { depth, cleared, hasBacklog: true })
        : undefined
    const found = usual ?? (backlogs && failureAfterBacklog(backlogs, runSeed(request)))
    const extent = extentOfWorld(runs, unreachedConstants(constants.measured, backlogs?.made ?? []))
    const result = { work: WORK.setup + runs.work, extent }
    return found === undefined ? result : { ...result, failure: failureIn(config, runSeed(request), found) }
  }

  shrink(request: WorldRequest, failure: WorldFailure, shouldStop = (): boolean => false): ShrunkWorld {
    const worlds = new Worlds(this.space, this.constants, request.index)
    const isFailed = ({ name }: AnyProperty): boolean => (failure.property ?? name) === name
    const options = { depth: request.depth, cleared: request.cleared, hasBacklog: isBacklogRun(failure.path) }
    return shrinkWorld(this.generate(request), failure, {
      smallerThan: (config) => [...worlds.shrink(config)].map(({ value }) => value),
      abbreviate: (config) => this.space.abbreviate(config),
      runsIn: (config, scales) =>
        this.#runsIn(config, this.#promisesIn(config).filter(isFailed), { ...options, scales }),
      shouldStop,
    })
  }

  /** All fields of the world. */
  generate({ seed, index }: WorldRequest): Config {
    return drawValues(new Worlds(this.space, this.constants, index), { seed, start: index, count: 1 })[0]!
  }

  #promisesIn(config: string | object): AnyProperty[] {
    return typeof this.space.build({ config }) === 'string'
      ? []
      : this.space.promisesIn(config, (each) => !isReachability(each))
  }

  #runsIn(config: string | object, properties: readonly AnyProperty[], options: WorldOptions): WorldRuns | undefined {
    if (properties.length === 0) return undefined
    const runs = catchModelError(() => new WorldRuns(this.space.protocol, properties, config, options))
    return runs instanceof ModelError ? undefined : runs
  }
}
