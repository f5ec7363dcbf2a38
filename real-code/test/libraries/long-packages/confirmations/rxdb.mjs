/** A visit creates a counter or, if it exists, adds one. One replica gets two visits; two offline ones get one each. */
import { addRxPlugin, createRxDatabase } from 'rxdb'
import { getCRDTSchemaPart, RxDBcrdtPlugin } from 'rxdb/plugins/crdt'
import { replicateRxCollection } from 'rxdb/plugins/replication'
import { getRxStorageMemory } from 'rxdb/plugins/storage-memory'
import { finish } from './servers.mjs'

addRxPlugin(RxDBcrdtPlugin)

async function open(name) {
  const database = await createRxDatabase({ name, storage: getRxStorageMemory(), multiInstance: false })
  const properties = { id: { type: 'string', maxLength: 9 }, count: { type: 'number' }, crdts: getCRDTSchemaPart() }
  const schema = { version: 0, primaryKey: 'id', type: 'object', properties, crdt: { field: 'crdts' } }
  return (await database.addCollections({ docs: { schema } })).docs
}
const visit = (docs) =>
  docs.insertCRDT({
    selector: { id: { $exists: false } },
    ifMatch: { $set: { id: 'a', count: 1 } },
    ifNotMatch: { $inc: { count: 1 } },
  })
const read = async (docs) => (await docs.findOne('a').exec()).count

const server = { document: undefined, version: 0 }
async function pull(checkpoint) {
  const { document, version } = server
  return { documents: version > (checkpoint?.version ?? 0) ? [document] : [], checkpoint: { version } }
}
async function push([{ assumedMasterState, newDocumentState }]) {
  if (server.document && server.document.crdts.hash !== assumedMasterState?.crdts.hash) return [server.document]
  server.document = newDocumentState
  server.version++
  return []
}
const replication = { replicationIdentifier: 'server', live: false, pull: { handler: pull }, push: { handler: push } }

const [first, second, alone] = [await open('first'), await open('second'), await open('alone')]
for (const docs of [alone, alone, first, second]) await visit(docs)
for (const collection of [first, second, first, second])
  await replicateRxCollection({ collection, ...replication }).awaitInSync()
finish({ serial: await read(alone), concurrent: [await read(first), await read(second)] })
