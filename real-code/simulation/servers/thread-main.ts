/** The thread that owns one private server. When it ends, for whatever reason, its supervisor removes the server. */
import { workerData } from 'node:worker_threads'
import { UsageError } from '../../../runner/platform/index.js'
import { type ServerDriver, type ServerEffects, ServerRefusal } from './driver.js'
import { SERVER_DRIVERS } from './drivers.js'
import { createServerHost } from './host.js'
import type { ServerThreadData } from './server-thread.js'
import type { ServerAnswer, ServerJob } from './thread-protocol.js'

const { spec, port, signal } = workerData as ServerThreadData
let starting: Promise<ServerDriver> | undefined

async function start(): Promise<ServerDriver> {
  const host = createServerHost(spec.isTimed === true)
  try {
    return await SERVER_DRIVERS[spec.kind]!(spec.options as never, host)
  } catch (error) {
    await host.supervisor.dispose()
    throw error
  }
}

const comparedPartOf = ({ outputs, actions }: ServerEffects): string => JSON.stringify([outputs, actions])

/** Names the first statement whose result differs, if any does. */
function describeDifference(first: ServerEffects, second: ServerEffects): string | undefined {
  const index = first.activity.findIndex(
    ({ outcome }, i) => outcome !== second.activity[i]?.outcome || first.digests?.[i] !== second.digests?.[i],
  )
  if (index < 0) return undefined
  const { text, outcome } = first.activity[index]!
  if (outcome === second.activity[index]?.outcome) return `${text} gave two different results`
  const later = second.activity.slice(index).find((each) => each.outcome !== undefined)?.outcome
  return `${text} gave first ${outcome ?? 'no result'}, and then ${later ?? 'nothing'}`
}

const notDeterministic = (difference: string): ServerRefusal =>
  new ServerRefusal(
    `the server is not deterministic: after the same inputs, ${difference}. Avoid results that depend on process ids, object ids, statistics or unseeded randomness`,
  )

async function perform({ resets, replays, task }: ServerJob): Promise<ServerAnswer> {
  starting ??= start()
  const driver = await starting
  if (task === 'start') return { result: { version: driver.version, initial: driver.initial } }
  let skipped = 0
  if (resets && driver.rewind) skipped = await driver.rewind(replays)
  else if (resets) await driver.reset()
  // A result may be sent several steps after its statement, as with the commit that follows it.
  let difference: string | undefined
  for (const { input, step } of replays.slice(skipped)) {
    const effects = await driver.replay(input, step)
    difference ??= describeDifference(step, effects)
    if (comparedPartOf(effects) !== comparedPartOf(step))
      throw notDeterministic(difference ?? `${step.activity.at(-1)?.text ?? 'a request'} gave two different replies`)
  }
  if (task === 'none') return { result: null }
  return { result: await (typeof task === 'string' ? driver[task]() : driver.apply(task.input, task.origin)) }
}

function answer(message: ServerAnswer): void {
  port.postMessage(message)
  Atomics.store(signal, 0, 1)
  Atomics.notify(signal, 0)
}

function fail(error: Error): void {
  const isExpected = error instanceof ServerRefusal || error instanceof UsageError
  const {
    isFatal = !isExpected,
    isMissingTool = false,
    isTransient = false,
    isUnsupported = false,
  } = error instanceof ServerRefusal ? error : {}
  const text = isExpected ? error.message : String(error?.stack ?? error)
  answer({ error: text, isExpected, isFatal, isMissingTool, isTransient, isUnsupported })
}

port.on('message', (job: ServerJob) => perform(job).then(answer, fail))
// The simulation is blocked while it waits, so it would never see this thread's `error` event.
process.on('uncaughtException', fail)
