/** RxDB's CRDT plugin, replicated through a server that holds one document: the program. */
import { addRxPlugin, createRxDatabase } from 'rxdb'
import { getCRDTSchemaPart, RxDBcrdtPlugin } from 'rxdb/plugins/crdt'
import { replicateRxCollection } from 'rxdb/plugins/replication'
import { getRxStorageMemory } from 'rxdb/plugins/storage-memory'
import { Subject } from 'rxjs'

export const server = ({ disk, send, nodes }) => ({
  pull: (checkpoint) => ({
    documents: disk.n > (checkpoint?.n ?? 0) ? [disk.doc] : [],
    checkpoint: { n: disk.n ?? 0 },
  }),
  push([{ assumedMasterState, newDocumentState }]) {
    if (disk.doc && disk.doc.crdts.hash !== assumedMasterState?.crdts.hash) return [disk.doc]
    Object.assign(disk, { doc: newDocumentState, n: (disk.n ?? 0) + 1 })
    for (const node of nodes.app) send(node, 'changed')
    return []
  },
})

export async function app({ call, show }) {
  addRxPlugin(RxDBcrdtPlugin)
  const db = await createRxDatabase({ name: 'app', storage: getRxStorageMemory(), multiInstance: false })
  const properties = { id: { type: 'string', maxLength: 9 }, count: { type: 'number' }, crdts: getCRDTSchemaPart() }
  const { docs } = await db.addCollections({
    docs: { schema: { version: 0, primaryKey: 'id', type: 'object', properties, crdt: { field: 'crdts' } } },
  })
  docs.findOne('a').$.subscribe((doc) => (show.count = doc?.count ?? 0))
  const stream$ = new Subject<'RESYNC'>()
  replicateRxCollection({
    collection: docs,
    replicationIdentifier: 'server',
    push: { handler: (rows) => call('server', 'push', rows) },
    pull: { handler: (checkpoint) => call('server', 'pull', checkpoint), stream$ },
  })
  return {
    changed: () => stream$.next('RESYNC'),
    add: async (n: number) => void (await docs.insertCRDT({ ifMatch: { $set: { id: 'a' }, $inc: { count: n } } })),
  }
}
