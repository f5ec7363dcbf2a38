/** The distinct calls of actions in the direct runs of a machine. */
import { declarationOf, findKeyInCall } from '../../kernel/guards/index.js'
import type { AnyProtocol, Json } from '../../kernel/index.js'
import { type MachineState, MachineSystem } from '../../kernel/machine/index.js'
import { CopiedActions, type DrawnOutcome, randomPicker } from '../../kernel/machine-adapter/internal.js'
import type { CalledCode, CallLog } from './direct-model.js'

export function describeAction({ machine, actions }: MachineSystem, action: number): CalledCode {
  const { action: name, origin } = actions[action]!
  const call = declarationOf(machine)?.location
  return { name, location: origin?.locate() ?? findKeyInCall(call, 'actions', name) ?? call }
}

/** Every step may call each action, so the log of a machine with many is cut off. */
const CALLS_MAX = 20_000

export class MachineCalls implements CallLog {
  readonly keys: (readonly number[])[] = []
  readonly #calls: { readonly action: number; readonly state: MachineState; readonly seed: number }[] = []
  readonly #known = new Set<string>()

  constructor(private readonly system: MachineSystem) {}

  /**
   * `draw` is the outcome that `randomPicker(seed)` selects, if the action chooses. Each combination of choices is a call
   * of its own, so that they too can be reordered.
   */
  add(action: number, state: MachineState, seed: number, draw: DrawnOutcome | undefined): void {
    const key = [action, ...(draw?.picks.map(({ index }) => index) ?? []), ...state]
    if (this.keys.length === CALLS_MAX || this.#known.has(key.join())) return
    this.#known.add(key.join())
    this.keys.push(key)
    this.#calls.push({ action, state, seed })
  }

  describe(call: number): CalledCode {
    return describeAction(this.system, this.#calls[call]!.action)
  }

  callerOf({ definition }: AnyProtocol): (call: number) => Json {
    const { configName, config } = this.system
    const actions = new CopiedActions(
      this.system,
      new MachineSystem(definition.machine!, { config: configName ?? config }),
    )
    return (call) => {
      const { action, state, seed } = this.#calls[call]!
      return actions.successorsBy(action, state, randomPicker(seed))
    }
  }
}
