/** The global `crypto`, with seeded randomness. */
import { fillRandom, globalStandIn, viewBytes } from '../core.js'

/** Source: RFC 9562. `prefix` holds hexadecimal digits that replace the first random ones. */
export function createUuid(version: number, prefix = ''): string {
  const bytes = new Uint8Array(16)
  fillRandom(bytes)
  bytes[6] = (bytes[6]! & 0x0f) | (version << 4)
  bytes[8] = (bytes[8]! & 0x3f) | 0x80
  const hex = prefix + bytes.toHex().slice(prefix.length)
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`
}

export const crypto = {
  __proto__: globalStandIn('Crypto').prototype,

  get subtle(): object {
    // Loaded on demand, because most programs need only random values.
    return require('./subtle-crypto.js').subtle
  },

  getRandomValues<T extends ArrayBufferView>(array: T): T {
    if (!/Int|Uint/.test(Object.prototype.toString.call(array)))
      throw new DOMException('The data argument must be an integer-type TypedArray', 'TypeMismatchError')
    if (array.byteLength > 65_536) throw new QuotaExceededError('The requested length exceeds 65,536 bytes')
    fillRandom(viewBytes(array))
    return array
  },

  randomUUID: (): string => createUuid(4),
}
