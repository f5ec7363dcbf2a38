/**
 * Chooses the covering runs of a shipped model: few steps that reach many situations of the correct model. It knows no bug and no
 * property. `tools/records.mjs` stores the result, and the first search of a changed model follows it.
 *
 * A *case* is a situation (see `Situations`), refined by how the numbers of the node and of its input compare. A bug typically
 * mishandles one comparison while another holds, so the runs cover pairs of comparisons, which are called *items* here. A long
 * search first collects the cases, and steers towards those with new items. A greedy cover then picks the runs.
 */

import type { AnyProtocol } from '../../../kernel/index.js'
import type { RandomSource } from '../../walks/schedulers/index.js'
import { seededSource } from '../../walks/seeded-source.js'
import type { SavedState } from '../guided/corpus.js'
import { type Path, pathToArray } from '../guided/path.js'
import { combine, type FieldTypes, type Summary } from '../guided/summary.js'
import { TypeInference } from '../guided/type-inference.js'
import type { ConfigurationSearch, SearchedConfiguration, SearchGuide } from './configuration-search.js'
import { SharedSearch } from './shared-search.js'
import { orderOf, Situations } from './situations.js'

const DEPTH = 200
const INFERENCE_WORK = 10_000
const SEARCH_WORK = 400_000
/** The distinct steps of all runs together. */
const STEPS_MAX = 5_000
/** Items are hashed into a table of this many bits. A collision only makes an item look covered. */
const ITEM_BITS = 22
/** An item that more cases have is left out of the cover, because the runs for the rarer ones include it anyway. */
const RARE_CASES_MAX = 12
/** The percentage of rollouts that start from a case with a new item, and the number of such cases that compete for one. */
const RARE_START = { percent: 60, competitors: 16 }
/** What a situation that no chosen run has is worth, beside the logarithm of a case's uncovered items. */
const NEW_SITUATION_GAIN = 5

interface Case {
  readonly situation: number
  /** One hash for each number of the node and each comparable number of the received message, saying which is greater. */
  readonly across: readonly number[]
  /** The same for the pairs of the node's own numbers, and for each of them against 0 and 1. */
  readonly within: readonly number[]
  readonly search: ConfigurationSearch
  /** The state after such a step that has the most budget left, and then the shortest path. */
  saved: SavedState
  visits: number
}

/** Returns the runs of each configuration, in the form that `runner/check/first-search/covering-runs.ts` describes. */
export function chooseCoveringRuns(
  protocol: AnyProtocol,
  isGeneral: (config: string) => boolean,
): Record<string, string[]> {
  const configurations = Object.keys(protocol.definition.configs).map((config) => ({
    protocol,
    options: { config },
    properties: [],
    isGeneral: isGeneral(config),
  }))
  const collector = new CaseCollector(inferFieldTypes(configurations.filter((each) => each.isGeneral)))
  explore(configurations, SEARCH_WORK, collector)
  const runs: Record<string, string[]> = {}
  for (const { search, saved } of new Cover(collector).choose()) {
    const config = search.system.cluster.configName!
    const steps = pathToArray(saved.path).map(({ position, alternative }) =>
      alternative === 0 ? position : `${position}:${alternative}`,
    )
    runs[config] = [...(runs[config] ?? []), steps.join(' ')]
  }
  return runs
}

function explore(configurations: readonly SearchedConfiguration[], work: number, guide: SearchGuide): void {
  const shared = new SharedSearch(configurations, { random: seededSource('covering runs'), depth: DEPTH, guide })
  while (shared.work < work) shared.nextTurn().take()
}

/** Learns which numbers are comparable, such as all terms, so that a term is never compared with a position in the log. */
function inferFieldTypes(configurations: readonly SearchedConfiguration[]): FieldTypes {
  const inference = new TypeInference()
  const classifiers = new Map<ConfigurationSearch, Situations>()
  const onStep: SearchGuide['onStep'] = (search, _, id) => {
    const situations = classifiers.getOrInsertComputed(search, () => new Situations(search.system))
    const reaction = search.system.reactions.reaction(id)
    const [input, after] = [situations.summaryOfInput(reaction), situations.summaryOfNode(reaction.after)]
    const sources = input === undefined ? [after] : [after, input]
    inference.observe(input?.mode ?? 0, situations.summaryOfNode(reaction.before), after, sources)
    for (const sent of reaction.sends)
      inference.observe(input?.mode ?? 0, undefined, situations.summaryOfMessage(sent), sources)
    return false
  }
  explore(configurations, INFERENCE_WORK, { onStep })
  return inference.types()
}

function comparisonsOf(node: Summary, input: Summary | undefined): Pick<Case, 'across' | 'within'> {
  const [across, within]: [number[], number[]] = [[], []]
  const compare = (i: number, other: Summary, j: number): number =>
    combine(combine(node.paths[i]!, other.paths[j]!), orderOf(node.values[i]!, other.values[j]!))
  for (const [i, path] of node.paths.entries()) {
    // Each number is also compared with 0 and 1.
    within.push(combine(path, Math.min(2, node.values[i]!)))
    for (let j = 0; j < i; j++) if (node.units[i] === node.units[j]) within.push(compare(i, node, j))
    for (const j of input?.paths.keys() ?? []) if (node.units[i] === input!.units[j]) across.push(compare(i, input!, j))
  }
  return { across, within }
}

/** The items of a case are its comparisons, and the pairs of them that involve the input. */
function itemsOf({ situation, across, within }: Case): number[] {
  const itemOf = (a: number, b: number): number => combine(combine(situation, a), b) & (2 ** ITEM_BITS - 1)
  const items = within.map((each) => itemOf(0, each))
  for (const [i, first] of across.entries()) {
    for (let j = 0; j <= i; j++) items.push(itemOf(first, across[j]!))
    for (const second of within) items.push(itemOf(first, second))
  }
  return items
}

interface CasesOfSearch {
  readonly situations: Situations
  readonly byReaction: Map<number, Case>
  /** The cases that had a new item when they were first met. */
  readonly rare: Case[]
}

class CaseCollector implements SearchGuide {
  /** By item: the number of cases that have it. */
  readonly holders = new Uint32Array(2 ** ITEM_BITS)
  /** By path: the case of its last step. */
  readonly caseAt = new WeakMap<NonNullable<Path>, Case>()
  readonly #cases = new Map<number, Case>()
  readonly #bySearch = new Map<ConfigurationSearch, CasesOfSearch>()

  constructor(private readonly types: FieldTypes) {}

  get rareCases(): Case[] {
    return [...this.#bySearch.values()].flatMap(({ rare }) => rare)
  }

  onStep(search: ConfigurationSearch, saved: SavedState, reaction: number): boolean {
    const { byReaction, rare } = this.#casesOf(search)
    const rareBefore = rare.length
    const met = byReaction.getOrInsertComputed(reaction, () => this.#classify(search, saved, reaction))
    met.visits++
    this.caseAt.set(saved.path!, met)
    const isBetter = (saved.budget - met.saved.budget || met.saved.depth - saved.depth) > 0
    if (search === met.search && isBetter) met.saved = saved
    return rare.length > rareBefore
  }

  startOf(search: ConfigurationSearch, random: RandomSource): SavedState | undefined {
    const { rare } = this.#casesOf(search)
    if (rare.length === 0 || random.nextInt(1, 100) > RARE_START.percent) return undefined
    const costOf = ({ visits, saved }: Case): number => visits / ((1 + saved.budget) * (1 + saved.budget))
    const drawn = Array.from({ length: RARE_START.competitors }, () => rare[random.nextInt(0, rare.length - 1)]!)
    const best = drawn.reduce((a, b) => (costOf(b) < costOf(a) ? b : a))
    best.visits++
    return best.saved
  }

  #casesOf(search: ConfigurationSearch): CasesOfSearch {
    return this.#bySearch.getOrInsertComputed(search, () => ({
      situations: new Situations(search.system, this.types),
      byReaction: new Map(),
      rare: [],
    }))
  }

  #classify(search: ConfigurationSearch, saved: SavedState, id: number): Case {
    const { situations, rare } = this.#casesOf(search)
    const reaction = search.system.reactions.reaction(id)
    const situation = search.situationOf(id)!
    const { across, within } = comparisonsOf(
      situations.summaryOfNode(reaction.before),
      situations.summaryOfInput(reaction),
    )
    return this.#cases.getOrInsertComputed([...across, ...within].reduce(combine, situation), () => {
      const added = { situation, across, within, search, saved, visits: 0 }
      const newItems = itemsOf(added).filter((item) => this.holders[item]!++ === 0)
      if (newItems.length > 0) rare.push(added)
      return added
    })
  }
}

/** A greedy cover of the rare items. A step that a chosen run already has costs nothing, since its handler's result is cached. */
class Cover {
  readonly #isCovered = new Uint8Array(2 ** ITEM_BITS)
  readonly #situations = new Set<number>()
  readonly #taken = new WeakSet<NonNullable<Path>>()
  readonly #uncovered = new Map<Case, readonly number[]>()
  #steps = 0

  constructor(private readonly collector: CaseCollector) {}

  /** Returns the cases whose paths are the runs, the most valuable first. Values only fall, so falling thresholds replace a queue. */
  choose(): Case[] {
    const candidates = this.collector.rareCases.map((candidate) => ({ candidate, value: this.#valueOf(candidate) }))
    const chosen: Case[] = []
    for (let threshold = Math.max(...candidates.map(({ value }) => value)); threshold > 0.05; threshold *= 0.85)
      for (const each of candidates) {
        if (this.#steps >= STEPS_MAX) return chosen
        if (each.value >= threshold) each.value = this.#valueOf(each.candidate)
        if (each.value < threshold) continue
        this.#take(each.candidate)
        chosen.push(each.candidate)
      }
    return chosen
  }

  /** The gain for each step. A case gains only the logarithm of its items, so that the runs spread over many situations. */
  #valueOf({ saved }: Case): number {
    const steps = this.#newStepsOf(saved.path)
    let gain = 0
    for (const met of steps.flatMap((step) => this.collector.caseAt.get(step) ?? []))
      gain +=
        Math.log2(1 + this.#uncoveredItemsOf(met).length) +
        (this.#situations.has(met.situation) ? 0 : NEW_SITUATION_GAIN)
    return gain / (steps.length + saved.depth / 10 + 1)
  }

  #take({ saved }: Case): void {
    for (const step of this.#newStepsOf(saved.path)) {
      this.#taken.add(step)
      this.#steps++
      const met = this.collector.caseAt.get(step)
      if (met === undefined) continue
      this.#situations.add(met.situation)
      for (const item of this.#uncoveredItemsOf(met)) this.#isCovered[item] = 1
    }
  }

  #newStepsOf(path: Path): NonNullable<Path>[] {
    const steps: NonNullable<Path>[] = []
    for (let step = path; step !== undefined && !this.#taken.has(step); step = step.previous) steps.push(step)
    return steps
  }

  #uncoveredItemsOf(met: Case): readonly number[] {
    const earlier =
      this.#uncovered.get(met) ?? itemsOf(met).filter((item) => this.collector.holders[item]! <= RARE_CASES_MAX)
    const items = earlier.filter((item) => !this.#isCovered[item])
    this.#uncovered.set(met, items)
    return items
  }
}
