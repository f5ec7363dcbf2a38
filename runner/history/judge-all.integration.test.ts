/** What remains of a check whose worker does not answer. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { folder } from '../../test/cli/run.js'
import { concurrentTransactions } from '../../tools/bench/concurrent-transactions.js'
import { WorkerLost, WorkerPool } from '../workers/pool.js'
import { handleHistoryJob } from './history-jobs.js'
import { judgeAll } from './judge-all.js'

/** Runs each job here until its first report of progress, and then ends as `end` does. */
function workersThat(end: () => Promise<never>): void {
  const run = vi.spyOn(WorkerPool.prototype, 'run').mockImplementation(async (job, onProgress) => {
    let hasReported = false
    await handleHistoryJob(job, {
      shouldStop: () => hasReported,
      onProgress: (partial) => {
        if (!hasReported) onProgress!(structuredClone(partial) as never)
        hasReported = true
      },
    })
    return end()
  })
  onTestFinished(() => run.mockRestore())
}

function ambiguousHistory(): string {
  const file = join(folder(), 'h.jsonl')
  const unique = concurrentTransactions({ transactions: 600, keys: 4, isolation: 'snapshot' })
  writeFileSync(
    file,
    unique.replace(/(\d+)\]/g, (_, value) => `${1 + (Number(value) % 2)}]`),
  )
  return file
}

test.each([
  ['overruns the time limit', () => new Promise<never>(() => {}), { timeLimit: 1 }, 'time limit of 0.001 s reached'],
  ['runs out of memory', () => Promise.reject(new WorkerLost('out of memory')), {}, 'out of memory'],
])('the decided levels outlive a worker that %s', async (_, end, limits, reason) => {
  workersThat(end)
  const file = ambiguousHistory()
  const { outcomes } = await judgeAll([[file], [file]], { workers: 2, ...limits })
  for (const outcome of outcomes)
    expect(outcome).toMatchObject({
      result: { verdict: 'unknown', reason: expect.stringContaining(reason) },
      isolation: { lattice: { strongest: ['read-committed'] } },
    })
})
