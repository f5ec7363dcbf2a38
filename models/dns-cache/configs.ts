/** Configurations of the DNS caches. All times are ticks. */
import type { Fields } from '../../kernel/index.js'

export interface Config {
  /** With `forwarder`, the second resolver queries the first instead of the authority. The application uses either. */
  resolvers: 'one' | 'two' | 'forwarder'
  oldTtl: number
  ttl: number
  applicationTtl: number
  lookups: number
}

const oneResolver: Config = { resolvers: 'one', oldTtl: 2, ttl: 2, applicationTtl: 0, lookups: 5 }

export const configs = {
  'one-resolver': oneResolver,
  'two-resolvers': { ...oneResolver, resolvers: 'two' },
  forwarder: { ...oneResolver, resolvers: 'forwarder' },
  'ttl-lowered-late': { ...oneResolver, oldTtl: 3 },
  'application-cache': { ...oneResolver, applicationTtl: -1 },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  resolvers: { about: 'the caching resolvers that the application can query', values: ['one', 'two', 'forwarder'] },
  oldTtl: { about: 'the TTL of the record before the change', least: 1, tried: 3 },
  ttl: { about: 'the TTL of the record after the change', least: 1, tried: 3 },
  applicationTtl: {
    about: 'how long the application caches an address, regardless of its TTL; -1 is forever',
    setting: 'networkaddress.cache.ttl',
    least: -1,
    tried: 2,
  },
  lookups: { about: 'number of lookups by the application', least: 2, tried: 3, most: 250 },
}
