/** The adapter for JavaScript libraries. */
import { stringifyThrown } from '../../../kernel/base/index.js'
import { installGuards } from '../../../kernel/guards/index.js'
import { type Json, ModelError } from '../../../kernel/index.js'
import { describeValue, ignoreRejection } from '../../../kernel/value/index.js'
import type { AdapterEvent, AdapterMessage, AdapterReply, InitEvent } from '../wire.js'
import { AdapterFailure, adapterOf, type Connection, type ImplementationAdapter } from './adapter.js'
import { watchPromises } from './promise-watch.js'
import { findReplyLoss } from './reply-loss.js'
import { type DateOffset, SeededEnvironment } from './seeded-environment.js'

type Step = (event: AdapterEvent) => AdapterReply
export type Create = (init: InitEvent) => Step

// A library may bind `crypto.getRandomValues` while it loads. It then gets the hook if it is imported after this module.
installGuards()

/**
 * Runs a synchronous JavaScript library in the checking thread. `create` starts one node, and returns the function that
 * handles its events, beginning with `init`. Both get seeded random numbers and a virtual clock, and what they write to
 * the console is shown in counterexamples. An exception is a violation.
 *
 *     inProcess(({ node, disk }) => {
 *       const counter = new Counter(node, disk)
 *       return (event) => { … return { state: counter.value } }
 *     })
 */
export function inProcess<
  State = Json,
  Message extends { readonly type: string } = AdapterMessage,
  Config = InitEvent['config'],
>(
  create: (init: InitEvent<Config>) => (event: AdapterEvent<Message>) => AdapterReply<State, NoInfer<Message>>,
): ImplementationAdapter<State, Message> {
  if (typeof create !== 'function')
    throw new ModelError('inProcess', `expected a function that starts a node, got ${describeValue(create)}`)
  const connect = () => new LocalConnection(create as unknown as Create)
  return adapterOf('inProcess', { name: 'the inProcess adapter', digest: '', reportsDraws: true, connect })
}

interface Instance {
  readonly environment: SeededEnvironment
  step?: Step
}

/** A mistake in the adapter, as opposed to an exception of the implementation. */
class ContractError extends Error {}

export class LocalConnection implements Connection {
  generation = 0
  private readonly instances = new Map<string, Instance>()

  constructor(
    private readonly create: Create,
    private readonly dateOffsetOf?: DateOffset,
  ) {}

  exchange(events: readonly string[]): string[] {
    const replies: string[] = []
    try {
      for (const text of events) replies.push(this.apply(JSON.parse(text)))
    } catch (error) {
      throw error instanceof ContractError ? new AdapterFailure(error.message, replies) : error
    }
    return replies
  }

  close(): undefined {
    this.instances.clear()
    this.generation++
  }

  private apply(event: AdapterEvent): string {
    if (event.type === 'init') {
      const init = event as InitEvent
      this.instances.set(event.node, { environment: new SeededEnvironment(init, this.dateOffsetOf?.(init)) })
    }
    const instance = this.instances.get(event.node)!
    const { environment } = instance
    const { result: reply, problem } = watchPromises(() => environment.run(event.now, () => this.call(instance, event)))
    if (environment.refused !== undefined)
      throw new ContractError(
        `calls ${environment.refused}(), whose effect would come after the step. Give the library timers and a network that the adapter controls, or run it with jsonLines`,
      )
    if (environment.misuse !== undefined) throw new ContractError(environment.misuse)
    if (problem !== undefined) throw new ContractError(`${problem}. Run async code with jsonLines`)
    return textOf(environment.complete(reply))
  }

  private call(instance: Instance, event: AdapterEvent): AdapterReply {
    try {
      instance.step ??= expectType(this.create(event as InitEvent), 'function', 'a function that handles events')
      return expectType(instance.step(event), 'object', 'a reply such as { state }')
    } catch (error) {
      if (error instanceof ContractError) throw error
      return { exception: describeException(error) }
    }
  }
}

function expectType<T>(value: T, type: 'function' | 'object', expected: string): T {
  if (value instanceof Promise) {
    ignoreRejection(value)
    throw new ContractError('returned a promise, but a step must be synchronous. Run async code with jsonLines')
  }
  if (typeof value !== type || value === null)
    throw new ContractError(`returned ${describeValue(value)}, but must return ${expected}`)
  return value
}

/** Adds the file and line that threw, without the folder, which differs between machines. */
export function describeException(error: unknown): string {
  const stack = error instanceof Error ? (error.stack ?? '') : ''
  const site = /^\s+at .*[\\/]([^\\/?:]+)(?:\?[^:]*)?(:\d+):\d+\)?$/m.exec(stack)
  return `${stringifyThrown(error)}${site === null ? '' : ` (${site[1]}${site[2]})`}`
}

function textOf(reply: AdapterReply): string {
  const loss = findReplyLoss(reply)
  if (loss !== undefined) throw new ContractError(loss)
  try {
    return JSON.stringify(reply)
  } catch (error) {
    throw new ContractError(`gave a reply that is not JSON: ${(error as Error).message}`)
  }
}
