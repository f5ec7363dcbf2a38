/** Pairs the names that only a changed model has with those that only its base has. What a name says is never considered. */
import type { ErasedProtocol } from '../protocol.js'

/** Whether what the changed model calls `own` could be what the base calls `original`. */
type Likeness = (own: string, original: string) => boolean

export const namesOnlyIn = (names: readonly string[], others: readonly string[]): string[] =>
  names.filter((name) => !others.includes(name))

/**
 * Returns the base's name for each name that has replaced one. Each likeness in turn pairs what the earlier ones have left.
 * Names that are alike pair in order, but only if both sides have equally many, since otherwise any of them may be the added one.
 */
export function pairRenamed(
  own: readonly string[],
  base: readonly string[],
  ...likenesses: readonly Likeness[]
): Map<string, string> {
  const pairs = new Map<string, string>()
  for (const isAlike of likenesses) {
    const added = namesOnlyIn(own, [...base, ...pairs.keys()])
    const missing = namesOnlyIn(base, [...own, ...pairs.values()])
    for (const name of added) {
      const originals = missing.filter((original) => isAlike(name, original))
      const rivals = added.filter((rival) => originals.some((original) => isAlike(rival, original)))
      if (originals.length > 0 && originals.length === rivals.length) pairs.set(name, originals[rivals.indexOf(name)]!)
    }
  }
  return pairs
}

type Roles = ErasedProtocol['roles']

/** The names of the operations, messages or timers for which a role has handlers. An unknown role has none. */
export const handledBy = (roles: Roles, role: string, table: 'invoke' | 'receive' | 'timeout'): string[] =>
  Object.keys(roles[role]?.definition[table] ?? {})

const handlersOf = (roles: Roles, role: string): string[] =>
  (['invoke', 'receive', 'timeout'] as const).flatMap((table) => handledBy(roles, role, table))

/** A renamed role is recognised by its handlers, or else by being the only candidate. */
export const renamedRoles = (own: Roles, base: Roles): Map<string, string> =>
  pairRenamed(
    Object.keys(own),
    Object.keys(base),
    (role, original) => handlersOf(own, role).sort().join() === handlersOf(base, original).sort().join(),
    (role, original) => handlersOf(own, role).some((name) => handlersOf(base, original).includes(name)),
    () => true,
  )

/** Compilers number identifiers and rewrite `undefined`, so neither counts. */
const wordsOf = (handler: unknown): string[] =>
  namesOnlyIn(String(handler).match(/[a-z]+/gi) ?? [], ['void', 'undefined'])

/** The new timers whose handlers contain every word of the handler of a timer that their role has lost, apart from its name. */
export function timersWithCodeOfMissing(own: Roles, base: Roles): { role: string; name: string }[] {
  const formerRoles = renamedRoles(own, base)
  return Object.keys(own).flatMap((role) => {
    const now = own[role]!.definition.timeout ?? {}
    const before = base[formerRoles.get(role) ?? role]?.definition.timeout ?? {}
    const hasSameCode = (name: string, former: string): boolean =>
      namesOnlyIn(wordsOf(before[former]), [...wordsOf(now[name]), ...wordsOf(former)]).length === 0
    return [...pairRenamed(Object.keys(now), Object.keys(before), hasSameCode).keys()].map((name) => ({ role, name }))
  })
}
