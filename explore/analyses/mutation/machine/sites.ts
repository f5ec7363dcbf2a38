/** The places in a machine's source that have mutants: its plain actions, and the steps and faults of its processes. */
import type { SourceLocation } from '../../../../kernel/guards/index.js'
import type { AnyProtocol } from '../../../../kernel/index.js'
import type { AnyMachine } from '../../../../kernel/machine/index.js'
import {
  type ErasedAction,
  type ErasedStep,
  generatedActionOf,
  type Instruction,
  locateEntry,
  wrapActions,
} from '../../../../kernel/machine/internal.js'
import { protocolOf } from '../../../../kernel/machine-adapter/internal.js'

/** A step is named by its process and its labels. The groups of a block share that name, as they usually share their code. */
export const siteOfInstruction = (process: string, { keys }: Instruction): string =>
  [process, ...keys.slice(1)].join('.')

export function siteOf(step: ErasedStep, action: string): string {
  const generated = generatedActionOf(step)
  return generated === undefined ? action : siteOfInstruction(generated.process.name, generated.instruction)
}

/** Applies `wrap` to every instance of every action. */
export function withWrappedActions(
  machine: AnyMachine,
  wrap: (step: ErasedStep, site: string) => ErasedStep,
): AnyProtocol {
  const { definition } = machine
  const actions = wrapActions(definition.actions, (step, action) => wrap(step, siteOf(step, action)))
  return protocolOf({ ...machine, definition: { ...definition, actions } })
}

/** Applies `wrap` to the function that the user wrote. That of a step knows nothing of the position of its process. */
export function withWrappedCode(step: ErasedStep, wrap: (code: ErasedStep) => ErasedStep): ErasedStep {
  const generated = generatedActionOf(step)
  return generated === undefined ? wrap(step) : generated.rebuild(wrap(generated.instruction.code))
}

/** Only the outermost parameter can select another site, since processes of several kinds may share a fault. */
function instancesOf(action: ErasedAction, width = Infinity): ErasedStep[] {
  if (typeof action === 'function') return [action]
  return action.values.slice(0, width).flatMap((value) => instancesOf(action.body(value as never), 1))
}

/** Returns the sites of the named configurations, each with one of its instances. */
export function sitesOf({ definition: { configs, actions } }: AnyMachine): Map<string, ErasedStep> {
  const entries = Object.values(configs).flatMap((config) => Object.entries(actions(config as never)))
  return new Map(
    entries.flatMap(([name, action]) => instancesOf(action).map((step) => [siteOf(step, name), step] as const)),
  )
}

export function locateSite(machine: AnyMachine, site: string): SourceLocation | undefined {
  const step = sitesOf(machine).get(site)
  const generated = step && generatedActionOf(step)
  return generated ? generated.process.locate(generated.instruction.keys) : locateEntry(machine, ['actions', site])
}
