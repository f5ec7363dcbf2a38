/**
 * Which orders and runs have taken effect, and how often. The tables decide. The observer `ledger` cannot always tell
 * which order was counted, so it is used only to attribute a daily count, and only where it accounts for that count.
 */
import type { ViewOf } from '../../../kernel/index.js'
import type { idempotentSink } from '../../../models/idempotent-sink/index.js'
import type { Past } from '../../kinds/past.js'
import { hasExpiringKeys, hasRuns } from './results.js'

type View = ViewOf<typeof idempotentSink>

const recordedEffects = ({ observers }: View, name: string): number => observers.ledger.get(name)?.effects ?? 0

/** The number of effects of each order of the partition. A count that cannot be attributed covers the earliest orders. */
function effectsOfOrders(view: View): number[] {
  const { orders, table } = view.config
  const sink = view.nodes.sink[0]!
  if (table === 'orders') return orders.map((order) => sink.orders.count((row) => row === order))
  const recorded = orders.map((order) => recordedEffects(view, order))
  const isAttributed = recorded.reduce((sum, effects) => sum + effects, 0) === sink.dailyCount
  return isAttributed ? recorded : orders.map((_, offset) => (offset < sink.dailyCount ? 1 : 0))
}

function ordersWith(view: View, predicate: (effects: number) => boolean): string[] {
  const effects = effectsOfOrders(view)
  return view.config.orders.filter((_, offset) => predicate(effects[offset]!))
}

export const missingOrders = (view: View): string[] => ordersWith(view, (effects) => effects === 0)

/** Writing the same report again changes it only if another run has replaced it in between. */
function repeatedRuns(view: View): string[] {
  if (!hasRuns(view.config)) return []
  const { writtenByRun } = view.nodes.sink[0]!
  const name = `run ${writtenByRun}`
  const isLater = (_: number, i: number): boolean => i >= writtenByRun && recordedEffects(view, `run ${i + 1}`) > 0
  return recordedEffects(view, name) > 1 && view.config.runs.some(isLater) ? [name] : []
}

const repeated = (view: View): string[] => [...ordersWith(view, (effects) => effects > 1), ...repeatedRuns(view)]
const isOvercounted = ({ nodes, config }: View): boolean =>
  config.table === 'daily' && nodes.sink[0]!.dailyCount > config.orders.length

export const hasRepeatedEffect = (view: View): boolean => repeated(view).length > 0 || isOvercounted(view)

export function explainRepeatedEffect(view: View, past: Past<View>): string[] {
  const { config, observers } = view
  const { orders, dailyCount } = view.nodes.sink[0]!
  const sentences = repeated(view).map((name) => {
    const attempts = observers.ledger.get(name)?.attempts ?? 0
    const effects = effectsOfOrders(view)[config.orders.indexOf(name)] ?? recordedEffects(view, name)
    const deliveries = attempts < effects ? '' : `was delivered to the sink ${attempts} times and `
    return `${name} ${deliveries}took effect ${effects} times.`
  })
  if (repeatedRuns(view).length > 0) return sentences
  const expiry = hasExpiringKeys(config) ? past.since(({ nodes }) => nodes.sink[0]!.inbox?.isEmpty() === true) : 0
  if (expiry > 0) sentences.push(`The sink's idempotency keys were deleted ${past.at(expiry)}.`)
  if (repeated(view).length === 0)
    return [...sentences, `The daily count is ${dailyCount}, but the partition holds only ${config.orders.join(', ')}.`]
  if (config.table === 'orders') return [...sentences, `The table has a row for each of ${orders.join(', ')}.`]
  const received = config.orders.filter((order) => observers.ledger.has(order))
  return [...sentences, `The daily count is ${dailyCount}, after receiving ${received.join(', ')}.`]
}
