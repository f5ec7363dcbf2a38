/** Looks for stalls among reachable states. */

import type { Run, State, System } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Judge } from '../../judging/judge.js'
import { isWaitingForTime, progressGoal, terminationGoal } from './goal.js'
import { type ProbeEffort, ProgressProbe } from './probe.js'
import { continueStall, isProvedStall, listedStall } from './stall.js'

/** A reachable state, in which a liveness property must be pending, and a way to build a run that leads to it. */
export interface StallCandidate {
  readonly state: State
  run(): Run
}

export interface FoundStall<Candidate extends StallCandidate = StallCandidate> {
  readonly candidate: Candidate
  readonly run: Run
  readonly isProved: boolean
  /** The message of a model error that kept the probe from going on. */
  readonly error?: string
}

/** Each unproved stall costs a probe of full length, so only this many are tried in the hope of a proof. */
const UNPROVED_MAX = 2

/**
 * Returns the first proved stall of each property, or else its first unproved one. `properties` are `finally` properties,
 * or one liveness property. `candidates` is called more than once if there is a stall. `isComplete` says that they
 * stand for all reachable states.
 */
export function findStalls<Candidate extends StallCandidate>(
  judge: Judge,
  properties: readonly AnyProperty[],
  candidates: () => Iterable<Candidate>,
  isComplete = false,
): Map<string, FoundStall<Candidate>> {
  const stalls = new Map<string, FoundStall<Candidate>>()
  // Usually there is no stall, and one pass shows that for all properties that ignore the same timers.
  const suspected = groupByIgnoredTimers(judge, properties).filter(
    (group) => group.length === 1 || !filterStalled(judge, group, candidates(), isComplete).next().done,
  )
  for (const property of suspected.flat()) {
    let tried = 0
    for (const { candidate, error } of filterStalled(judge, [property], candidates(), isComplete)) {
      const run = candidate.run()
      const isProved = isProvedStall(continueStall(listedStall(run, property), property))
      if (isProved || tried === 0)
        stalls.set(property.name, { candidate, run, isProved, ...(error !== undefined && { error }) })
      if (isProved || ++tried === UNPROVED_MAX) break
    }
  }
  return stalls
}

/**
 * Returns the `finally` properties for which the protocol provably cannot finish after the run. A full probe is by far the costliest
 * part of that proof, above all in a storm of messages, which never yields one. So it comes last.
 */
export function provedStalls(run: Run, properties: readonly AnyProperty[], judge: Judge): AnyProperty[] {
  const candidates = [{ state: run.last, run: () => run }]
  const suspects = groupByIgnoredTimers(judge, properties)
    .filter((group) => !filterStalled(judge, group, candidates, false, 'quick').next().done)
    .flat()
    // The proof needs one listed workload, and only a probe can choose that from an open one.
    .filter((each) => run.system.cluster.isOpen || isProvedStall(continueStall(run, each)))
  const stalls = findStalls(judge, suspects, () => candidates)
  return properties.filter(({ name }) => stalls.get(name)?.isProved)
}

/** The properties of one group can share a goal. */
export function groupByIgnoredTimers(judge: Judge, properties: readonly AnyProperty[]): AnyProperty[][] {
  const groups = new Map<string, AnyProperty[]>()
  for (const property of properties)
    groups.getOrInsertComputed(judge.ignoredTimersOf(property).join(), () => []).push(property)
  return [...groups.values()]
}

function* filterStalled<Candidate extends StallCandidate>(
  judge: Judge,
  properties: readonly AnyProperty[],
  candidates: Iterable<Candidate>,
  isComplete: boolean,
  effort: ProbeEffort = 'full',
): Generator<{ readonly candidate: Candidate; readonly error: string | undefined }> {
  const workloads = isComplete ? 'all' : 'some'
  const strict = new ProgressProbe(judge, progressGoal(properties), effort, workloads)
  const lenient = new ProgressProbe(judge, terminationGoal(properties), effort, workloads)
  for (const candidate of candidates) {
    // A violation that lies beyond a limit on steps or states is left to a search that gets there, and finds the shortest.
    const probe = isComplete || isAtBound(judge, properties, candidate.state) ? strict : lenient
    if (probe.probe(candidate.state) !== 'reachable') yield { candidate, error: probe.error }
  }
}

/** Whether only a lifted bound lets the state go on. A timer that polls for its deadline is enabled, but leads nowhere. */
function isAtBound(judge: Judge, properties: readonly AnyProperty[], state: State): boolean {
  return hasNoStep(judge.system, state) || properties.some((property) => isWaitingForTime(judge, state, property))
}

function hasNoStep(system: System, state: State): boolean {
  const steps: number[] = []
  system.enabled(state, steps, [])
  return steps.length === 0
}
