/**
 * The candidates that shrink a world. They are those of any scenario (`fields.ts`), in an order and with larger jumps that suit
 * its size. No number falls below its smallest value in a named configuration, since the design may need that much.
 * Likewise, no more faults become permanent: a design that was promised a restart may fail without it, with or without its bug.
 */
import { RECOVERIES, recoveriesNeeded } from '../../kernel/base/events/index.js'
import { samplesOf } from '../../kernel/index.js'
import type { Cluster } from '../../kernel/system/index.js'
import { smallerIntegers, smallerValues } from './fields.js'
import { isSeries } from './long-lists.js'
import { existingNode, nodesNamedIn, renameNodes, withExistingNodes } from './node-names.js'
import type { ScenarioSpace, VariedField } from './space.js'
import { smallerWholeWorkloads } from './workload-rules.js'
import { type ClientLists, isOperation } from './workloads.js'

type Config = Readonly<Record<string, unknown>>

/** Nodes come first, because they cost a reader the most, and make every later candidate cheaper. */
export function* smallerWorlds(space: ScenarioSpace, config: Config): Generator<Config> {
  const cluster = space.build({ config: space.differenceOf(config) })
  if (typeof cluster === 'string') return
  yield* boldWorlds(space, config, cluster)
  const rank = ({ field, isWorkload }: VariedField): number => ('least' in field ? 0 : isWorkload ? 1 : 2)
  for (const varied of space.fields.toSorted((a, b) => rank(a) - rank(b))) {
    const { name, field, isWorkload } = varied
    const value = config[name]
    if ('least' in field) {
      const least = Math.min(...(samplesOf(space.protocol.definition.configs, name) as number[]))
      const lower = typeof value === 'number' ? smallerIntegers(value, least) : []
      for (const each of lower) yield withFittingNodes(space, { ...config, [name]: each }, cluster)
      continue
    }
    const fewerCopies = smallerWholeWorkloads(space, varied, value)
    if (fewerCopies !== undefined) {
      for (const each of fewerCopies) yield { ...config, [name]: each }
      continue
    }
    const halves = isWorkload ? halvedWorkloads(value as ClientLists) : []
    if ('budgets' in field) {
      const fewer = smallerValues(field, value, space.first[name]).map((each) => ({ ...config, [name]: each }))
      yield* fewer.filter((each) => keepsRecoveries(space, each, cluster))
      continue
    }
    const smaller = isSeries(value, cluster) ? shorterSeries(value) : smallerValues(field, value, space.first[name])
    for (const each of [...halves, ...smaller]) yield { ...config, [name]: each }
  }
}

/** Whether `config` leaves no more faults without their recovery than `before` does. */
function keepsRecoveries(space: ScenarioSpace, config: Config, before: Cluster): boolean {
  const after = space.build({ config: space.differenceOf(config) })
  if (typeof after === 'string') return false
  return RECOVERIES.every((recovery) => {
    const lacking = ({ budgets }: Cluster): number =>
      budgets[recovery] === Infinity ? 0 : Math.max(0, recoveriesNeeded(budgets, recovery) - budgets[recovery])
    return lacking(after) <= lacking(before)
  })
}

/** Each takes a whole dimension, such as the nodes or the faults, back in one step. Numbers such as replicas and quorums can only shrink together. */
function* boldWorlds(space: ScenarioSpace, config: Config, cluster: Cluster): Generator<Config> {
  const { fields, first } = space
  const numbers = fields.filter(({ field }) => 'least' in field).map(({ name }) => name)
  const usual = numbers.filter((name) => (first[name] as number) < (config[name] as number))
  const lowered = Object.fromEntries(usual.map((name) => [name, first[name]]))
  if (usual.length > 1) yield withFittingNodes(space, { ...config, ...lowered }, cluster)
  for (const varied of fields) {
    const { name, field, isWorkload } = varied
    const value = config[name]
    if ('budgets' in field && Object.keys(value ?? {}).length > 1) yield { ...config, [name]: {} }
    if (!isWorkload || smallerWholeWorkloads(space, varied, value) !== undefined) continue
    for (const lists of boldWorkloads(value as ClientLists)) yield { ...config, [name]: lists }
  }
}

/** One client for all operations; half of every client's; and only those with a value, which leaves out the reads. */
function boldWorkloads(lists: ClientLists = []): ClientLists[] {
  const valued = lists.map((items) => items.filter((item) => !isOperation(item) || item.value != null))
  const shorter = [lists.map((items) => items.slice(0, Math.ceil(items.length / 2))), valued]
    .map((each) => each.filter(({ length }) => length > 0))
    .filter((each) => each.length > 0 && each.flat().length < lists.flat().length)
  return lists.length > 1 ? [[lists.flat()], ...shorter] : shorter
}

const halvedWorkloads = (lists: ClientLists = []): ClientLists[] =>
  lists.flatMap((items, i) => (items.length < 4 ? [] : [lists.with(i, items.slice(0, Math.ceil(items.length / 2)))]))

/** Names are removed from the end, so that the rest is still a series. */
function shorterSeries(series: readonly unknown[]): unknown[][] {
  if (series.every(Array.isArray))
    return series.flatMap((list, i) => shorterSeries(list).map((shorter) => series.with(i, shorter)))
  return smallerIntegers(series.length, 1).map((length) => series.slice(0, length))
}

/** Redirects operations and settings that name a node which `before` has and `config` lacks. The model would reject them. */
function withFittingNodes(space: ScenarioSpace, config: Config, before: Cluster): Config {
  const naming = space.fields.filter(({ name }) => nodesNamedIn(config[name], before).length > 0)
  if (naming.length === 0) return config
  const withEach = (valueOf: (field: VariedField) => unknown): Config => ({
    ...config,
    ...Object.fromEntries(naming.map((field) => [field.name, valueOf(field)])),
  })
  const build = (each: Config): Cluster | string => space.build({ config: space.differenceOf(each) })
  const after = [
    config,
    withEach(({ name, isWorkload }) => (isWorkload ? [] : config[name])),
    withEach(({ name, isWorkload }) => (isWorkload ? [] : space.first[name])),
  ]
    .map(build)
    .find((each) => typeof each !== 'string')
  if (after === undefined) return config
  const lost = before.nodes.filter(({ id }) => existingNode(id, after) !== id)
  const names = new Map(lost.map(({ id }) => [id, existingNode(id, after)]))
  return withEach(({ name, isWorkload }) =>
    isWorkload ? withExistingNodes(config[name] as ClientLists, after) : renameNodes(config[name], names),
  )
}
