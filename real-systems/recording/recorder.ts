/** Runs a workload against an adapter and writes its history: setup, clients and faults, final reads, teardown. */
import { randomBytes } from 'node:crypto'
import {
  createRedactor,
  currentEnvironment,
  secretsInEnvironment,
  UsageError,
  warn,
} from '../../runner/platform/index.js'
import { stopControl } from '../../runner/workers/index.js'
import type { Adapter, AdapterContext } from './adapter.js'
import { expectInitialState, type ReadScope, readFinalState } from './boundary-reads.js'
import { CallTimeout, callWithTimeout, describeThrown, HOOK_TIMEOUT_MS, Latch } from './calls.js'
import { type OutcomeCounts, RECONNECT_PAUSE_MS, RecordingClient, type RecordingSession } from './client.js'
import { injectFaults } from './fault-schedule.js'
import { HistoryWriter } from './history-writer.js'
import type { RecordingPlan } from './plan.js'
import type { RecordingSummary, RecordProgress } from './result.js'
import { generateOperations, INITIAL_BALANCES, type WorkloadGenerator } from './workloads.js'

const PROGRESS_INTERVAL_MS = 250
/** A run without faults gives up after this many timeouts without a success, but not in less than `GIVE_UP_MIN_MS`. */
const GIVE_UP_TIMEOUTS = 12
const GIVE_UP_MIN_MS = 2000

export interface RecordingStart {
  readonly plan: RecordingPlan
  readonly file: string
  /** Where the run writes in the system. */
  readonly location: string
}

export interface RecorderHooks {
  /** Called before anything is written to the system. */
  readonly onStart?: (start: RecordingStart) => void
  readonly onProgress?: (progress: RecordProgress) => void
  /** Called after the last `onProgress`. */
  readonly onWorkloadEnd?: () => void
  readonly onClusterStart?: (system: string) => void
  /** Stops the run as Ctrl-C does. Its reason, a string, says why the history is incomplete. */
  readonly signal?: AbortSignal
  /** Subscribes to errors that the adapter throws outside of any call. The result is called after teardown. */
  readonly onUncaught?: (abort: (error: unknown) => void) => () => void
}

/** @throws UsageError if the run cannot start or the adapter is faulty. Teardown has run by then. */
export function recordToFile(
  adapter: Adapter,
  plan: RecordingPlan,
  hooks: RecorderHooks = {},
): Promise<RecordingSummary> {
  return new Recorder(adapter, plan, hooks).run()
}

/** Returns a function to call at each progress tick. It counts ticks, so a stall of this process is not an outage. */
function deadSystemDetector(counts: OutcomeCounts, { faults, timeoutMs, clients }: RecordingPlan): () => boolean {
  const ticksMax = Math.max(GIVE_UP_MIN_MS, GIVE_UP_TIMEOUTS * timeoutMs) / PROGRESS_INTERVAL_MS
  let [last, ticks] = [{ ...counts }, 0]
  return () => {
    if (counts.ok > last.ok) [last, ticks] = [{ ...counts }, 0]
    const errors = counts.fail + counts.info - last.fail - last.info
    return faults.length === 0 && ++ticks > ticksMax && errors >= clients
  }
}

class Recorder {
  readonly #session: RecordingSession
  readonly #source: WorkloadGenerator
  /** Set when no more operations of the workload may start. */
  readonly #end = new Latch()
  /** Set by Ctrl-C or an error. Final reads are then skipped. */
  readonly #aborted = new Latch()
  #failure: { readonly error: unknown } | undefined
  #stopReason: string | undefined
  #started = 0
  #seconds = 0
  #faults: Record<string, number> = {}

  constructor(
    adapter: Adapter,
    private readonly plan: RecordingPlan,
    private readonly hooks: RecorderHooks,
  ) {
    const { workload, timeoutMs, seed } = plan
    const context: AdapterContext = Object.freeze({
      workload,
      namespace: `faultline_${randomBytes(6).toString('hex')}`,
      balances: workload === 'bank' ? INITIAL_BALANCES : {},
      timeoutMs,
    })
    const redact = createRedactor([...(adapter.secrets ?? []), ...secretsInEnvironment(process.env)])
    const writer = HistoryWriter.create(plan.file, plan.fileStem, plan.settings)
    this.#session = { adapter, context, writer, redact, counts: { ok: 0, fail: 0, info: 0 }, processes: 0 }
    this.#source = generateOperations(workload, seed, plan.settings.check)
  }

  async run(): Promise<RecordingSummary> {
    const { adapter, context, writer, counts, redact } = this.#session
    const stop = stopControl(undefined, 0)
    void stop.promise.then((reason) => this.#abort(reason))
    this.hooks.signal?.addEventListener('abort', () => this.#abort(String(this.hooks.signal!.reason)))
    // Process listeners run outside the call's environment.
    const { onWarning } = currentEnvironment()
    let isRunning = true
    const release = this.hooks.onUncaught?.((error) => {
      const message = `uncaught error in the adapter: ${redact(describeThrown(error))}`
      if (isRunning) this.#fail(new UsageError(message))
      else onWarning?.(message)
    })
    let removal = `remove what was written under ${context.namespace}`
    const warnOnExit = (): void => onWarning?.(`exited before the cleanup: ${removal}`)
    process.once('exit', warnOnExit)
    try {
      const storage = await this.#callHook('storage', () => adapter.storage?.(context))
      // Known secrets are not masked here: a password such as `faultline` would hide the namespace.
      const maskUrls = createRedactor([])
      removal = maskUrls(String(storage?.removal ?? removal))
      const location = maskUrls(String(storage?.location ?? `the namespace ${context.namespace}`))
      this.hooks.onStart?.({ plan: this.plan, file: writer.file, location })
      if (!this.#aborted.isSet) await this.#setUp()
      if (!this.#aborted.isSet) await this.#runWorkload()
      if (!this.#aborted.isSet) await readFinalState(this.#readScope(), this.plan)
    } catch (error) {
      this.#fail(error)
    }
    const isCleanedUp = await this.#callHook('teardown', () => adapter.teardown?.(context)).then(
      () => true,
      (error: Error) => {
        warn(`${error.message}. To clean up, ${removal}`)
        return false
      },
    )
    process.off('exit', warnOnExit)
    isRunning = false
    release?.()
    stop.release()
    if (this.#stopReason !== undefined) writer.recordStop(this.#stopReason)
    const hasHistory = writer.close()
    if (this.#failure !== undefined) throw this.#failure.error
    const { system, workload, seed, clients } = this.plan
    const outcomes = { ok: counts.ok, failed: counts.fail, indeterminate: counts.info }
    return {
      ...{ system, workload, seed, clients, namespace: context.namespace },
      ...(hasHistory ? { file: writer.file } : {}),
      ...{ ...outcomes, seconds: this.#seconds, faults: this.#faults, cleanedUp: isCleanedUp },
      ...(this.#stopReason === undefined ? {} : { stopped: this.#stopReason }),
    }
  }

  #readScope(): ReadScope {
    return { session: this.#session, source: this.#source, aborted: this.#aborted }
  }

  #abort(reason: string): void {
    this.#stopReason ??= reason
    this.#end.set()
    this.#aborted.set()
  }

  #fail(error: unknown): void {
    this.#failure ??= { error }
    this.#abort(this.#session.redact(describeThrown(error)))
  }

  async #callHook<T>(name: string, call: () => T): Promise<Awaited<T>> {
    try {
      return await callWithTimeout(Math.max(HOOK_TIMEOUT_MS, this.plan.timeoutMs), call)
    } catch (error) {
      const text = this.#session.redact(describeThrown(error))
      // The built-in adapters throw complete messages.
      throw new UsageError(error instanceof UsageError ? text : `${name} failed: ${text}`)
    }
  }

  /** After Ctrl-C, setup still has the time of one operation, so that teardown does not overtake it. */
  async #setUp(): Promise<void> {
    const { adapter, context } = this.#session
    const done = new Latch()
    const setup = this.#callHook('setup', () => adapter.setup?.(context)).finally(() => done.set())
    const abandoned = this.#aborted.wait().then(() => done.sleep(context.timeoutMs))
    await Promise.race([setup, abandoned])
  }

  async #runWorkload(): Promise<void> {
    const session = this.#session
    const clients = Array.from({ length: this.plan.clients }, (_, index) => new RecordingClient(session, index))
    try {
      await this.#connectAll(clients)
      await expectInitialState(this.#readScope(), clients[0]!)
      await this.#drive(clients)
    } finally {
      await Promise.all(clients.map((client) => client.disconnect()))
    }
  }

  async #connectAll(clients: readonly RecordingClient[]): Promise<void> {
    await Promise.allSettled(clients.map((client) => client.connect()))
    // Simultaneous logins can exceed a timeout that is enough for one, so the rest try again in turn.
    const waiting = clients.filter((client) => !client.isConnected)
    for (const [opened, client] of waiting.entries()) {
      await client.connect().catch((error: unknown) => {
        const cause = this.#session.redact(describeThrown(error))
        const hint = cause.includes(new CallTimeout(this.plan.timeoutMs).message) ? ' (--timeout sets this limit)' : ''
        throw new UsageError(`cannot open ${waiting.length - opened} of ${clients.length} clients: ${cause}${hint}`)
      })
    }
  }

  async #drive(clients: readonly RecordingClient[]): Promise<void> {
    const { durationMs, operations } = this.plan
    const { counts, writer } = this.#session
    const startedAt = performance.now()
    const tick = (): void => {
      this.#seconds = Math.round(performance.now() - startedAt) / 1000
      const { ok, fail: failed, info: indeterminate } = counts
      try {
        writer.flush()
        this.hooks.onProgress?.({ ok, failed, indeterminate, seconds: this.#seconds })
      } catch (error) {
        this.#fail(error)
      }
    }
    const isDead = deadSystemDetector(counts, this.plan)
    const ticker = setInterval(() => {
      tick()
      if (!isDead()) return
      // Not an abort: the final reads record the error.
      this.#stopReason ??= 'the system stopped answering'
      this.#end.set()
    }, PROGRESS_INTERVAL_MS)
    if (durationMs !== undefined) void this.#end.sleep(durationMs).then(() => this.#end.set())
    const faults = injectFaults(this.#session, this.plan, this.#end).then(
      (injected) => {
        this.#faults = injected
      },
      (error: unknown) => this.#fail(error),
    )
    const limit = operations ?? Infinity
    await Promise.all(clients.map((client) => this.#runClient(client, limit).catch((error) => this.#fail(error))))
    this.#end.set()
    await faults
    clearInterval(ticker)
    tick()
    this.hooks.onWorkloadEnd?.()
    const missing = Object.keys(this.#faults).filter((name) => this.#faults[name] === 0)
    if (missing.length > 0) this.#stopReason ??= `the run was too short to inject ${missing.join(', ')}`
  }

  async #runClient(client: RecordingClient, limit: number): Promise<void> {
    const { rate, clients } = this.plan
    const spacingMs = rate === undefined ? 0 : (1000 * clients) / rate
    while (!this.#end.isSet && this.#started < limit) {
      const dueAt = spacingMs === 0 ? 0 : performance.now() + spacingMs
      this.#started += 1
      await client.execute(this.#source.next())
      if (this.#started >= limit) break
      if (!client.isConnected) await this.#end.sleep(RECONNECT_PAUSE_MS)
      if (spacingMs > 0) await this.#end.sleep(Math.max(0, dueAt - performance.now()))
    }
  }
}
