/**
 * Stretches a named configuration into a *world*, which is larger than the declared `tried` ranges in some of three respects:
 * its nodes, its work, or one kind of fault. A world in which everything is large costs much and reaches little.
 *
 * What a number counts is found by building the cluster with a larger one. Only kinds of fault and settings that some named
 * configuration has are used, so a world differs from those in size and in combination alone.
 */
import type * as fc from 'fast-check'
import { RECOVERIES, STOPPING_FAULTS } from '../../kernel/base/events/index.js'
import { samplesOf } from '../../kernel/index.js'
import type { Cluster } from '../../kernel/system/index.js'
import { isWithinBounds, isWithinLimits } from '../../properties/kinds/world-limits/index.js'
import { listRemedies } from './config-patches.js'
import { drawWorkload, isSeries, longerSeries } from './long-lists.js'
import { nodesNamedIn, peersOf, renameNodes } from './node-names.js'
import type { ScenarioSpace, VariedField } from './space.js'
import type { ClientLists } from './workloads.js'

type Config = Readonly<Record<string, unknown>>
type Budgets = Readonly<Record<string, number>>

const RESPECTS = ['nodes', 'work', 'faults'] as const
type Respect = (typeof RESPECTS)[number]

/** The first worlds, which are all that a quick check gets, must be cheap. From this one on, a third have the `rare` sizes. */
const RARE = { fromTurn: 24, odds: 3 }
/** Clusters that are too large for a search. */
const NODES = { usual: { min: 4, max: 7 }, rare: { min: 8, max: 12 } }
/** Above the small constants that designs contain, such as ten attempts or a window of sixteen. */
const WORK = { usual: { min: 12, max: 24 }, rare: { min: 32, max: 72 } }
/** Any other number is raised to at most this, or to twice its value. */
const COUNT_MAX = { usual: 12, rare: 40 }
const PLENTY = { min: 3, max: 12 }
/** A bound on timeouts only cuts runs short, so every world has a generous one. */
const EXTRA_TIMEOUTS = { min: 12, max: 48 }

/** `index` is the number of the world. Successive worlds take turns in their respects, so that a few cover all. */
export function stretch(space: ScenarioSpace, index: number, random: fc.Random): Config {
  const { bases, sampledBases } = space
  const starts = sampledBases.length > 0 && random.nextInt(1, 4) > 1 ? sampledBases : bases
  return new WorldDraft(space, starts[random.nextInt(0, starts.length - 1)] as Config, index, random).stretch()
}

class WorldDraft {
  #cluster: Cluster | undefined
  /** The properties that must hold. A change that loses one is seldom kept, since a world is judged only by these. */
  #promises: ReturnType<ScenarioSpace['promisesIn']> = []
  readonly #mayLosePromises: boolean
  readonly #scale: 'usual' | 'rare'

  constructor(
    private readonly space: ScenarioSpace,
    private config: Config,
    private readonly turn: number,
    private readonly random: fc.Random,
  ) {
    this.#mayLosePromises = this.#oneIn(4)
    this.#scale = turn >= RARE.fromTurn && this.#oneIn(RARE.odds) ? 'rare' : 'usual'
    this.#change({})
  }

  stretch(): Config {
    if (this.#cluster === undefined) return this.config
    const { fields } = this.space
    const hasNodes = fields.some(({ name, field }) => 'least' in field && this.#countedBy(name, field) === 'nodes')
    const possible = RESPECTS.filter((each) => each !== 'nodes' || hasNodes)
    const respects = new Set(possible.filter((_, i) => i === this.turn % possible.length || this.#oneIn(3)))
    // The settings come first and the workloads last, because each decides what the later ones may be.
    for (const each of fields) if (!each.isWorkload && this.#oneIn(4)) this.#redrawSetting(each)
    for (const { name, field } of fields) {
      if ('least' in field) this.#stretchNumber(name, field, respects)
      else if ('budgets' in field && respects.has('faults')) this.#change({ [name]: this.#plentyOfOneFault(name) })
      else if (respects.has('work') && isSeries(this.config[name], this.#cluster))
        this.#change({ [name]: longerSeries(this.config[name], this.#workFor(name), this.random) })
    }
    if (respects.has('nodes')) this.#nameLastNode()
    for (const each of fields) if (each.isWorkload) this.#redrawWorkload(each, respects)
    return this.config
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

  #stretchNumber(name: string, field: { least: number; tried: number; most?: number }, respects: ReadonlySet<Respect>) {
    const own = (this.config[name] as number | undefined) ?? field.least
    const limit = this.space.limits[name]
    const most = Math.min(field.most ?? Infinity, typeof limit === 'number' ? limit : Infinity)
    const raise = (min: number, max: number): void => {
      if (min <= max && own < most) this.#change({ [name]: Math.min(most, this.random.nextInt(min, max)) })
    }
    const counted = this.#countedBy(name, field)
    // A count of zero switches a feature off, and a bound of zero is an assumption. Neither is a size.
    if (counted === 'timeouts' ? this.#cluster!.budgets.timeout === 0 : own <= 0) return
    const [nodes, work] = [NODES[this.#scale], WORK[this.#scale]]
    if (counted === 'timeouts') raise(own + EXTRA_TIMEOUTS.min, own + EXTRA_TIMEOUTS.max)
    if (counted === 'nodes' && respects.has('nodes')) raise(Math.max(own + 1, nodes.min), nodes.max)
    if (counted === 'operations' && respects.has('work')) raise(own + 1, this.random.nextInt(work.min, work.max))
    if (counted === undefined && (respects.has('work') ? this.#oneIn(2) : respects.has('faults') && this.#oneIn(3)))
      raise(own + 1, Math.max(COUNT_MAX[this.#scale], 2 * own))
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
    const counts = kinds.map((kind): [string, number] => {
      const usual = Math.min(own[kind] ?? 0, this.random.nextInt(0, 2))
      return [kind, Math.min(mostOf(kind), kind === plentiful ? this.random.nextInt(PLENTY.min, PLENTY.max) : usual)]
    })
    const budgets = Object.fromEntries(counts.filter(([, count]) => count > 0))
    const stops = STOPPING_FAULTS.reduce((sum, kind) => sum + (budgets[kind] ?? 0), 0)
    return stops > 0 && used.has('restart') ? { ...budgets, restart: Math.min(mostOf('restart'), stops) } : budgets
  }

  #redrawWorkload({ name, samples }: VariedField, respects: ReadonlySet<Respect>): void {
    const own = (this.config[name] ?? []) as ClientLists
    // The usual operations are spread over a larger cluster in half of its worlds.
    if (!respects.has('work') && !(respects.has('nodes') && this.#oneIn(2))) return
    const length = respects.has('work') ? this.#workFor(name) : Math.max(1, own.flat().length)
    const other = this.#pick(samples) as ClientLists
    const draw = (second: ClientLists, hasMoreKeys: boolean): boolean =>
      this.#change({ [name]: drawWorkload(own, second, this.#cluster!, { length, hasMoreKeys }, this.random) })
    // The model may reject further keys, or the operations of another configuration.
    if (!draw(other, respects.has('work') && this.#oneIn(3))) draw(own, false)
  }

  #workFor(name: string): number {
    const limit = this.space.limits[name]
    const { min, max } = WORK[this.#scale]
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
