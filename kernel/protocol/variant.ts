/** Applies the additions and the patch of a variant to a protocol definition. */
import { describeValue } from '../base/describe.js'
import { ModelError, unknownNameError } from '../base/errors.js'
import { optionNames } from '../user-code/source/declaration.js'
import type { ErasedRole } from '../vocabulary/vocabulary.js'
import { withAddedFields } from './added-fields.js'
import type { ErasedProtocol } from './protocol.js'
import { markExtended } from './provenance.js'
import type { Additions } from './variant-types.js'

const TABLES = ['invoke', 'receive', 'timeout'] as const
type Table = (typeof TABLES)[number]
/** Entries that every role has, if only by default. */
const COMMON = ['init', 'durable', 'buffered', 'durableSends', 'recover', 'obsolete']
const ADDITIONS = optionNames<Additions>({ state: 0, messages: 0, timers: 0 })

const isTable = (key: string): key is Table => TABLES.includes(key as Table)

/** Throws `ModelError` unless each addition is an object, and each role exists. */
export function checkAdditions(definition: ErasedProtocol, additions: Additions): void {
  const location = `vocabularyOf(${definition.name})`
  for (const [option, given = {}] of entriesOf(location, 'the additions', additions)) {
    if (!ADDITIONS.includes(option)) throw unknownNameError(location, 'a kind of addition', option, ADDITIONS)
    for (const [name, fields] of entriesOf(location, option, given)) entriesOf(location, `${option}.${name}`, fields)
  }
  for (const name of Object.keys(additions.state ?? {}))
    if (roleNamed(location, definition, name).runtime !== undefined)
      throw new ModelError(
        location,
        `expected state fields for a role with handlers, got ${name}, which runs real code`,
      )
}

/** Returns the definition with the added state fields. It still behaves as before. */
export function withAdditions(
  location: string,
  base: ErasedProtocol,
  { state = {}, messages = {} }: Additions,
): ErasedProtocol {
  const newTypes = Object.keys(messages).filter((type) => !handledNames(base, 'receive').includes(type))
  return mapRoles(base, (name, role) => {
    const fields = state[name]
    return keepingMessages(fields ? withAddedFields(`${location}: ${name}`, role, fields) : role, newTypes)
  })
}

/** The base's `obsolete` was not written for these messages, so its answer would be an accident. */
function keepingMessages(role: ErasedRole, types: readonly string[]): ErasedRole {
  const { obsolete } = role
  if (obsolete === undefined || types.length === 0) return role
  return {
    ...role,
    obsolete: (state: never, message: { readonly type: string }, context: never) =>
      !types.includes(message.type) && obsolete(state, message as never, context),
  }
}

/** Returns the definition with the patch's entries. Throws `ModelError` for an unknown entry, or if nothing could change. */
export function patchProtocol(
  location: string,
  base: ErasedProtocol,
  patch: unknown,
  additions: Additions,
): ErasedProtocol {
  const { rules = {}, ...byRole } = Object.fromEntries(entriesOf(location, 'the patch', patch))
  const [ruleEntries, knownRules] = [entriesOf(location, 'rules', rules), Object.keys(base.rules ?? {})]
  for (const [rule] of ruleEntries)
    if (!knownRules.includes(rule)) throw unknownNameError(location, `a rule of ${base.name}`, rule, knownRules)
  const known = knownEntries(base, additions)
  const entries = Object.entries(byRole).flatMap(([name, part]) => roleEntries(location, base, name, part))
  // A misspelt entry would add a handler that is never called, and the variant would behave like its base.
  for (const { role, path } of entries)
    if (!known.includes(path)) throw unknownNameError(location, `an entry of role ${role}`, path, known)
  if (ruleEntries.length === 0 && entries.every(({ needsTrigger }) => needsTrigger))
    throw new ModelError(location, `expected a variant to replace at least one entry, got ${idlePatchText(entries)}`)
  return {
    ...mapRoles(base, (name, role) =>
      entries.filter((entry) => entry.role === name).reduce((patched, entry) => entry.applyTo(patched), role),
    ),
    ...(ruleEntries.length > 0 && { rules: { ...base.rules, ...Object.fromEntries(ruleEntries) } }),
  }
}

interface RoleEntry {
  readonly role: string
  /** Examples: `durable`, `receive.vote`. */
  readonly path: string
  /** Whether it is a new handler, which runs only if other code sends its message or sets its timer. */
  readonly needsTrigger: boolean
  applyTo(role: ErasedRole): ErasedRole
}

function roleEntries(location: string, base: ErasedProtocol, role: string, part: unknown): RoleEntry[] {
  const original = roleNamed(location, base, role)
  return entriesOf(location, role, part).flatMap(([key, value]): RoleEntry[] => {
    if (!isTable(key)) return [{ role, path: key, needsTrigger: false, applyTo: (each) => ({ ...each, [key]: value }) }]
    return entriesOf(location, `${role}.${key}`, value).map(([name, handler]) => ({
      role,
      path: `${key}.${name}`,
      needsTrigger: key !== 'invoke' && !Object.hasOwn(original[key] ?? {}, name),
      applyTo: (each) => ({ ...each, [key]: { ...each[key], [name]: handler } }),
    }))
  })
}

function idlePatchText(entries: readonly RoleEntry[]): string {
  if (entries.length === 0) return 'none'
  const paths = entries.map(({ role, path }) => `${role}.${path}`).join(', ')
  return `only new handlers (${paths}); also replace the handler that sends the message or sets the timer`
}

/** Any role may get a handler for an event that some role handles, or that the variant adds. */
function knownEntries(base: ErasedProtocol, { messages = {}, timers = {} }: Additions): string[] {
  const added: Record<Table, object> = { invoke: {}, receive: messages, timeout: timers }
  const handlers = TABLES.flatMap((table) =>
    [...handledNames(base, table), ...Object.keys(added[table])].map((name) => `${table}.${name}`),
  )
  return [...COMMON, ...new Set(handlers)]
}

const handledNames = ({ roles }: ErasedProtocol, table: Table): string[] =>
  Object.values(roles).flatMap(({ definition }) => Object.keys(definition[table] ?? {}))

function roleNamed(location: string, { roles }: ErasedProtocol, name: string): ErasedRole {
  if (!Object.hasOwn(roles, name)) throw unknownNameError(location, 'a role', name, Object.keys(roles))
  return roles[name]!.definition
}

/** An unchanged role keeps its identity, by which its provenance is known. */
function mapRoles(base: ErasedProtocol, change: (name: string, role: ErasedRole) => ErasedRole): ErasedProtocol {
  const roles = Object.entries(base.roles).map(([name, role]) => {
    const definition = change(name, role.definition)
    return [name, definition === role.definition ? role : markExtended({ ...role, definition }, role)]
  })
  return { ...base, roles: Object.fromEntries(roles) }
}

function entriesOf(location: string, name: string, given: unknown): [string, unknown][] {
  if (typeof given !== 'object' || given === null || Symbol.iterator in given)
    throw new ModelError(location, `expected ${name} to be a plain object, got ${describeValue(given)}`)
  return Object.entries(given)
}
