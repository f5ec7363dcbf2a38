/** Compares what two models declare besides their handlers. A copy may change its design by a setting that both read alike. */
import { type AnyProtocol, canonicalText, catchModelError, toJson } from '../../../kernel/index.js'
import { perConfig } from '../../../kernel/system/index.js'

/** Whether the base lacks the named configuration, or gives it other values, nodes, clients, faults or network. */
export function hasOtherSettings(changed: AnyProtocol, base: AnyProtocol, name: string): boolean {
  const { configs, fields } = base.definition
  if (!Object.hasOwn(configs, name)) return true
  // A field that the base lacks matters only if a step acts on it.
  const known = Object.keys(Object.assign({}, fields, ...Object.values(configs)))
  const [own, others] = [changed, base].map((each) => catchModelError(() => settingsText(each, name, known)))
  return own !== others
}

function settingsText({ name: model, definition }: AnyProtocol, name: string, fields: readonly string[]): string {
  const config = definition.configs[name]!
  const { cluster, workload, faults, bounds, network, clock, byzantine } = definition
  const options = { cluster, workload, faults, bounds, network, clock, byzantine }
  const roles = Object.entries(definition.roles).map(([name, { definition: role }]) => [
    name,
    [role.reliable, role.buffered, role.durableSends].map(Boolean),
  ])
  const settings = [
    fields.map((field) => Reflect.get(config, field) ?? null),
    Object.entries(options).map(([name, option]) => perConfig(model, name, option, config) ?? null),
    Object.fromEntries(roles),
  ]
  return canonicalText(toJson(settings))
}
