/**
 * Which partition a key goes to: by hash, by range, or on a ring.
 *
 * Faithful to: Kafka's Java producer for keyed records, Spark's hash partitioning of a string column, and Cassandra's
 * ring with randomly chosen tokens.
 * Left out: replicas; Cassandra's token allocation algorithm; the automatic splitting of hot ranges.
 */
import { times } from '../figures.js'
import { cassandraToken, kafkaHash, SPARK_SEED, sparkHash, utf8 } from '../hashes.js'
import type { RowKey } from '../keys.js'

/** Kafka does not hash a null key, so there is none here. */
export const kafkaPartition = (key: string, partitions: number): number =>
  (kafkaHash(utf8(key)) & 0x7fffffff) % partitions

/** `pmod(hash(key), partitions)`. A null leaves the seed unchanged, so all nulls share a partition. */
export function sparkPartition(key: RowKey, partitions: number): number {
  const hash = key === null ? SPARK_SEED : sparkHash(utf8(key))
  return ((hash % partitions) + partitions) % partitions
}

/** Each of the sorted `splits` is the first key of a partition. Nulls go to the partition before all of them. */
export const rangePartition = (key: RowKey, splits: readonly string[]): number =>
  key === null ? 0 : splits.findLastIndex((split) => split <= key) + 1

export const tokenOf = (key: string): bigint => cassandraToken(utf8(key))

/** Sorted by token. */
export type Ring = readonly { readonly token: bigint; readonly node: number }[]

/** `cluster` selects the tokens. A node has the same ones however many other nodes there are. */
export function ringOf(cluster: number, nodes: number, tokensPerNode: number): Ring {
  return times(nodes, (node) => times(tokensPerNode, (i) => ({ token: tokenOf(`${cluster}/${node}/${i}`), node })))
    .flat()
    .sort((a, b) => (a.token < b.token ? -1 : 1))
}

/** A node owns the range that ends with its token, inclusive. The ring wraps around. */
export function tokenOwner(token: bigint, ring: Ring): number {
  let [from, to] = [0, ring.length]
  while (from < to) {
    const middle = (from + to) >> 1
    if (ring[middle]!.token < token) from = middle + 1
    else to = middle
  }
  return ring[from % ring.length]!.node
}
