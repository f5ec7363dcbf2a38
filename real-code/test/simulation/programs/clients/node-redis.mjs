import { createClient } from 'redis'

export function app() {
  const ready = createClient({ url: 'redis://ann:secret@cache/3' }).connect()
  return { run: async () => (await ready).incr('n') }
}
