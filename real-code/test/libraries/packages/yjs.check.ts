/** A text of Yjs: the check. */
import { type ReplicatedType, replicated } from 'faultline/implementation'
import * as Y from 'yjs'

export const type: ReplicatedType<Y.Doc, Uint8Array, Uint8Array, Uint8Array> = {
  name: 'yjs-text',
  create(_, emit) {
    const doc = new Y.Doc()
    doc.on('update', (update, origin) => origin !== 'remote' && emit(update))
    return doc
  },
  updates: (doc, fresh) => ({
    prepend: () => doc.getText().insert(0, fresh),
    append: () => doc.getText().insert(doc.getText().length, fresh),
    ...(doc.getText().length > 0 && { 'delete the first': () => doc.getText().delete(0, 1) }),
  }),
  read: (doc) => doc.getText().toString(),
  apply: (doc, update) => Y.applyUpdate(doc, update, 'remote'),
  combine: Y.mergeUpdates,
  save: (doc) => Y.encodeStateAsUpdate(doc),
  merge: (doc, update) => Y.applyUpdate(doc, update, 'remote'),
  version: Y.encodeStateVector,
  diff: Y.encodeStateAsUpdate,
}
export const text = replicated(type)
