/**
 * The worker's side of an exhaustive search; `search.ts` sends the job. It loads the model, opens the checkpoint and
 * the file for `--disk`, and chooses the engine. While that runs, it reports progress and enforces the memory limit.
 * Afterwards it builds the counterexamples, because the states never leave the worker.
 */

import { type Outline, outlineOf } from '../../explore/exhaustive/explicit/outline/index.js'
import { AutomaticSearch, type SearchReport, searchOf, symbolicSearchOf } from '../../explore/exhaustive/index.js'
import { PROOF_STATES } from '../../explore/index.js'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { protocolName } from '../../kernel/index.js'
import { buildCluster } from '../../kernel/system/index.js'
import { failedAssertionOf } from '../../kernel/vocabulary/assertions/index.js'
import type { Trace } from '../../traces/index.js'
import { currentHost } from '../host/index.js'
import { loadWireTarget, type WireTarget } from '../loading/wire-target.js'
import type { Answers } from '../workers/messages.js'
import { openCheckpointStore, removeCheckpoint, withCheckpointMismatchError } from './checkpoints.js'
import { createSpillFile } from './disk.js'
import type { SearchRequest } from './request.js'
import { searchWithFallback } from './shared-bound.js'
import { createSearchWorkers } from './threads.js'

declare module '../workers/messages.js' {
  interface CommandJobs {
    exhaust: { readonly type: 'exhaust'; readonly target: WireTarget; readonly request: SearchRequest }
  }
  interface Answers {
    /** One trace per violated property, by its name. */
    exhaust: {
      readonly report: SearchReport
      readonly counterexamples: ReadonlyMap<string, Trace>
      readonly outline?: Outline
      /** Present if the memory limit stopped the search. */
      readonly isOverMemoryLimit?: true
    }
  }
  interface ProgressByJob {
    exhaust: SearchReport
  }
}

const PROGRESS_INTERVAL_MS = 1_000
/** Progress reports are spaced out until they take this share of the time. */
const PROGRESS_TIME_SHARE = 0.005
const PROGRESS_DELAY_MAX_MS = 1_000
/** Reading the memory usage costs as much as exploring a few hundred states. */
const MEMORY_CHECK_INTERVAL_MS = 20

/** Calls `onProgress` at the start, once a second, and after the last state is checked. */
export const searchStates = (
  target: WireTarget,
  request: SearchRequest,
  shouldStop: () => boolean,
  onProgress: (report: SearchReport) => void,
): Promise<Answers['exhaust']> =>
  searchWithFallback(target, request, (...search) => searchOnce(...search, shouldStop, onProgress))

async function searchOnce(
  target: WireTarget,
  { memoryLimitBytes, outline: isOutlined, showsReached, workers, checkpoint, disk: folder, ...request }: SearchRequest,
  shouldStop: () => boolean,
  onProgress: (report: SearchReport) => void,
): Promise<Answers['exhaust']> {
  const { protocol, properties, options } = await loadWireTarget(target)
  // `search` is stored in a checkpoint, and tells later whether that belongs to the same search.
  const { searchesPast: _, ...identity } = request
  const search = {
    target: protocolName(protocol),
    properties: properties.map(({ name }) => name),
    ...options,
    faults: withoutFreeTimers(options.faults),
    ...identity,
    ...(protocol.definition.runtime && { program: protocol.definition.runtime.sourceDigest }),
  }
  const disk = folder === undefined ? undefined : createSpillFile(folder, memoryLimitBytes)
  const formerDigest = () => protocol.definition.runtime?.formerDigest?.()
  const cluster = () => buildCluster(protocol, options)
  const store = checkpoint && openCheckpointStore({ ...checkpoint, formerDigest, cluster }, search, disk)
  const useFormerIds = store?.last && (await (await import('./former-ids.js')).formerIdsOf(target.reference))
  const checkpoints = store && { ...store, useFormerIds }
  const system = checkpoints?.lacksUnsent ? { ...options, faults: { ...options.faults, unsent: 0 } } : options
  const { order } = request
  const details = { findsDeadlines: true, countsValues: true }
  const exhaustion =
    order === 'symbolic'
      ? symbolicSearchOf(protocol, properties, { ...request, system: options, memoryLimitBytes, ...details })
      : order === 'auto'
        ? new AutomaticSearch(protocol, properties, {
            ...{ ...request, system: options, memoryLimitBytes, searchWorkers: createSearchWorkers(workers) },
            ...{ states: PROOF_STATES, hasBudget: false, ...details },
          })
        : searchOf(protocol, properties, {
            ...{ system, searchWorkers: createSearchWorkers(workers), checkpoints, disk },
            // A plan with a budget limits its wide steps too. In any other, the user has asked for these states.
            ...{ ...request, order, ...details, limits: { ...request.limits, isExact: !request.wideWorkMax } },
          })
  let lastProgressAt = -Infinity
  let lastMemoryCheckAt = -Infinity
  let isOverMemoryLimit = false
  let handlerCalls = 0
  // The engine calls this regularly, and stops if it returns a reason.
  const pulse = (): string | undefined => {
    const now = performance.now()
    if (now - lastProgressAt >= PROGRESS_INTERVAL_MS) {
      const progress = exhaustion.report()
      handlerCalls = progress.handlerCalls
      onProgress(progress)
      // The other threads stand still while a report is computed, and its cost grows with the tables. So a slow report
      // postpones the next one.
      lastProgressAt = now + Math.min(PROGRESS_DELAY_MAX_MS, (performance.now() - now) / PROGRESS_TIME_SHARE)
    }
    if (shouldStop()) return 'stopped'
    if (now - lastMemoryCheckAt < MEMORY_CHECK_INTERVAL_MS) return undefined
    lastMemoryCheckAt = now
    isOverMemoryLimit = currentHost().memory.heapUsed(handlerCalls) + exhaustion.unaccountedBytes > memoryLimitBytes
    return isOverMemoryLimit ? `memory limit of ${sizeText(memoryLimitBytes)} reached` : undefined
  }
  let report: SearchReport
  try {
    report = withCheckpointMismatchError(() => exhaustion.run(pulse))
  } catch (error) {
    // `assertions.ts` will report this as a violation, and takes the states that were judged from this last report.
    if (failedAssertionOf(error) !== undefined) onProgress(exhaustion.report())
    throw error
  } finally {
    useFormerIds?.(false)
  }
  if (checkpoints?.lacksUnsent && report.resumed !== undefined)
    report = { ...report, resumed: { ...report.resumed, withoutUnsent: true } }
  if (checkpoint !== undefined && !['stop', 'states', 'depth'].includes(report.end)) removeCheckpoint(checkpoint)
  onProgress(report)
  const counterexamples = new Map(
    propertiesToTrace(report, properties, showsReached).map((name) => [
      name,
      exhaustion.counterexample(name, { modelFile: target.reference.file, shouldStop }),
    ]),
  )
  // The outline needs a second pass over the states, which an interrupted search skips.
  const isEnded = report.end !== 'stop' && report.end !== 'running'
  const outlined = isOutlined && isEnded && report.storage.onDisk === 0 ? exhaustion.outlineSource() : undefined
  const outline = outlined && outlineOf(outlined, shouldStop)
  exhaustion.release()
  return {
    report,
    counterexamples,
    ...(outline === undefined ? {} : { outline }),
    ...(isOverMemoryLimit ? { isOverMemoryLimit: true } : {}),
  }
}

/**
 * Leaves `freeTimers` out of the identity of a search, so that the same command still finds the checkpoint of a release
 * that lacked it. The checkpoint's header records it separately, and a difference there restarts the search.
 */
function withoutFreeTimers(faults: WireTarget['faults']): WireTarget['faults'] {
  if (faults?.freeTimers === undefined) return faults
  const { freeTimers: _, ...others } = faults
  return Object.keys(others).length === 0 ? undefined : others
}

/** Names the violated and the stalled properties and, if `showsReached`, the `sometimes` properties that were reached. */
function propertiesToTrace(
  { findings }: SearchReport,
  properties: readonly { name: string; kind: string }[],
  showsReached: boolean,
): string[] {
  const hiddenWitnesses = new Set(
    properties.flatMap(({ name, kind }) => (isReachability({ kind }) && !showsReached ? [name] : [])),
  )
  return findings.flatMap(({ property, length, threw, isStalled }) =>
    (length === undefined && !isStalled) || (hiddenWitnesses.has(property) && threw === undefined) ? [] : [property],
  )
}

export const sizeText = (bytes: number): string =>
  bytes >= 2 ** 30 ? `${Math.round((bytes / 2 ** 30) * 10) / 10} GB` : `${Math.round(bytes / 2 ** 20)} MB`
