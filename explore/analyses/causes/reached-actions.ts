/**
 * Finds the code that the actions of a machine reach, by repeating each of their calls in an instrumented copy. Results are
 * memoised across jobs, so it listens from its first job on, and reports all that the thread has reached so far.
 */
import { type AnyMachine, MachineSystem } from '../../../kernel/machine/index.js'
import { MirroredView } from '../../../kernel/machine/internal.js'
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

/** The copy in one configuration. */
interface CopiedSystem {
  /** By label. */
  readonly steps: ReadonlyMap<string, ErasedStep>
  readonly view: MirroredView
}

export class ReachedActions implements CodeRecorder, ActionListener {
  readonly model: string
  readonly #isReached: Uint8Array
  /** By configuration. */
  readonly #systems = new WeakMap<object, CopiedSystem>()
  /** False once the copy has behaved differently, or a call could not be repeated. */
  #isFaithful = true

  constructor(
    readonly copy: AnyMachine,
    readonly probes: Probes,
    /** Where the values that the copy computes get their ids. Those of the search are `shared` only to resume an old checkpoint. */
    private readonly tables: 'own' | 'shared' = 'own',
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
      const { steps, view } = this.probes.during(this.#listener, () => this.#systemIn(config))
      const step = (): unknown => steps.get(label)!((this.tables === 'own' ? view.variables : variables) as never)
      let hasResult = false
      view.mirror(variables)
      repeat!(() => {
        hasResult = this.probes.during(this.#listener, step) !== false || hasResult
      })
      this.#isFaithful &&= hasResult || !isEnabled
    } catch {
      this.#isFaithful = false
    }
  }

  /** Also runs `init`, whose helpers the actions may share. */
  #systemIn(config: object): CopiedSystem {
    const known = this.#systems.get(config)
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
    return this.#systems.getOrInsert(config, { steps, view: new MirroredView(system.layout, config) })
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
