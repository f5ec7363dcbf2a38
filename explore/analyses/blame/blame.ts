/**
 * Finds the change that is at fault for a counterexample, and whether it is all. A second cause is a failing run that survives a
 * repair of the first, so each change that prevents the counterexample is searched again.
 *
 * A change may create violations of its own, as undoing one of several entries that only work together does. So another run counts
 * only if it also fails in the unchanged design. Nothing here can show that there is no further cause, or count them.
 */
import { type AnyProtocol, isShipped, System } from '../../../kernel/index.js'
import { propertyTitle, type Trace } from '../../../traces/index.js'
import {
  type ChangedDesign,
  type DesignChange,
  forgottenFields,
  withDurable,
  withEntriesUndone,
  withSettingsChanged,
} from '../rechecks/changes.js'
import { unlessBroken } from '../rechecks/counterpart.js'
import { findScenarioChange } from '../rechecks/scenario.js'
import { type CleanSearch, type FailingDesign, isTrace } from './failure.js'
import { stepNamesOf } from './ingredients.js'

export interface SufficientChange extends CleanSearch {
  readonly change: DesignChange
  /** The title of a goal that the design meets only without this change. The change may then just stop it from working. */
  readonly loses?: string
}

export interface BlameResult {
  /** Each of these alone prevents every failing run that was found, and its search found no other. */
  readonly repairs: readonly SufficientChange[]
  /** A run of the unchanged design, found with a change that prevents the counterexample. Only if there is no repair. */
  readonly other?: { readonly change: DesignChange; readonly trace: Trace }
  readonly searches: number
}

export interface BlameOptions {
  /** The protocol that the design is a variant of. */
  readonly base: AnyProtocol | undefined
  readonly triesSettings: boolean
}

const SEARCHES_MAX = 4
/** In units of the effort of one search. A search that ends early leaves the rest to the later ones, and none gets less than `least`. */
const SHARES = { total: 1.3, least: 0.2, forShippedBase: 0.5 }

export function findBlame(failure: FailingDesign, { base, triesSettings }: BlameOptions): BlameResult {
  const { protocol, trace: first } = failure.options
  if (!failure.survives(first)) return { repairs: [], searches: 0 }
  const undone = base === undefined ? [] : withEntriesUndone(protocol, base)
  // Undoing the only entry gives back a shipped design, in which a second bug is unlikely.
  const total = undone.length === 1 && isShipped(base!) ? SHARES.forShippedBase : SHARES.total
  const kinds = [
    () => undone,
    () => withFieldsKept(failure),
    () =>
      triesSettings ? withSettingsChanged(protocol, failure.system.cluster.config).filter(keepsScenario(failure)) : [],
  ]
  let repairs: (ChangedDesign & SufficientChange)[] = []
  /** They are reported only if nothing better is known. */
  const lossy: typeof repairs = []
  const others: NonNullable<BlameResult['other']>[] = []
  let searches = 0
  // The next kind of change is tried only if this one has told nothing.
  for (const candidatesOf of kinds) {
    if (repairs.length + others.length > 0 || searches === SEARCHES_MAX) break
    for (const candidate of candidatesOf()) {
      if (searches === SEARCHES_MAX) break
      // A change that leaves a known run failing needs no search to show that it is not enough.
      if (![first, ...others.map(({ trace }) => trace)].every((run) => failure.survives(run, candidate) === false))
        continue
      searches++
      const share = Math.min(1, Math.max(SHARES.least, total - failure.spent))
      const result = failure.search(candidate, share)
      if (!isTrace(result)) {
        if (result === undefined) continue
        const [lost] = failure.goalsLostBy(candidate)
        if (lost === undefined) repairs.push({ ...candidate, ...result })
        else lossy.push({ ...candidate, ...result, loses: propertyTitle(lost) })
        continue
      }
      // A run that refutes an unproved repair matters even after one was found.
      if (repairs.some(({ proof }) => proof !== undefined)) continue
      const trace = failure.confirm(result)
      if (trace === undefined || trace.verdict !== undefined) continue
      // A change may "prevent" a run only because its steps no longer fit, and the search then finds the same run again.
      if (!failure.survives(trace, candidate) && stepKindsOf(trace) === stepKindsOf(first)) continue
      others.push({ change: candidate.change, trace })
      repairs = repairs.filter((each) => failure.survives(trace, each) === false)
    }
  }
  const found = (repairs.length + others.length > 0 ? repairs : lossy).map(
    ({ protocol: _, patch: __, ...repair }) => repair,
  )
  // The last run was found with a change that prevents all earlier ones, so it has the least in common with them.
  return { repairs: found, searches, ...(found.length === 0 && others.length > 0 && { other: others.at(-1)! }) }
}

/** For each role, one forgotten field that prevents the counterexample if it is durable, or else all of them. */
function withFieldsKept(failure: FailingDesign): ChangedDesign[] {
  const { protocol, trace } = failure.options
  if (protocol.definition.runtime !== undefined) return []
  return forgottenFields(trace, protocol).map(({ role, fields: all }) => {
    const keeping = (fields: readonly string[]): ChangedDesign => ({
      change: { type: 'durable', role, fields },
      protocol: withDurable(protocol, { role, fields }),
    })
    return all.map((field) => keeping([field])).find((each) => failure.survives(trace, each) === false) ?? keeping(all)
  })
}

/** A setting that takes away a node, an operation or a fault prevents a run without repairing anything. */
const keepsScenario =
  ({ system: { cluster }, options: { protocol, setting } }: FailingDesign) =>
  ({ patch }: ChangedDesign): boolean =>
    unlessBroken(() => {
      const changed = new System(protocol, { ...setting, config: { ...cluster.config, ...patch }, checkPurity: false })
        .cluster
      return changed.nodes.length === cluster.nodes.length && findScenarioChange(cluster, changed) === undefined
    }) === true

/** The kinds of a run's steps with their numbers, in any order, and at any node. */
const stepKindsOf = (trace: Trace): string => String(stepNamesOf(trace).sort())
