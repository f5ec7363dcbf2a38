/**
 * The policy of the searches that go beyond the declared scope. Named configurations are small so that they can be searched, and a
 * design must also hold at other sizes (`worlds`), after more retries (`raisedBounds`), and at later times (`deadlines`).
 */
import { isReachability, isSafety } from '../../../kernel/base/property-kinds/index.js'
import { catchModelError, isShipped, modelKind, predicateOf } from '../../../kernel/index.js'
import { type AnyProperty, propertiesFor, type Suite } from '../../../properties/kinds/index.js'
import { isUntouchedCopy } from '../../loading/copies.js'
import { expected, isGeneral, type Target } from '../../loading/targets.js'
import { limitAt, PHASE_BUDGETS } from '../budgets.js'
import { needsComparison } from '../counterexamples/inherited.js'
import { needsDirectRuns } from '../direct-runs.js'

/**
 * The moments at which the stage has a turn, in their order: before all searches, for the saved failures; while the first search
 * pauses; and after the work that each of the others names. These searches are cheap beside the later rounds, which a time limit may
 * never finish.
 */
export type StageTurn = 'saved' | 'pause' | 'first search' | 'first round' | 'second round' | 'last round'

export interface Failure {
  /** The configuration in which it occurs. */
  readonly target: Target
  /** Absent if the model threw, or if the property is known to count. */
  readonly property?: AnyProperty
  /** Whether the shipped base is known to have it too. */
  readonly isSharedByBase?: boolean | undefined
}

export interface ScopePolicy {
  /** Whether the configuration gets this search. */
  appliesTo(target: Target): boolean
  readonly turns: readonly StageTurn[]
  /** What it may spend in a check of this many runs, on a suite with this many configurations. */
  limitsAt(runs: number, configs: number): Readonly<Record<string, number>>
  /** Whether the failure would fail the check. A search judges only the properties whose violation could. */
  counts(failure: Failure): boolean
}

export const BEYOND = {
  worlds: {
    appliesTo: (target) => allowsWorlds(target.suite) && mayHaveBug(target),
    turns: ['saved', 'pause', 'first search', 'first round', 'second round'],
    limitsAt(runs, configs) {
      const { firstWorlds, worlds } = PHASE_BUDGETS
      // The check of a few configurations is short, and the worlds must not be most of it.
      const usual = Math.min(worlds.default, worlds.quick * (1 + configs / 2))
      return {
        inPause: limitAt(runs, firstWorlds),
        byFirstRound: limitAt(runs, { ...worlds, default: 0 }),
        inAll: limitAt(runs, { ...worlds, default: usual }),
      }
    },
    counts: countsUnlessBaseFails,
  },
  raisedBounds: {
    // A plain machine has no bounds.
    appliesTo: (target) => modelKind(target.protocol).hasNetwork && mayHaveBug(target),
    turns: ['saved', 'second round', 'last round'],
    limitsAt: (runs) => ({
      nearRuns: limitAt(runs, PHASE_BUDGETS.nearBounds),
      farRuns: limitAt(runs, PHASE_BUDGETS.raisedBounds),
      reachRuns: limitAt(runs, PHASE_BUDGETS.reachBounds),
    }),
    counts: countsUnlessBaseFails,
  },
  deadlines: {
    // A program has its horizon built in. An untouched copy is a shipped protocol, whose later times our own tests search.
    appliesTo: ({ protocol: { definition }, suite, reference }) =>
      definition.clock !== undefined && definition.runtime === undefined && !isUntouchedCopy(suite, reference.file),
    // Its facts enter the ledger of the configuration itself, so it is a closing phase there (`phases/deadlines.ts`).
    turns: [],
    limitsAt: (runs) => ({
      states: PHASE_BUDGETS.deadlineStates.default,
      steps: limitAt(runs, PHASE_BUDGETS.deadlineRuns),
    }),
    counts({ target, property }) {
      if (property === undefined) return true
      if (target.caughtBy !== null) return property.name === target.caughtBy
      // The base of a changed model is compared only within the horizon.
      return !needsComparison(target, property.name)
    },
  },
} satisfies Record<string, ScopePolicy>

/** Whether the property is searched beyond the horizon. A shipped one of a shipped protocol is left to our own tests. */
export const isJudgedPastHorizon = (target: Target, property: AnyProperty): boolean =>
  BEYOND.deadlines.appliesTo(target) &&
  (isSafety(property) || isReachability(property)) &&
  !(isShipped(target.protocol) && isShipped(predicateOf(property))) &&
  BEYOND.deadlines.counts({ target, property })

/**
 * Whether a quick check may leave the deadlines of the target to the first general configuration of its suite, which repeats most of
 * its behaviour. Smaller shares for all would save little, since each needs a run at every scale of time.
 */
export function hasStandInForDeadlines(target: Target, checked: readonly Target[]): boolean {
  const generals = checked.filter((each) => each.suite === target.suite && each.caughtBy === null && isGeneral(each))
  const isSearched = (each: Target): boolean =>
    each.properties.some((property) => isSafety(property) && isJudgedPastHorizon(each, property))
  return (generals.find(isSearched) ?? target) !== target
}

/** A world is made from the declared fields. A long run of real code would cost too much. */
export function allowsWorlds({ protocol, worlds }: Suite): boolean {
  const { fields, runtime } = protocol.definition
  return worlds !== false && fields !== undefined && modelKind(protocol).hasNetwork && runtime === undefined
}

/** A bug is expected only in a variant, even a shipped one, and in the user's own code. That of a planted bug is known. */
export const mayHaveBug = (target: Target): boolean =>
  target.caughtBy === null && (target.protocol.variant !== null || needsDirectRuns(target))

function countsUnlessBaseFails({ target, property, isSharedByBase }: Failure): boolean {
  // Shrinking may end in a named configuration, where any model must keep its promises.
  if (isSharedByBase && target.isWorld) return false
  if (property === undefined) return true
  if (isReachability(property)) return false
  const isPromised = (): boolean =>
    propertiesFor(target.suite, target.config).includes(property) && expected(target, property) === 'holds'
  // A condition of the suite that throws was not written for such a configuration.
  return catchModelError(isPromised) === true
}
