/** Seeded randomness. */
import type * as NodeCrypto from 'node:crypto'
import { running } from './running.js'

const rotateLeft = (x: number, bits: number): number => (x << bits) | (x >>> (32 - bits))

/** Returns a stream of 32-bit words: xoshiro128**, seeded with a digest of `seed` on first use. */
export function createRandomStream(seed: string): () => number {
  let [a, b, c, d] = [0, 0, 0, 0]
  return () => {
    if ((a | b | c | d) === 0) {
      const digest = (running.host.builtin('crypto') as typeof NodeCrypto).createHash('sha256').update(seed).digest()
      a = digest.readInt32BE(0)
      b = digest.readInt32BE(4)
      c = digest.readInt32BE(8)
      d = digest.readInt32BE(12)
    }
    const result = Math.imul(rotateLeft(Math.imul(b, 5), 7), 9)
    const shifted = b << 9
    c ^= a
    d ^= b
    b ^= c
    a ^= d
    c ^= shifted
    d = rotateLeft(d, 11)
    return result >>> 0
  }
}

/** A number in [0, 1) with 53 random bits, from the stream of the running node. */
export const randomFraction = (): number =>
  ((running.node.randomUint32() >>> 5) * 2 ** 26 + (running.node.randomUint32() >>> 6)) / 2 ** 53

export const viewBytes = (data: ArrayBuffer | ArrayBufferView): Uint8Array =>
  ArrayBuffer.isView(data) ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength) : new Uint8Array(data)

export function fillRandom(bytes: Uint8Array): void {
  let word = 0
  for (let i = 0; i < bytes.length; i++) {
    word = i % 4 === 0 ? running.node.randomUint32() : word >>> 8
    bytes[i] = word
  }
}
