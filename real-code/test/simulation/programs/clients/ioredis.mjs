import Redis from 'ioredis'

export function app() {
  const redis = new Redis('redis://ann:secret@cache/3')
  return { run: () => redis.incr('n') }
}
