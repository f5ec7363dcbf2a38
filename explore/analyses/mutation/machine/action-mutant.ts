/** The mutants of a machine. Each changes one action, or one step or fault of a process, in all of its instances. */
import type { AnyProtocol } from '../../../../kernel/index.js'
import type { AnyMachine } from '../../../../kernel/machine/index.js'
import {
  type ErasedStep,
  type GeneratedAction,
  generatedActionOf,
  isOutcome,
  type NamedValues,
} from '../../../../kernel/machine/internal.js'
import { withUncheckedVariable } from './guards.js'
import { siteOfInstruction, withWrappedActions, withWrappedCode } from './sites.js'
import { isDisabled } from './trial-calls.js'

/** `site` is an action such as `Prepare`, or a step or fault such as `relay.Poll`. */
export type ActionMutant = { readonly site: string } & (
  | { readonly operator: 'skip' | 'unchecked'; readonly variable: string }
  | { readonly operator: 'ignore' | 'no wait' }
  | { readonly operator: 'drop goto'; readonly label: string }
  /** `label` is that of the following step, and `gotos` are those that it has returned, with `null` for none. */
  | { readonly operator: 'swap'; readonly label: string; readonly gotos: readonly (string | null)[] }
)

export function actionMutantId(mutant: ActionMutant): string {
  const subject = 'variable' in mutant ? ` ${mutant.variable}` : 'label' in mutant ? ` ${mutant.label}` : ''
  return `${mutant.site}: ${mutant.operator}${subject}`
}

/** Says what the changed action or step does. */
export function describeActionMutant(mutant: ActionMutant): string {
  switch (mutant.operator) {
    case 'skip':
      return `does not assign ${mutant.variable}`
    case 'ignore':
      return 'assigns nothing'
    case 'unchecked':
      return `goes ahead although ${mutant.variable} forbids it`
    case 'no wait':
      return 'does not wait'
    case 'drop goto':
      return `does not go to ${mutant.label}`
    case 'swap':
      return `runs after ${mutant.label} instead of before it`
  }
}

/** Returns the site of the step at `index`, if that step and the one after it are written next to each other. */
export function siteOfPair({ process }: GeneratedAction, index: number): string | undefined {
  const [first, second] = [process.steps[index], process.steps[index + 1]]
  return first && first.scopes[0] === second?.scopes[0] ? siteOfInstruction(process.name, first) : undefined
}

const withEditedOutcomes =
  (edit: (outcome: NamedValues) => NamedValues) =>
  (code: ErasedStep): ErasedStep =>
  (state) => {
    const result = code(state)
    const editOne = (outcome: unknown): unknown => (isOutcome(outcome) ? edit(outcome) : outcome)
    return Array.isArray(result) ? result.map(editOne) : editOne(result)
  }

const without = (outcome: NamedValues, name: string): NamedValues =>
  Object.fromEntries(Object.entries(outcome).filter(([each]) => each !== name))

/** The two steps exchange their positions. The `goto` of the second stays at the end of the pair. */
function swapped(step: ErasedStep, { site, gotos }: Extract<ActionMutant, { operator: 'swap' }>): ErasedStep {
  const generated = generatedActionOf(step)
  if (generated?.index === undefined) return step
  const { index, instruction } = generated
  const moved = (place: number, goto: string | undefined): ErasedStep =>
    generated.rebuild(withEditedOutcomes((outcome) => ({ ...outcome, goto }))(instruction.code), place)
  if (siteOfPair(generated, index) === site) return moved(index + 1, gotos[0] ?? undefined)
  return siteOfPair(generated, index - 1) === site ? moved(index - 1, undefined) : step
}

function mutated(step: ErasedStep, mutant: Exclude<ActionMutant, { operator: 'swap' }>): ErasedStep {
  const edited = (edit: (outcome: NamedValues) => NamedValues): ErasedStep =>
    withWrappedCode(step, withEditedOutcomes(edit))
  switch (mutant.operator) {
    case 'skip':
      return edited((outcome) => without(outcome, mutant.variable))
    case 'ignore':
      return edited(({ goto }) => (generatedActionOf(step) === undefined ? {} : { goto }))
    case 'drop goto':
      return edited((outcome) => (outcome.goto === mutant.label ? without(outcome, 'goto') : outcome))
    case 'unchecked':
      return withUncheckedVariable(step, mutant.variable)
    case 'no wait':
      return withWrappedCode(step, (code) => (state) => {
        const result = code(state)
        return isDisabled(result) ? {} : result
      })
  }
}

/** Returns the adapter of the mutated machine. The properties of the original must be bound to it. */
export const applyActionMutant = (machine: AnyMachine, mutant: ActionMutant): AnyProtocol =>
  withWrappedActions(machine, (step, site) => {
    if (mutant.operator === 'swap') return swapped(step, mutant)
    return site === mutant.site ? mutated(step, mutant) : step
  })

/** Merges the mutants of several trials, sorted by id. Omits any that repeats another, or does not apply to its step. */
export function distinctActionMutants(mutants: readonly ActionMutant[]): ActionMutant[] {
  const byId = new Map<string, ActionMutant>()
  for (const mutant of mutants) {
    const id = actionMutantId(mutant)
    const known = byId.get(id)
    const isSwap = mutant.operator === 'swap' && known?.operator === 'swap'
    byId.set(id, isSwap ? { ...mutant, gotos: [...new Set([...known.gotos, ...mutant.gotos])] } : mutant)
  }
  const all = [...byId.keys()].sort().map((id) => byId.get(id)!)
  const countAt = (site: string, operator: ActionMutant['operator']): number =>
    all.filter((each) => each.site === site && each.operator === operator).length
  const doesSomething = (site: string): boolean => countAt(site, 'skip') + countAt(site, 'no wait') > 0
  return all.filter((mutant) => {
    const { site } = mutant
    // With a single assignment, it equals `skip`.
    if (mutant.operator === 'ignore') return countAt(site, 'skip') > 1
    // A step that also assigns would go on without the values that later steps need.
    if (mutant.operator === 'no wait') return countAt(site, 'skip') === 0
    if (mutant.operator !== 'swap') return true
    // Two steps have an order only if the one always follows the other, and the pair always ends with the same `goto`.
    const process = site.slice(0, site.indexOf('.') + 1)
    const isEntered = all.some(
      (each) => each.operator === 'drop goto' && each.label === mutant.label && each.site.startsWith(process),
    )
    const isSequence = countAt(site, 'drop goto') === 0 && !isEntered && mutant.gotos.length === 1
    return isSequence && doesSomething(site) && doesSomething(site.replace(/[^.]+$/, () => mutant.label))
  })
}
