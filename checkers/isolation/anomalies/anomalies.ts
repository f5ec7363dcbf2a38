/**
 * Finds and names the anomalies that follow from a history's certain dependencies.
 *
 * Source: Kingsbury & Alvaro, "Elle: inferring isolation anomalies from experimental observations" (2020). Cycle
 * classes and forms follow Elle, and a form is reported only if no simpler one exists. A class is named after its
 * example: G2-item becomes G2 if that has a predicate anti-dependency. Unlike in Elle, reading an unwritten value is an anomaly for registers too.
 */

import type { Value } from '../../history/index.js'
import {
  cycleRefutes,
  type Edge,
  type ExtraOrder,
  type IsolationLevel,
  isolationLevels,
  isPredicateAntiDependency,
  ruleOf,
} from '../levels/index.js'
import {
  type AccessAt,
  type Flaw,
  finalWrite,
  NONE,
  type Observations,
  showsWriterOrder,
} from '../observations/index.js'
import { contract } from './contract.js'
import { type CycleForm, type FoundCycle, findCycles } from './cycles.js'
import { dependencies } from './dependency-graph.js'
import { type AnomalyName, anomalyNames } from './names.js'
import { lostUpdates, type Skews, writeSkews } from './patterns.js'
import { edgeOf } from './prove-edge.js'
import type { Hop } from './shortest-cycle.js'
import { type CyclicVersions, type KeyAssumptions, type VersionSource, versionOrdersOf } from './versions.js'

export interface AnomalyOptions {
  /** Registers only: per-key version-order assumptions. Default: none. */
  readonly keys?: KeyAssumptions
  /** Registers only: a rank per transaction. Lower ranks wrote earlier versions. */
  readonly transactionOrder?: readonly (number | undefined)[]
  /** Polled periodically; `true` stops the cycle search. */
  readonly shouldStop?: () => boolean
}

export interface Anomaly {
  readonly name: AnomalyName
  /**
   * Number of occurrences: reads for flaws, strongly connected components for cycles, transaction pairs for write skew,
   * versions for lost updates, and keys for cyclic versions.
   */
  readonly count: number
  /** The weakest level that the example violates under Adya's definitions. */
  readonly refutes: IsolationLevel
  readonly example: AnomalyExample
}

export type AnomalyExample =
  | { readonly type: 'flaw'; readonly flaw: Flaw }
  /** A cycle of consecutive edges. Transactions are history indices, and keys are indices into `keys`. */
  | {
      readonly type: 'cycle'
      readonly edges: readonly Edge[]
      readonly keys: readonly Value[]
      readonly isShortest: boolean
    }
  | {
      readonly type: 'updates'
      readonly key: Value
      /** The write that every updater read; absent for the initial version. */
      readonly version?: AccessAt
      /** Total number of updaters. `updates` holds the first ten. */
      readonly of: number
      readonly updates: readonly { readonly read: AccessAt; readonly write: AccessAt }[]
    }
  | {
      readonly type: 'versions'
      readonly key: Value
      /** The assumption that closed the cycle. */
      readonly source: VersionSource
      /** The writes in cycle order; `null` is the initial version. */
      readonly writes: readonly (AccessAt | null)[]
    }

export interface Anomalies {
  readonly anomalies: readonly Anomaly[]
  /** Anomalies that the search neither found nor excluded before it stopped. */
  readonly undecided: readonly AnomalyName[]
}

/** The anomalies of a history, the most fundamental first; see `findAnomalies`. */
export function anomaliesOf(observations: Observations, options: AnomalyOptions = {}): readonly Anomaly[] {
  return findAnomalies(observations, options).anomalies
}

/**
 * Returns the anomalies, most fundamental first and each with the smallest example found, and the undecided ones.
 * Near-linear in the number of steps if cycles are short or few.
 */
export function findAnomalies(observations: Observations, options: AnomalyOptions = {}): Anomalies {
  const { invoked, completed } = observations
  const versions = versionOrdersOf(observations, options.keys ?? {}, options.transactionOrder)
  const graph = dependencies(observations, versions)
  const times = invoked.length > 0 ? { invoked, completed } : undefined
  const { found, undecided: notFound } = findCycles(graph, times, options)
  const undecided: AnomalyName[] = [...notFound]
  const anomalies = [
    ...flawsOf(observations),
    ...cyclicVersionAnomalies(observations, versions.cyclic),
    ...lostUpdateAnomalies(observations),
  ]
  const exampleOf = (hops: FoundCycle['hops'], isShortest: boolean) => {
    const keys = [...new Set(hops.map(({ key }) => key))].filter((key) => key !== NONE)
    const ranks = new Map(keys.map((key, rank) => [key, rank]))
    const edges = hops.map((hop): Edge => {
      const edge = edgeOf(observations, versions, hop)
      const ends = { from: observations.transactionOf[hop.from]!, to: observations.transactionOf[hop.to]! }
      return 'key' in edge ? { ...edge, ...ends, key: ranks.get(edge.key)! } : { ...edge, ...ends }
    })
    return { type: 'cycle', edges, keys: keys.map((key) => observations.keys[key]!), isShortest } as const
  }
  for (const cycle of found) {
    const { class: name, form, count, isShortest } = cycle
    const hops = contract(cycle.hops, { rw: cycle.rw }, (key) => showsWriterOrder(observations, key))
    const example = exampleOf(hops, isShortest)
    const isG2 = name === 'G2-item' && example.edges.some(isPredicateAntiDependency)
    anomalies.push({
      name: `${isG2 ? 'G2' : name}${form}` as AnomalyName,
      count,
      refutes: weakestRefutedLevel(observations, cycle, example.edges),
      example,
    })
  }
  if (found.some(({ class: name, form }) => name === 'G2-item' && form === '')) {
    const isPhantom = (hop: Hop) =>
      observations.hasPredicates && isPredicateAntiDependency(edgeOf(observations, versions, hop))
    const { items, phantoms, isDecided } = writeSkews(graph, observations, isPhantom)
    const addSkews = (name: AnomalyName, refutes: IsolationLevel, { count, first }: Skews) => {
      if (first !== undefined) anomalies.push({ name, count, refutes, example: exampleOf(first, true) })
      else if (!isDecided) undecided.push(name)
    }
    addSkews('write-skew', 'repeatable-read', items)
    if (observations.hasPredicates) addSkews('phantom-skew', 'serializable', phantoms)
  }
  const rank = ({ name }: Anomaly) => anomalyNames.indexOf(name)
  return { anomalies: anomalies.sort((a, b) => rank(a) - rank(b)), undecided }
}

function flawsOf({ flaws, flawCounts }: Observations): Anomaly[] {
  return [...flawCounts].map(([name, count]) => {
    const levels = ['read-uncommitted', 'read-committed', 'read-atomic'] as const
    const named = flaws.filter((flaw) => flaw.name === name)
    const flaw = levels.map((level) => named.find(({ refutes }) => refutes === level)).find((flaw) => flaw)!
    return { name, count, refutes: flaw.refutes, example: { type: 'flaw', flaw } }
  })
}

function cyclicVersionAnomalies(observations: Observations, cyclic: readonly CyclicVersions[]): Anomaly[] {
  const [first] = cyclic
  if (first === undefined) return []
  const { key, source } = first
  const writes = first.writers.map((writer) => (writer < 0 ? null : finalWrite(observations, writer, key)))
  const example = { type: 'versions', key: observations.keys[key]!, source, writes } as const
  const count = new Set(cyclic.map(({ key }) => key)).size
  return [{ name: 'cyclic-versions', count, refutes: 'read-uncommitted', example }]
}

function lostUpdateAnomalies(observations: Observations): Anomaly[] {
  const { count, first } = lostUpdates(observations)
  if (first === undefined) return []
  const example = { type: 'updates', ...first, key: observations.keys[first.key]! } as const
  return [{ name: 'lost-update', count, refutes: 'parallel-snapshot-isolation', example }]
}

const orders: Readonly<Record<CycleForm, ExtraOrder>> = { '': 'none', '-process': 'session', '-realtime': 'real-time' }

/** Returns the weakest level that the cycle violates; the first listed if several are incomparable. */
function weakestRefutedLevel({ history }: Observations, { form }: FoundCycle, edges: readonly Edge[]): IsolationLevel {
  // That a write was read shows its transaction to have committed only from read committed on.
  const hasUnknownWriter = edges.some(({ from }) => history.transactions[from]!.status !== 'committed')
  return isolationLevels.find((level) => {
    const rule = ruleOf(level, 'adya')
    if (hasUnknownWriter && rule.base === 'read-uncommitted') return false
    return rule.order === orders[form] && cycleRefutes(edges, rule)
  })!
}
