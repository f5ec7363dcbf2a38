/** The jobs of the first search: the search itself, and the confirmation of a finding. */
import type { Sampler } from '../../../explore/index.js'
import {
  type ConfirmedViolation,
  confirmedViolations,
  FirstSearch,
  type FirstSearchRequest,
  type FirstSearchResult,
} from '../../../explore/random/first/index.js'
import type { PathStep } from '../../../explore/random/guided/index.js'
import { changedBaseOf } from '../../loading/changed-base.js'
import { loadWireTarget, type WireTarget } from '../../loading/wire-target.js'
import type { JobContext } from '../../workers/executor.js'
import { resumptionKeyOf } from '../../workers/resumption.js'
import { coveringRunsOf } from './covering-runs.js'

export interface FirstSearchJob {
  readonly type: 'firstSearch'
  /** They belong to one suite. The properties of each are the safety properties that should hold in it. */
  readonly configurations: readonly { readonly target: WireTarget; readonly isGeneral: boolean }[]
  readonly request: FirstSearchRequest
  readonly pauseAt: number | undefined
}

export interface ConfirmFirstFindingJob {
  readonly type: 'confirmFirstFinding'
  readonly target: WireTarget
  readonly properties: readonly string[]
  readonly path: readonly PathStep[]
}

declare module '../../workers/messages.js' {
  interface CommandJobs {
    firstSearch: FirstSearchJob | ConfirmFirstFindingJob
  }
  interface Answers {
    firstSearch: FirstSearchResult
    confirmFirstFinding: readonly ConfirmedViolation[]
  }
  interface ProgressByJob {
    /** The work so far. */
    firstSearch: number
  }
}

/** A worker keeps this many paused searches. Any other starts again, which changes only its cost. */
const PAUSED_MAX = 8

/** `paused` has the searches that this worker can resume. */
export async function answerFirstSearch(
  job: FirstSearchJob,
  { shouldStop, onProgress }: JobContext,
  paused: Map<string, FirstSearch>,
): Promise<FirstSearchResult> {
  const [key, { pauseAt }] = [resumptionKeyOf(job)!, job]
  const search = (pauseAt === undefined && paused.get(key)) || (await startSearch(job))
  paused.delete(key)
  const result = search.run({ pauseAt, shouldStop, onProgress })
  if (result.end === 'paused' && paused.size < PAUSED_MAX) paused.set(key, search)
  return result
}

async function startSearch({ configurations, request }: FirstSearchJob): Promise<FirstSearch> {
  const searched = []
  for (const { target, isGeneral } of configurations) {
    const { suite, ...model } = await loadWireTarget(target)
    const base = changedBaseOf(suite)
    searched.push({ ...model, isGeneral, coveringRuns: base && coveringRunsOf(base, target.config) })
  }
  return new FirstSearch(searched, request)
}

export function confirmFirstFinding(
  sampler: Sampler,
  { properties, path }: ConfirmFirstFindingJob,
): ConfirmedViolation[] {
  const promised = sampler.properties.filter(({ name }) => properties.includes(name))
  return confirmedViolations(path, promised, sampler.judge)
}
