/** The functions that report on the process and its machine. Their values are constants, those of an idle process. */
import type * as NodeV8 from 'node:v8'
import { running, STANDING_NOTES } from '../core.js'
import { hostModule } from './bridge.js'

const MB = 2 ** 20

function constant<T>(create: () => T): () => T {
  return () => {
    running.host.noteAssumption(STANDING_NOTES.metrics)
    return create()
  }
}

const zeros = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, 0]))

export const processMetrics = {
  cpuUsage: constant(() => ({ user: 0, system: 0 })),
  threadCpuUsage: constant(() => ({ user: 0, system: 0 })),
  memoryUsage: Object.assign(
    constant(() => ({ rss: 64 * MB, heapTotal: 32 * MB, heapUsed: 16 * MB, external: 0, arrayBuffers: 0 })),
    { rss: constant(() => 64 * MB) },
  ),
  resourceUsage: constant(() => zeros(Object.keys(hostModule<NodeJS.Process>('process').resourceUsage()))),
  availableMemory: constant(() => 2048 * MB),
  constrainedMemory: constant(() => 0),
  getActiveResourcesInfo: constant(() => []),
}

export const osMetrics = {
  freemem: constant(() => 2048 * MB),
  totalmem: constant(() => 4096 * MB),
  loadavg: constant(() => [0, 0, 0]),
  uptime: () => running.node.uptime() / 1000,
  networkInterfaces: () => ({
    lo: [
      {
        address: '127.0.0.1',
        netmask: '255.0.0.0',
        family: 'IPv4',
        mac: '00:00:00:00:00:00',
        internal: true,
        cidr: '127.0.0.1/8',
      },
    ],
  }),
}

export const v8Metrics = {
  getHeapStatistics: constant(() => ({
    ...zeros(Object.keys(hostModule<typeof NodeV8>('v8').getHeapStatistics())),
    total_heap_size: 32 * MB,
    used_heap_size: 16 * MB,
    heap_size_limit: 2048 * MB,
    total_available_size: 2032 * MB,
  })),
  getHeapSpaceStatistics: constant(() => []),
}

export const eventLoopUtilization = constant(() => ({ idle: 0, active: 0, utilization: 0 }))

export const monitorEventLoopDelay = constant(() => ({
  ...zeros(['min', 'max', 'mean', 'stddev', 'count', 'exceeds']),
  percentiles: new Map(),
  percentile: () => 0,
  enable: () => true,
  disable: () => true,
  reset(): void {},
  [Symbol.dispose](): void {},
}))

/** Never has an entry. */
export class PerformanceObserver {
  static readonly supportedEntryTypes = []

  get [Symbol.toStringTag](): string {
    return 'PerformanceObserver'
  }

  observe(): void {
    running.host.noteAssumption(STANDING_NOTES.metrics)
  }

  disconnect(): void {}

  takeRecords(): never[] {
    return []
  }
}
