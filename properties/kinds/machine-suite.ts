/** A machine suite: a plain machine and its properties. */
import { announce, listText } from '../../kernel/base/index.js'
import { isLiveness, isScript, type JudgedOn, PROPERTY_KINDS } from '../../kernel/base/property-kinds/index.js'
import { Declaration } from '../../kernel/guards/index.js'
import { ModelError, unknownNameError } from '../../kernel/index.js'
import type { AnyMachine, Machine, MachineView, Variables } from '../../kernel/machine/index.js'
import { fileCalling } from './caller.js'
import { withConfigNames } from './conditions.js'
import { isDeadlockProperty, missingDeadlockProperty } from './deadlock/index.js'
import { configsNamedBy } from './expectation.js'
import type { MachineOutline } from './logs/outline.js'
import type { LivenessProperty, Property, ScriptProperty, StateProperty, StepProperty } from './property-types.js'
import type { SuiteOptions } from './suite-types.js'

/** An invariant, a script, or a reachability, step or liveness property. A machine has no clients and no quiescent states. */
export type MachineProperty<View> =
  | (StateProperty<View> & { readonly kind: 'always' | 'sometimes' })
  | StepProperty<View>
  | LivenessProperty<View>
  | ScriptProperty<View>

export interface MachineSuite<_Types = unknown> {
  readonly machine: AnyMachine
  readonly properties: readonly MachineProperty<never>[]
  /** The configurations in which only a proof counts as a pass. */
  readonly proved?: readonly string[]
  /** Survivors of `faultline mutate` that are harmless, each with the reason. */
  readonly accepted?: SuiteOptions<never>['accepted']
  /** Path or URL of the file that defines the suite, if known. */
  readonly file: string | null
}

const MACHINES_HAVE: Readonly<Record<JudgedOn, boolean>> = {
  states: true,
  'quiescent-states': false,
  histories: false,
  steps: true,
  behaviours: true,
  scripts: true,
}

function unsupportedKindError(machine: string, { kind, name }: Pick<Property<never>, 'kind' | 'name'>): ModelError {
  const supported = Object.values(PROPERTY_KINDS).flatMap((each) =>
    MACHINES_HAVE[each.judgedOn] ? each.declaredBy : [],
  )
  return new ModelError(machine, `expected ${listText(supported, 'or')} of a machine, got ${kind} '${name}'`)
}

/**
 * Binds a machine to its properties, to which it adds `noDeadlock` if the machine has processes. The options `proved` and `accepted` mean what they do in `suite`.
 *
 * @throws ModelError for a duplicate property name, an unknown configuration or an unsupported property kind
 */
export function machineSuite<C extends object, V extends Variables>(
  machine: Machine<C, V>,
  properties: readonly Property<MachineView<Machine<C, V>>>[],
  options: Pick<SuiteOptions<never>, 'proved' | 'accepted'> = {},
): MachineSuite<MachineOutline<Machine<C, V>>> {
  const { name, definition } = machine
  new Declaration(machineSuite).checkOptions(`${name}: machineSuite`, options, ['proved', 'accepted'])
  const configs = Object.keys(definition.configs)
  const names = properties.map((property) => property.name)
  const twice = names.find((each, i) => names.indexOf(each) < i)
  if (twice !== undefined) throw new ModelError(name, `expected each property once, got '${twice}' twice`)
  const checked = properties.map((given) => {
    const property = withConfigNames(given, definition.configs)
    if (!MACHINES_HAVE[PROPERTY_KINDS[property.kind]?.judgedOn]) throw unsupportedKindError(name, property)
    if (isLiveness(property) && property.view !== undefined)
      throw new ModelError(name, `expected no view for '${property.name}': the domains of a machine are already finite`)
    if (isDeadlockProperty(property) && definition.translation === undefined)
      throw new ModelError(
        name,
        'expected a machine with processes for noDeadlock; for plain actions, use a liveness property',
      )
    const odd = configsNamedBy(property).find((c) => !configs.includes(c))
    if (odd !== undefined) throw unknownNameError(name, 'a config', odd, configs, ` in property '${property.name}'`)
    return property as unknown as MachineProperty<never>
  })
  if (definition.translation !== undefined) checked.push(...missingDeadlockProperty(checked))
  const proved = options.proved !== undefined && { proved: options.proved }
  const accepted = options.accepted !== undefined && { accepted: options.accepted }
  const file = fileCalling(machineSuite)
  return announce('suite', machineSuite, { machine, properties: checked, ...proved, ...accepted, file })
}

/** Returns the properties that apply to a named configuration, or all of them for `null`. Scripts are left out. */
export function machinePropertiesFor({ properties }: MachineSuite, config: string | null): MachineProperty<never>[] {
  return properties.filter((each) => !isScript(each) && (config === null || !each.only || each.only.includes(config)))
}
