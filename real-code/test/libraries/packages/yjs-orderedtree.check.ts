/** A tree of yjs-orderedtree, which starts with one node under the root. */
import { replicated } from 'faultline/implementation'
import * as Y from 'yjs'
import { YTree } from 'yjs-orderedtree'
import { exchanges, openDocument } from './yjs-document.js'

const initial = Object.assign(new Y.Doc(), { clientID: 1 })
new YTree(initial.getMap('tree')).createNode('root', 'X', 'X')

const childrenOf = (tree: YTree, key: string): string[] =>
  tree.sortChildrenByOrder(tree.getNodeChildrenFromKey(key), key)
const textOf = (tree: YTree, key: string): string =>
  `${key}(${childrenOf(tree, key).map((child) => textOf(tree, child))})`

export const tree = replicated<{ doc: Y.Doc; tree: YTree }, Uint8Array, Uint8Array>({
  name: 'yjs-orderedtree',
  delivery: 'causal',
  ...exchanges,
  create(_, emit) {
    const doc = openDocument(emit, Y.encodeStateAsUpdate(initial))
    return { doc, tree: new YTree(doc.getMap('tree')) }
  },
  updates: ({ tree }, fresh) => ({
    ...(childrenOf(tree, 'root').includes('X') && {
      'add under X': () => tree.createNode('X', fresh, fresh),
      'delete X': () => tree.deleteNodeAndDescendants('X'),
    }),
  }),
  read: ({ tree }) => textOf(tree, 'root'),
})
