/** Orders the writers of each list by its longest read, and locates every other read in that order. */

import { groupItems } from '../../../kernel/base/integers/index.js'
import { NO_STEP } from './columns.js'
import type { ListContext } from './lists.js'
import { UNSEEN } from './longest.js'
import { NONE, type Observations } from './observations.js'

type Nodes = Pick<Observations, 'count' | 'transactionOf' | 'nodeOf'>
type WriterOrder = Pick<Observations, 'chainStart' | 'chain' | 'unseenStart' | 'unseen'>
type Chains = WriterOrder & Pick<Observations, 'readChainEnd' | 'longest' | 'isContradicted' | 'hasSplitWriter'>

/** The columns of a history of registers, whose reads show no order. */
export function noChains(keyCount: number, readCount: number): Chains {
  const [starts, none, flags] = [new Int32Array(keyCount + 1), new Int32Array(), new Uint8Array(keyCount)]
  return {
    chainStart: starts,
    chain: none,
    unseenStart: starts,
    unseen: none,
    readChainEnd: new Int32Array(readCount).fill(NONE),
    longest: noLongestReads(keyCount),
    isContradicted: flags,
    hasSplitWriter: flags,
  }
}

const noLongestReads = (keyCount: number): Observations['longest'] => ({
  transaction: new Int32Array(keyCount).fill(NONE),
  access: new Int32Array(keyCount).fill(NONE),
})

/** O(steps + elements of the longest lists). */
export function chainsOf(lists: ListContext, nodes: Nodes): Chains {
  const { chainStart, chain, endAfterElement } = seenWritersOf(lists, nodes)
  const order = { chainStart, chain, ...unseenWritersOf(lists, nodes) }
  return {
    ...order,
    readChainEnd: chainEndsOfReads(lists, chainStart, endAfterElement),
    longest: longestReadsOf(lists),
    isContradicted: lists.longest.isContradicted,
    hasSplitWriter: markSplitWriters(order, nodes.count),
  }
}

function longestReadsOf({ columns, longest }: ListContext): Observations['longest'] {
  const reads = noLongestReads(longest.step.length)
  for (const [key, step] of longest.step.entries()) {
    if (step === NO_STEP) continue
    const { transaction, access } = columns.at(step)
    reads.transaction[key] = transaction
    reads.access[key] = access
  }
  return reads
}

interface SeenWriters extends Pick<Observations, 'chainStart' | 'chain'> {
  /** For each element of the longest lists: the end in `chain` of the writers up to and including its own. */
  readonly endAfterElement: Int32Array
}

function seenWritersOf({ columns, longest }: ListContext, { nodeOf }: Nodes): SeenWriters {
  const { start, appends, position } = longest
  const chainStart = new Int32Array(start.length)
  const chain = new Int32Array(appends.length)
  const endAfterElement = new Int32Array(appends.length)
  let end = 0
  for (let key = 0; key + 1 < start.length; key += 1) {
    let before = NONE
    for (let element = start[key]!; element < start[key + 1]!; element += 1) {
      const append = appends[element]!
      // Only the first occurrence of a duplicate counts.
      const isFirst = append !== NO_STEP && position[append] === element - start[key]!
      const node = isFirst ? nodeOf[columns.transaction[append]!]! : NONE
      if (node !== NONE && node !== before) {
        chain[end] = node
        end += 1
        before = node
      }
      endAfterElement[element] = end
    }
    chainStart[key + 1] = end
  }
  return { chainStart, chain: chain.slice(0, end), endAfterElement }
}

function unseenWritersOf(
  { columns, longest }: ListContext,
  { transactionOf }: Nodes,
): Pick<Observations, 'unseenStart' | 'unseen'> {
  const { start, key, isWrite, keys } = columns
  const lastNode = new Int32Array(keys.size)
  const { start: unseenStart, items: unseen } = groupItems(keys.size, (put) => {
    lastNode.fill(NONE)
    for (const [node, t] of transactionOf.entries()) {
      for (let step = start[t]!; step < start[t + 1]!; step += 1) {
        const k = key[step]!
        if (isWrite[step] === 0 || longest.position[step] !== UNSEEN || lastNode[k] === node) continue
        lastNode[k] = node
        put(k, node)
      }
    }
  })
  return { unseenStart, unseen }
}

function chainEndsOfReads(
  { columns, longest, reads, prefixLength }: ListContext,
  chainStart: Int32Array,
  endAfterElement: Int32Array,
): Int32Array {
  const ends = new Int32Array(reads.count).fill(NONE)
  for (let read = 0; read < reads.count; read += 1) {
    const step = reads.step[read]!
    const key = columns.key[step]!
    const length = prefixLength[step]!
    if (length === NONE) continue
    ends[read] = length === 0 ? chainStart[key]! : endAfterElement[longest.start[key]! + length - 1]!
  }
  return ends
}

function markSplitWriters({ chainStart, chain, unseenStart, unseen }: WriterOrder, nodeCount: number): Uint8Array {
  const hasSplitWriter = new Uint8Array(chainStart.length - 1)
  const lastKeyOf = new Int32Array(nodeCount).fill(NONE)
  const visit = (node: number, key: number): void => {
    if (lastKeyOf[node] === key) hasSplitWriter[key] = 1
    lastKeyOf[node] = key
  }
  for (let key = 0; key < hasSplitWriter.length; key += 1) {
    const seen = chain.subarray(chainStart[key], chainStart[key + 1])
    for (const node of seen) visit(node, key)
    // The unseen appends of the last writer continue its place.
    for (let at = unseenStart[key]!; at < unseenStart[key + 1]!; at += 1)
      if (unseen[at] !== seen.at(-1)) visit(unseen[at]!, key)
  }
  return hasSplitWriter
}
