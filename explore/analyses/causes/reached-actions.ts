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
import { calleeNameOf, closest, keyName, type SyntaxNode } from '../../../kernel/user-code/source/index.js'
import type { Site } from './instrument.js'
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

/** Whether a node is the list of a suite's properties, or a machine's constraint or symmetry. No action runs their code. */
function isJudgingCode(node: SyntaxNode): boolean {
  const { role, parent } = node
  if (role === 'CallExpression.arguments')
    return calleeNameOf(parent) === 'machineSuite' && parent.arguments![0] !== node
  const isOption = role === 'ObjectExpression.properties' && calleeNameOf(parent.parent) === 'machine'
  return isOption && ['constraint', 'symmetric'].includes(keyName(node) ?? '')
}

/** Whether a site is in a function that the top level of its file passes to a call, as in `NODES.map((node) => …)`. */
const isInTopLevelCallback = ({ owner, node }: Site): boolean =>
  owner === undefined ? node.role === 'CallExpression.arguments' : isInTopLevelCallback(owner)

/** The copy in one configuration. */
interface CopiedSystem {
  /** By label. */
  readonly steps: ReadonlyMap<string, ErasedStep>
  readonly view: MirroredView
}

export class ReachedActions implements CodeRecorder, ActionListener {
  readonly model: string
  readonly #isReached: Uint8Array
  /** The sites that an action may still reach for the first time. */
  readonly #unreached: Set<number>
  /** By configuration. */
  readonly #systems = new WeakMap<object, CopiedSystem>()
  /** False once the copy has behaved differently, or a call could not be repeated. */
  #isFaithful = true

  constructor(
    readonly copy: AnyMachine,
    readonly probes: Probes,
    /** Where the values that the copy computes get their ids. Those of the search are `shared` only to resume an old checkpoint. */
    private readonly tables: 'own' | 'shared' = 'own',
    /** The sites that ran while the model was loaded. */
    loaded: ReadonlySet<number> = new Set(),
  ) {
    this.model = copy.name
    this.#isReached = new Uint8Array(probes.sites.length)
    // Such a callback has run in every model that imports its file, so no report depends on whether an action reaches it too.
    const isAwaited = (site: Site, id: number): boolean =>
      !isJudgingCode(closest(site.node, isJudgingCode)) && !(loaded.has(id) && isInTopLevelCallback(site))
    this.#unreached = new Set(probes.sites.flatMap((site, id) => (isAwaited(site, id) ? id : [])))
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
    // A further call could add nothing. Shared tables need the ids that it would take, though.
    if (this.#unreached.size === 0 && this.#isReached.length > 0 && this.tables === 'own') return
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
      if (this.#isReached[id] === 0) this.#unreached.delete(id)
      this.#isReached[id] = 1
    },
    compareIdentity: () => {
      this.#isFaithful = false
    },
    pass: (_, value) => value,
  }
}
