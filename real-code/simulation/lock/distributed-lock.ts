/** Checks any lock, semaphore or leader election that is kept in Redis or PostgreSQL. */
import { Declaration, optionNames } from '../../../kernel/guards/index.js'
import { ModelError, markShipped, predicateOf } from '../../../kernel/index.js'
import { describeValue } from '../../../kernel/value/index.js'
import { suiteMadeBy } from '../../../properties/internal.js'
import type { Suite } from '../../../properties/kinds/index.js'
import { expectCount } from '../../shared/index.js'
import type { ErasedOptions } from '../scenario.js'
import { redis } from '../servers/redis/redis.js'
import { declaredServers, type ServerRole } from '../servers/role.js'
import { simulate } from '../simulation.js'
import { lockObserverOf, lockProperties } from './properties.js'
import type { LockConfig, LockSettings } from './types.js'

export interface DistributedLockOptions {
  /** Lower-case words joined by hyphens. */
  readonly name: string
  /** A module that exports `connect`, from a `LockContext` to a `LockClient`. A relative path starts at the calling file. */
  readonly file: string | { readonly href: string }
  /** Default: `redis()`. */
  readonly server?: ServerRole<object>
  /** The number of independent servers, as for Redlock. Default: 1. */
  readonly servers?: number
  /** The most holders at a time. Default: 1. */
  readonly limit?: number
  /** The time after which the lock expires, as the program sets it. Leave it out if the lock ends only with its connection. */
  readonly leaseMs?: number
  /** Whether the library renews the lease for as long as its process holds the lock. Default: false. */
  readonly renews?: boolean
  /** Replacements for imports, as in a simulation. */
  readonly alias?: Readonly<Record<string, string>>
  /** The variables of `process.env`, as in a simulation. */
  readonly env?: Readonly<Record<string, string | undefined>>
}

// biome-ignore format: a list of names
const OPTIONS = optionNames<DistributedLockOptions>({
  name: 0, file: 0, server: 0, servers: 0, limit: 0, leaseMs: 0, renews: 0, alias: 0, env: 0,
})

/** Servers see only the start of a tick, so a renewal after four fifths of a lease needs this many to be in time. */
const RENEWAL_TICKS_PER_LEASE = 5
/** A search starts a process again for each branch, so random runs find more in the same time. */
const START_COST = 10
/** A lone process has few states. This lets a default search reach the end of a round with a lost reply. */
const LONE_START_COST = 4
/** Without a lease, it only decides which timers may fire. */
const LEASE_MS_ASSUMED = 20_000
const HORIZONS = { still: 0, late: 2, punctual: 12, paused: 1 }
const TIMEOUTS = { still: 4, late: 4, punctual: Infinity, paused: 2 }

function configsOf({ leaseMs, renews }: LockSettings): Record<string, LockConfig> {
  const plain = { releases: 0, brokenConnections: 0, crashes: 0 } as const
  // While time stands still, the timers that are due in the first tick fire, and no lease ends.
  const holding: LockConfig = { ...plain, time: 'still', tickMs: Math.floor((leaseMs ?? LEASE_MS_ASSUMED) / 2) }
  const releasing: LockConfig = { ...holding, releases: 2 }
  // Runs that release seldom have all holders at once, so the first configuration never does.
  const untimed: Record<string, LockConfig> = {
    holding,
    releasing,
    // Among the steps of several processes, few random runs break a connection just before a reply.
    retry: { ...releasing, brokenConnections: 1, isAlone: true },
    'broken-connection': { ...holding, releases: 1, brokenConnections: 1 },
    crash: { ...holding, releases: 1, crashes: 1 },
  }
  if (leaseMs === undefined) return untimed
  const pause: LockConfig = { ...holding, releases: 1, time: 'paused', isAlone: true }
  // A random run would spend its ticks and its faults before the lock is held, and contend for it too early.
  const expiry: LockConfig = {
    ...plain,
    releases: 1,
    time: 'late',
    tickMs: leaseMs,
    contendsAtMs: [HORIZONS.late * leaseMs],
  }
  const tickMs = Math.floor(leaseMs / RENEWAL_TICKS_PER_LEASE)
  const contendsAtMs = [7, 9, HORIZONS.punctual].map((tick) => tick * tickMs)
  const renewal: LockConfig = {
    ...plain,
    brokenConnections: 2,
    time: 'punctual',
    tickMs,
    contendsAtMs,
    startsHeld: true,
  }
  const takeover: LockConfig = { ...expiry, releases: 0, contenders: 2, startsHeld: true }
  const secondTerm: LockConfig = { ...releasing, tickMs, isAlone: true, renewalTicks: RENEWAL_TICKS_PER_LEASE + 2 }
  return { ...untimed, pause, expiry, takeover, ...(renews && { renewal, 'second-term': secondTerm }) }
}

/**
 * Several servers share the budget of one. Each adds steps to a run, and a connection to every process that a look-ahead or a
 * search starts, so the cost grows with the square of their number. `holding` keeps its runs: they are short, and they split
 * the servers between the contenders. A configuration with faults keeps more than the rest, since only some runs have a fault.
 */
function costsOf(configs: Record<string, LockConfig>, servers: number) {
  const entries = Object.entries(configs)
  const cost = servers ** 2
  const runCostOf = ({ brokenConnections, crashes }: LockConfig): number =>
    brokenConnections + crashes > 0 ? servers : cost
  return {
    startCosts: new Map(entries.map(([name, { isAlone }]) => [name, cost * (isAlone ? LONE_START_COST : START_COST)])),
    runCosts: new Map(entries.map(([name, config]) => [name, name === 'holding' ? 1 : runCostOf(config)])),
  }
}

function workloadOf({ releases, contendsAtMs, startsHeld }: LockConfig, processes: number): object[][] {
  const clients = startsHeld ? 0 : contendsAtMs === undefined ? processes : processes - 1
  const round = releases > 0 ? ['acquire', 'release'] : ['acquire']
  return Array.from({ length: clients }, (_, i) =>
    (i === 0 && releases > 1 ? [...round, ...round] : round).map((f) => ({
      f,
      at: processes === 1 ? 'app' : `app${i + 1}`,
    })),
  )
}

/**
 * Returns a suite that checks a lock on real servers: the limit on holders, the order of fencing tokens, that a lock without a
 * holder is free, that a late process leaves its successor's lock alone, and that every call ends. A holder that outlives its
 * lease is noted as a known limit.
 *
 *     export const mutex = distributedLock({ name: 'mutex', file: 'mutex.ts', leaseMs: 10_000 })
 * @throws ModelError if an option is invalid, or the program cannot connect
 */
export function distributedLock(options: DistributedLockOptions): Suite {
  const caller = 'distributedLock'
  if (typeof options !== 'object' || options === null)
    throw new ModelError(caller, `expected an object of options, got ${describeValue(options)}`)
  const declaration = new Declaration(distributedLock).checkOptions(caller, options, OPTIONS)
  const { name, file, server = redis(), servers = 1, limit = 1, leaseMs, renews = false, alias, env } = options
  if (!declaredServers.has(server?.definition))
    throw new ModelError(caller, `expected server to be made by redis or postgres, got ${describeValue(server)}`)
  expectCount(caller, 'servers', servers, 1)
  expectCount(caller, 'limit', limit, 1)
  if (leaseMs !== undefined || renews) expectCount(caller, 'leaseMs', leaseMs, RENEWAL_TICKS_PER_LEASE)
  const settings = { limit, leaseMs, renews, hasToken: false }
  const configs = configsOf(settings)
  const processesOf = ({ isAlone, contenders = 1 }: LockConfig): number => (isAlone ? 1 : limit + contenders)
  const given = {
    name,
    file,
    alias,
    env,
    configs,
    cluster: (config: LockConfig) => ({ app: processesOf(config), server: servers }),
    roles: { server },
    workload: (config: LockConfig) => workloadOf(config, processesOf(config)),
    faults: ({ brokenConnections, crashes }: LockConfig) => ({ callFailure: brokenConnections, crash: crashes }),
    bounds: ({ time }: LockConfig) => ({ timeout: TIMEOUTS[time] }),
    clock: ({ time, tickMs }: LockConfig) => ({
      horizon: HORIZONS[time],
      tickMs,
      synchronous: time === 'punctual' || time === 'paused',
      punctual: time === 'punctual' || time === 'paused',
    }),
    observers: { lock: lockObserverOf(settings) },
    // Waiting for a holder is no hang, so the kit has a property of its own.
    checks: { hangs: false },
  }
  const protocol = simulate(given as unknown as ErasedOptions, declaration, {
    startCost: START_COST,
    ...costsOf(configs, servers),
    selectMethods(methods) {
      settings.hasToken = methods.includes('token')
      return methods.filter((method) => method !== 'token')
    },
  })
  const properties = lockProperties(settings)
  markShipped(protocol, ...properties.map(predicateOf))
  return suiteMadeBy(distributedLock, protocol as never, properties as never)
}
