/**
 * Checks the objects of one history in parallel. The result is independent of the number of workers: each turn depends
 * only on its object, and the first illegal object of a round decides, whichever finishes first. A worker that runs out of
 * memory leaves its object undecided.
 */
import type { CheckResult, LinearizabilityEvidence } from '../../checkers/index.js'
import { type PendingJudgement, searchUntil, type Turn, type TurnResult } from '../../checkers/linearizability/index.js'
import { problemOf, Search } from '../../checkers/linearizability/search/index.js'
import type { JobHandler } from '../workers/executor.js'
import { WorkerLost, WorkerPool } from '../workers/pool.js'
import { type SpecificationReference, specificationOf } from './specification.js'

/**
 * Minimum work for a parallel round, in search configurations (about a second). A smaller round ends before the workers
 * have started.
 */
const PARALLEL_WORK_MIN = 500_000
const POLL_MS = 5
/** Time for workers to return partial results after a stop. */
const STOP_GRACE_MS = 20

interface ParallelSettings {
  readonly workers: number
  readonly memoryLimit: number | undefined
  readonly specification: SpecificationReference
  readonly shouldStop: () => boolean
}

export async function judgeInParallel(
  judgement: PendingJudgement,
  helpers: ParallelSettings,
): Promise<CheckResult<LinearizabilityEvidence>> {
  const { rounds, take } = judgement
  let shared: ParallelTurns | undefined
  try {
    let round = rounds.next()
    while (!round.done) {
      const turns = round.value
      if (helpers.workers === 1 || !isWorthParallelising(turns)) round = rounds.next(take(turns))
      else {
        shared ??= new ParallelTurns(judgement, helpers)
        round = rounds.next(await shared.take(turns))
      }
    }
    return round.value
  } finally {
    await shared?.close()
  }
}

function isWorthParallelising(turns: readonly Turn[]): boolean {
  return turns.length > 1 && turns.reduce((sum, { spent, target }) => sum + target - spent, 0) >= PARALLEL_WORK_MIN
}

export const handleObjectSearchJob: JobHandler = async (job, { shouldStop }) => {
  if (job.type !== 'share') throw new Error(`expected an object to judge, got ${job.type}`)
  const { specification, key, operations, target } = job.request
  const problem = problemOf((await specificationOf(specification))!, key, operations, shouldStop)
  return searchUntil(new Search(problem), target)
}

type Answer = TurnResult | { readonly type: 'error'; readonly error: unknown }

class ParallelTurns {
  readonly #pool: WorkerPool

  constructor(
    readonly judgement: PendingJudgement,
    readonly helpers: ParallelSettings,
  ) {
    this.#pool = new WorkerPool(helpers.workers, helpers.memoryLimit, {
      script: 'runner/history/worker',
      loadHandler: async () => handleObjectSearchJob,
    })
    judgement.handOver()
  }

  /** Resolves when the outcome of the round is known, or the grace period after a stop has ended. */
  async take(turns: readonly Turn[]): Promise<readonly (TurnResult | undefined)[]> {
    const answers: (Answer | undefined)[] = turns.map(() => undefined)
    let next = 0
    /** Index of the earliest turn known to end the round. Later turns are irrelevant. */
    let last = turns.length
    const isOver = new Promise<void>((settle) => {
      const lane = async () => {
        while (next < last) {
          const at = next++
          const answer = await this.#run(turns[at]!)
          answers[at] = answer
          if (answer.type === 'illegal' || answer.type === 'error') last = Math.min(last, at)
          if (answers.slice(0, last).every((known) => known !== undefined)) settle()
        }
      }
      for (let i = 0; i < this.#pool.size; i += 1) void lane()
    })
    const stop = this.#stopped()
    await Promise.race([isOver, stop.promise])
    stop.release()
    return decidingPrefix(answers)
  }

  close(): Promise<void> {
    return this.#pool.close()
  }

  async #run({ objectIndex, target }: Turn): Promise<Answer> {
    const { partition } = this.judgement
    const { specification } = this.helpers
    const request = {
      specification,
      key: partition.key(objectIndex),
      operations: partition.operations(objectIndex),
      target,
    }
    try {
      return await this.#pool.run({ type: 'share', request })
    } catch (error) {
      return error instanceof WorkerLost ? { type: 'lost', why: error.message } : { type: 'error', error }
    }
  }

  #stopped(): { readonly promise: Promise<void>; readonly release: () => void } {
    let timer: NodeJS.Timeout | undefined
    const promise = new Promise<void>((settle) => {
      timer = setInterval(() => {
        if (!this.helpers.shouldStop()) return
        clearInterval(timer)
        this.#pool.finishEarly()
        timer = setTimeout(settle, STOP_GRACE_MS)
      }, POLL_MS)
    })
    return { promise, release: () => clearInterval(timer) }
  }
}

/**
 * The first error or illegal object decides the round. After a stop, earlier turns may be unfinished, but an illegal
 * object is still a violation.
 */
function decidingPrefix(answers: readonly (Answer | undefined)[]): readonly (TurnResult | undefined)[] {
  const end = answers.find((answer) => answer?.type === 'illegal' || answer?.type === 'error')
  if (end?.type === 'error') throw end.error
  const cut: TurnResult = { type: 'unfinished', cost: 0 }
  return answers.map((answer) => {
    if (end === undefined) return answer as TurnResult | undefined
    return answer === undefined || answer.type !== 'illegal' ? cut : answer
  })
}
