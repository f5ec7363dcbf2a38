/** Tries changes of one expression on a counterexample, and rechecks the most promising of those that make it pass. */
import { type Run, systemKind } from '../../../kernel/index.js'
import { WorkMeter } from '../../../kernel/run/extra-work/index.js'
import { recordSteps } from '../../../traces/index.js'
import { searchAll } from '../../counterexamples/prove.js'
import { Judge } from '../../judging/judge.js'
import { changedSystem, passingCounterpart, unlessBroken } from '../rechecks/counterpart.js'
import { type PropertyBinder, withChangedExpression } from './changed-model.js'
import type { ExpressionChange } from './changes.js'
import { type Site, siteLine } from './instrument.js'
import { recheckRuns, violatesAny } from './neighbourhood.js'
import type { ProbeListener } from './probes.js'
import type { ReferenceRuns } from './reference-runs.js'

export interface ChangeCounts {
  readonly all: number
  /** Tried on the counterexample. */
  readonly tried: number
  /** Those with which it passes. */
  readonly removing: number
  /** Those of them that got a full recheck. */
  readonly rechecked: number
}

export interface PassingChange extends ExpressionChange {
  /** The step of the counterexample from which the changed model behaves differently. */
  readonly step: number
}

/** Budgets in steps. A handler call, which a step needs only on a cache miss, counts as several. */
const WORK = { trials: 250_000, rechecks: 350_000, perCall: 10 }
/** The states of the search in one recheck, and those of all searches after which no recheck starts. */
const SEARCH_STATES = { each: 100_000, all: 400_000 }
/** A change that disturbs more than this many others is not measured to its end. */
const CANDIDATES_MAX = 24
/** Further lines with a passing change mostly hand on the same value. */
const LINES_MAX = 3

const isOnSameLine = (a: ExpressionChange, b: ExpressionChange): boolean =>
  a.site.source === b.site.source && siteLine(a.site) === siteLine(b.site)

function firstDifference(original: Run, changed: Run): number {
  const [before, after] = [original, changed].map((run) => recordSteps(run).map((step) => JSON.stringify(step)))
  return (
    before!.findIndex((text, i) => text !== after![i]) + 1 - systemKind(original.system).setupSteps(original.system)
  )
}

/** Returns one passing change for each of a few lines. Those that disturb other runs least come first, then in the given order. */
export function tryChanges(
  changes: readonly ExpressionChange[],
  reference: ReferenceRuns,
): { passing: PassingChange[]; counts: ChangeCounts } {
  const { trace, run, protocol, property, others, executions } = reference.explained
  let spent = 0
  /** The expressions that a property or an observer evaluates too. An edit would change those as well, unlike a trial. */
  const shared = new Set<Site>()
  const ifRemoving = (change: ExpressionChange, examine: (near: Run, bind: PropertyBinder) => void): void => {
    const { protocol: changed, bind } = withChangedExpression(protocol, executions.probes, change)
    const outsideHandlers: ProbeListener = {
      only: change.site,
      reach() {},
      pass(site, value) {
        shared.add(site)
        return value
      },
    }
    executions.probes.during(outsideHandlers, () => {
      const system = unlessBroken(() => changedSystem(trace, changed))
      if (system === undefined) return
      const meter = new WorkMeter(system)
      unlessBroken(() => {
        const near = passingCounterpart(trace, system, bind(property))
        if (near === undefined) return
        meter.addRun(near)
        examine(near, bind)
      })
      spent += trace.steps.length + (system.reactions.handlerCalls + meter.total) * WORK.perCall
    })
  }
  const removing: { readonly change: ExpressionChange; readonly disturbance: number }[] = []
  let tried = 0
  while (tried < changes.length && spent < WORK.trials) {
    const change = changes[tried++]!
    const limit = removing[CANDIDATES_MAX - 1]?.disturbance ?? Infinity
    ifRemoving(change, ({ system }, bind) =>
      removing.push({ change, disturbance: reference.disturbanceOf(system, bind, limit) }),
    )
    removing.sort((a, b) => Number(a.disturbance > b.disturbance) - Number(a.disturbance < b.disturbance))
  }
  const passing: PassingChange[] = []
  let rechecked = 0
  let searched = 0
  spent = 0
  const promising = removing.filter(({ disturbance }) => disturbance < Infinity)
  for (const { change } of promising) {
    if (passing.length === LINES_MAX || spent >= WORK.rechecks || searched >= SEARCH_STATES.all) break
    if (shared.has(change.site) || passing.some((other) => isOnSameLine(other, change))) continue
    rechecked++
    ifRemoving(change, (near, bind) => {
      const judge = new Judge(near.system)
      const { runs, hasPassed, extraWork } = recheckRuns(near, judge, [property, ...others].map(bind))
      spent += runs.reduce((sum, { length }) => sum + length, 0) + extraWork * WORK.perCall
      const isPassing =
        hasPassed && !violatesAny(near, judge, others.map(bind)) && reference.isKeptBy(runs, judge, bind)
      if (!isPassing) return
      // A change may only move a rare violation to another schedule, where a few random runs would miss it again.
      const search = searchAll({ system: near.system, length: run.length }, bind(property), {
        states: SEARCH_STATES.each,
      })
      searched += search.states
      if (search.run === undefined && !shared.has(change.site))
        passing.push({ ...change, step: firstDifference(run, near) })
    })
  }
  return { passing, counts: { all: changes.length, tried, removing: removing.length, rechecked } }
}
