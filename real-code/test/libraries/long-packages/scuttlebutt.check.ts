/** The key-value model of scuttlebutt. */

import { createRequire } from 'node:module'
import { replicated } from 'faultline/implementation'

// The package keeps its last timestamp in a module variable, so each replica loads its own copy.
const load = createRequire(import.meta.url)
function freshModel() {
  for (const path of Object.keys(load.cache))
    if (/node_modules.(scuttlebutt|monotonic-timestamp)/.test(path)) delete load.cache[path]
  return load('scuttlebutt/model.js')
}

export const model = replicated({
  name: 'scuttlebutt',
  delivery: 'causal',
  create(id, emit) {
    const model = new (freshModel())(id)
    model.on('_update', (update) => update[2] === model.id && emit(update))
    return model
  },
  updates: (model, fresh) => ({ setX: () => model.set('x', fresh), setY: () => model.set('y', fresh) }),
  read: (model) => model.toJSON(),
  apply: (model, update) => model._update(update),
  save: (model) => model.history({}),
  merge(model, history) {
    for (const update of history) model._update(update)
  },
  version: (model) => model.sources,
  diff: (model, sources) => model.history(sources),
})
