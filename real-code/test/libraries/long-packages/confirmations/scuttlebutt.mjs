/** Two replicas write one key, a millisecond apart or in the same one, and then sync over their streams. */
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { finish } from './servers.mjs'

const require = createRequire(import.meta.url)

/** Each replica has its own copy of the package, as in a process of its own. */
function writeAt(timeMs, name) {
  for (const path of Object.keys(require.cache)) delete require.cache[path]
  const model = new (require('scuttlebutt/model.js'))(name)
  Date.now = () => timeMs
  model.set('key', name)
  return model
}

async function valuesAfterSync(...models) {
  const streams = models.map((model) => model.createStream())
  const synced = Promise.all(streams.map((stream) => once(stream, 'sync')))
  streams[0].pipe(streams[1]).pipe(streams[0])
  await synced
  return models.map((model) => model.get('key'))
}

finish({
  apart: await valuesAfterSync(writeAt(1000, 'a'), writeAt(1001, 'b')),
  together: await valuesAfterSync(writeAt(2000, 'a'), writeAt(2000, 'b')),
})
