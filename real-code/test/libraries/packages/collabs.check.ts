/** A text and a map of Collabs: the check. */
import { CRuntime, CText, CValueMap } from '@collabs/collabs'
import { type ReplicatedType, replicated } from 'faultline/implementation'

type Updates = Record<string, () => unknown>
const collab = <C>(make: (init: never) => C, updates: (c: C, fresh: string) => Updates) =>
  ({
    create(id, emit) {
      const doc = new CRuntime({ debugReplicaID: id, autoTransactions: 'error' })
      doc.on('Send', ({ message }) => emit(message))
      return { doc, c: doc.registerCollab('c', make) }
    },
    updates: ({ doc, c }, fresh) =>
      Object.fromEntries(Object.entries(updates(c, fresh)).map(([label, edit]) => [label, () => doc.transact(edit)])),
    apply: ({ doc }, message) => doc.receive(message),
    save: ({ doc }) => doc.save(),
    merge: ({ doc }, saved) => doc.load(saved),
  }) satisfies Partial<ReplicatedType<{ doc: CRuntime; c: C }, Uint8Array, Uint8Array>>

const edits = (text: CText, fresh: string): Updates => ({
  append: () => text.insert(text.length, fresh),
  ...Object.fromEntries([...text.toString()].map((letter, i) => [`delete ${letter}`, () => text.delete(i)])),
})
// Causal delivery hides the bug of the map below, which every type of the library shares.
export const text = replicated({
  name: 'collabs-text',
  ...collab((init) => new CText(init), edits),
  read: ({ c }) => c.toString(),
  delivery: 'causal',
})

export const map = replicated({
  name: 'collabs-map',
  ...collab(
    (init) => new CValueMap(init),
    (c, fresh) => ({ put: () => c.set('k', fresh), delete: () => c.delete('k') }),
  ),
  read: ({ c }) => c.getConflicts('k'),
})
