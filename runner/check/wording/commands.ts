/** Builds the commands that repeat a check, or a part of it, with the flags on which its result depends. */
import { DEPTH_DEFAULT } from '../../../explore/index.js'
import type { Target } from '../../loading/targets.js'
import { SEED_DEFAULT } from '../../options/index.js'
import { relativeTo } from '../../platform/file-names.js'
import { shellCommand } from '../../platform/shell-command.js'
import type { GuidedOrigin } from '../guided/result.js'
import type { CheckContext } from '../report-context.js'
import { allProperties } from '../target-outcome.js'
import { commandFor, commandForTarget, commandInSetting } from './target-commands.js'

/**
 * Returns the command that checks all files again that were named as a whole, or `undefined` if the target is from
 * none.
 */
export function commandForFiles(target: Target, { groups = [], faults }: CheckContext): string | undefined {
  const files = groups.filter(({ path }) => path !== undefined)
  if (!files.some(({ targets }) => targets.includes(target))) return undefined
  const paths = files.map(({ path }) => relativeTo('.', path!)!)
  return commandFor('check', paths, { faults })
}

/** The flags of a check that decide whether, and how soon, it fails again. */
function repeatedFlags({ isByExpectation, quick, seed, depth }: CheckContext): string[] {
  return [
    ...(isByExpectation ? ['--expected'] : []),
    ...(quick === undefined ? [] : ['--quick']),
    ...(seed === SEED_DEFAULT ? [] : ['--seed', String(seed)]),
    ...(depth === DEPTH_DEFAULT ? [] : ['--depth', String(depth)]),
  ]
}

const withFlags = (command: string, flags: readonly string[]): string => `${command} ${shellCommand(flags)}`.trimEnd()

const hasOtherConfigs = (target: Target, { groups = [] }: CheckContext): boolean =>
  groups.some(({ targets }) => targets.some((each) => each.caughtBy === null && each !== target))

/** Checks only the target's configuration again. Returns `undefined` if the check had no others, or the target is none of them. */
export function recheckCommand(target: Target, context: CheckContext): string | undefined {
  const isPlanned = context.groups?.some(({ targets }) => targets.includes(target))
  if (!isPlanned || target.caughtBy !== null || !hasOtherConfigs(target, context)) return undefined
  const selection = [context.property ?? []]
    .flat()
    .filter((key) => allProperties(target).some(({ name, title }) => key === name || key === title))
    .flatMap((key) => ['--property', key])
  return withFlags(commandInSetting('check', target, context.faults), [...selection, ...repeatedFlags(context)])
}

/** Repeats a check that `--bail` has ended in this target, with all properties and to its end. */
export function commandWithoutBail(target: Target, context: CheckContext): string {
  const isPlanned = context.groups?.some(({ targets }) => targets.includes(target))
  const command =
    isPlanned && !hasOtherConfigs(target, context)
      ? commandInSetting('check', target, context.faults)
      : (commandForFiles(target, context) ?? commandForTarget('check', target, { faults: context.faults }))
  return withFlags(command, repeatedFlags(context))
}

/** Repeats the guided search that decided a property. It does not depend on the random runs, so one run is enough. */
export function guidedCommand(
  target: Target,
  property: string,
  { strategy, seed, steps }: GuidedOrigin,
  { faults, depth }: CheckContext,
): string {
  const flags = ['--property', property, '--seed', seed, '--runs', 1, '--strategy', strategy, '--guided', steps]
  if (depth !== DEPTH_DEFAULT) flags.push('--depth', depth)
  return `${commandInSetting('check', target, faults)} ${shellCommand(flags.map(String))}`
}
