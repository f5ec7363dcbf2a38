/** Tracks where protocols and properties come from, which decides how far their declarations are trusted. */
import type { AnyProtocol, ErasedProtocol } from './protocol.js'

/** The first protocol that used each role; `null` for a role made by `extend`. */
const owners = new WeakMap<object, ErasedProtocol | null>()
const extendedRoles = new WeakMap<object, object>()
const variantBases = new WeakMap<ErasedProtocol, AnyProtocol>()
const definitions = new WeakSet<ErasedProtocol>()
const simplifiable = new WeakSet<object>()
const definitionsWithLemmas = new WeakSet<ErasedProtocol>()

export function markExtended<Role extends object>(role: Role, base?: object): Role {
  if (base !== undefined) extendedRoles.set(role, base)
  owners.set(role, null)
  return role
}

/** False if the definition was replaced after the call of `protocol`, as by a spread. */
export const isDefinedByCall = ({ definition }: AnyProtocol): boolean => definitions.has(definition)

export function registerRoles(definition: ErasedProtocol): void {
  definitions.add(definition)
  for (const role of Object.values(definition.roles)) if (!owners.has(role)) owners.set(role, definition)
}

/**
 * Whether a protocol inherits declarations: it is a variant, or it reuses or extends a role of another protocol. With
 * `roleName`, other roles do not count.
 */
export function isDerived({ variant, definition }: AnyProtocol, roleName?: string): boolean {
  const roles = roleName === undefined ? Object.values(definition.roles) : [definition.roles[roleName]!]
  return variant !== null || roles.some((role) => owners.has(role) && owners.get(role) !== definition)
}

export function registerVariant({ definition }: AnyProtocol, base: AnyProtocol): void {
  variantBases.set(definition, base)
}

const firstOwnerOf = (role: object): ErasedProtocol | undefined =>
  extendedRoles.has(role) ? firstOwnerOf(extendedRoles.get(role)!) : (owners.get(role) ?? undefined)

/** The protocol that this one varies, or whose roles it reuses or extends. */
export function baseOf({ definition }: AnyProtocol): AnyProtocol | undefined {
  const owner = Object.values(definition.roles)
    .map(firstOwnerOf)
    .find((each) => each !== undefined && each !== definition)
  return variantBases.get(definition) ?? (owner && { name: owner.name, variant: null, definition: owner })
}

export function markHasLemmas({ definition }: AnyProtocol): void {
  definitionsWithLemmas.add(definition)
}

/** Whether a suite of the protocol has lemmas. */
export const hasLemmas = ({ definition }: AnyProtocol): boolean => definitionsWithLemmas.has(definition)

/** The permission belongs to the predicate, so a property keeps it in another suite, and loses it with another predicate. */
export function markSimplifiable(predicates: readonly object[]): void {
  for (const predicate of predicates) simplifiable.add(predicate)
}

export const isSimplifiable = (predicate: object): boolean => simplifiable.has(predicate)

/** Identifies a property across the copies that suites make of it. */
export const predicateOf = (property: { readonly holds: object } | { readonly checker: object }): object =>
  'checker' in property ? property.checker : property.holds
