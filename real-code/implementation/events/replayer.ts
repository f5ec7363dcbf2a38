/** Brings a node of one connection to the end of a history, and compares every replayed reply with the recorded one. */
import { stepsUpTo } from '../../shared/index.js'
import { AdapterFailure, type Connection, type Driver, InstancesLost } from '../adapters/adapter.js'
import { type AdapterReply, labelOfAction } from '../wire.js'
import { type EventStep, eventText, type NodeLife } from './event-tree.js'
import { differenceOf, InvalidReply, parseReply } from './reply.js'
import { TextCache } from './text-cache.js'

/** A fault of an adapter, worded for the user. */
export class AdapterError extends Error {
  constructor(
    message: string,
    /** Whether the check must end, even if this error occurs in a step that a search may skip. */
    readonly isFatal = false,
  ) {
    super(message)
  }
}

/** An event that is about to be applied, or has been. */
export type PendingStep = Pick<EventStep, 'parent' | 'input' | 'life'>

/** Shared between all steps with the same text, so user code must not get hold of it. */
export interface Response {
  readonly text: string
  readonly reply: AdapterReply
  readonly actions: readonly string[]
  /** The JSON text of the disk, if the step wrote it. */
  readonly disk: string | undefined
}

/** Every reply is kept, and a message that grows exponentially would stall the check. */
const REPLY_LENGTH_MAX = 2 ** 20
const STDERR_LINES_MAX = 12
const NONDETERMINISM_CAUSES =
  'Look for real time, unseeded random numbers, the iteration order of a hash table, threads, and state that survives init'

export class Replayer {
  private connection: Connection | undefined
  private generation = 0
  /** The last step that each node of the connection has taken. */
  private readonly positions = new Map<string, EventStep>()
  /** Most new histories end in a reply that others have given. */
  private readonly responses = new TextCache<Response>()

  constructor(private readonly driver: Driver) {}

  /** Applies an event. The caller then reports the resulting step to `arrive`. Throws `AdapterError`. */
  apply(step: PendingStep): Response {
    const text = this.run(this.missingSteps(step.parent), step)
    if (text.length > REPLY_LENGTH_MAX)
      throw this.errorAt(
        step,
        'gave a reply of over 1 MB; look for a state or a message that grows without bound',
        true,
      )
    const response = this.checked(step, () => this.responseOf(text))
    const { cluster } = step.life
    const stray = response.reply.sent?.find(({ to }) => !cluster.has(to))
    if (stray !== undefined)
      throw this.errorAt(
        step,
        `sent ${stray.message.type} to the unknown node '${stray.to}'; the nodes are ${[...cluster].join(', ')}`,
      )
    return response
  }

  /** Throws `InvalidReply`. */
  responseOf(text: string): Response {
    const known = this.responses.get(text)
    if (known !== undefined) return known
    const reply = parseReply(text)
    const isWritten = reply.disk !== undefined && reply.exception === undefined
    const actions = (reply.actions ?? []).map(labelOfAction)
    return this.responses.set(text, { text, reply, actions, disk: isWritten ? JSON.stringify(reply.disk) : undefined })
  }

  arrive(step: EventStep): void {
    this.positions.set(step.life.node, step)
  }

  /** Replays a whole history, from its `init`. Throws `AdapterError`. */
  verify(last: EventStep): void {
    this.connect()
    this.run(stepsUpTo(last), undefined)
    this.arrive(last)
  }

  /** Ends the connection, to learn its standard error. `problem` continues a sentence whose subject is the adapter. */
  errorAt({ parent, input, life }: PendingStep, problem: string, isFatal = false): AdapterError {
    const lines = this.connection?.close()?.trimEnd().split(/\r?\n/).slice(-STDERR_LINES_MAX)
    const stderr =
      lines === undefined
        ? ''
        : lines.join('') === ''
          ? '\nIts standard error is empty.'
          : `\nIts standard error ends with:${lines.map((line) => `\n  | ${line}`).join('')}`
    return new AdapterError(`${placeOf(parent, input, life)}: ${this.driver.name} ${problem}${stderr}`, isFatal)
  }

  private connect(): Connection {
    this.connection ??= this.driver.connect()
    if (this.generation !== this.connection.generation) this.positions.clear()
    this.generation = this.connection.generation
    return this.connection
  }

  /** Lists the steps from the node's position to `last`, or from its `init` if it is on another branch. */
  private missingSteps(last: EventStep | undefined): EventStep[] {
    this.connect()
    const position = last && this.positions.get(last.life.node)
    const missing: EventStep[] = []
    for (let step = last; step !== undefined && (step.original ?? step) !== position; step = step.parent)
      missing.push(step)
    return missing.reverse()
  }

  /** Returns the last reply. */
  private run(recorded: readonly EventStep[], next: PendingStep | undefined): string {
    const steps: readonly PendingStep[] = next === undefined ? recorded : [...recorded, next]
    this.positions.delete(steps[0]!.life.node)
    try {
      const replies = this.connection!.exchange(steps.map(({ input }) => input))
      this.compare(recorded, replies)
      return replies.at(-1)!
    } catch (error) {
      if (error instanceof InstancesLost) {
        this.connect()
        return this.run(stepsUpTo(next === undefined ? recorded.at(-1) : next.parent), next)
      }
      if (!(error instanceof AdapterFailure)) throw error
      const { replies, message, isTimeout } = error
      // An earlier line may be the cause.
      this.compare(recorded, replies)
      const index = Math.min(replies.length, steps.length - 1)
      if (index < replies.length) this.checked(steps[index]!, () => parseReply(replies[index]!))
      throw this.errorAt(steps[index]!, message, isTimeout || index < recorded.length)
    }
  }

  private compare(recorded: readonly EventStep[], replies: readonly string[]): void {
    for (let i = 0; i < recorded.length && i < replies.length; i++) {
      const step = recorded[i]!
      if (step.outputText === replies[i]) continue
      const difference = this.checked(step, () => differenceOf(step.outputText, replies[i]!), true)
      if (difference === undefined) continue
      const { field, first, second } = difference
      const problem = `is not deterministic: after the same events, its ${field} was\n  ${first}\nand in a replay\n  ${second}`
      const advice = [NONDETERMINISM_CAUSES, this.driver.nondeterminismAdvice ?? []].flat().join('.\n')
      throw this.errorAt(step, `${problem}\n${advice}`, true)
    }
  }

  private checked<T>(step: PendingStep, read: () => T, isFatal = false): T {
    try {
      return read()
    } catch (error) {
      throw error instanceof InvalidReply ? this.errorAt(step, error.message, isFatal) : error
    }
  }
}

const placeOf = (parent: EventStep | undefined, input: string, life: NodeLife): string =>
  `${life.node}, at its event ${stepsUpTo(parent).length + 1} (${eventText(input, life)})`
