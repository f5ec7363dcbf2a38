/**
 * Builds the commands that reports suggest. The user pastes them into a shell, so each is quoted, names its target as
 * the command line expects, and carries the configuration and fault budgets that it is meant to check.
 */
import { textOrJson } from '../../../kernel/base/index.js'
import { applicableFaults, type FaultBudgets } from '../../loading/fault-budgets.js'
import type { Target } from '../../loading/targets.js'
import { relativeTo } from '../../platform/file-names.js'
import { faultlineCommand } from '../../platform/shell-command.js'

interface Setting {
  readonly config?: string | object
  readonly faults?: Readonly<Record<string, number>> | undefined
}

/** Example: `faultline exhaust counter.ts/countingSuite --config three`. */
export const commandForTarget = (verb: 'check' | 'exhaust', target: Target, setting: Setting = {}): string =>
  commandFor(verb, [targetArgument(target)], setting)

/** The same in the target's own configuration, with the budgets that the check was given. */
export const commandInSetting = (verb: 'check' | 'exhaust', target: Target, faults: FaultBudgets): string =>
  commandForTarget(verb, target, { config: target.config, faults: applicableFaults(target, faults) })

export function commandFor(verb: 'check' | 'exhaust', targets: readonly string[], { config, faults }: Setting): string {
  const limits = faults && JSON.stringify(faults, (_, limit: unknown) => (limit === Infinity ? null : limit))
  return faultlineCommand(
    verb,
    ...targets,
    ...(config === undefined ? [] : ['--config', textOrJson(config)]),
    ...(limits === undefined ? [] : ['--faults', limits]),
  )
}

/** Returns the target as a command-line argument. */
function targetArgument({ name, reference: { file, suite, variant } }: Target): string {
  if (file === null) return name
  return [relativeTo('.', file), suite, ...(variant === null ? [] : [variant])].join('/')
}
