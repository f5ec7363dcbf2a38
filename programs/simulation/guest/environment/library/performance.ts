/** `performance` and `node:perf_hooks`, on the clock of the running node. */
import { addStandIns, running } from '../core.js'
import { hostModule } from './bridge.js'
import { eventLoopUtilization, monitorEventLoopDelay, PerformanceObserver } from './metrics.js'

const now = (): number => running.node.uptime()

export const performance = addStandIns(
  {
    now,
    get timeOrigin(): number {
      return running.node.now() - now()
    },
    // Marks and measures are accepted but not kept. The functions that would read them are refused.
    mark: (name: string) => ({ name, entryType: 'mark', startTime: now(), duration: 0, detail: null }),
    measure: (name: string) => ({ name, entryType: 'measure', startTime: 0, duration: 0, detail: null }),
    markResourceTiming(): void {},
    eventLoopUtilization,
    clearMarks(): void {},
    clearMeasures(): void {},
  },
  hostModule<{ performance: object }>('perf_hooks').performance,
  'performance',
)

export const perfHooksModule = { performance, monitorEventLoopDelay, PerformanceObserver }
