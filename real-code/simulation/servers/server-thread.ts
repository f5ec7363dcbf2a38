/** The synchronous bridge to the thread that owns a server. Handlers cannot await, so they block until it answers. */
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads'
import { KernelBug } from '../../../kernel/index.js'
import { programUrl } from '../../../runner/platform/index.js'
import { awaitSignal, limitHeapGrowth } from '../../shared/index.js'
import { MissingToolError, SandboxError } from '../sandbox/errors.js'
import type { ServerInput, ServerSpec } from './driver.js'
import type { ServerAnswer, ServerJob } from './thread-protocol.js'

export interface ServerThreadData {
  readonly spec: ServerSpec
  readonly port: MessagePort
  /** Set to 1 once the answer is in the port. */
  readonly signal: Int32Array
}

/** A test file may declare many servers. The least recently used are stopped, and start again on demand. */
const RUNNING_MAX = 6
const ANSWER_TIMEOUT_MS = 600_000
/** A driver keeps almost nothing between steps, so V8's default of 48 MB would save no collection work. */
const YOUNG_GENERATION_MB = 6
/**
 * Each worker adds a server's memory to its own heap, so a longer check collects garbage sooner. A short one does not,
 * since a change of V8's flags invalidates its code caches.
 */
const SHORT_CHECK_JOBS = 3_000

const running = new Map<string, ServerThread>()
let jobCount = 0

/** The job may succeed if it is repeated from a reset. */
export class TransientServerError extends SandboxError {}

/** The input of the job uses a feature that is not simulated. */
export class UnsupportedRequestError extends SandboxError {
  constructor(
    message: string,
    readonly input: ServerInput,
  ) {
    super(message)
  }
}

export class ServerThread {
  /** The key of the state that the server is in; `undefined` if it needs a reset. */
  position: string | undefined
  private readonly worker: Worker
  private readonly port: MessagePort
  private readonly signal = new Int32Array(new SharedArrayBuffer(4))

  private constructor(
    spec: ServerSpec,
    private readonly id: string,
  ) {
    const { port1, port2 } = new MessageChannel()
    const workerData: ServerThreadData = { spec, port: port2, signal: this.signal }
    this.port = port1
    this.worker = new Worker(programUrl('real-code/simulation/servers/thread-main'), {
      workerData,
      transferList: [port2],
      execArgv: [],
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
    })
    this.worker.unref()
  }

  /** Returns the thread for this id, which must determine `spec`. */
  static of(spec: ServerSpec, id: string): ServerThread {
    const thread = running.get(id) ?? new ServerThread(spec, id)
    running.delete(id)
    running.set(id, thread)
    if (running.size > RUNNING_MAX) running.values().next().value!.stop()
    return thread
  }

  /** `node` names the server in errors. */
  perform<Result>(job: ServerJob, node: string): Result {
    if (++jobCount === SHORT_CHECK_JOBS) limitHeapGrowth()
    Atomics.store(this.signal, 0, 0)
    this.port.postMessage(job)
    if (!awaitSignal(this.signal, ANSWER_TIMEOUT_MS)) {
      this.stop()
      throw new SandboxError(`${node}: the server did not answer within ${ANSWER_TIMEOUT_MS / 1000} s`)
    }
    const answer = receiveMessageOnPort(this.port)!.message as ServerAnswer
    if ('result' in answer) return answer.result as Result
    if (answer.isFatal) this.stop()
    if (answer.isMissingTool) throw new MissingToolError(`${node}: ${answer.error}`)
    if (answer.isTransient) throw new TransientServerError(`${node}: ${answer.error}`)
    if (answer.isUnsupported && typeof job.task === 'object')
      throw new UnsupportedRequestError(`${node}: ${answer.error}`, job.task.input)
    if (answer.isExpected) throw new SandboxError(`${node}: ${answer.error}`)
    throw new KernelBug(`the driver of ${node} failed: ${answer.error}`)
  }

  private stop(): void {
    running.delete(this.id)
    void this.worker.terminate()
  }
}
