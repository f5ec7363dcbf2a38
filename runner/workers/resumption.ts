/** Identifies work that a worker can resume, if it ran the last job with the same key. The answer is the same on any other worker. */
import type { Job } from './messages.js'

export function resumptionKeyOf(job: Job): string | undefined {
  if (job.type === 'firstSearch') return JSON.stringify([job.configurations, job.request])
  if (job.type !== 'guided') return undefined
  const { strategy, seed, depth } = job.request
  return JSON.stringify([job.target, strategy, seed, depth])
}
