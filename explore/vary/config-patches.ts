/** Changes to a configuration: how two configurations differ, and the remedies that a property declares. */
import { canonicalText, type Json, toJson } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'

export const isSameValue = (a: unknown, b: unknown): boolean =>
  canonicalText(toJson(a ?? null)) === canonicalText(toJson(b ?? null))

export function diffConfig(before: object, after: object): Readonly<Record<string, Json>> {
  const changed = Object.entries(after).filter(([field, value]) => !isSameValue(Reflect.get(before, field), value))
  return Object.fromEntries(changed.map(([field, value]) => [field, toJson(value ?? null)]))
}

/** Returns the declared remedies that would change the configuration, without duplicates. */
export function listRemedies({ name, remedies = [] }: AnyProperty, config: object): object[] {
  const declared: unknown = typeof remedies === 'function' ? remedies(config as never) : remedies
  const isPatch = (each: unknown): each is object => typeof each === 'object' && each !== null && !Array.isArray(each)
  if (!Array.isArray(declared) || !declared.every(isPatch))
    throw new TypeError(
      `expected the remedies of '${name}' to be a list of configuration patches, got ${JSON.stringify(declared)}`,
    )
  const byEffect = new Map(declared.map((remedy) => [JSON.stringify(diffConfig(config, remedy)), remedy]))
  byEffect.delete('{}')
  return [...byEffect.values()]
}
