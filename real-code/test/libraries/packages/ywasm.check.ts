/** A text and a map of Yrs, through its WebAssembly binding. */
import { replicated } from 'faultline/implementation'
import * as Y from 'ywasm'

type Replica = { doc: Y.YDoc; text: Y.YText; map: Y.YMap; isApplying: boolean }

export const document = replicated<Replica, never, Uint8Array>({
  name: 'ywasm',
  create(id, emit) {
    // The generator of its random ids outlives a replica.
    const doc = new Y.YDoc({ clientID: Number(id.replace(/\D/g, '')) })
    const replica = { doc, text: doc.getText('text'), map: doc.getMap('map'), isApplying: false }
    doc.on('update', (update: Uint8Array) => replica.isApplying || emit(update))
    return replica
  },
  updates: ({ text, map }, fresh) => ({
    prepend: () => text.insert(0, fresh, undefined, undefined),
    append: () => text.push(fresh, undefined, undefined),
    set: () => map.set('key', fresh, undefined),
  }),
  read: ({ text, map }) => [text.toString(undefined), map.toJson(undefined)],
  apply(replica, update) {
    replica.isApplying = true
    Y.applyUpdate(replica.doc, update, undefined)
    replica.isApplying = false
  },
})
