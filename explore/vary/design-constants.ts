/**
 * The constants in the user's files, from which some worlds take their sizes and their time, and how near the runs came to them.
 * A constant only suggests a size. The real model runs in every world, so a wrong guess costs work and cannot blame a design.
 */
import { isCollection, isRecord } from 'immutable'
import { isSafety } from '../../kernel/base/property-kinds/index.js'
import { declarationOf } from '../../kernel/guards/index.js'
import { type AnyProtocol, catchModelError, type Run, type System, type SystemOptions } from '../../kernel/index.js'
import { entryOf } from '../../kernel/system/index.js'
import {
  findConstants,
  type Limited,
  type SizeConstant,
  type SourceConstants,
  usedByModel,
  usedByProperty,
} from '../../kernel/user-code/source/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import { type BatchRequest, Sampler } from '../random/sample/sampler.js'

/** A constant up to this needs no world of its own, since every long workload has more operations. */
const SMALL_MAX = 12
/** A comparison with a number up to this tests for a few items, such as the first or a majority, and is seldom a limit. */
const FEW_MAX = 3
const CLEAREST_FIRST: readonly Limited[] = ['collection', 'counter', 'unknown']

export interface DesignConstants extends SourceConstants {
  /** The smallest constant that may limit a size, which may be one of the small ones. `Infinity` if there is none. */
  readonly leastLimit: number
  /** Those whose reach is measured: `sizes`, and the small ones. A long workload need not bring many keys or concurrent requests. */
  readonly measured: readonly SizeConstant[]
}

/** Each world is a job of its own, and reading the source costs more than its runs. */
const known = new WeakMap<Suite, Map<AnyProtocol, DesignConstants>>()

/** `sizes` has each value above the small ones once. Those that are known to limit a size come first, in ascending order. */
export function designConstantsOf({
  suite,
  protocol,
}: {
  readonly suite: Suite
  readonly protocol: AnyProtocol
}): DesignConstants {
  const ofSuite = known.getOrInsertComputed(suite, () => new Map<AnyProtocol, DesignConstants>())
  return ofSuite.getOrInsertComputed(protocol, () => readConstants(suite, protocol))
}

function readConstants({ properties }: Suite, protocol: AnyProtocol): DesignConstants {
  const { roles, configs, rules } = protocol.definition
  // If one configuration has a small batch, the design is already checked with one.
  const settingAt = (path: readonly string[]): number | undefined => {
    const valueIn = (context: object): unknown => path.reduce<unknown>((at, key) => Object(at)[key], context)
    const values = Object.values(configs).map((config) => valueIn({ config, rules }))
    const numbers = values.filter((value): value is number => typeof value === 'number' && value > 0)
    return numbers.length === 0 ? undefined : Math.min(...numbers)
  }
  const found = [
    ...[protocol, ...Object.values(roles)].map((part) => usedByModel(declarationOf(part))),
    ...properties.filter(isSafety).map((each) => usedByProperty(each.name, declarationOf(each))),
  ].map((code) => findConstants(code, settingAt))
  const isUnknown = ({ limits }: SizeConstant): number => Number(limits === 'unknown')
  const limits = found.flatMap((each) => each.sizes.filter(({ value }) => value > FEW_MAX))
  const measured = limits
    .toSorted((a, b) => CLEAREST_FIRST.indexOf(a.limits) - CLEAREST_FIRST.indexOf(b.limits))
    .filter(({ value }, i, all) => all.findIndex((each) => each.value === value) === i)
    .sort((a, b) => isUnknown(a) - isUnknown(b) || a.value - b.value)
  const sizes = measured.filter(({ value }) => value > SMALL_MAX)
  const leastLimit = Math.min(...limits.map(({ value }) => value))
  return { sizes, measured, leastLimit, largest: Math.max(...found.map(({ largest }) => largest)) }
}

/**
 * The constants that are known to limit a size, and that these runs of one system stayed below. A design may act on the step that
 * would reach its limit, so one less counts as reached.
 *
 * If the code compares a constant with a field of a node's state, that field is measured. Otherwise the largest collection or the most
 * frequent handler stands in for what it limits.
 */
export function unreachedConstants(constants: readonly SizeConstant[], runs: readonly Run[]): SizeConstant[] {
  const limiting = constants.filter(({ limits }) => limits !== 'unknown')
  if (limiting.length === 0 || runs.length === 0) return limiting
  const { items, byKey } = largestValuesIn(runs[0]!.system)
  const count = Math.max(items, ...runs.map(mostCallsOfOneHandler))
  const reachOf = ({ limits, key = '' }: SizeConstant): number =>
    byKey.get(key) ?? (limits === 'collection' ? items : count)
  return limiting.filter((constant) => reachOf(constant) < constant.value - 1)
}

export type MeasuredRuns = Pick<BatchRequest, 'seed' | 'count' | 'depth'>

/** The same for some ordinary runs of one configuration. They are not judged, since its check has made them before. */
export function constantsBeyondRuns(
  constants: readonly SizeConstant[],
  { protocol, options }: { readonly protocol: AnyProtocol; readonly options: SystemOptions },
  request: MeasuredRuns,
): SizeConstant[] {
  const runs: Run[] = []
  const keep = (run: Run): boolean => runs.push(run) > 0
  if (unreachedConstants(constants, []).length > 0)
    catchModelError(() => new Sampler(protocol, [], options).forEachRun({ ...request, start: 0 }, keep))
  return unreachedConstants(constants, runs)
}

interface LargestValues {
  /** The size of the largest collection that any node has held. */
  items: number
  /** For each field, at any depth of a state, its largest number or the size of its largest collection. */
  readonly byKey: Map<string, number>
}

function largestValuesIn({ locals }: System): LargestValues {
  const largest: LargestValues = { items: 0, byKey: new Map() }
  for (let local = 0; local < locals.size; local++) measure(locals.stateOf(local), largest)
  return largest
}

/** Returns the number or the size of the value, and `undefined` if it has neither. */
function measure(value: unknown, largest: LargestValues): number | undefined {
  if (typeof value === 'number') return value
  if (typeof value !== 'object' || value === null) return undefined
  const hasFields = !isCollection(value) && !Array.isArray(value)
  const entries = isRecord(value) || isCollection(value) ? [...value.toSeq().entries()] : Object.entries(value)
  for (const [key, part] of entries) {
    const size = measure(part, largest)
    if (hasFields && size !== undefined)
      largest.byKey.set(key as string, Math.max(size, largest.byKey.get(key as string) ?? 0))
  }
  if (isRecord(value)) return undefined
  largest.items = Math.max(largest.items, entries.length)
  return entries.length
}

/** A counter that a handler steps by one gets no further than this. */
function mostCallsOfOneHandler({ system: { reactions, locals }, reactions: taken }: Run): number {
  const calls = new Map<string, number>()
  for (const { before, stimulus } of taken.filter((id) => id >= 0).map((id) => reactions.reaction(id))) {
    const handler = `${locals.nodeOf(before)} ${entryOf(reactions, stimulus)}`
    calls.set(handler, (calls.get(handler) ?? 0) + 1)
  }
  return Math.max(0, ...calls.values())
}
