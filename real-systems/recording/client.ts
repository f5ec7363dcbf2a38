/** One client of a recording: its connection, its process number, and the events of its operations. */
import { type Redactor, UsageError } from '../../runner/platform/index.js'
import type { Adapter, AdapterContext, OperationOutcome, RecorderOperation } from './adapter.js'
import { CallTimeout, callWithTimeout, describeThrown } from './calls.js'
import type { HistoryWriter } from './history-writer.js'
import { completionValue, copyOperation, findOutcomeMistake } from './outcomes.js'

const ERROR_LENGTH_MAX = 300
/** The pause of a client that lost its connection, so that an outage does not flood the history. */
export const RECONNECT_PAUSE_MS = 100

export type OutcomeCounts = Record<OperationOutcome['type'], number>

export interface RecordingSession {
  readonly adapter: Adapter<unknown, RecorderOperation>
  readonly context: AdapterContext
  readonly writer: HistoryWriter
  readonly redact: Redactor
  readonly counts: OutcomeCounts
  processes: number
}

export class RecordingClient {
  #process: number
  #timer: NodeJS.Timeout | undefined
  /** Ends the latest operation. It has no effect if that has ended already. */
  #settle: (outcome: OperationOutcome) => void = () => {}
  #connection: { readonly client: unknown } | undefined

  constructor(
    private readonly session: RecordingSession,
    private readonly index: number,
  ) {
    this.#process = session.processes++
  }

  get isConnected(): boolean {
    return this.#connection !== undefined
  }

  async connect(): Promise<void> {
    const { adapter, context } = this.session
    const client = await callWithTimeout(
      context.timeoutMs,
      () => adapter.open?.(context, this.index),
      (late) => void this.#close(late),
    )
    this.#connection = { client }
  }

  async disconnect(): Promise<void> {
    const connection = this.#connection
    this.#connection = undefined
    clearTimeout(this.#timer)
    this.#timer = undefined
    if (connection !== undefined) await this.#close(connection.client)
  }

  /**
   * Executes and records one operation.
   * @throws UsageError if the adapter's result is malformed, or the history cannot be written
   */
  async execute(operation: RecorderOperation): Promise<OperationOutcome> {
    const { writer, redact } = this.session
    if (this.#connection === undefined) {
      try {
        await this.connect()
      } catch (error) {
        // The operation was never sent. It is recorded so that the history shows the outage.
        this.#invoke(operation, undefined)
        return this.#complete(operation, undefined, { type: 'fail', error: `cannot connect: ${describeThrown(error)}` })
      }
    }
    const { client } = this.#connection!
    const node = this.#nodeOf(operation, client)
    this.#invoke(operation, node)
    await writer.written()
    const outcome = await this.#send(operation, client)
    const mistake = findOutcomeMistake(operation, outcome)
    if (mistake !== undefined) {
      this.#complete(operation, node, { type: 'info', error: mistake })
      throw new UsageError(redact(mistake))
    }
    this.#complete(operation, node, outcome)
    // A late reply on the old connection could be taken for that of the next operation.
    if (outcome.type === 'info' || (outcome.type === 'fail' && outcome.reconnect)) await this.disconnect()
    return outcome
  }

  /** Like `callWithTimeout`, but reuses one timer, because a timer per operation costs measurable throughput. */
  #send(operation: RecorderOperation, client: unknown): Promise<OperationOutcome> {
    const { adapter, context } = this.session
    return new Promise((resolve) => {
      this.#settle = resolve
      this.#timer?.refresh()
      this.#timer ??= setTimeout(
        () => this.#settle({ type: 'info', error: new CallTimeout(context.timeoutMs) }),
        context.timeoutMs,
      )
      const onError = (error: unknown): void => resolve({ type: 'info', error })
      try {
        Promise.resolve(adapter.invoke(copyOperation(operation), client, context)).then(resolve, onError)
      } catch (error) {
        onError(error)
      }
    })
  }

  #nodeOf(operation: RecorderOperation, client: unknown): string | undefined {
    const { adapter, redact } = this.session
    if (adapter.nodeOf === undefined) return undefined
    try {
      const node = String(adapter.nodeOf(operation, client))
      return /[@=]/.test(node) ? redact(node) : node
    } catch (error) {
      throw new UsageError(`the adapter's nodeOf failed: ${redact(describeThrown(error))}`)
    }
  }

  #invoke(operation: RecorderOperation, node: string | undefined): void {
    const value = 'value' in operation ? operation.value : undefined
    this.session.writer.event({ process: this.#process, type: 'invoke', operation, value, node })
  }

  #complete(operation: RecorderOperation, node: string | undefined, outcome: OperationOutcome): OperationOutcome {
    const { session } = this
    const { type } = outcome
    const cause = type === 'ok' ? undefined : outcome.error
    // Truncated after redaction, which could not recognise half a password.
    const error = cause === undefined ? undefined : session.redact(describeThrown(cause)).slice(0, ERROR_LENGTH_MAX)
    const value = completionValue(operation, outcome)
    session.writer.event({ process: this.#process, type, operation, value, node, error })
    session.counts[type] += 1
    // The operation may still take effect, so its process never finishes.
    if (type === 'info') this.#process = session.processes++
    return outcome
  }

  /** Errors are ignored: the connection is often broken already. */
  async #close(client: unknown): Promise<void> {
    const { adapter, context } = this.session
    await callWithTimeout(context.timeoutMs, () => adapter.close?.(client)).catch(() => {})
  }
}
