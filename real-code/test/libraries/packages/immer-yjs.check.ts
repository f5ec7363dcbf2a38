/** A list of Immer that immer-yjs keeps in a Yjs document. No item may appear twice. */
import { replicated } from 'faultline/implementation'
import { type Binder, bind } from 'immer-yjs'
import type * as Y from 'yjs'
import { exchanges, openDocument } from './yjs-document.js'

export const list = replicated<{ doc: Y.Doc; binder: Binder<string[]> }, Uint8Array, Uint8Array>({
  name: 'immer-yjs',
  ...exchanges,
  create(_, emit) {
    const doc = openDocument(emit)
    return { doc, binder: bind<string[]>(doc.getArray('items')) }
  },
  updates: ({ binder }, fresh) => ({
    push: () => binder.update((items) => void items.push(fresh)),
    ...(binder.get().length > 0 && { shift: () => binder.update((items) => void items.shift()) }),
  }),
  read: ({ binder }) => binder.get(),
  invariant: (items: string[]) => new Set(items).size === items.length,
})
