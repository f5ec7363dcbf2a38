/** The methods that all libraries on top of a `Y.Doc` share. */
import * as Y from 'yjs'

export function openDocument(emit: (update: Uint8Array) => void, initial?: Uint8Array): Y.Doc {
  const doc = new Y.Doc()
  if (initial) Y.applyUpdate(doc, initial)
  doc.on('update', (update, origin) => origin !== 'remote' && emit(update))
  return doc
}

const apply = ({ doc }: { doc: Y.Doc }, update: Uint8Array): void => Y.applyUpdate(doc, update, 'remote')

export const exchanges = {
  apply,
  merge: apply,
  combine: Y.mergeUpdates,
  save: ({ doc }: { doc: Y.Doc }): Uint8Array => Y.encodeStateAsUpdate(doc),
}
