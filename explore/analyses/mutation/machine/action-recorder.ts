/**
 * Derives mutants from the calls of a machine's actions. A mutant is listed only once it would have changed the result of a call.
 *
 * Results are memoised on the fields that a call reads, so the recorder reads every field that its own answer depends on. It does
 * so in every call, even for a mutant that it knows, because a call that reads other fields in an equal state counts as impure.
 */
import { is } from 'immutable'
import type { AnyProtocol } from '../../../../kernel/index.js'
import type { AnyMachine } from '../../../../kernel/machine/index.js'
import {
  type ErasedStep,
  type GeneratedAction,
  generatedActionOf,
  type NamedValues,
  type VariablesView,
  viewBehind,
} from '../../../../kernel/machine/internal.js'
import { type ActionMutant, actionMutantId, siteOfPair } from './action-mutant.js'
import { enablingWrites } from './guards.js'
import { sitesOf, withWrappedActions } from './sites.js'
import { changesVariable, isDisabled, outcomesOf } from './trial-calls.js'

export class ActionRecorder {
  /** Behaves like the original. */
  readonly protocol: AnyProtocol
  calls = 0
  readonly #mutants = new Map<string, ActionMutant>()
  readonly #taken = new Set<string>()
  /** By the site of a step: the label of the following step, and the `goto` values that that one has returned. */
  readonly #pairs = new Map<string, { readonly label: string; readonly gotos: Set<string | null> }>()

  constructor(private readonly machine: AnyMachine) {
    this.protocol = withWrappedActions(machine, (step, site) => {
      const generated = generatedActionOf(step)
      return generated === undefined ? this.#recordAction(step, site) : this.#recordStep(step, generated, site)
    })
  }

  /** The actions and steps that were never enabled. */
  get uncalled(): string[] {
    return [...sitesOf(this.machine)].flatMap(([site, step]) => (this.#taken.has(site) || isFault(step) ? [] : site))
  }

  mutants(): ActionMutant[] {
    const swaps = [...this.#pairs].map(
      ([site, { label, gotos }]): ActionMutant => ({ site, operator: 'swap', label, gotos: [...gotos] }),
    )
    return [...this.#mutants.values(), ...swaps]
  }

  /** A machine has no crashes but its own actions. */
  volatileMutants(): ActionMutant[] {
    return []
  }

  #add(mutant: ActionMutant): void {
    this.#mutants.set(actionMutantId(mutant), mutant)
  }

  #call(call: () => unknown, onDisabled: () => void): unknown {
    // A choice without options disables the action by throwing.
    let result: unknown = false
    this.calls++
    try {
      result = call()
      return result
    } finally {
      if (isDisabled(result)) onDisabled()
    }
  }

  #recordAction(action: ErasedStep, site: string): ErasedStep {
    return (variables: object) => {
      const view = viewBehind(variables)
      const result = this.#call(
        () => action(variables as never),
        () => this.#noteGuard(action, site, view),
      )
      this.#noteAssignments(site, outcomesOf(result), (name, value) => changesVariable(view, name, value))
      return result
    }
  }

  #recordStep(action: ErasedStep, generated: GeneratedAction, site: string): ErasedStep {
    const { instruction, index } = generated
    let view: VariablesView
    const recorded = generated.rebuild((state: NamedValues) => {
      // A fault describes the environment, so only its `goto` is mutated.
      const noteGuard = index === undefined ? () => {} : () => this.#noteGuard(action, site, view)
      if (index !== undefined) this.#notePair(generated, index, [])
      const result = this.#call(() => instruction.code(state as never), noteGuard)
      const outcomes = outcomesOf(result)
      for (const { goto } of outcomes) this.#noteGoto(generated, site, goto)
      if (index === undefined) return result
      if (isDisabled(result)) this.#add({ site, operator: 'no wait' })
      this.#notePair(generated, index - 1, outcomes)
      this.#noteAssignments(site, outcomes, (name, value, { goto }) => {
        if (!generated.process.locals.includes(name)) return changesVariable(view, name, value)
        const otherwise = goto === 'start' ? generated.process.initialLocalsOf(generated.self) : [state]
        return otherwise.some((locals) => !is(locals[name], value))
      })
      return result
    })
    return (variables: object) => {
      view = viewBehind(variables)
      return recorded(variables as never)
    }
  }

  #noteGuard(action: ErasedStep, site: string, view: VariablesView): void {
    for (const { variable } of enablingWrites(action, view)) this.#add({ site, operator: 'unchecked', variable })
  }

  #noteAssignments(
    site: string,
    outcomes: readonly NamedValues[],
    isChange: (name: string, value: unknown, outcome: NamedValues) => boolean,
  ): void {
    const changed = new Set<string>()
    for (const outcome of outcomes)
      for (const [name, value] of Object.entries(outcome))
        if (!changed.has(name) && isChange(name, value, outcome)) changed.add(name)
    if (outcomes.length > 0) this.#taken.add(site)
    if (changed.size > 0) this.#add({ site, operator: 'ignore' })
    for (const variable of changed) this.#add({ site, operator: 'skip', variable })
  }

  #noteGoto({ process, instruction, index }: GeneratedAction, site: string, goto: unknown): void {
    const following = index === undefined ? 0 : index + 1
    if (typeof goto === 'string' && process.targetOf(instruction, goto) !== following)
      this.#add({ site, operator: 'drop goto', label: goto })
  }

  /** Notes that a process has reached the pair of steps at `index`. `outcomes` are those of the second step. */
  #notePair(generated: GeneratedAction, index: number, outcomes: readonly NamedValues[]): void {
    const site = siteOfPair(generated, index)
    if (site === undefined) return
    const label = generated.process.steps[index + 1]!.keys.at(-1)!
    const { gotos } = this.#pairs.getOrInsertComputed(site, () => ({ label, gotos: new Set<string | null>() }))
    for (const { goto } of outcomes) gotos.add((goto as string | undefined) ?? null)
  }
}

function isFault(step: ErasedStep): boolean {
  const generated = generatedActionOf(step)
  return generated !== undefined && generated.index === undefined
}
