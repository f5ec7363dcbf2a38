/**
 * Translates sequential processes to what one would write by hand, as PlusCal does: variables for the position and for each local,
 * and an action for each step. All that a process remembers is therefore in the state, and searches need not know of processes.
 */
import { describeValue } from '../../base/describe.js'
import { ModelError } from '../../base/errors.js'
import { canonicalText, toJson } from '../../base/json.js'
import { anyValue, each, oneOf, range, type Variables } from '../domains.js'
import type {
  ActionOrigin,
  ErasedAction,
  ErasedMachine,
  ProcessTranslation,
  UnfinishedProcess,
} from '../erased-machine.js'
import { BLOCK_VARIABLE, LABEL_VARIABLE } from './position.js'
import { type DeclaredMachine, FlatProcess, type Instruction, type NamedValues } from './process.js'
import { ProcessActions } from './step-action.js'
import { checkWrittenGotos } from './written-gotos.js'

type ListProcesses = (config: never) => unknown

/** Steps read or return these beside the variables and locals. */
const RESERVED = [LABEL_VARIABLE, 'self', 'goto', 'config']

/** Every command lists the initial states before its first step. More than this many would exhaust the memory without a message. */
const INITIAL_LOCALS_MAX = 2 ** 20

export function withProcesses(
  machine: DeclaredMachine,
  plain: ErasedMachine,
  listProcesses: ListProcesses,
): ErasedMachine {
  const { name } = machine
  const flatten = (config: never): FlatProcess[] => {
    const given = listProcesses(config)
    if (typeof given === 'object' && given !== null && !Array.isArray(given))
      return Object.entries(given).map(([process, definition]) => new FlatProcess(machine, process, definition))
    throw new ModelError(`${name}: processes`, `expected sequences by name, got ${describeValue(given)}`)
  }
  const translate = (config: never): Translation =>
    new Translation(name, flatten(config), plain.variables(config), plain.init)
  const checked = new WeakMap<object, Translation>()
  const translation = (config: never): Translation =>
    checked.getOrInsertComputed(config, () => {
      const translated = translate(config)
      translated.checkNames()
      checkWrittenGotos(translated.processes, () => (Object.values(plain.configs) as never[]).flatMap(flatten))
      return translated
    })
  return {
    ...plain,
    translation,
    variables: (config) => translation(config).variables(),
    init: (config) => translation(config).initialValues([plain.init(config)].flat()),
    // As with plain actions, each system gets functions of its own, so none sees what another has left in their closures.
    actions: (config) => translate(config).actions(plain.actions(config)),
  }
}

/** An id may be a pair or a record, which compares by content. */
const textOfId = (id: unknown): string => canonicalText(toJson(id))

/** `at`, the locals and the faults are all indexed by id alone, so two sequences of one node need pairs. */
const sharedIdAdvice = ({ name, hasParameter }: FlatProcess): string =>
  hasParameter
    ? `; to run both for each id, make these pairs, as in for: ids.map((id) => ['${name}', id] as const), and read the id as self[1]`
    : '; a sequence without `for` has its name as its id, so rename it'

class Translation implements ProcessTranslation {
  readonly locals: readonly string[]
  readonly labels: readonly string[]
  #members: readonly ProcessActions[] | undefined

  constructor(
    private readonly machine: string,
    readonly processes: readonly FlatProcess[],
    private readonly shared: Variables,
    readonly init: ErasedMachine['init'],
  ) {
    this.locals = [...new Set(processes.flatMap(({ locals }) => locals))]
    this.labels = [...new Set([...processes.flatMap(({ labels }) => labels), 'done'])]
  }

  checkNames(): void {
    const reserved = RESERVED.find((name) => Object.hasOwn(this.shared, name))
    if (reserved !== undefined)
      throw new ModelError(
        `${this.machine}: variable ${reserved}`,
        'expected another name, since processes use this one',
      )
    const owners = new Map<string, string>()
    for (const process of this.processes) {
      for (const local of process.locals)
        if (RESERVED.includes(local) || Object.hasOwn(this.shared, local)) {
          const user = RESERVED.includes(local) ? 'processes use it' : 'a variable has it'
          throw process.error(['locals', local], `expected another name for the local ${local}, since ${user}`)
        }
      for (const id of process.ids.map(textOfId)) {
        if (owners.has(id))
          throw process.error(
            ['for'],
            `expected a different id for each process, got ${id}, which ${owners.get(id)} has already${owners.get(id) === process.name ? '' : sharedIdAdvice(process)}`,
          )
        owners.set(id, process.name)
      }
      // Fairness for that process would also cover the fault.
      for (const { action, keys } of process.faults)
        if (this.processes.some(({ name }) => name === action))
          throw process.error(keys, `expected another name for the fault ${action}, since a process has it`)
    }
  }

  variables(): Variables {
    const idsWhere = (test: (process: FlatProcess) => boolean): unknown[] =>
      this.processes.filter(test).flatMap(({ ids }) => ids)
    const offsets = this.processes.flatMap(({ positions }) => positions.map(({ offset }) => offset))
    const locals = this.locals.map((name) => [
      name,
      each(
        idsWhere(({ locals }) => locals.includes(name)),
        anyValue(),
      ),
    ])
    return {
      ...this.shared,
      [LABEL_VARIABLE]: each(
        idsWhere(() => true),
        oneOf(...this.labels),
      ),
      [BLOCK_VARIABLE]: each(
        idsWhere(({ hasBlocks }) => hasBlocks),
        oneOf(...range(0, Math.max(0, ...offsets))),
      ),
      ...Object.fromEntries(locals),
    }
  }

  /** Combines each result of `init` with each combination of the processes' initial locals. */
  initialValues(starts: readonly unknown[]): unknown[] {
    const optionsById = this.processes.flatMap((process) =>
      process.ids.map((id) =>
        process.initialLocalsOf(id).map((locals) => {
          process.checkValues(locals)
          return [textOfId(id), { ...locals, [LABEL_VARIABLE]: process.positions[0]!.label }] as const
        }),
      ),
    )
    const count = optionsById.reduce((product, { length }) => product * length, 1)
    if (count > INITIAL_LOCALS_MAX)
      throw new ModelError(
        `${this.machine}: processes`,
        `expected at most ${INITIAL_LOCALS_MAX} combinations of initial locals, got ${count}; give each local one initial value, and let a first step draw it with choose`,
      )
    let combinations: (readonly [id: string, values: NamedValues])[][] = [[]]
    for (const options of optionsById)
      combinations = combinations.flatMap((earlier) => options.map((option) => [...earlier, option]))
    const names = [LABEL_VARIABLE, ...this.locals]
    const added = combinations.map((entries) => {
      const values = new Map(entries)
      return Object.fromEntries(names.map((name) => [name, (id: unknown) => values.get(textOfId(id))![name]]))
    })
    return starts.flatMap((start) => {
      // The machine explains what is wrong with it.
      if (typeof start !== 'object' || start === null) return [start]
      const taken = names.find((name) => Object.hasOwn(start, name))
      if (taken !== undefined)
        throw new ModelError(`${this.machine}: init`, `expected no value of ${taken}, which belongs to the processes`)
      return added.map((values) => ({ ...start, ...values, [BLOCK_VARIABLE]: 0 }))
    })
  }

  actions(plain: Readonly<Record<string, ErasedAction>>): Record<string, ErasedAction> {
    const steps = new Map<string, ErasedAction>()
    /** Processes of several kinds may have a fault of the same name, which is one action over all their ids. */
    const faults = new Map<string, Map<unknown, ErasedAction>>()
    for (const process of this.processes) {
      const byId = new Map(process.ids.map((id) => [id, this.#actionsOf(process, id)]))
      for (const [index, { action }] of process.steps.entries()) {
        const body = (id: unknown): ErasedAction => byId.get(id)!.step(index)
        steps.set(action, process.hasParameter ? { values: process.ids, body } : body(process.name))
      }
      for (const fault of process.faults) {
        const instances = faults.getOrInsertComputed(fault.action, () => new Map<unknown, ErasedAction>())
        for (const [id, actions] of byId) instances.set(id, actions.fault(fault))
      }
    }
    for (const [name, instances] of faults)
      steps.set(name, { values: [...instances.keys()], body: (id) => instances.get(id)! })
    const groups = this.processes.flatMap((process) => process.steps.flatMap((step) => step.groups))
    const taken = Object.keys(plain).find((name) => steps.has(name) || groups.includes(name))
    if (taken !== undefined)
      throw new ModelError(
        `${this.machine}: ${taken}`,
        'expected another name for this action, since a process, a step or a fault has it',
      )
    return { ...plain, ...Object.fromEntries(steps) }
  }

  get allowedWaits(): ProcessTranslation['allowedWaits'] {
    return this.processes.flatMap(({ ids, allowedWaits }) => (ids.length === 0 ? [] : allowedWaits))
  }

  unfinishedIn(variables: never): UnfinishedProcess[] {
    this.#members ??= this.processes.flatMap((process) => process.ids.map((id) => this.#actionsOf(process, id)))
    return this.#members.flatMap((member) => member.unfinishedIn(variables) ?? [])
  }

  #actionsOf(process: FlatProcess, id: unknown): ProcessActions {
    return new ProcessActions(process, id, { processes: this.processes, shared: Object.keys(this.shared) })
  }

  originOf(action: string, parameters: readonly unknown[]): ActionOrigin | undefined {
    const isNamed = (instruction: Instruction): boolean => instruction.action === action
    for (const process of this.processes) {
      const isOwn = (): boolean => process.ids.map(textOfId).includes(textOfId(parameters[0]))
      const found = process.steps.find(isNamed) ?? process.faults.find((fault) => isNamed(fault) && isOwn())
      if (found !== undefined)
        return { groups: found.groups, code: found.code, locate: () => process.locate(found.keys) }
    }
    return undefined
  }
}
