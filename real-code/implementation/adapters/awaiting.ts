/**
 * The adapter for a JavaScript library that may be asynchronous. A handler cannot await, so at the first promise or timer the
 * nodes move to another thread, which loads the user's file again, and for whose answers this thread blocks.
 */
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads'
import { programUrl } from '../../../runner/platform/index.js'
import { awaitSignal } from '../../shared/index.js'
import type { AdapterEvent, AdapterReply } from '../wire.js'
import {
  AdapterFailure,
  adapterOf,
  type Connection,
  type Driver,
  type ImplementationAdapter,
  InstancesLost,
} from './adapter.js'
import { AWAITING_ADAPTERS, type AwaitingAdapters, type CreateAwaiting, serveEvents } from './awaiting-nodes.js'
import { LocalConnection } from './in-process.js'
import type { DateOffset } from './seeded-environment.js'

export interface ThreadData {
  readonly file: string
  readonly name: string
  readonly port: MessagePort
  /** Set to 1 once the answer is in the port. */
  readonly signal: Int32Array
}

export interface ThreadJob {
  readonly connection: number
  readonly events: readonly string[]
}

/** `problem` continues a sentence whose subject is the adapter. */
export interface ThreadAnswer {
  readonly replies: string[]
  readonly problem?: string
}

const TIMEOUT_MS = 30_000

/** `name` identifies the adapter among those that loading `file` declares. */
export function awaitingAdapter(
  { name, nondeterminismAdvice }: Pick<Driver, 'name' | 'nondeterminismAdvice'>,
  file: string | undefined,
  create: CreateAwaiting,
  dateOffsetOf: DateOffset,
): ImplementationAdapter {
  const declared = (globalThis as { [AWAITING_ADAPTERS]?: AwaitingAdapters })[AWAITING_ADAPTERS]
  // The thread could not tell which of the two is meant, and would check one in place of the other.
  const problem = `is asynchronous, and its file declares the name ${name} twice. Give each type a name of its own`
  declared?.set(name, declared.has(name) ? async () => ({ replies: [], problem }) : serveEvents(create, dateOffsetOf))
  const thread = new AdapterThread(name, file)
  return adapterOf('inProcess', {
    name,
    nondeterminismAdvice,
    digest: '',
    reportsDraws: true,
    connect: () => new MovingConnection(create, dateOffsetOf, thread),
  })
}

/** Returns the first promise that the step yields, which `LocalConnection` refuses. */
function finishAtOnce(step: Generator<unknown, AdapterReply, unknown>): AdapterReply {
  let next = step.next()
  while (!next.done) {
    if (typeof (next.value as Partial<PromiseLike<unknown>> | undefined)?.then === 'function')
      return Promise.resolve(next.value) as never
    next = step.next(next.value)
  }
  return next.value
}

class MovingConnection implements Connection {
  generation = 0
  private local: LocalConnection | undefined
  private readonly id: number

  constructor(
    create: CreateAwaiting,
    dateOffsetOf: DateOffset,
    private readonly thread: AdapterThread,
  ) {
    this.id = thread.connections++
    this.local = new LocalConnection((init) => {
      const handle = create(init, () => undefined)
      return (event: AdapterEvent) => finishAtOnce(handle(event))
    }, dateOffsetOf)
  }

  exchange(events: readonly string[]): string[] {
    if (this.local === undefined) return this.thread.exchange({ connection: this.id, events })
    try {
      return this.local.exchange(events)
    } catch (error) {
      if (!(error instanceof AdapterFailure)) throw error
      this.local = undefined
      this.generation++
      throw new InstancesLost()
    }
  }

  close(): undefined {
    this.local?.close()
    this.generation++
  }
}

class AdapterThread {
  connections = 0
  private port: MessagePort | undefined
  private worker: Worker | undefined
  private timeout: AdapterFailure | undefined
  private readonly signal = new Int32Array(new SharedArrayBuffer(4))

  constructor(
    private readonly name: string,
    private readonly file: string | undefined,
  ) {}

  exchange(job: ThreadJob): string[] {
    if (this.timeout !== undefined) throw this.timeout
    this.port ??= this.start()
    Atomics.store(this.signal, 0, 0)
    this.port.postMessage(job)
    if (!awaitSignal(this.signal, TIMEOUT_MS)) {
      void this.worker!.terminate()
      const problem = `did not finish a step within ${TIMEOUT_MS / 1000} s; look for a promise that never settles, or an endless loop in the library. To check the rest, leave out the update that causes it`
      this.timeout = new AdapterFailure(problem, [], true)
      throw this.timeout
    }
    const { replies, problem } = receiveMessageOnPort(this.port)!.message as ThreadAnswer
    if (problem !== undefined) throw new AdapterFailure(problem, replies)
    return replies
  }

  private start(): MessagePort {
    const { name, file, signal } = this
    // Loading the main script again would also start its check again.
    if (file === undefined || file === process.argv[1])
      throw new AdapterFailure('is asynchronous, so another thread must load it: declare it in a file of its own', [])
    const { port1, port2 } = new MessageChannel()
    const workerData: ThreadData = { file, name, port: port2, signal }
    const program = programUrl('real-code/implementation/adapters/thread-main')
    this.worker = new Worker(program, { workerData, transferList: [port2], execArgv: [] })
    this.worker.unref()
    return port1
  }
}
