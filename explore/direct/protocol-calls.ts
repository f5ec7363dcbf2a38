/** The distinct calls of handlers and observers in the direct runs of a protocol. */
import { type AnyProtocol, type Json, System, type SystemOptions, toJson } from '../../kernel/index.js'
import { isStoppedObserver, locateHandler } from '../../kernel/internal.js'
import { entryOf, type Handler, STIMULUS, stimulusKind, stimulusOperand } from '../../kernel/system/index.js'
import type { CalledCode, CallLog } from './direct-model.js'

interface ProtocolCall {
  readonly name: string
  make(copy: System['cluster']): unknown
}

export class ProtocolCalls implements CallLog {
  readonly keys: (readonly number[])[] = []
  readonly #calls: ProtocolCall[] = []
  readonly #known = new Set<string>()

  /** `options` are those from which the system was made. */
  constructor(
    private readonly system: System,
    private readonly options: SystemOptions,
  ) {}

  /** `observed` is the combined state of the observers before the reaction, and `now` the reading of the node's clock. */
  add(reaction: number, observed: number, now: number): void {
    const { reactions, locals, observers, cluster } = this.system
    const { before, stimulus } = reactions.reaction(reaction)
    const node = locals.nodeOf(before)
    const entry = entryOf(reactions, stimulus)
    const inputs = this.#inputsOf(stimulus)
    if (inputs !== undefined)
      this.#addOnce([0, node, stimulus, before, now], {
        name: `${cluster.nodes[node]!.role}.${entry}`,
        make: ({ nodes, clock }) => {
          const { definition, context } = nodes[node]!
          const state = locals.stateOf(before)
          const handler = handlerOf(definition, entry)
          clock?.reader.show(now)
          return handler && Reflect.apply(handler, undefined, [state, ...inputs, context])
        },
      })
    for (const [index, name] of observers.names.entries()) {
      const state = observers.valueOf(observed, index)
      if (isStoppedObserver(state)) continue
      this.#addOnce([1 + index, node, stimulus, reaction, observers.partOf(observed, index)], {
        name: `observers.${name}`,
        make: ({ protocol }) => {
          const { observe } = (protocol.definition.observers as Record<string, { readonly observe: Handler }>)[name]!
          return observe(state as never, observers.observationOf(reaction) as never)
        },
      })
    }
  }

  describe(call: number): CalledCode {
    const [{ name }, { protocol }] = [this.#calls[call]!, this.system.cluster]
    return { name, location: locateHandler(protocol, `${protocol.name}: ${name}`) }
  }

  callerOf(copy: AnyProtocol): (call: number) => Json {
    // This calls every `init`, which precedes the handlers in any run.
    const { cluster } = new System(copy, this.options)
    return (call) => toJson(this.#calls[call]!.make(cluster) ?? null)
  }

  #addOnce(key: readonly number[], call: ProtocolCall): void {
    if (this.#known.has(key.join())) return
    this.#known.add(key.join())
    this.keys.push(key)
    this.#calls.push(call)
  }

  /** The arguments between the state and the context, or `undefined` if the stimulus has no handler. */
  #inputsOf(stimulus: number): readonly unknown[] | undefined {
    const { messages, cluster, reactions } = this.system
    const operand = stimulusOperand(stimulus)
    switch (stimulusKind(stimulus)) {
      case STIMULUS.receive:
        return [messages.receivedForm(operand)]
      case STIMULUS.timeout: {
        const timer = cluster.timers.of(operand)
        return typeof timer === 'string' ? [] : [timer]
      }
      case STIMULUS.invoke:
        return [reactions.operations[operand]!.invocation]
      case STIMULUS.restart:
        return []
      default:
        return undefined
    }
  }
}

/** `entry` is `recover`, or a table and a name in it, as in `receive.vote`. */
function handlerOf(role: System['cluster']['nodes'][number]['definition'], entry: string): Handler | undefined {
  if (entry === 'recover') return role.recover
  const dot = entry.indexOf('.')
  return role[entry.slice(0, dot) as 'receive' | 'timeout' | 'invoke']?.[entry.slice(dot + 1)]
}
