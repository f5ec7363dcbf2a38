/** Picks the random runs that show what a model does. No property has a say in that, other than a `sometimes` to stop at. */
import { type Run, type State, type System, systemKind } from '../../../kernel/index.js'
import { workloadPosition } from '../../../kernel/system/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { clientHistory } from '../../judging/past.js'
import { DEPTH_DEFAULT } from '../../walks/schedules.js'
import type { Sampler } from './sampler.js'

export interface ExampleRequest {
  readonly seed: number
  /** The number of different runs that are wanted. */
  readonly count: number
  readonly depth?: number | undefined
  /** Each run ends in the first state that satisfies this `sometimes`. */
  readonly until?: AnyProperty | undefined
}

/**
 * - `reached`: it satisfies the `sometimes`.
 * - `finished`: every operation has a response or, without a workload, nothing is left to do.
 * - `unfinished`: it can go no further, or its clients gave up, before that.
 * - `cut`: it has the most steps that were allowed.
 */
export type ExampleEnd = 'reached' | 'finished' | 'unfinished' | 'cut'

export interface ExampleRun {
  readonly run: Run
  /** Its index among the random runs of the seed. */
  readonly index: number
  readonly end: ExampleEnd
}

export interface Examples {
  /** The preferred ones come first. There are fewer than requested if no more were found. */
  readonly runs: readonly ExampleRun[]
  readonly tried: number
}

/** The runs that may be tried. Real code gets fewer, by the cost of its steps. */
const TRIES = { least: 100, toReach: 10_000, perWanted: 20, ofRealCode: 10 }
const STEPS_PER_OPERATION = 50
/** A model without a workload may never end, and a screenful of steps then shows as much as more would. */
const ENDLESS_STEPS = 30

interface Candidate extends ExampleRun {
  /** Compared entry by entry. The lower one is preferred, and one of zeros cannot be improved on. */
  readonly flaws: readonly number[]
}

const compareFlaws = ({ flaws: a }: Candidate, { flaws: b }: Candidate): number =>
  a.map((flaw, i) => flaw - b[i]!).find((difference) => difference !== 0) ?? 0

/** Throws `ModelError` if any run that is tried meets one, even a run that would not have been picked. */
export function pickExamples(sampler: Sampler, request: ExampleRequest, shouldStop: () => boolean): Examples {
  const { system, judge } = sampler
  const { seed, count, until } = request
  const depth = request.depth ?? Math.max(DEPTH_DEFAULT, STEPS_PER_OPERATION * operationCountOf(system))
  const cost = system.cluster.protocol.definition.runtime?.stepCost ?? 1
  const least = Math.max(TRIES.ofRealCode, Math.ceil((until === undefined ? TRIES.least : TRIES.toReach) / cost))
  const isOver = (state: State): boolean =>
    until === undefined
      ? system.native === undefined &&
        state !== system.initial &&
        hasEndedWorkload(system, state) &&
        judge.isQuiescent(state)
      : judge.answer(until, state) === true
  const candidates = new Map<string, Candidate>()
  let [tried, flawless] = [0, 0]
  const visit = (run: Run): boolean => {
    const index = tried++
    const found = until
      ? reachingPart(sampler, run, until)
      : finishingPart(sampler, run, { ...request, depth }, request.depth)
    if (found !== undefined)
      candidates.getOrInsertComputed(JSON.stringify([found.run.schedule(), found.run.states]), () => {
        if (found.flaws.every((flaw) => flaw === 0)) flawless++
        return { ...found, index }
      })
    return flawless < count && !shouldStop()
  }
  sampler.forEachRun({ seed, start: 0, count: least + TRIES.perWanted * (count - 1), depth }, visit, isOver)
  return { runs: [...candidates.values()].sort(compareFlaws).slice(0, count), tried }
}

const operationCountOf = ({ cluster }: System): number => cluster.clients.flat().length

const hasEndedWorkload = ({ cluster, at }: System, state: State): boolean =>
  cluster.clients.every(({ length }, client) => workloadPosition(state[at.clients + client]!) === length)

function reachingPart({ judge }: Sampler, run: Run, until: AnyProperty): Omit<Candidate, 'index'> | undefined {
  const reachedAt = judge.reachedAt(run, until)
  return reachedAt === undefined ? undefined : { run: run.prefix(reachedAt), end: 'reached', flaws: [] }
}

/** A single run should show the design at work. Several should also have its faults and failures, so they need only finish. */
function finishingPart(
  { system, judge }: Sampler,
  whole: Run,
  { count, depth }: { readonly count: number; readonly depth: number },
  givenDepth: number | undefined,
): Omit<Candidate, 'index'> {
  const operations = operationCountOf(system)
  const { history, steps } = operations === 0 ? { history: [], steps: [] } : clientHistory(whole)
  const without = (...types: string[]): number => operations - history.filter(({ type }) => types.includes(type)).length
  const unanswered = without('ok', 'fail')
  const isAtRest = system.native === undefined ? judge.isQuiescent(whole.last) : whole.length < depth
  const isFinished = operations === 0 ? isAtRest : unanswered === 0
  const isCut = whole.length === depth && !isAtRest
  // What follows the last response of a run that never ends is background work, such as heartbeats.
  const shownSteps =
    operations > 0 ? steps.at(-1) : (givenDepth ?? ENDLESS_STEPS + systemKind(system).setupSteps(system))
  const run = isCut && (isFinished || operations === 0) ? whole.prefix(shownSteps!) : whole
  const down = system.cluster.nodes.filter((_, node) => !system.locals.isUp(run.last[node]!)).length
  return {
    run,
    end: isFinished ? 'finished' : isCut ? 'cut' : 'unfinished',
    flaws: [Number(!isFinished), unanswered, ...(count === 1 ? [without('ok'), down, Number(!isAtRest)] : [])],
  }
}
