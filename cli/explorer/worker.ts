/** The worker thread that runs the explorer's model, which is user code and may hang. */

import { StepperRequestError, stepperOf } from '../../explore/analyses/stepper/index.js'
import { stringifyThrown } from '../../kernel/base/index.js'
import { protocolNames } from '../../kernel/base/secrets/index.js'
import { ModelError } from '../../kernel/index.js'
import { suitesOf } from '../../runner/loading/index.js'
import { UsageError } from '../../runner/platform/index.js'
import { answerJobs } from '../../runner/workers/index.js'
import { rememberSecretsInTrace } from '../../traces/index.js'
import type { Stepper } from '../../traces/report/index.js'
import type { LiveRequest, ModelWorkerData, StepperCall, StepperReply } from './messages.js'

let stepper: Promise<Stepper>

async function loadStepper({ reference, ...context }: ModelWorkerData): Promise<Stepper> {
  const suites = await suitesOf(reference.file, reference.suite)
  return stepperOf(suites.get(reference.suite)!, { ...context, onTrace: rememberSecretsInTrace })
}

async function handleCall({ method, given }: StepperCall): Promise<StepperReply> {
  try {
    const handler = (await stepper)[method] as (...given: readonly unknown[]) => Promise<unknown>
    return { answer: await handler.call(await stepper, ...given), protocolNames: [...protocolNames] }
  } catch (error) {
    const isInternalError = ![StepperRequestError, ModelError, UsageError].some((kind) => error instanceof kind)
    return { error: error instanceof Error ? error.message : stringifyThrown(error), isInternalError }
  }
}

answerJobs(async (job) => {
  const { request } = job as { request: LiveRequest }
  if (!('model' in request)) return handleCall(request)
  stepper = loadStepper(request.model)
  // A load error is reported in the answer to every call.
  await stepper.catch(() => {})
  return { answer: null }
})
