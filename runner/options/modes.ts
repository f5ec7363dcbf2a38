/**
 * The modes of a command, such as `check --against`, and the modes in which each of its options applies. An option that a
 * mode does not honour is named in a warning or refused, so that a result is never taken for the answer to it.
 */
import { warn } from '../platform/environment.js'
import { UsageError } from '../platform/errors.js'
import { defaultOf, flagOf, type GivenOf, type OptionTable, type Refusals } from './declare.js'

export const ALL_MODES = 'all'

interface OptionScope<Mode extends string, Value> {
  /** In any other mode, the option gets a warning. */
  readonly in: readonly Mode[]
  /** The modes in which it is an error instead. */
  readonly refusedIn?: Refusals<Mode>
  /** Selects the values that the scope concerns. Any other, such as a budget of 0, is honoured in all modes. */
  when?(value: Value): boolean
}

interface ModesDefinition<Table, Mode extends string, Input> {
  readonly options: Table
  /** What selects each mode, as messages name it. Null for the default mode. */
  readonly labels: Readonly<Record<Mode, string | null>>
  /** Returns the modes of a call. An option must apply in each, and the first in which it does not is reported. */
  select(input: Input): readonly NoInfer<Mode>[]
  readonly scopes: NoInfer<{
    readonly [Name in keyof Table]: typeof ALL_MODES | OptionScope<Mode, Required<GivenOf<Table>>[Name]>
  }>
}

export interface CommandModes<Table extends OptionTable = OptionTable, Input = object>
  extends ModesDefinition<OptionTable, string, Input> {
  readonly options: Table
}

/** The compiler demands a scope for every option. */
export const defineModes = <Table extends OptionTable, Mode extends string, Input extends object = GivenOf<Table>>(
  definition: ModesDefinition<Table, Mode, Input>,
): CommandModes<Table, Input> => definition as CommandModes<Table, Input>

export function appliesInMode({ scopes }: Pick<CommandModes, 'scopes'>, name: string, mode: string): boolean {
  const scope = scopes[name]!
  return scope === ALL_MODES || scope.in.includes(mode)
}

/** The options that ask for something. Defaults and switches that are off do not. */
function requestedOptions(options: OptionTable, flags: object): Map<string, unknown> {
  const isRequested = ([name, value]: [string, unknown]): boolean =>
    Object.hasOwn(options, name) && value !== undefined && value !== false && value !== defaultOf(options[name]!)
  return new Map(Object.entries(flags).filter(isRequested))
}

/** Returns the options among `flags` that `mode` does not honour. */
export function inapplicableOptions({ options, scopes }: Omit<CommandModes, 'select'>, mode: string, flags: object) {
  return [...requestedOptions(options, flags)].flatMap(([name, value]) => {
    const scope = scopes[name]!
    const applies = scope === ALL_MODES || scope.in.includes(mode) || scope.when?.(value) === false
    return applies ? [] : [{ flag: flagOf(name, options[name]!), scope }]
  })
}

const refusal = (message: string, reason: string | true): UsageError =>
  new UsageError(reason === true ? message : `${message}: ${reason}`)

/** Throws `UsageError` for an option that a selected mode refuses, and warns of each that one ignores. */
export function enforceModes<Input extends object>(
  modes: CommandModes<OptionTable, Input>,
  input: NoInfer<Input>,
): void {
  const warnings = new Map<string, string>()
  for (const mode of modes.select(input)) {
    for (const { flag, scope } of inapplicableOptions(modes, mode, input)) {
      if (warnings.has(flag)) continue
      const label = modes.labels[mode]
      // The default mode has no name, so its messages name the first mode of the option.
      const needed = modes.labels[scope.in[0]!]
      const reason = scope.refusedIn?.[mode]
      if (reason === undefined) warnings.set(flag, label === null ? `without ${needed}` : `with ${label}`)
      else if (label === null) throw refusal(`expected ${needed} with ${flag}, got none`, reason)
      else throw refusal(`expected ${label} or ${flag}, got both`, reason)
    }
  }
  for (const [flag, condition] of warnings) warn(`${flag} has no effect ${condition}`)
}

/** Enforces the modes of a command, if it has any, and the `conflicts` of its options. Every entry point calls it once. */
export function enforceCombinations(options: OptionTable, modes: CommandModes | undefined, flags: object): void {
  if (modes !== undefined) enforceModes(modes, flags)
  const requested = requestedOptions(options, flags)
  const flag = (name: string): string => flagOf(name, options[name]!)
  for (const name of requested.keys())
    for (const [other, reason] of Object.entries(options[name]!.conflicts ?? {}))
      if (requested.has(other)) throw refusal(`expected ${flag(name)} or ${flag(other)}, got both`, reason!)
}
