/** The hash functions with which Kafka, Cassandra and Spark place keys. Each departs from the reference MurmurHash in its own way. */

export const utf8 = (text: string): Uint8Array => Buffer.from(text)

/** Little-endian; bytes past the end count as zero. */
const wordAt = (bytes: Uint8Array, at: number): number =>
  (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16) | ((bytes[at + 3] ?? 0) << 24)

/** Java's bytes are signed. */
const signed = (byte: number): number => (byte << 24) >> 24

/** Kafka's `Utils.murmur2`: MurmurHash2 with a fixed seed. */
export function kafkaHash(bytes: Uint8Array): number {
  const scaled = (word: number): number => Math.imul(word, 0x5bd1e995)
  const tail = bytes.length & ~3
  let hash = 0x9747b28c ^ bytes.length
  for (let at = 0; at < tail; at += 4) {
    const word = scaled(wordAt(bytes, at))
    hash = scaled(hash) ^ scaled(word ^ (word >>> 24))
  }
  if (tail < bytes.length) hash = scaled(hash ^ wordAt(bytes, tail))
  hash = scaled(hash ^ (hash >>> 13))
  return hash ^ (hash >>> 15)
}

export const SPARK_SEED = 42

const rotated32 = (word: number, by: number): number => (word << by) | (word >>> (32 - by))

/** Spark SQL's `hash()` of a string: 32-bit MurmurHash3, except that each trailing byte is mixed in like a whole word. */
export function sparkHash(bytes: Uint8Array, seed = SPARK_SEED): number {
  const tail = bytes.length & ~3
  let hash = seed
  for (let at = 0; at < bytes.length; at += at < tail ? 4 : 1) {
    const word = at < tail ? wordAt(bytes, at) : signed(bytes[at]!)
    hash ^= Math.imul(rotated32(Math.imul(word, 0xcc9e2d51), 15), 0x1b873593)
    hash = (Math.imul(rotated32(hash, 13), 5) + 0xe6546b64) | 0
  }
  hash ^= bytes.length
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35)
  return hash ^ (hash >>> 16)
}

const long = (value: bigint): bigint => BigInt.asUintN(64, value)
const rotated64 = (value: bigint, by: bigint): bigint => long(value << by) | (value >> (64n - by))
const [C1, C2] = [0x87c37b91114253d5n, 0x4cf5ad432745937fn]
const mixedLow = (word: bigint): bigint => long(rotated64(long(word * C1), 31n) * C2)
const mixedHigh = (word: bigint): bigint => long(rotated64(long(word * C2), 33n) * C1)
const folded = (value: bigint): bigint => value ^ (value >> 33n)
const avalanche = (value: bigint): bigint =>
  folded(long(folded(long(folded(value) * 0xff51afd7ed558ccdn)) * 0xc4ceb9fe1a85ec53n))

const TOKEN_MIN = -(2n ** 63n)

/** The token of Cassandra's `Murmur3Partitioner`: half of 128-bit MurmurHash3, except that trailing bytes are sign-extended. */
export function cassandraToken(bytes: Uint8Array): bigint {
  if (bytes.length === 0) return TOKEN_MIN
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const tail = bytes.length & ~15
  let [low, high] = [0n, 0n]
  for (let at = 0; at < tail; at += 16) {
    low = long((rotated64(low ^ mixedLow(view.getBigUint64(at, true)), 27n) + high) * 5n + 0x52dce729n)
    high = long((rotated64(high ^ mixedHigh(view.getBigUint64(at + 8, true)), 31n) + low) * 5n + 0x38495ab5n)
  }
  const trailing = (from: number): bigint =>
    bytes.subarray(from, from + 8).reduce((word, byte, i) => word ^ (BigInt(signed(byte)) << BigInt(8 * i)), 0n)
  high ^= mixedHigh(trailing(tail + 8)) ^ BigInt(bytes.length)
  low = long((low ^ mixedLow(trailing(tail)) ^ BigInt(bytes.length)) + high)
  const token = BigInt.asIntN(64, avalanche(low) + avalanche(long(high + low)))
  // The smallest token is reserved for the start of the ring.
  return token === TOKEN_MIN ? -TOKEN_MIN - 1n : token
}
