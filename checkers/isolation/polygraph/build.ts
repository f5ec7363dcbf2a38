/** Builds the polygraph from observations. */

import { groupItems } from '../../../kernel/base/integers/index.js'
import type { ExtraOrder, StopPoller } from '../levels/index.js'
import { AMBIGUOUS_WRITER, INITIAL, NONE, type Observations, readsByKey } from '../observations/index.js'
import { SHOWS } from './edge-list.js'
import { NO_EDGES, type PolygraphLayout } from './layout.js'
import { addLists } from './lists.js'
import { Polygraph, REAL_TIME, SESSION, WITHIN } from './polygraph.js'
import { type TimePoints, timePointsOf } from './time-points.js'

/**
 * O(steps + candidate writers), plus O(initial-value reads × writers without a known predecessor).
 * @throws Stopped from `poller`
 */
export function polygraphOf(
  observations: Observations,
  layout: PolygraphLayout,
  order: ExtraOrder,
  isGuided = false,
  poller?: StopPoller,
): Polygraph {
  const isLists = observations.history.type === 'list-append'
  const slots = isLists ? { start: observations.unseenStart, node: observations.unseen } : slotsOfWrites(observations)
  const hasTimePoints = order === 'real-time' || (isGuided && observations.invoked.length > 0)
  const timePoints = hasTimePoints ? timePointsOf(observations) : undefined
  const polygraph = new Polygraph(observations, layout, order, slots, timePoints)
  if (layout.isSplit) {
    for (let node = 0; node < observations.count; node += 1)
      polygraph.add(2 * node, 2 * node + 1, SHOWS, WITHIN, NONE, NONE)
  }
  if (order !== 'none') addSessions(polygraph)
  if (timePoints) addTimePoints(polygraph, timePoints, order === 'real-time')
  if (isLists) addLists(polygraph)
  else {
    addReads(polygraph, poller)
    if (layout.rw !== NO_EDGES) addInitialReads(polygraph, order !== 'none', poller)
  }
  return polygraph
}

function slotsOfWrites({ count, keys, writeStart, writeKey }: Observations): { start: Int32Array; node: Int32Array } {
  const { start, items } = groupItems(keys.length, (put) => {
    for (let node = 0; node < count; node += 1)
      for (let write = writeStart[node]!; write < writeStart[node + 1]!; write += 1) put(writeKey[write]!, node)
  })
  return { start, node: items }
}

function addSessions(polygraph: Polygraph): void {
  const { count, sessionBefore } = polygraph.observations
  for (let node = 0; node < count; node += 1) {
    const before = sessionBefore[node]!
    if (before !== NONE) polygraph.addOrder(polygraph.end(before), polygraph.begin(node), SESSION)
  }
}

function addTimePoints(polygraph: Polygraph, { count, after, before }: TimePoints, isBinding: boolean): void {
  const first = polygraph.nodes - count
  for (let timePoint = 1; timePoint < count; timePoint += 1)
    polygraph.addOrder(first + timePoint - 1, first + timePoint, REAL_TIME)
  if (!isBinding) return
  for (let node = 0; node < after.length; node += 1) {
    if (after[node] !== NONE) polygraph.addOrder(polygraph.end(node), first + after[node]!, REAL_TIME)
    if (before[node] !== NONE) polygraph.addOrder(first + before[node]!, polygraph.begin(node), REAL_TIME)
  }
}

function addReads(polygraph: Polygraph, poller?: StopPoller): void {
  const { observations, slotStart, slotNode, readers, isCommitted } = polygraph
  const { count, keys, readWriter, candidates } = observations
  const { start, read: reads, reader: nodes } = readsByKey(observations)
  const slotOf = new Int32Array(count)
  for (let key = 0; key < keys.length; key += 1) {
    if (start[key] === start[key + 1]) continue
    for (let slot = slotStart[key]!; slot < slotStart[key + 1]!; slot += 1) slotOf[slotNode[slot]!] = slot
    const sourceOf = (writer: number) => (writer === INITIAL ? polygraph.initialOf(key) : slotOf[writer]!)
    for (let i = start[key]!; i < start[key + 1]!; i += 1) {
      const [read, node] = [reads[i]!, nodes[i]!]
      const writer = readWriter[read]!
      if (writer === AMBIGUOUS_WRITER) {
        const sources = Array.from(candidates.get(read), sourceOf)
        poller?.step(sources.length)
        polygraph.openReads.push({ node, key, sources, candidates: sources })
        continue
      }
      const before = readers.next.length
      const entry = readers.add(sourceOf(writer), node, NONE)
      if (writer === INITIAL || entry < before) continue
      isCommitted[writer] = 1
      polygraph.addRead(writer, node, entry)
    }
  }
}

/**
 * Orders the readers of an initial value before all writers of the key. Writers that follow another writer, by session
 * order or by reading the key, are covered transitively.
 */
function addInitialReads(polygraph: Polygraph, hasSessions: boolean, poller?: StopPoller): void {
  const { observations, slotStart, slotNode, readers, isCommitted } = polygraph
  const { keys, sessions, session, count } = observations
  const writtenIn = new Int32Array(hasSessions ? sessions : 0).fill(-1)
  const readsOther = new Int32Array(count).fill(-1)
  for (let key = 0; key < keys.length; key += 1) {
    const head = readers.head[polygraph.initialOf(key)]!
    if (head === NONE) continue
    for (let slot = slotStart[key]!; slot < slotStart[key + 1]!; slot += 1)
      for (let entry = readers.head[slot]!; entry !== NONE; entry = readers.next.values[entry]!)
        readsOther[readers.node.values[entry]!] = key
    for (let slot = slotStart[key]!; slot < slotStart[key + 1]!; slot += 1) {
      const writer = slotNode[slot]!
      if (isCommitted[writer] === 0) continue
      const follows = readsOther[writer] === key || (hasSessions && writtenIn[session[writer]!] === key)
      if (hasSessions) writtenIn[session[writer]!] = key
      if (follows) continue
      for (let entry = head; entry !== NONE; entry = readers.next.values[entry]!) {
        const reader = readers.node.values[entry]!
        poller?.step()
        if (reader !== writer) polygraph.addPrecedes(reader, writer, entry, NONE)
      }
    }
  }
}
