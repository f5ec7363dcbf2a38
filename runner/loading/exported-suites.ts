/** Finds the suites among a file's exports, including those in arrays, objects and collections at any depth. */
import { isCollection, isRecord, isSeq } from 'immutable'
import { hasPlainPrototype } from '../../kernel/base/index.js'
import { declarationOf } from '../../kernel/guards/index.js'
import type { AnyProtocol } from '../../kernel/index.js'
import type { AnyMachine } from '../../kernel/machine/index.js'
import { checkProved, suiteOf, withInheritedRepairs } from '../../properties/internal.js'
import { type MachineSuite, machineSuite, type Suite, suite } from '../../properties/kinds/index.js'

/** The way from a file's exports to a value. A string is a property, and a number is a position among `values()`. */
export type ExportPath = readonly (string | number)[]

export interface ExportedModel {
  /** By name: that of the export, followed by the keys that lead to the suite, as in `proposals.0`. */
  readonly suites: Map<string, Suite>
  readonly paths: ReadonlyMap<string, ExportPath>
  /** Every object that was reached. */
  readonly values: ReadonlySet<object>
  /** Set if the file exports no suite, so that `suites` stand for the models that it exports directly. */
  readonly hasOnlyModels?: true
}

interface Member {
  readonly value: unknown
  readonly step: string | number
  readonly label: string
  readonly parent?: Member
}

/**
 * Searches breadth first, so a suite that is exported directly keeps that name and is not repeated for its containers.
 * Names depend only on the file, because threads and shards identify a suite by its name.
 */
export function findExportedSuites(exported: Readonly<Record<string, unknown>>): ExportedModel {
  const suites = new Map<string, Suite>()
  const paths = new Map<string, ExportPath>()
  const values = new Set<object>()
  const queue: Member[] = Object.entries(exported).map(([name, value]) => ({ value, step: name, label: name }))
  for (const member of queue) {
    const { value, parent } = member
    if (!isObject(value) || (parent !== undefined && values.has(value))) continue
    values.add(value)
    const { suite, members = [] } = inspect(value)
    for (const each of members) queue.push({ ...each, parent: member })
    if (suite === undefined) continue
    const chain = chainOf(member)
    let name = chain.map(({ label }) => label).join('.')
    // Keys may themselves contain dots.
    while (suites.has(name)) name += '_'
    suites.set(name, suite)
    paths.set(
      name,
      chain.map(({ step }) => step),
    )
  }
  if (suites.size > 0) return { suites, paths, values }
  for (const [name, value] of Object.entries(exported)) if (isModel(value)) suites.set(name, emptySuiteOf(value))
  return { suites, paths, values, ...(suites.size > 0 && { hasOnlyModels: true }) }
}

const isModel = (value: unknown): value is AnyProtocol | AnyMachine =>
  hasKeys(value, 'name', 'definition') && hasKeys((value as AnyProtocol).definition, 'configs')

/** It has only the properties that every suite of the model gets, such as those of a simulation. */
const emptySuiteOf = (model: AnyProtocol | AnyMachine): Suite =>
  'roles' in model.definition ? suite(model as never, []) : suiteOf(machineSuite(model as never, []))

function inspect(value: object): { readonly suite?: Suite; readonly members?: readonly Member[] } {
  const suite = asSuite(value)
  if (suite !== undefined) return { suite }
  try {
    const members: Member[] = []
    for (const member of membersOf(value)) if (isObject(member.value)) members.push(member)
    return { members }
  } catch {
    // A proxy of the application. Any suite behind it is reported as not exported.
    return {}
  }
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

const chainOf = (member: Member): Member[] => (member.parent ? [...chainOf(member.parent), member] : [member])

/**
 * Runs none of the user's code: it enters no class instance, declaration or lazy sequence, and calls only the getters
 * that stand for a module's exports.
 */
function* membersOf(container: object): Iterable<Member> {
  if (container instanceof Map || container instanceof Set || (isCollection(container) && !isSeq(container))) {
    let step = 0
    for (const [key, value] of container.entries())
      yield { value, label: String(['string', 'number'].includes(typeof key) ? key : step), step: step++ }
    return
  }
  const hasFields = Object.hasOwn(container, '__esModule') || isRecord(container)
  if (!hasFields && !Array.isArray(container) && (!hasPlainPrototype(container) || declarationOf(container))) return
  for (const key of Object.keys(isRecord(container) ? container.toObject() : container)) {
    const value: unknown = hasFields
      ? Reflect.get(container, key)
      : Object.getOwnPropertyDescriptor(container, key)?.value
    yield { value, step: key, label: key }
  }
}

/** Returns a suite with all the repairs that its bases have promised by now, and a machine suite as a protocol suite; undefined for any other value. */
export function asSuite(value: unknown): Suite | undefined {
  const suite = isMachineSuite(value) ? suiteOf(value) : isSuite(value) ? withInheritedRepairs(value) : undefined
  // The option may have been added with a spread, and that of a machine needs the adapted properties.
  if (suite !== undefined) checkProved(suite)
  return suite
}

/** Checks the shape rather than the class, because the file may use its own copy of Faultline. */
function isSuite(value: unknown): value is Suite {
  if (!hasKeys(value, 'protocol', 'properties', 'variants')) return false
  const { protocol, properties, variants } = value as Partial<Suite>
  const hasConfigs = typeof protocol?.definition?.configs === 'object'
  return hasConfigs && Array.isArray(properties) && Array.isArray(variants)
}

function isMachineSuite(value: unknown): value is MachineSuite {
  if (!hasKeys(value, 'machine', 'properties')) return false
  const { machine, properties } = value as Partial<MachineSuite>
  return typeof machine?.definition?.configs === 'object' && Array.isArray(properties)
}

/** Reading a missing key of an unrelated object may throw, as in a proxy that validates environment variables. */
const hasKeys = (value: unknown, ...keys: readonly string[]): boolean =>
  isObject(value) && keys.every((key) => key in value)
