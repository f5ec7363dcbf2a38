/**
 * Finds the code that the actions of a machine reach, by repeating each of their calls in an instrumented copy. Results are
 * memoised across jobs, so it listens from its first job on, and reports all that the thread has reached so far.
 */
import { type AnyMachine, MachineSystem } from '../../../kernel/machine/index.js'
import {
  type ActionInstance,
  type ActionListener,
  actionCalls,
  actionInstancesOf,
  type ErasedStep,
  type Repeat,
} from '../../../kernel/machine-adapter/internal.js'
import type { CodeRecorder, ProbeListener, Probes } from './probes.js'

type Variable = MachineSystem['layout']['variables'][number]

/** An action may give a variable's value as a function of the key, which runs only when the next state is built. */
function callForEachKey({ keys, sets }: Variable, value: unknown): void {
  if (typeof value === 'function') for (const key of sets?.keys ?? keys) value(key)
}

const withKeyFunctions =
  (step: ErasedStep, variables: readonly Variable[]): ErasedStep =>
  (current) => {
    const result = step(current)
    for (const next of [result || []].flat() as Readonly<Record<string, unknown>>[])
      for (const variable of variables) callForEachKey(variable, next[variable.name])
    return result
  }

export class ReachedActions implements CodeRecorder, ActionListener {
  readonly model: string
  readonly #isReached: Uint8Array
  /** By configuration and label. */
  readonly #steps = new WeakMap<object, ReadonlyMap<string, ErasedStep>>()
  /** False once the copy has behaved differently, or a call could not be repeated. */
  #isFaithful = true

  constructor(
    readonly copy: AnyMachine,
    readonly probes: Probes,
  ) {
    this.model = copy.name
    this.#isReached = new Uint8Array(probes.sites.length)
  }

  start(): void {
    actionCalls.listener = this
  }

  stop(): number[] | null {
    return this.#isFaithful ? [...this.#isReached.keys()].filter((id) => this.#isReached[id] === 1) : null
  }

  onCall(
    { label }: ActionInstance,
    config: object,
    variables: object,
    isEnabled: boolean,
    repeat: Repeat | undefined,
  ): void {
    this.#isFaithful &&= repeat !== undefined
    if (!this.#isFaithful) return
    try {
      const step = (current: never): unknown => this.#stepsIn(config).get(label)!(current)
      let hasResult = false
      repeat!(() => {
        hasResult = this.probes.during(this.#listener, () => step(variables as never)) !== false || hasResult
      })
      this.#isFaithful &&= hasResult || !isEnabled
    } catch {
      this.#isFaithful = false
    }
  }

  /** Also runs `init`, whose helpers the actions may share. */
  #stepsIn(config: object): ReadonlyMap<string, ErasedStep> {
    const known = this.#steps.get(config)
    if (known !== undefined) return known
    const system = new MachineSystem(this.copy, { config })
    // The initial value of a function is itself a function, which runs only when the states are built.
    system.initialWrites(`${this.model}: init`)
    const steps = new Map(
      actionInstancesOf(this.copy, config).map(({ label, step }) => [
        label,
        withKeyFunctions(step, system.layout.variables),
      ]),
    )
    this.#steps.set(config, steps)
    return steps
  }

  readonly #listener: ProbeListener = {
    reach: (_, id) => {
      this.#isReached[id] = 1
    },
    compareIdentity: () => {
      this.#isFaithful = false
    },
    pass: (_, value) => value,
  }
}
