// The commands that the mutex of redis-semaphore sends, and a server for them. Keys never expire.
import { createHash } from 'node:crypto'

// biome-ignore lint/style/noDefaultExport: the package that this replaces has one
export default class Redis {
  options = {}

  constructor({ call }) {
    for (const command of ['set', 'eval', 'evalsha']) this[command] = (...args) => call('redis', command, ...args)
  }
}

export function redis({ disk }) {
  function evalsha(digest, _keyCount, key, owner) {
    if (disk[digest] === undefined) throw new Error('NOSCRIPT No matching script')
    if (disk[key] !== owner) return 0
    if (disk[digest] === 'release') delete disk[key]
    return 1
  }
  return {
    set(key, owner) {
      if (key in disk) return null
      disk[key] = owner
      return 'OK'
    },
    eval(script, ...args) {
      const digest = createHash('sha1').update(script).digest('hex')
      disk[digest] = script.includes("'del'") ? 'release' : 'refresh'
      return evalsha(digest, ...args)
    },
    evalsha,
  }
}
