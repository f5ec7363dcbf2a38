/** A list of Valtio that valtio-yjs keeps in a Yjs document. `unshift` is left out, because two of them in one turn never end. */
import { replicated } from 'faultline/implementation'
import { proxy, snapshot } from 'valtio/vanilla'
import { bind } from 'valtio-yjs'
import type * as Y from 'yjs'
import { exchanges, openDocument } from './yjs-document.js'

type Item = { text: string }

export const list = replicated<{ doc: Y.Doc; items: Item[] }, Uint8Array, Uint8Array>({
  name: 'valtio-yjs',
  ...exchanges,
  create(_, emit) {
    const [doc, items] = [openDocument(emit), proxy<Item[]>([])]
    bind(items, doc.getArray('items'))
    return { doc, items }
  },
  updates: ({ items }, text) => ({
    push: () => items.push({ text }),
    ...(items.length > 0 && { 'edit last': () => Object.assign(items.at(-1)!, { text }), shift: () => items.shift() }),
  }),
  read: ({ items }) => snapshot(items),
})
