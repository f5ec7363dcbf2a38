/** Finds the fault budgets of a target, which the report states. */
import { awaitJob } from '../../workers/deadline.js'
import type { CheckState } from '../check-state.js'

export async function findBudgets({ inputs: { pool, stop }, wire, evidence }: CheckState): Promise<void> {
  // The first batch or search reports the same error.
  const job = pool.run({ type: 'budgets', target: wire }).catch(() => undefined)
  const result = await awaitJob(pool, job, stop)
  if ('answer' in result) evidence.budgets = result.answer
}
