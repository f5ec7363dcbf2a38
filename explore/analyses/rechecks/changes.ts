/** The small changes to a design that a check tries after a failure, and the models that result from them. */
import { isNodeStop } from '../../../kernel/base/events/index.js'
import { type AnyProtocol, type ErasedRole, type Json, toJson } from '../../../kernel/index.js'
import { withOptions } from '../../../kernel/protocol/assumed/index.js'
import { replacedRules } from '../../../properties/kinds/origin/index.js'
import type { DurableFields, Trace } from '../../../traces/index.js'
import { isSameValue } from '../../vary/config-patches.js'

/** A small change to a design. */
export type DesignChange =
  /** Restores an entry of the base, such as `participant.timeout.decision`. */
  | { readonly type: 'undo'; readonly entry: string }
  | { readonly type: 'setting'; readonly field: string; readonly value: Json }
  | { readonly type: 'durable'; readonly role: string; readonly fields: readonly string[] }

export interface ChangedDesign {
  readonly change: DesignChange
  readonly protocol: AnyProtocol
  /** The fields of the configuration that get another value. */
  readonly patch?: object
}

const TABLES = ['invoke', 'receive', 'timeout'] as const
/** `obsolete` is left out, because it changes no run. */
const ENTRIES = ['init', 'durable', 'buffered', 'durableSends', 'recover'] as const

/** One design for each entry of `base` that the variant replaces. An added handler has nothing to go back to. */
export function withEntriesUndone(protocol: AnyProtocol, base: AnyProtocol): ChangedDesign[] {
  const { roles, rules } = protocol.definition
  const undo = (entry: string, undone: AnyProtocol): ChangedDesign => ({
    change: { type: 'undo', entry },
    protocol: undone,
  })
  const ofRules = replacedRules(base, protocol).map((name) =>
    undo(
      `rules.${name}`,
      withOptions(protocol, { rules: { ...rules, [name]: Reflect.get(base.definition.rules!, name) } }),
    ),
  )
  const ofRoles = Object.entries(base.definition.roles).flatMap(([role, { definition: original }]) => {
    const own = roles[role]?.definition
    if (own === undefined) return []
    const restore = (path: string, entries: object) => undo(`${role}.${path}`, withRole(protocol, role, entries))
    const isReplaced = (key: (typeof ENTRIES)[number]): boolean =>
      key === 'durable'
        ? new Set(own.durable).symmetricDifference(new Set(original.durable)).size > 0
        : (own[key] || undefined) !== (original[key] || undefined)
    return [
      ...ENTRIES.filter(isReplaced).map((key) => restore(key, { [key]: original[key] })),
      ...TABLES.flatMap((table) =>
        Object.entries(original[table] ?? {})
          .filter(([name, handler]) => own[table]?.[name] !== handler)
          .map(([name, handler]) => restore(`${table}.${name}`, { [table]: { ...own[table], [name]: handler } })),
      ),
    ]
  })
  return [...ofRules, ...ofRoles]
}

/** One design for each other value of a field that is a boolean, or lists its values. */
export function withSettingsChanged(protocol: AnyProtocol, config: object): ChangedDesign[] {
  return Object.entries(config).flatMap(([field, current]) => {
    const declared = protocol.definition.fields?.[field]
    const values = declared && 'values' in declared ? declared.values : typeof current === 'boolean' ? [!current] : []
    return values
      .filter((value) => !isSameValue(value, current))
      .map((value) => ({
        change: { type: 'setting', field, value: toJson(value) },
        protocol,
        patch: { [field]: value },
      }))
  })
}

type ForgottenFields = Omit<DurableFields, 'runs'>

/** For each role, the volatile fields that its crashes change, and the first of those crashes. */
export function forgottenFields({ steps, nodes }: Trace, { definition: { roles } }: AnyProtocol): ForgottenFields[] {
  const found = new Map<string, ForgottenFields>()
  for (const [i, { event, changes }] of steps.entries()) {
    if (!isNodeStop(event)) continue
    const { role } = nodes.find(({ id }) => id === event.node)!
    const { durable = [] } = roles[role]!.definition
    const lost = changes.flatMap(({ path: [field] }) => (field === undefined || durable.includes(field) ? [] : field))
    const { fields = [], step = i + 1 } = found.get(role) ?? {}
    if (lost.length > 0) found.set(role, { role, step, fields: [...new Set([...fields, ...lost])] })
  }
  return [...found.values()]
}

export const withDurable = (protocol: AnyProtocol, { role, fields }: Omit<ForgottenFields, 'step'>): AnyProtocol =>
  withRole(protocol, role, { durable: [...(protocol.definition.roles[role]!.definition.durable ?? []), ...fields] })

function withRole(protocol: AnyProtocol, name: string, entries: Partial<ErasedRole>): AnyProtocol {
  const { roles } = protocol.definition
  const changed = { ...roles[name], definition: { ...roles[name]!.definition, ...entries } }
  return withOptions(protocol, { roles: { ...roles, [name]: changed } })
}
