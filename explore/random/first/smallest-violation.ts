/**
 * Looks briefly for a smaller counterexample in the other configurations. The first search often finds a bug in a large
 * configuration, whose run has a node or an operation that the bug does not need, and shrinking cannot always remove those.
 *
 * The run that was found is first followed in each configuration that has no more nodes. Those that do not show the violation
 * that way get a few rollouts each, if they are smaller than the best configuration so far. Both keep the story of the run, and
 * another configuration may allow a shorter story, so each also gets a small breadth-first search.
 */
import { BUDGETS, isBound } from '../../../kernel/base/events/index.js'
import { canonicalText, catchModelError, ModelError, Run, type System, toJson } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { continueWith, labelsOf, STRICT_MATCHINGS } from '../../../traces/follow/index.js'
import { embeddedSchedules, shrinkRun } from '../../../traces/shrink/index.js'
import { searchAll } from '../../counterexamples/prove.js'
import { pathOf, replayPath } from '../guided/path.js'
import { sumOfBudgets } from '../guided/strategy.js'
import type { ConfigurationSearch, ViolatingPath } from './configuration-search.js'
import type { FirstFinding, SharedSearch } from './shared-search.js'

/** The most work of the rollouts in all other configurations together. */
const ROLLOUT_WORK = 3_000
/** The ways of assigning the nodes and clients of a run to those of another configuration that are tried. */
const ASSIGNMENTS_MAX = 3
/** Shrinking costs more than looking, so the look ends after this many further violations. */
const SHRUNK_MAX = 4
/** The state limit of each breadth-first search, and of all of them together. */
const SHORTER_STATES = { each: 1_000, all: 10_000 }

interface LookOptions {
  /** Whether a report would lead with a violation of the property. */
  readonly mayLead: (property: AnyProperty) => boolean
  readonly shouldStop: () => boolean
}

interface Candidate {
  readonly index: number
  readonly search: ConfigurationSearch
}

/** Returns the violation with the fewest steps after shrinking, and then with the smallest configuration. */
export function smallestViolation(
  shared: SharedSearch,
  index: number,
  { property, path }: ViolatingPath,
  { mayLead, shouldStop }: LookOptions,
): FirstFinding {
  const search = shared.searchOf(index)
  const found = replayPath(search.system, path)
  // A stall is shrunk by other means, and cannot be recognised cheaply in another configuration.
  if (search.judge.failsAt(found, property) === undefined) return { index, path }
  const others = comparableConfigurations(shared, index, property)
  if (others.length === 0) return { index, path }
  const shrink = ({ judge }: ConfigurationSearch, run: Run): Run =>
    shrinkRun(run, (each) => judge.failsAt(each, property), { isQuick: true, shouldStop }).run
  let best = { index, run: shrink(search, found) }
  let count = 0
  for (const other of violationsIn(others, property, () => best.run, shouldStop)) {
    const run = shrink(other.search, other.run)
    if (compareSizes([run.length, ...sizeOf(run.system)], [best.run.length, ...sizeOf(best.run.system)]) < 0)
      best = { index: other.index, run }
    if (++count === SHRUNK_MAX) break
  }
  // A report draws the shortest violation of any property that the run violates, so the search is for each of those.
  const { judge } = shared.searchOf(best.index)
  const drawable = shared.configurations[best.index]!.properties.filter(
    (each) => mayLead(each) && judge.failsAt(best.run, each) !== undefined,
  )
  const states = Math.min(SHORTER_STATES.each, Math.ceil(SHORTER_STATES.all / (others.length * drawable.length)))
  for (const other of others)
    for (const each of drawable.filter((one) => shared.configurations[other.index]!.properties.includes(one))) {
      const { run } = searchAll({ system: other.search.system, length: best.run.length - 1 }, each, {
        states,
        shouldStop,
      })
      if (run !== undefined && run.length < best.run.length) best = { index: other.index, run }
    }
  return { index: best.index, path: pathOf(best.run) }
}

/** The configurations in which the property should hold, and which have no more nodes. The smallest come first. */
function comparableConfigurations(shared: SharedSearch, index: number, property: AnyProperty): Candidate[] {
  const nodesMax = shared.searchOf(index).system.cluster.nodes.length
  return [...shared.configurations.entries()]
    .flatMap(([other, { properties }]) => {
      const search = other !== index && properties.includes(property) && catchModelError(() => shared.searchOf(other))
      if (search === false || search instanceof ModelError) return []
      return search.system.cluster.nodes.length <= nodesMax ? { index: other, search } : []
    })
    .sort((a, b) => compareSizes(sizeOf(a.search.system), sizeOf(b.search.system)))
}

/** Yields at most one violating run for each candidate. An error of the model is left to the rest of the check. */
function* violationsIn(
  candidates: readonly Candidate[],
  property: AnyProperty,
  bestRun: () => Run,
  shouldStop: () => boolean,
): Generator<Candidate & { readonly run: Run }> {
  const missed: Candidate[] = []
  for (const candidate of candidates) {
    if (shouldStop()) return
    const run = catchModelError(() => followedViolation(bestRun(), candidate.search, property))
    if (run instanceof Run) yield { ...candidate, run }
    else if (run === undefined) missed.push(candidate)
  }
  for (const candidate of missed) {
    const isSmaller = compareSizes(sizeOf(candidate.search.system), sizeOf(bestRun().system)) < 0
    if (!isSmaller || shouldStop()) return
    const run = catchModelError(() => searchedViolation(candidate.search, property, ROLLOUT_WORK / candidates.length))
    if (run instanceof Run) yield { ...candidate, run }
  }
}

function followedViolation(run: Run, { system, judge }: ConfigurationSearch, property: AnyProperty): Run | undefined {
  for (const labels of embeddedSchedules(labelsOf(run), run.system.cluster.nodes, system).slice(0, ASSIGNMENTS_MAX))
    for (const matching of STRICT_MATCHINGS) {
      const followed = continueWith(new Run(system), labels, matching)
      if (judge.failsAt(followed, property) !== undefined) return followed
    }
  return undefined
}

function searchedViolation(search: ConfigurationSearch, property: AnyProperty, work: number): Run | undefined {
  search.restrictTo((each) => each === property)
  for (const end = search.work + work; search.work < end && !search.hasViolations;) search.rollOut()
  const [violation] = search.takeViolations()
  const run = violation && replayPath(search.system, violation.path)
  return run && search.judge.failsAt(run, property) !== undefined ? run : undefined
}

/** What makes a drawing harder to read, in the order of importance. */
const sizeOf = (system: System): number[] => [
  system.cluster.nodes.length,
  system.cluster.clients.length,
  system.cluster.clients.flat().length,
  countFaults(system),
  countSettings(system),
  sumOfBudgets(system, system.initial),
]

const countFaults = ({ cluster: { budgets } }: System): number =>
  BUDGETS.filter((name) => !isBound(name) && Number.isFinite(budgets[name])).reduce(
    (sum, name) => sum + budgets[name],
    0,
  )

/** Counts the fields that differ from the first configuration. Fewer are better, since each looks like a cause of the bug. */
function countSettings({ cluster: { config, protocol } }: System): number {
  const first = Object.values(protocol.definition.configs)[0] as Readonly<Record<string, unknown>>
  const textOf = (value: unknown): string => canonicalText(toJson(value ?? null))
  return Object.entries(config).filter(([field, value]) => textOf(value) !== textOf(first[field])).length
}

function compareSizes(a: readonly number[], b: readonly number[]): number {
  const at = a.findIndex((value, i) => value !== b[i])
  return at < 0 ? 0 : a[at]! - b[at]!
}
