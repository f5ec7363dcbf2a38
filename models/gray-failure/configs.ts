/** Configurations of a load balancer with two backends, of which one may fail. */
import type { Fields } from '../../kernel/index.js'

export interface Config {
  failure: 'crash' | 'gray'
  check: 'heartbeat' | 'application'
  breaker: boolean
  requests: number
}

const heartbeats: Config = { failure: 'gray', check: 'heartbeat', breaker: false, requests: 3 }

export const configs = {
  heartbeats,
  'heartbeats-crash': { ...heartbeats, failure: 'crash' },
  'application-check': { ...heartbeats, check: 'application' },
  'circuit-breaker': { ...heartbeats, breaker: true, requests: 4 },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  failure: { about: 'how one backend may fail', values: ['crash', 'gray'] },
  check: {
    about: 'whether a health check is a ping, or a probe that takes the path of a request',
    values: ['heartbeat', 'application'],
  },
  breaker: { about: 'put a circuit breaker in front of each backend', values: [false, true] },
  requests: { about: 'number of requests; a health check runs between every two', least: 2, tried: 4, most: 250 },
}
