/** `performance` and `node:perf_hooks`, on the clock of the running node. */
import { addStandIns, globalStandIn, perNode, running } from '../core.js'
import { hostModule } from './bridge.js'
import { eventLoopUtilization, monitorEventLoopDelay, PerformanceObserver } from './metrics.js'

/** A time, or the name of a mark. */
type Moment = number | string

interface Entry {
  readonly name: string
  readonly entryType: 'mark' | 'measure'
  readonly startTime: number
  readonly duration: number
  readonly detail: unknown
}

interface MeasureOptions {
  readonly start?: Moment
  readonly end?: Moment
  readonly duration?: number
  readonly detail?: unknown
}

const now = (): number => running.node.uptime()
const timeline = perNode(() => new Set<Entry>())

for (const name of ['PerformanceMark', 'PerformanceMeasure'])
  Object.setPrototypeOf(globalStandIn(name).prototype, globalStandIn('PerformanceEntry').prototype)

function record(className: string, fields: Entry): Entry {
  const entry = Object.setPrototypeOf({ ...fields }, globalStandIn(className).prototype)
  timeline().add(Object.defineProperty(entry, 'toJSON', { value: () => ({ ...fields }) }))
  return entry
}

const select = (name?: string, type?: string): Entry[] =>
  [...timeline()].filter(
    (entry) => (name ?? entry.name) === entry.name && (type ?? entry.entryType) === entry.entryType,
  )

const inOrder = (entries: Entry[]): Entry[] => entries.sort((a, b) => a.startTime - b.startTime)

function clear(entries: readonly Entry[]): void {
  for (const entry of entries) timeline().delete(entry)
}

function timeOf(moment: Moment): number {
  const time = typeof moment === 'number' ? moment : select(moment, 'mark').at(-1)?.startTime
  if (time === undefined) throw new DOMException(`The "${moment}" performance mark has not been set`, 'SyntaxError')
  return time
}

function measure(name: string, from?: string | MeasureOptions, to?: string): Entry {
  const { start, end = to, duration, detail = null } = typeof from === 'string' ? { start: from } : (from ?? {})
  const hasStartAndLength = start !== undefined && duration !== undefined
  const endTime = end !== undefined ? timeOf(end) : hasStartAndLength ? timeOf(start) + duration : now()
  const startTime = start !== undefined ? timeOf(start) : duration === undefined ? 0 : endTime - duration
  return record('PerformanceMeasure', { name, entryType: 'measure', startTime, duration: endTime - startTime, detail })
}

export const performance = addStandIns(
  {
    now,
    get timeOrigin(): number {
      return running.node.now() - now()
    },
    mark: (name: string, { startTime = now(), detail = null } = {}) =>
      record('PerformanceMark', { name, entryType: 'mark', startTime, duration: 0, detail }),
    measure,
    getEntries: () => inOrder(select()),
    getEntriesByName: (name: string, type?: string) => inOrder(select(name, type)),
    getEntriesByType: (type: string) => inOrder(select(undefined, type)),
    clearMarks: (name?: string) => clear(select(name, 'mark')),
    clearMeasures: (name?: string) => clear(select(name, 'measure')),
    markResourceTiming(): void {},
    eventLoopUtilization,
  },
  hostModule<{ performance: object }>('perf_hooks').performance,
  'performance',
)
Object.setPrototypeOf(performance, globalStandIn('Performance').prototype)

export const perfHooksModule = { performance, monitorEventLoopDelay, PerformanceObserver }
