/** The job that searches past the deadlines beyond a clock's horizon, for `check` and `exhaust`. */

import { type DeadlineRequest, type PastDeadlines, searchPastDeadlines } from '../../explore/bounded/index.js'
import { loadWireTarget, type WireTarget } from '../loading/wire-target.js'

interface DeadlineJob {
  readonly type: 'deadlines'
  readonly target: WireTarget
  readonly request: DeadlineRequest
}

declare module '../workers/messages.js' {
  interface CommandJobs {
    deadlines: DeadlineJob
  }
  interface Answers {
    deadlines: PastDeadlines
  }
}

export async function answerDeadlineJob(
  { target, request }: DeadlineJob,
  shouldStop: () => boolean,
): Promise<PastDeadlines> {
  const { protocol, properties, options } = await loadWireTarget(target)
  const modelFile = target.reference.file
  return searchPastDeadlines(protocol, properties, options, { ...request, modelFile, shouldStop })
}
