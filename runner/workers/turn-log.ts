/** Records the turns that the breadth-first searches of one target have taken, so that any worker can take the next. */
import type { Answers, ProgressOf } from './messages.js'
import type { WorkerPool } from './pool.js'
import { type SearchJob, searchKeyOf } from './resumption.js'

export class SearchTurnLog {
  readonly #turns = new Map<string, readonly SearchJob[]>()

  /** Runs the job as the next turn of its search. */
  async run<T extends SearchJob['type']>(
    pool: WorkerPool,
    job: SearchJob & { readonly type: T },
    hasNext: boolean,
    onProgress?: (progress: ProgressOf<T>) => void,
  ): Promise<Answers[T]> {
    const key = searchKeyOf(job)
    const earlier = this.#turns.get(key) ?? []
    this.#turns.delete(key)
    const answer = await pool.run<T>({ ...job, turns: { earlier, hasNext } }, onProgress)
    if (hasNext && hasHitLimit(answer)) this.#turns.set(key, [...earlier, job])
    return answer
  }
}

function hasHitLimit(answer: Answers[SearchJob['type']]): boolean {
  if (answer === null) return false
  if ('report' in answer) return answer.report.end === 'states'
  return answer.facts.some((fact) => fact.type === 'searched' && fact.end === 'states')
}
