/** The option `worlds` of a suite: validates its limits, and measures configurations against them. */
import { BUDGETS, type BudgetName, isBound } from '../../../kernel/base/events/index.js'
import { type AnyProtocol, type Budgets, catchModelError, ModelError, unknownNameError } from '../../../kernel/index.js'
import { buildCluster } from '../../../kernel/system/index.js'
import type { WorldLimits } from '../scenarios.js'

export type { WorldLimits }

type Config = Readonly<Record<string, unknown>>
type Size = number | Readonly<Record<string, number>>

const BOUNDS: readonly BudgetName[] = BUDGETS.filter(isBound)

interface LimitedSuite {
  readonly protocol: AnyProtocol
  readonly worlds?: WorldLimits | false
}

const isBudgets = (value: unknown): value is Readonly<Record<string, number>> =>
  typeof value === 'object' && value !== null && Object.values(value).every((each) => typeof each === 'number')

/** A number is its own size, a list has that of its items, also those of inner lists, and budgets have one for each fault. */
export function sizeOfValue(value: unknown): Size | undefined {
  if (typeof value === 'number') return value
  if (Array.isArray(value)) return value.flat().length
  return isBudgets(value) ? value : undefined
}

/** Whether no field of the configuration is larger than its limit. */
export const isWithinLimits = (config: Config, limits: WorldLimits): boolean =>
  Object.entries(limits).every(([name, limit]) => {
    const size = sizeOfValue(config[name])
    if (size === undefined || limit === undefined) return true
    if (typeof size === 'number') return typeof limit !== 'number' || size <= limit
    return Object.entries(size).every(
      ([fault, count]) => count <= (typeof limit === 'number' ? limit : (limit[fault] ?? Infinity)),
    )
  })

/** The limits that would have kept this world out: for each field that is larger than in all of `named`, their largest size. */
export function limitsExceededBy(config: Config, named: readonly Config[]): WorldLimits {
  const exceeded = Object.entries(config).flatMap(([name, value]): [string, Size][] => {
    const size = sizeOfValue(value)
    const sizes = named.map((each) => sizeOfValue(each[name])).filter((each) => each !== undefined)
    if (size === undefined || sizes.length === 0) return []
    if (typeof size === 'number') {
      const largest = Math.max(...sizes.filter((each) => typeof each === 'number'))
      return size > largest ? [[name, largest]] : []
    }
    const largestOf = (fault: string): number =>
      Math.max(...sizes.map((each) => (typeof each === 'number' ? 0 : (each[fault] ?? 0))))
    const faults = Object.keys(size).filter((fault) => size[fault]! > largestOf(fault))
    return faults.length === 0 ? [] : [[name, Object.fromEntries(faults.map((fault) => [fault, largestOf(fault)]))]]
  })
  return Object.fromEntries(exceeded)
}

/** If the protocol has a field called `bounds`, that key of `worlds` limits the field too. */
const hasBoundsField = ({ definition }: AnyProtocol): boolean => Object.hasOwn(definition.fields ?? {}, 'bounds')

/** The most to which each bound may be raised. A bound that is absent has no limit. */
export function boundLimitsOf({ worlds = {} }: LimitedSuite): Readonly<Record<string, number | undefined>> {
  if (worlds === false) return Object.fromEntries(BOUNDS.map((name) => [name, 0]))
  return typeof worlds.bounds === 'object' ? worlds.bounds : {}
}

/** The values of a bound in the named configurations. */
export const namedBoundsOf = (protocol: AnyProtocol, name: BudgetName): number[] =>
  Object.keys(protocol.definition.configs).flatMap((config) => {
    const cluster = catchModelError(() => buildCluster(protocol, { config }))
    return cluster instanceof ModelError ? [] : cluster.budgets[name]
  })

/** Whether no bound is above its limit. One that a named configuration has too was not raised, and so is within any limit. */
export function isWithinBounds(suite: LimitedSuite, budgets: Budgets): boolean {
  const limits = boundLimitsOf(suite)
  return BOUNDS.every(
    (name) =>
      budgets[name] <= (limits[name] ?? Infinity) || namedBoundsOf(suite.protocol, name).includes(budgets[name]),
  )
}

const isSize = (value: unknown): boolean => typeof value === 'number' && value >= 0

/** Throws `ModelError` for a misspelt limit, which would silently have no effect. */
export function parseWorldLimits(protocol: AnyProtocol, given: unknown): WorldLimits | false {
  const { name, definition } = protocol
  if (given === false) return false
  const invalid = (expected: string, got: unknown) =>
    new ModelError(name, `expected ${expected}, got ${JSON.stringify(got)}`)
  if (typeof given !== 'object' || given === null || Array.isArray(given))
    throw invalid('worlds to be false, or the largest size of some fields, such as { servers: 3 }', given)
  const fields = definition.fields ?? {}
  const expectSizes = (field: string, kind: string, limits: object, known: readonly string[]): void => {
    for (const [key, most] of Object.entries(limits)) {
      if (!known.includes(key)) throw unknownNameError(name, `${kind} in worlds.${field}`, key, known)
      if (!isSize(most)) throw invalid(`worlds.${field}.${key} to be a number`, most)
    }
  }
  for (const [field, limit] of Object.entries(given)) {
    const isObject = typeof limit === 'object' && limit !== null && !Array.isArray(limit)
    if (field === 'bounds' && !hasBoundsField(protocol)) {
      if (!isObject && limit !== undefined) throw invalid('worlds.bounds to be an object such as { timeout: 2 }', limit)
      expectSizes(field, 'bounds', limit ?? {}, BOUNDS)
      const fraction = Object.entries(limit ?? {}).find(([, most]) => most !== Infinity && !Number.isInteger(most))
      if (fraction !== undefined) throw invalid(`worlds.bounds.${fraction[0]} to be a whole number`, fraction[1])
      continue
    }
    if (!Object.hasOwn(fields, field))
      throw unknownNameError(name, 'fields in worlds', field, [...new Set([...Object.keys(fields), 'bounds'])])
    const declared = fields[field]!
    if (limit === undefined || isSize(limit)) continue
    if (!('budgets' in declared) || !isObject)
      throw invalid(`worlds.${field} to be the largest size, as a number`, limit)
    expectSizes(field, 'budgets', limit, Object.keys(declared.budgets))
  }
  return given as WorldLimits
}
