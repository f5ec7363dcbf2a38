/** Loads a user's adapter and validates its shape. */
import { basename } from 'node:path'
import { findTypo } from '../../kernel/base/index.js'
import { UsageError, unknownName } from '../../runner/platform/index.js'
import type { Adapter, FaultHooks } from './adapter.js'
import { WORKLOAD_NAMES } from './workloads.js'

const FUNCTIONS = ['setup', 'open', 'invoke', 'close', 'teardown', 'guarantee', 'nodeOf', 'storage'] as const
const MEMBERS: readonly string[] = [...FUNCTIONS, 'name', 'workloads', 'faults', 'secrets'] satisfies (keyof Adapter)[]
const EXAMPLE = "export default defineAdapter({ workloads: ['register'], invoke })"

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null
const looksLikeAdapter = (value: unknown): boolean => isObject(value) && ('invoke' in value || 'workloads' in value)

/** Accepts a default export, a single named export, or a module that exports the members themselves. */
export async function loadAdapter(file: string): Promise<Adapter> {
  const { importFile } = await import('../../runner/loading/index.js')
  const exported = await importFile(file, 'an adapter file')
  // A CommonJS build nests its exports in `default`.
  const outer = isObject(exported.default) && !looksLikeAdapter(exported.default) ? exported.default : {}
  const candidates = new Set([exported, ...Object.values(exported), ...Object.values(outer)].filter(looksLikeAdapter))
  const [found] = looksLikeAdapter(exported.default) ? [exported.default] : candidates
  if (found === undefined || (candidates.size > 1 && found !== exported.default)) {
    const got = found === undefined ? 'none' : candidates.size
    throw new UsageError(`expected ${file} to export one adapter, got ${got} (write: ${EXAMPLE})`)
  }
  return validateAdapter(found, `the adapter in ${file}`, basename(file).replace(/\.[^.]*$/, ''))
}

/** Throws `UsageError` for a missing, mistyped or misspelt member: a `teardown` that is never called leaves data behind. */
export function validateAdapter(given: unknown, where: string, defaultName: string): Adapter {
  const adapter = given as Record<string, unknown>
  const wrong = (member: string, expected: string) => new UsageError(`expected ${member} of ${where} to be ${expected}`)
  expectKnownMembers(adapter, where)
  for (const name of FUNCTIONS)
    if (typeof adapter[name] !== 'function' && (name === 'invoke' || adapter[name] !== undefined))
      throw wrong(name, 'a function')
  const { name = defaultName, workloads, faults = {}, secrets = [] } = adapter
  if (typeof name !== 'string' || name === '') throw wrong('name', 'a non-empty string')
  if (!Array.isArray(workloads) || workloads.length === 0)
    throw wrong('workloads', `a non-empty array of ${WORKLOAD_NAMES.join(', ')}`)
  for (const workload of workloads)
    if (!WORKLOAD_NAMES.includes(workload))
      throw unknownName('workload', String(workload), WORKLOAD_NAMES, { where: `in ${where}` })
  if (!isObject(faults) || Array.isArray(faults)) throw wrong('faults', 'an object such as { kill: { start, stop } }')
  for (const [fault, hooks] of Object.entries(faults))
    if (!isObject(hooks) || typeof hooks.start !== 'function' || typeof hooks.stop !== 'function')
      throw wrong(`faults.${fault}`, 'an object with the functions start and stop')
  if (!Array.isArray(secrets)) throw wrong('secrets', 'an array of strings')
  const methods = FUNCTIONS.flatMap((member) => {
    const method = adapter[member]
    return typeof method === 'function' ? [[member, method.bind(adapter)]] : []
  })
  return {
    ...(Object.fromEntries(methods) as Pick<Adapter, (typeof FUNCTIONS)[number]>),
    name,
    workloads,
    faults: faults as Record<string, FaultHooks>,
    // An unset environment variable is not a mistake.
    secrets: secrets.filter((secret) => typeof secret === 'string'),
  }
}

/** An object literal may have only the known members. An instance of a class may have its own, unless they look like typos. */
function expectKnownMembers(adapter: object, where: string): void {
  const prototype: unknown = Object.getPrototypeOf(adapter)
  const isInstance = prototype !== null && Object.getPrototypeOf(prototype) !== null
  const names = [...Object.keys(adapter), ...(isInstance ? Object.getOwnPropertyNames(prototype) : [])]
  for (const name of names) {
    if (MEMBERS.includes(name)) continue
    const suggestion = findTypo(name, MEMBERS)
    if (!isInstance || (suggestion !== undefined && !(suggestion in adapter)))
      throw unknownName('member', name, MEMBERS, { where: `of ${where}` })
  }
}
