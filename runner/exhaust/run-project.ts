/**
 * Runs `exhaust` on a folder or a pattern of files: one search for each suite, in its default configuration, and one
 * summary of them all. An error in the search of one suite is recorded as its result, and the others are still
 * searched.
 */

import type { Project } from '../loading/project.js'
import { resolveProject } from '../loading/project-groups.js'
import type { CheckFileOutput } from '../loading/project-result.js'
import { lookUpTarget, type Target } from '../loading/targets.js'
import { toError, UsageError } from '../platform/errors.js'
import { type RunSummary, summarise } from '../summary/index.js'
import type { WorkerPool } from '../workers/pool.js'
import { withinLimit } from '../workers/within-limit.js'
import type { ExhaustFlags } from './options.js'
import { type NamedSearchPlan, searchPlan } from './plan.js'
import { type ExhaustRun, type SearchObserver, searchRunner } from './run.js'

/** A suite has either a result, or the error of its model. */
export interface SuiteSearch {
  readonly target: Target
  readonly run?: ExhaustRun
  readonly error?: Error
}

interface ProjectSearch {
  readonly searches: readonly SuiteSearch[]
  readonly checkFiles: readonly CheckFileOutput[]
  readonly summary: RunSummary
}

/** The searches run one after the other, because each may use all memory. They share the time limit. */
export function runProjectExhaust(
  words: readonly string[],
  flags: ExhaustFlags & { readonly project: Project },
  pool: WorkerPool,
  observer: SearchObserver & { readonly onSearch: (search: SuiteSearch) => void },
): Promise<ProjectSearch> {
  const makePlan = () => resolveProject(words, flags.project, flags, (word) => planSuiteSearches(word, flags))
  return withinLimit(pool, words, flags, makePlan, async ({ resolved, checkFiles }, stop) => {
    const search = searchRunner(flags, pool, stop, observer)
    const searches: SuiteSearch[] = []
    for (const plan of resolved) {
      const result = await search(plan).catch(toError)
      searches.push({ target: plan.target, ...(result instanceof Error ? { error: result } : { run: result }) })
      observer.onSearch(searches.at(-1)!)
    }
    const results = searches.map(({ target, run, error }) =>
      run
        ? { ...run.outcome, evidence: run.summary.evidence[0] }
        : { target, verdict: 'unknown' as const, asExpected: null, properties: [], error },
    )
    return { searches, checkFiles, summary: summarise(results, 'verdict', checkFiles) }
  })
}

/** With `config` or `property`, leaves out the suites that lack it. Throws `UsageError` if none is left. */
async function planSuiteSearches(word: string, flags: ExhaustFlags): Promise<NamedSearchPlan[]> {
  const { found } = await lookUpTarget(word, flags)
  const results = await Promise.all(found.map(({ suite }) => searchPlan(`${word}/${suite}`, flags).catch(toError)))
  const plans = results.filter((result): result is NamedSearchPlan => !(result instanceof Error))
  const isFiltered = (flags.config ?? flags.property) !== undefined && plans.length > 0
  const error = results.find((result) => result instanceof Error && !(isFiltered && result instanceof UsageError))
  if (error !== undefined) throw error
  return plans
}
