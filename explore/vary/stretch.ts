/**
 * Stretches a named configuration into a *world*, which is larger than the declared `tried` ranges in some of three dimensions:
 * its nodes, its work, or one kind of fault. A world in which everything is large costs much and reaches little. Its fourth
 * dimension, time, is no part of a configuration (see `world-time.ts`).
 *
 * What a number counts is found by building the cluster with a larger one. Only kinds of fault and settings that some named
 * configuration has are used, so a world differs from those in size and in combination alone.
 */
import type * as fc from 'fast-check'
import { RECOVERIES, STOPPING_FAULTS } from '../../kernel/base/events/index.js'
import { samplesOf } from '../../kernel/index.js'
import type { Cluster } from '../../kernel/system/index.js'
import type { SizeConstant } from '../../kernel/user-code/source/index.js'
import { isWithinBounds, isWithinLimits } from '../../properties/kinds/world-limits/index.js'
import { listRemedies } from './config-patches.js'
import type { DesignConstants } from './design-constants.js'
import { drawWorkload, isSeries, longerSeries, type WorkloadShape } from './long-lists.js'
import { nodesNamedIn, peersOf, renameNodes } from './node-names.js'
import type { ScenarioSpace, VariedField } from './space.js'
import { WorkloadRules } from './workload-rules.js'
import type { ClientLists } from './workloads.js'

type Config = Readonly<Record<string, unknown>>
type Budgets = Readonly<Record<string, number>>

interface Range {
  readonly min: number
  readonly max: number
}

const DIMENSIONS = ['nodes', 'work', 'faults'] as const
type Dimension = (typeof DIMENSIONS)[number]

/** The ranges from which a world draws its sizes. */
interface Sizes {
  readonly nodes: Range
  /** The operations of a workload, or the items of a list. */
  readonly work: Range
  /** Any other number is raised to at most the maximum, or to twice its value. The minimum also binds a number of operations. */
  readonly count: Range
  /** The budget of the one kind of fault that is plentiful. */
  readonly faults: Range
  /** A bound on timeouts only cuts runs short, so every world adds this many. */
  readonly timeouts: Range
}

/** The clusters are too large for a search, and the work is above small constants, such as ten attempts or a window of sixteen. */
const USUAL: Sizes = {
  nodes: { min: 4, max: 7 },
  work: { min: 12, max: 24 },
  count: { min: 0, max: 12 },
  faults: { min: 3, max: 12 },
  timeouts: { min: 12, max: 48 },
}
/** For a limit that the source does not show, such as that of a number with two digits. */
const RARE: Sizes = { ...USUAL, nodes: { min: 8, max: 12 }, work: { min: 32, max: 72 }, count: { min: 0, max: 40 } }
/** The first worlds, which are all that a quick check gets, must be cheap. From this one on, a third have the rare sizes. */
const RARE_TURNS = { from: 24, odds: 3 }
/** Of every five worlds, these are sized by a constant of the design, if it has one. Five shares no factor with the other turns. */
const CONSTANT_TURNS = { of: 5, are: [1, 3] }
/** The most operations that a client can have. */
const SIZE_MAX = 250
/** A failure with whole lists counts at once, so this many worlds have them before any is mixed. Half of the later ones have them too. */
const WHOLE_TURNS = 6
/** Whole lists are given to further clients until there are this many. */
const CLIENTS_ENOUGH = 6

/** Every size that the constant may limit is above it. */
function sizesAbove({ value, limits }: SizeConstant): Sizes {
  const above = { min: value + 1, max: Math.min(SIZE_MAX, 2 * value) }
  const attempts = limits === 'collection' ? {} : { faults: above }
  return { ...USUAL, work: above, count: above, timeouts: above, ...attempts }
}

/** The constant that sizes the world with this number, if one does. The constants take turns. */
function constantOfWorld(constants: readonly SizeConstant[], index: number): SizeConstant | undefined {
  const { of, are } = CONSTANT_TURNS
  if (!are.includes(index % of)) return undefined
  const reachable = constants.filter(({ value }) => value < SIZE_MAX)
  return reachable[(are.length * Math.floor(index / of) + are.indexOf(index % of)) % reachable.length]
}

/** `index` is the number of the world. Successive worlds take turns in their dimensions, so that a few cover all. */
export function stretch(
  space: ScenarioSpace,
  { sizes, leastLimit }: DesignConstants,
  index: number,
  random: fc.Random,
): Config {
  const { bases, sampledBases } = space
  const starts = sampledBases.length > 0 && random.nextInt(1, 4) > 1 ? sampledBases : bases
  const start = starts[random.nextInt(0, starts.length - 1)] as Config
  return new WorldDraft(space, start, index, constantOfWorld(sizes, index), leastLimit, random).stretch()
}

class WorldDraft {
  #cluster: Cluster | undefined
  /** The properties that must hold. A change that loses one is seldom kept, since a world is judged only by these. */
  #promises: ReturnType<ScenarioSpace['promisesIn']> = []
  readonly #mayLosePromises: boolean
  readonly #sizes: Sizes

  constructor(
    private readonly space: ScenarioSpace,
    private config: Config,
    private readonly turn: number,
    private readonly constant: SizeConstant | undefined,
    private readonly leastLimit: number,
    private readonly random: fc.Random,
  ) {
    this.#mayLosePromises = this.#oneIn(4)
    const isRare = turn >= RARE_TURNS.from && this.#oneIn(RARE_TURNS.odds)
    this.#sizes = this.constant ? sizesAbove(this.constant) : isRare ? RARE : USUAL
    this.#change({})
  }

  stretch(): Config {
    if (this.#cluster === undefined) return this.config
    const { fields } = this.space
    const dimensions = this.#drawDimensions()
    // The settings come first and the workloads last, because each decides what the later ones may be.
    for (const each of fields) if (!each.isWorkload && this.#oneIn(4)) this.#redrawSetting(each)
    for (const { name, field } of fields) {
      if ('least' in field) this.#stretchNumber(name, field, dimensions)
      else if ('budgets' in field && dimensions.has('faults')) this.#change({ [name]: this.#plentyOfOneFault(name) })
      else if (dimensions.has('work') && isSeries(this.config[name], this.#cluster))
        this.#change({ [name]: longerSeries(this.config[name], this.#workFor(name), this.random) })
    }
    if (dimensions.has('nodes')) this.#nameLastNode()
    for (const each of fields) if (each.isWorkload) this.#redrawWorkload(each, dimensions)
    return this.config
  }

  #drawDimensions(): ReadonlySet<Dimension> {
    // A constant needs a long run, which more nodes would make too costly.
    if (this.constant) return new Set<Dimension>(this.#oneIn(2) ? ['work'] : ['work', 'faults'])
    const { fields } = this.space
    const hasNodes = fields.some(({ name, field }) => 'least' in field && this.#countedBy(name, field) === 'nodes')
    const possible = DIMENSIONS.filter((each) => each !== 'nodes' || hasNodes)
    return new Set(possible.filter((_, i) => i === this.turn % possible.length || this.#oneIn(3)))
  }

  #redrawSetting({ name, field }: VariedField): void {
    const samples = samplesOf(this.space.protocol.definition.configs, name)
    if (!('least' in field || 'budgets' in field) && samples.length > 0) this.#change({ [name]: this.#pick(samples) })
  }

  /**
   * Settings name only the nodes of small clusters, so an added node would never be the one that is special, such as the one
   * that votes no. The last node takes the place of a named one, in all settings, so that these still agree.
   */
  #nameLastNode(): void {
    const settings = this.space.fields.flatMap(({ name, isWorkload }) => (isWorkload ? [] : name))
    const namedBy = (name: string): string[] => nodesNamedIn(this.config[name], this.#cluster!)
    const named = settings.flatMap(namedBy)
    if (named.length === 0 || this.#oneIn(3)) return
    const replaced = this.#pick(named)
    const last = peersOf(replaced, this.#cluster!).at(-1)!
    if (named.includes(last)) return
    const renamed = settings
      .filter((name) => namedBy(name).includes(replaced))
      .map((name) => [name, renameNodes(this.config[name], new Map([[replaced, last]]))])
    this.#change(Object.fromEntries(renamed))
  }

  #stretchNumber(
    name: string,
    field: { least: number; tried: number; most?: number },
    dimensions: ReadonlySet<Dimension>,
  ) {
    const own = (this.config[name] as number | undefined) ?? field.least
    const limit = this.space.limits[name]
    const most = Math.min(field.most ?? Infinity, typeof limit === 'number' ? limit : Infinity)
    const raise = (min: number, max: number): void => {
      if (min <= max && own < most) this.#change({ [name]: Math.min(most, this.random.nextInt(min, max)) })
    }
    const counted = this.#countedBy(name, field)
    // A count of zero switches a feature off, and a bound of zero is an assumption. Neither is a size.
    if (counted === 'timeouts' ? this.#cluster!.budgets.timeout === 0 : own <= 0) return
    // The world must outgrow its constant, so that stays as it is.
    if (counted === undefined && name === this.constant?.field) return
    const { nodes, work, count, timeouts } = this.#sizes
    if (counted === 'timeouts') raise(own + timeouts.min, own + timeouts.max)
    if (counted === 'nodes' && dimensions.has('nodes')) raise(Math.max(own + 1, nodes.min), nodes.max)
    if (counted === 'operations' && dimensions.has('work'))
      raise(Math.max(own + 1, count.min), this.random.nextInt(work.min, work.max))
    if (counted === undefined && (dimensions.has('work') ? this.#oneIn(2) : dimensions.has('faults') && this.#oneIn(3)))
      raise(Math.max(own + 1, count.min), Math.max(count.max, 2 * own))
  }

  #countedBy(name: string, { least }: { readonly least: number }): 'timeouts' | 'nodes' | 'operations' | undefined {
    const before = this.#cluster!
    const after = this.#build({ ...this.config, [name]: ((this.config[name] as number | undefined) ?? least) + 1 })
    if (after === undefined) return undefined
    if (after.budgets.timeout > before.budgets.timeout) return 'timeouts'
    if (after.nodes.length > before.nodes.length) return 'nodes'
    return after.clients.flat().length > before.clients.flat().length ? 'operations' : undefined
  }

  /** A few faults of other kinds remain. A design that has nodes restart in its start has them restart here too. */
  #plentyOfOneFault(name: string): Budgets {
    const own = (this.config[name] ?? {}) as Budgets
    const named = samplesOf(this.space.protocol.definition.configs, name) as Budgets[]
    const used = new Set(named.flatMap((each) => Object.keys(each).filter((kind) => each[kind]! > 0)))
    const kinds = [...used].filter((kind) => !(RECOVERIES as readonly string[]).includes(kind))
    if (kinds.length === 0) return own
    const limit = this.space.limits[name]
    const mostOf = (kind: string): number => (typeof limit === 'number' ? limit : (limit?.[kind] ?? Infinity))
    const plentiful = this.#pick(kinds)
    const { min, max } = this.#sizes.faults
    const counts = kinds.map((kind): [string, number] => {
      const usual = Math.min(own[kind] ?? 0, this.random.nextInt(0, 2))
      return [kind, Math.min(mostOf(kind), kind === plentiful ? this.random.nextInt(min, max) : usual)]
    })
    const budgets = Object.fromEntries(counts.filter(([, count]) => count > 0))
    const stops = STOPPING_FAULTS.reduce((sum, kind) => sum + (budgets[kind] ?? 0), 0)
    return stops > 0 && used.has('restart') ? { ...budgets, restart: Math.min(mostOf('restart'), stops) } : budgets
  }

  #redrawWorkload(varied: VariedField, dimensions: ReadonlySet<Dimension>): void {
    const { name, samples } = varied
    const own = (this.config[name] ?? []) as ClientLists
    // The usual operations are spread over a larger cluster in half of its worlds.
    if (!dimensions.has('work') && !(dimensions.has('nodes') && this.#oneIn(2))) return
    const length = dimensions.has('work') ? this.#workFor(name) : Math.max(1, own.flat().length)
    const rules = new WorkloadRules(this.space, varied)
    const isWhole =
      rules.mixes === 'never' || (rules.mixes === 'doubtfully' && (this.turn < WHOLE_TURNS || this.#oneIn(2)))
    if (isWhole && (this.#repeatLists(name, rules, dimensions, length) || rules.mixes === 'never')) return
    const other = this.#pick(samples) as ClientLists
    const draw = (second: ClientLists, keys: WorkloadShape['keys']): boolean =>
      this.#change({ [name]: drawWorkload(own, second, this.#cluster!, { length, keys }, this.random) })
    const hasMoreKeys = dimensions.has('work') && this.#oneIn(3)
    // A constant of the design may limit the number of keys, as that of a cache does.
    const more = hasMoreKeys && length > this.leastLimit && this.#oneIn(2) ? 'distinct' : 'more'
    // The model may reject further keys, or the operations of another configuration.
    if (!draw(other, hasMoreKeys ? more : 'same')) draw(own, 'same')
  }

  /** Returns whether the model has accepted the longer workload. */
  #repeatLists(
    name: string,
    { wholeLists }: WorkloadRules,
    dimensions: ReadonlySet<Dimension>,
    length: number,
  ): boolean {
    const own = (this.config[name] ?? []) as ClientLists
    const size = own.flat().length
    if (size === 0) return false
    const limit = this.space.limits[name]
    const most = Math.floor(Math.min(SIZE_MAX, typeof limit === 'number' ? limit : Infinity) / size)
    // Only one operation of each copy may count towards the constant.
    const wanted = this.constant && this.#oneIn(2) ? length : Math.max(2, Math.ceil(length / size))
    const copies = dimensions.has('work') ? Math.max(1, Math.min(most, wanted)) : 1
    const teams = this.random.nextInt(1, Math.min(copies, Math.ceil(CLIENTS_ENOUGH / own.length)))
    const shifts = Array.from({ length: teams }, () => this.random.nextInt(0, RARE.nodes.max))
    // All operations of a team move alike, so those at one node stay together.
    const retarget = (at: unknown, team: number): unknown => {
      const peers = peersOf(at, this.#cluster!)
      return peers.includes(at as string) ? peers[(peers.indexOf(at as string) + shifts[team]!) % peers.length] : at
    }
    const repeat = (sharesIds: boolean, moves: boolean): boolean =>
      this.#change({ [name]: wholeLists.repeat(own, { copies, teams, sharesIds, ...(moves && { retarget }) }) })
    // The model may reject further keys, or other nodes.
    return repeat(this.#oneIn(2), dimensions.has('nodes')) || repeat(true, false)
  }

  #workFor(name: string): number {
    const limit = this.space.limits[name]
    const { min, max } = this.#sizes.work
    return Math.min(typeof limit === 'number' ? limit : Infinity, this.random.nextInt(min, max))
  }

  /** Applies the patch if the protocol accepts it. If it loses a promise, as more replicas do without larger quorums, the remedies are tried. */
  #change(patch: Config): boolean {
    const patched = this.#candidate({ ...this.config, ...patch })
    if (patched === undefined) return false
    const lostIn = ({ promises }: typeof patched) => this.#promises.filter((each) => !promises.includes(each))
    const isWhole = (each: typeof patched | undefined): boolean => each !== undefined && lostIn(each).length === 0
    const remedied = lostIn(patched)
      .flatMap((property) => listRemedies(property, patched.cluster.config))
      .filter((remedy) => Object.keys(patch).every((name) => !(name in remedy)))
      .map((remedy) => this.#candidate({ ...patched.config, ...remedy }))
    const chosen = [patched, ...remedied].find(isWhole) ?? (this.#mayLosePromises ? patched : undefined)
    if (chosen === undefined) return false
    this.config = chosen.config
    this.#cluster = chosen.cluster
    this.#promises = chosen.promises
    return true
  }

  #candidate(config: Config) {
    const cluster = isWithinLimits(config, this.space.limits) ? this.#build(config) : undefined
    if (cluster === undefined || !isWithinBounds(this.space.suite, cluster.budgets)) return undefined
    return { config, cluster, promises: this.space.promisesIn(this.space.differenceOf(config)) }
  }

  #build(config: Config): Cluster | undefined {
    const built = this.space.build({ config: this.space.differenceOf(config) })
    return typeof built === 'string' ? undefined : built
  }

  #oneIn(odds: number): boolean {
    return this.random.nextInt(1, odds) === 1
  }

  #pick<T>(items: readonly T[]): T {
    return items[this.random.nextInt(0, items.length - 1)]!
  }
}
