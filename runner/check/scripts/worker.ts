/** Answers the jobs of scripts. Each has a system of its own, so that it leaves no trace in the tables of other searches. */

import { compareDirectRuns } from '../../../explore/direct/index.js'
import { Sampler } from '../../../explore/index.js'
import { diagnose } from '../../../explore/judging/coverage/index.js'
import {
  conditionsOfScript,
  continueScript,
  followScript,
  timeOfScript,
  withTrace,
} from '../../../explore/scripts/index.js'
import { isScript } from '../../../kernel/base/property-kinds/index.js'
import { loadWireTarget } from '../../loading/wire-target.js'
import type { JobContext } from '../../workers/executor.js'
import type { Answers, Job } from '../../workers/messages.js'
import { PHASE_BUDGETS } from '../budgets.js'

type ScriptJob = Extract<Job, { type: 'followScript' | 'continueScript' }>

export async function answerScriptJob(
  job: ScriptJob,
  { shouldStop, onProgress }: JobContext,
): Promise<Answers[ScriptJob['type']]> {
  const { protocol, properties, options } = await loadWireTarget(job.target)
  const modelFile = job.target.reference.file
  if (job.type === 'continueScript') {
    const host = new Sampler(protocol, properties, { ...options, ...job.time })
    if (job.time === undefined) return { findings: continueScript(host, job.request, { shouldStop, onProgress }) }
    const found = continueScript(host, job.request, { shouldStop })
    return { findings: found.map((each) => withTrace(host, each, { modelFile, shouldStop })) }
  }
  const script = properties.find(isScript)!
  // The search assumes, like every other, that the model and the conditions are pure functions of equal values.
  const findDoubt = (verdict: 'valid' | 'invalid'): string | undefined => {
    const steps = PHASE_BUDGETS.direct[verdict === 'valid' ? 'quick' : 'default']
    const { doubts, divergent } = compareDirectRuns(protocol, conditionsOfScript(script), options, steps)
    const doubt = doubts.find(({ isMisjudged }) => isMisjudged || verdict === 'invalid')
    if (doubt !== undefined) return `a condition is unreliable: ${doubt.gap.reason}`
    return verdict === 'invalid' && divergent.length > 0
      ? `${divergent[0]} behaves differently when it is run directly`
      : undefined
  }
  const { judge } = new Sampler(protocol, [], { ...options, ...timeOfScript(script) })
  const result = followScript(judge, script, { states: job.states, modelFile, shouldStop, findDoubt })
  // A slip in a condition, such as a misspelt string, may be why the script fails.
  if (result.verdict.verdict === 'valid') return result
  return { ...result, diagnostics: diagnose(judge.system, conditionsOfScript(script)) }
}
