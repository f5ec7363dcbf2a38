/** Adds list dependencies to the polygraph. Reads determine the append order, and unobserved appends come last. */
import { forEachWriterRead, INITIAL, NONE } from '../observations/index.js'
import { CLOSES, SHOWS } from './edge-list.js'
import { NO_EDGES, type PolygraphLayout } from './layout.js'
import type { Polygraph } from './polygraph.js'

/** Encodes "proved by this key's longest list" as an edge reason below `NONE`. */
function listReason(key: number): number {
  return -2 - key
}

export function keyOfListReason(reason: number): number {
  return -2 - reason
}

/** O(elements + reads + reads of a last element × unobserved appends). */
export function addLists(polygraph: Polygraph): void {
  const { observations, layout } = polygraph
  const { count, keys, chain, chainStart, unseen, unseenStart, readStart, readKey, readWriter, readChainEnd } =
    observations
  for (let key = 0; key < keys.length; key += 1) {
    const [first, end] = [chainStart[key]!, chainStart[key + 1]!]
    for (let i = first + 1; i < end; i += 1) polygraph.addOverwrite(chain[i - 1]!, chain[i]!, listReason(key))
    if (first === end) continue
    for (let i = unseenStart[key]!; i < unseenStart[key + 1]!; i += 1)
      if (unseen[i] !== chain[end - 1]) polygraph.addOverwrite(chain[end - 1]!, unseen[i]!, listReason(key))
  }
  for (let node = 0; node < count; node += 1) {
    for (let read = readStart[node]!; read < readStart[node + 1]!; read += 1) {
      const addRead = (writer: number): void => polygraph.addRead(writer, node, NONE)
      if (!isTransitive(layout)) forEachWriterRead(observations, read, addRead)
      else if (readWriter[read] !== INITIAL) addRead(readWriter[read]!)
      if (layout.rw !== NO_EDGES) addOverwritten(polygraph, node, readKey[read]!, readChainEnd[read]!)
    }
  }
}

/** Whether the ww edges of a list extend the wr and rw edges of its readers to its other writers. */
const isTransitive = ({ rw, ww }: PolygraphLayout): boolean => rw !== CLOSES || ww === SHOWS

/** Adds the rw edge to the next append, or to all later appends if ww edges do not make those transitive. */
function addOverwritten(polygraph: Polygraph, node: number, key: number, at: number): void {
  const { chain, chainStart, unseen, unseenStart } = polygraph.observations
  const end = chainStart[key + 1]!
  for (let i = at; i < end; i += 1) {
    if (chain[i] !== node) polygraph.addPrecedes(node, chain[i]!, NONE, listReason(key))
    if (isTransitive(polygraph.layout)) return
  }
  for (let i = unseenStart[key]!; i < unseenStart[key + 1]!; i += 1)
    if (unseen[i] !== node) polygraph.addPrecedes(node, unseen[i]!, NONE, listReason(key))
}
