/** The part of a job's answer that says which code of a user's model it reached. */
import type { WireTarget } from '../../loading/wire-target.js'
import type { Job } from '../../workers/messages.js'

/** For each file of a model, by the digest of its name and text, the indices of its sites that were reached. */
export type ReachedSites = Readonly<Record<string, readonly number[]>>

export interface WithReached {
  /** Absent if the code is not known. */
  readonly reached?: ReachedSites
}

/** The jobs that look for violations. */
const WATCHED: ReadonlySet<Job['type']> = new Set([
  'batch',
  'world',
  'bounded',
  'scopes',
  'deadlines',
  'guided',
  'followScript',
  'continueScript',
  'lassos',
  'exhaust',
  'replayWitnesses',
])

/** Shipped models and planted bugs are not the code that a user is working on. */
export function isWatchedJob(job: Job): job is Job & { readonly target: WireTarget } {
  const { reference } = WATCHED.has(job.type) ? (job as { readonly target: WireTarget }).target : {}
  return reference !== undefined && reference.file !== null && reference.variant === null
}
