/** Converts hops to edges by finding the steps that prove them. */
import { sameValue, type Value, valueKey } from '../../history/index.js'
import type { Edge, OrderProof } from '../levels/index.js'
import {
  type AccessAt,
  finalWrite,
  forEachWriterRead,
  INITIAL,
  NONE,
  type Observations,
  predicateMark,
  readAt,
} from '../observations/index.js'
import { RT, RW, SO, WR } from './graph.js'
import type { Hop } from './shortest-cycle.js'
import type { VersionOrders, VersionSource } from './versions.js'

/** Returns the edge for a hop. O(steps of both transactions + length of the longest list). */
export function edgeOf(observations: Observations, versions: VersionOrders, hop: Hop): Edge {
  const { from, to, kind, key } = hop
  if (kind === SO) return { type: 'so', from, to }
  if (kind === RT) return { type: 'rt', from, to }
  if (kind === WR) return { type: 'wr', from, to, key, ...readFrom(observations, hop) }
  const proved =
    observations.history.type === 'list-append'
      ? kind === RW
        ? missedInList(observations, hop)
        : orderedByList(observations, hop)
      : kind === RW
        ? missedInRegister(observations, versions, hop)
        : orderedByUser(observations, versions, hop)
  if (proved === undefined)
    throw new Error(`Expected steps that prove a dependency on ${valueKey(keyOf(observations, key))}`)
  return { from, to, key, ...proved, ...(proved.type === 'rw' && predicateMark(observations, proved.read)) } as Edge
}

interface WwWitness {
  readonly type: 'ww'
  readonly write: AccessAt
  readonly overwrite: AccessAt
  readonly proof: OrderProof
}

interface RwWitness {
  readonly type: 'rw'
  readonly read: AccessAt
  readonly write?: AccessAt
  readonly overwrite: AccessAt
  readonly proof: OrderProof
}

function readFrom(observations: Observations, { from, to, key }: Hop) {
  const reads = readsOf(observations, to, key)
  const hasReadFrom = ({ index }: ReadOfKey): boolean => {
    let isFound = false
    forEachWriterRead(observations, index, (writer) => {
      isFound ||= writer === from
    })
    return isFound
  }
  const read = reads.find(({ writer }) => writer === from) ?? reads.find(hasReadFrom)!
  return { write: finalWrite(observations, from, key), read: read.at, ...predicateMark(observations, read.at) }
}

function orderedByList(observations: Observations, { from, to, key }: Hop): WwWitness | undefined {
  const shown = elementIndices(observations, key)
  const earlier = appendsOf(observations, from, key).filter(({ value }) => shown.has(value))
  const later = appendsOf(observations, to, key)
  let best: { write: AccessAt; overwrite: AccessAt; distance: number } | undefined
  for (const { at: overwrite, value } of later) {
    const position = shown.get(value)
    if (position === undefined) continue
    for (const { at: write, value } of earlier) {
      const distance = position - shown.get(value)!
      if (distance > 0 && distance < (best?.distance ?? Infinity)) best = { write, overwrite, distance }
    }
  }
  const read = longestOf(observations, key)
  if (best !== undefined) {
    const { write, overwrite } = best
    return { type: 'ww', write, overwrite, proof: { type: 'list', read: read! } }
  }
  const [write, overwrite] = [earlier.at(-1), later.find(({ value }) => !shown.has(value))]
  if (write === undefined || overwrite === undefined) return undefined
  return { type: 'ww', write: write.at, overwrite: overwrite.at, proof: { type: 'unseen', read: read! } }
}

function missedInList(observations: Observations, { from, to, key }: Hop): RwWitness | undefined {
  const shown = elementIndices(observations, key)
  const longest = longestOf(observations, key)
  const later = appendsOf(observations, to, key).map(({ at, value }) => ({
    at,
    position: shown.get(value) ?? Infinity,
  }))
  for (const { at: read, index, writer } of readsOf(observations, from, key)) {
    if (observations.readChainEnd[index] === NONE) continue
    const write = writer === INITIAL ? undefined : finalWrite(observations, writer, key)
    // The list is a prefix of the longest one, so its length tells which elements it lacks.
    const { length } = (valueAt(observations, read) ?? []) as readonly Value[]
    const missed = later
      .filter(({ position }) => position >= length)
      .sort((a, b) => (a.position < b.position ? -1 : 0))[0]
    if (missed === undefined) continue
    const proof: OrderProof =
      missed.position < Infinity
        ? { type: 'list', read: longest! }
        : { type: 'unseen', ...(longest === undefined ? {} : { read: longest }) }
    return { type: 'rw', read, ...(write === undefined ? {} : { write }), overwrite: missed.at, proof }
  }
  return undefined
}

function orderedByUser(
  observations: Observations,
  versions: VersionOrders,
  { from, to, key }: Hop,
): WwWitness | undefined {
  const source = sourceOf(versions, key, from, to)
  if (source === undefined) return undefined
  const write = finalWrite(observations, from, key)
  return {
    type: 'ww',
    write,
    overwrite: finalWrite(observations, to, key),
    proof: proofOf(observations, source, from, to, key),
  }
}

function missedInRegister(
  observations: Observations,
  versions: VersionOrders,
  { from, to, key }: Hop,
): RwWitness | undefined {
  const overwrite = finalWrite(observations, to, key)
  for (const { at: read, writer } of readsOf(observations, from, key)) {
    if (writer === INITIAL) return { type: 'rw', read, overwrite, proof: { type: 'initial' } }
    const source = sourceOf(versions, key, writer, to)
    if (source === undefined) continue
    const proof = proofOf(observations, source, writer, to, key)
    return { type: 'rw', read, write: finalWrite(observations, writer, key), overwrite, proof }
  }
  return undefined
}

function sourceOf(versions: VersionOrders, key: number, from: number, to: number): VersionSource | undefined {
  let found: VersionSource | undefined
  versions.each(key, (earlier, later, source) => {
    if (earlier === from && later === to) found ??= source
  })
  return found
}

function proofOf(observations: Observations, source: VersionSource, from: number, to: number, key: number): OrderProof {
  if (source !== 'writes-follow-reads') return { type: 'assumed', keys: source }
  const read = readsOf(observations, to, key).find(({ writer }) => writer === from)!
  return { type: source, read: read.at }
}

/** Maps the `valueKey` of each element in a key's longest list to its first index. */
function elementIndices(observations: Observations, key: number): ReadonlyMap<string, number> {
  const read = longestOf(observations, key)
  const list = read === undefined ? [] : (valueAt(observations, read) as readonly Value[])
  const positions = new Map<string, number>()
  for (const [position, element] of list.entries()) {
    const name = valueKey(element)
    if (!positions.has(name)) positions.set(name, position)
  }
  return positions
}

function longestOf({ longest: { transaction, access } }: Observations, key: number): AccessAt | undefined {
  if (transaction[key] === NONE) return undefined
  return { transaction: transaction[key]!, access: access[key]! }
}

/** Returns a node's appends to a key, with each value as its `valueKey`. */
function appendsOf(observations: Observations, node: number, key: number) {
  const { history, transactionOf } = observations
  const transaction = transactionOf[node]!
  const name = keyOf(observations, key)
  const appends: { readonly at: AccessAt; readonly value: string }[] = []
  for (const [access, { type, key, value = null }] of history.transactions[transaction]!.accesses.entries()) {
    if (type === 'append' && sameValue(key, name)) appends.push({ at: { transaction, access }, value: valueKey(value) })
  }
  return appends
}

interface ReadOfKey {
  readonly at: AccessAt
  /** Index into the columns of reads. */
  readonly index: number
  readonly writer: number
}

/** Returns a node's reads of a key. Omitted rows come last, because an item dependency refutes more levels. */
function readsOf(observations: Observations, node: number, key: number): ReadOfKey[] {
  const { readStart, readKey, readWriter, isOmitted } = observations
  const reads: number[] = []
  for (let read = readStart[node]!; read < readStart[node + 1]!; read += 1) if (readKey[read] === key) reads.push(read)
  reads.sort((a, b) => isOmitted[a]! - isOmitted[b]!)
  return reads.map((read) => ({ at: readAt(observations, node, read), index: read, writer: readWriter[read]! }))
}

function valueAt({ history }: Observations, { transaction, access }: AccessAt): Value {
  return history.transactions[transaction]!.accesses[access]!.value ?? null
}

function keyOf({ keys }: Observations, key: number): Value {
  return keys[key]!
}
