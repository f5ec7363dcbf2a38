/** Gives a verified remedy the command that checks it: the same property and faults, in the changed configuration. */
import type { RemedyAdvice } from '../../../explore/analyses/advice/index.js'
import { diffConfig } from '../../../explore/vary/index.js'
import { propertiesFor } from '../../../properties/kinds/index.js'
import { applicableFaults, type FaultBudgets } from '../../loading/fault-budgets.js'
import type { Target } from '../../loading/targets.js'
import { isLosslessJson } from '../../options/option-types.js'
import { currentEnvironment } from '../../platform/environment.js'
import { shellCommand } from '../../platform/shell-command.js'
import { commandForTarget } from '../wording/target-commands.js'

/** `faults` are the budgets that replaced those of the configuration, in the failing check and in the recheck. */
export function withFixCommand(
  advice: RemedyAdvice,
  target: Target,
  property: string,
  faults: FaultBudgets,
): RemedyAdvice {
  // No command can name a suite that was passed to the library as an object.
  if (advice.remedy === undefined || currentEnvironment().inMemory !== undefined) return advice
  const config = configArgument(target, advice.remedy)
  // `check` refuses a property whose `only` leaves out the configuration.
  if (config === undefined || !propertiesFor(target.suite, config).some(({ name }) => name === property)) return advice
  const budgets = Object.keys(faults ?? {}).length === 0 ? undefined : applicableFaults(target, faults)
  const command = commandForTarget('check', target, { config, faults: budgets })
  return { ...advice, command: `${command} ${shellCommand(['--property', property])}` }
}

/**
 * JSON in `--config` replaces fields of the first configuration, so it needs every field that differs from that one,
 * and not only those of the remedy. Those are written even if the first configuration has them, so that the command shows
 * the fix. Returns undefined if JSON cannot express a field that is needed.
 */
function configArgument(
  { protocol, config: failing }: Target,
  { config, patch }: NonNullable<RemedyAdvice['remedy']>,
): string | object | undefined {
  if (typeof config === 'string') return config
  const { configs } = protocol.definition
  const first = Object.values(configs)[0]!
  const fields = diffConfig(first, config)
  // `config` is JSON already, so only the failing configuration shows that a field holds, say, an Immutable set.
  const before = typeof failing === 'string' ? configs[failing]! : { ...first, ...failing }
  const wasJson = (name: string): boolean => isLosslessJson(Reflect.get(before, name) ?? null)
  if (!Object.keys(fields).every(wasJson) || !isLosslessJson(fields)) return undefined
  const isWritable = (name: string): boolean => isLosslessJson(Reflect.get(first, name))
  const remedy = Object.entries(patch).filter(([name]) => name in fields || isWritable(name))
  return { ...Object.fromEntries(remedy), ...fields }
}
