// Peers that edit one text. The faulty ones exchange positions instead of Yjs updates.
import * as Y from 'yjs'

export function peer({ self, nodes, config, send, show }) {
  const doc = new Y.Doc()
  const text = doc.getText()
  const broadcast = (...message) => {
    for (const other of nodes.peer) if (other !== self) send(other, ...message)
  }
  text.observe(() => {
    show.text = text.toString()
  })
  doc.on('update', (update, origin) => config.fixed && origin !== 'remote' && broadcast('merge', update))
  return {
    type(letter) {
      text.insert(0, letter)
      if (!config.fixed) broadcast('insert', 0, letter)
    },
    merge: (update) => Y.applyUpdate(doc, update, 'remote'),
    insert: (position, letter) => text.insert(position, letter),
  }
}
