import Redis from 'ioredis'

export function app({ config }) {
  const redis = new Redis({ host: 'cache', autoResendUnfulfilledCommands: config.resends })
  redis.on('error', () => {})
  return { count: () => redis.incr('n') }
}
