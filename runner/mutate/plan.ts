/** Resolves the target of `mutate` to one suite and its configurations. */
import { type Mutant, mutantId } from '../../explore/analyses/mutation/index.js'
import { implementationOf } from '../../kernel/index.js'
import { propertiesFor } from '../../properties/kinds/index.js'
import { configName, namedTarget, type Target } from '../loading/targets.js'
import { UsageError } from '../platform/errors.js'
import { Acceptances } from './acceptance.js'
import type { MutateFlags } from './options.js'

export interface MutationPlan {
  readonly target: Target
  readonly configs: readonly string[]
  readonly acceptances: Acceptances
}

export async function mutationPlan(word: string, flags: MutateFlags): Promise<MutationPlan> {
  const target = await namedTarget(word, 'mutate', flags)
  const { name, suite, protocol, caughtBy } = target
  const { runtime, configs } = protocol.definition
  if (implementationOf(protocol.definition) !== undefined)
    throw new UsageError(
      `expected a model, got ${name}, which runs an implementation whose code Faultline cannot change: mutate the model's suite instead`,
    )
  if (runtime !== undefined)
    throw new UsageError(
      `expected a protocol or a machine, got the simulation ${name}, whose code has no handlers to mutate: plant bugs in it as variants instead`,
    )
  if (caughtBy !== null)
    throw new UsageError(
      `expected a suite that passes, got the planted bug ${name}: mutate ${suite.protocol.name} instead`,
    )
  const named = Object.keys(configs).filter((config) => propertiesFor(suite, config).length > 0)
  return {
    target,
    configs: flags.config === undefined ? named : [configName(target)],
    acceptances: new Acceptances(suite),
  }
}

const alternativesOf = (only: string): string[] => only.split('|').flatMap((part) => part.trim() || [])

export const isSelected = (id: string, { only }: MutateFlags): boolean =>
  only === undefined || alternativesOf(only).some((part) => id.includes(part))

/** Throws `UsageError` if an alternative of `only` matches no mutant: otherwise a misspelt one would pass without being checked. */
export function selectMutants(all: readonly Mutant[], flags: MutateFlags): Mutant[] {
  const selected = all.filter((mutant) => isSelected(mutantId(mutant), flags))
  const unmatched = alternativesOf(flags.only ?? '').find((part) => !all.some((each) => mutantId(each).includes(part)))
  if (all.length === 0 || (selected.length > 0 && unmatched === undefined)) return selected
  throw new UsageError(
    `expected --only to be part of a mutant's id, such as '${mutantId(all[0]!)}', got '${unmatched ?? flags.only}'`,
  )
}
